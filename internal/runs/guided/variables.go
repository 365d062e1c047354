package guided

import (
	"slices"

	"molly/internal/base/unionfind"

	"molly/dedalus/datalog"
)

// variables describes the state of a program in the terms of its source.
type variables struct {
	names []string // the stored relations
	of    []int    // by relation: its index in names, or -1
	// core has the variables that are closest to the properties.
	core []int
	// direct is the part of core that the properties read.
	direct []int
}

// leastCore is the number of variables up to which the core is extended.
const leastCore = 3

func variablesOf(p *datalog.Program, properties []datalog.RelID) variables {
	v := variables{of: slices.Repeat([]int{-1}, len(p.Relations))}
	for _, r := range p.Rules {
		id := r.Head.Relation
		if r.Timing != datalog.Inductive || !holdsState(p.Relations[id].Purpose) {
			continue
		}
		if !slices.Contains(v.names, p.SourceName(id)) {
			v.names = append(v.names, p.SourceName(id))
		}
		v.of[id] = slices.Index(v.names, p.SourceName(id))
	}
	// Each pass adds the first variable on every path from the properties that leaves the core so far.
	// Only the later passes follow messages to their senders.
	for pass := 0; pass <= leastCore && len(v.core) < leastCore; pass++ {
		reached := p.Cone(properties, func(r *datalog.Rule, _ *datalog.Literal) bool {
			i := slices.Index(v.names, p.SourceName(r.Head.Relation))
			local := r.Timing != datalog.Asynchronous
			return (local || pass > 1) && (i < 0 || slices.Contains(v.core, i))
		})
		for id := range datalog.RelID(len(reached)) {
			i := slices.Index(v.names, p.SourceName(id))
			if reached[id] && i >= 0 && !slices.Contains(v.core, i) {
				v.core = append(v.core, i)
			}
		}
		if pass == 0 {
			v.direct = slices.Clone(v.core)
		}
	}
	return v
}

// holdsState reports whether a relation that @next rules derive has state of the protocol or of a
// linearizable declaration, unlike the bookkeeping of queues, timers and faults.
func holdsState(p datalog.Purpose) bool {
	return p == "" || p == datalog.StoredHelper || p == datalog.UpdateHelper || p == datalog.WriteHelper ||
		p == datalog.MonitorHelper
}

// domains numbers the columns of each relation. Two columns have the same number if rules copy, compute
// or compare integers between them, as for all columns that hold a term.
func domains(p *datalog.Program) [][]int {
	sets, next := unionfind.Sets[int]{}, 0
	add := func(n int) (elements []int) {
		for range n {
			elements = append(elements, next)
			next++
		}
		return elements
	}
	columns := make([][]int, len(p.Relations))
	for id, r := range p.Relations {
		columns[id] = add(r.Arity())
	}
	for _, r := range p.Rules {
		variables := add(len(r.Vars))
		join := func(element int, t datalog.Term) {
			t.Variables(func(v datalog.VarID) { sets.Union(element, variables[v]) })
		}
		for i, a := range r.Head.Args {
			if a.Aggregate != datalog.Count {
				join(columns[r.Head.Relation][i], a.Term)
			}
		}
		for _, l := range r.Body {
			if l.Kind == datalog.Comparison {
				l.Left.Variables(func(v datalog.VarID) { join(variables[v], l.Right) })
			}
			for i, t := range l.Atom.Args {
				join(columns[l.Atom.Relation][i], t)
			}
		}
	}
	for _, list := range columns {
		for i, element := range list {
			list[i] = sets.Find(element)
		}
	}
	return columns
}

// cyclicDomains returns the domains of which rules take remainders, as for a view number that selects
// the primary. The order of their integers does not determine what happens next.
func cyclicDomains(p *datalog.Program, domains [][]int) map[int]bool {
	cyclic := map[int]bool{}
	for _, r := range p.Rules {
		dividends := map[datalog.VarID]bool{}
		for _, a := range r.Head.Args {
			addDividends(dividends, a.Term)
		}
		for _, l := range r.Body {
			for _, t := range termsOf(l) {
				addDividends(dividends, t)
			}
		}
		for _, l := range r.Body {
			for i, t := range l.Atom.Args {
				if t.Kind == datalog.Variable && dividends[t.Var] {
					cyclic[domains[l.Atom.Relation][i]] = true
				}
			}
		}
	}
	return cyclic
}

func addDividends(set map[datalog.VarID]bool, t datalog.Term) {
	switch {
	case t.Kind != datalog.Expression:
	case t.Op == datalog.Rem:
		t.Left.Variables(func(v datalog.VarID) { set[v] = true })
	default:
		addDividends(set, *t.Left)
		addDividends(set, *t.Right)
	}
}

func termsOf(l datalog.Literal) []datalog.Term {
	return append([]datalog.Term{l.Left, l.Right}, l.Atom.Args...)
}

// keywords returns the strings that the rules of a program test for, such as "leader".
func keywords(p *datalog.Program) map[datalog.Value]bool {
	named := map[datalog.Value]bool{}
	for _, r := range p.Rules {
		for _, l := range r.Body {
			for _, t := range termsOf(l) {
				named[t.Value] = true
			}
		}
	}
	return named
}
