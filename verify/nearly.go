package verify

import (
	"iter"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
)

// nearly says when an execution has what never is about: never itself has a tuple, or all positive
// premises of a rule for it have one, whatever its values, at some time up to EOT. A premise that
// rules of observers conclude counts by what these read in turn, for it may well be what must never
// hold. Where this is false in every admissible execution, never is empty for want of anything
// that it could be about.
//
// The literals of the lineage are those of the circuit; those of a run are constants.
func (j *judge) nearly(l *eval.Lineage, c *circuit.Circuit) circuit.Lit {
	return j.nearness(l, c, false).near[j.program.Never]
}

func (j *judge) nearness(l *eval.Lineage, c *circuit.Circuit, precise bool) *nearness {
	n := &nearness{program: j.program, eot: j.eot, lineage: l, circuit: c, precise: precise}
	n.ever = func(r datalog.RelID, p Pattern) circuit.Lit { return c.Or(n.byTime(r, p.Matches)...) }
	return n.solve()
}

func (n *nearness) solve() *nearness {
	n.state = stateRelations(n.program)
	n.holds, n.near = map[datalog.RelID]circuit.Lit{}, map[datalog.RelID]circuit.Lit{}
	if n.program.Never != datalog.NoRelation {
		n.visit(n.program.Never)
	}
	// Each round brings what one more rule concludes. Where no relation depends on itself, the first has all.
	for range n.order {
		changed := false
		for _, r := range n.order {
			now := n.of(r)
			changed = changed || now != n.near[r]
			n.near[r] = now
		}
		if !changed {
			break
		}
	}
	return n
}

// nearness says when relations have a tuple or, where observers conclude them, nearly have one: the
// least solution of one equation for each relation.
type nearness struct {
	program     *datalog.Program
	eot         int
	lineage     *eval.Lineage
	circuit     *circuit.Circuit
	ever        func(datalog.RelID, Pattern) circuit.Lit
	precise     bool                          // see premise
	state       []bool                        // by relation
	order       []datalog.RelID               // those with an equation, first what others read
	holds, near map[datalog.RelID]circuit.Lit // of what never depends on: it has a tuple, or nearly
}

// visit puts a relation into the order, and before it what its rules read.
func (n *nearness) visit(r datalog.RelID) {
	if _, seen := n.holds[r]; seen {
		return
	}
	n.holds[r] = n.ever(r, nil)
	n.near[r] = n.holds[r]
	if n.state[r] {
		return
	}
	for i := range n.program.Rules {
		if rule := &n.program.Rules[i]; rule.Head.Relation == r {
			for premise := range positive(rule) {
				n.visit(premise)
			}
		}
	}
	n.order = append(n.order, r)
}

// of says when a relation has a tuple, or nearly has one by what is known of others.
func (n *nearness) of(r datalog.RelID) circuit.Lit {
	ways := []circuit.Lit{n.holds[r]}
	for i := range n.program.Rules {
		if rule := &n.program.Rules[i]; rule.Head.Relation == r {
			var premises []circuit.Lit
			for _, l := range rule.Body {
				if l.Kind == datalog.Positive {
					premises = append(premises, n.premise(rule, l.Atom))
				}
			}
			ways = append(ways, n.circuit.And(premises...))
		}
	}
	return n.circuit.Or(ways...)
}

// byTime says, for each time, when a relation has a tuple that the filter accepts.
func (n *nearness) byTime(r datalog.RelID, accept func([]datalog.Value) bool) []circuit.Lit {
	when := make([]circuit.Lit, n.eot)
	for t := range when {
		var tuples []circuit.Lit
		for _, f := range n.lineage.At(r, t+1) {
			if accept(n.lineage.Args(f)) {
				tuples = append(tuples, n.lineage.Lit(f))
			}
		}
		when[t] = n.circuit.Or(tuples...)
	}
	return when
}

// premise says when a premise counts as matched. The precise check, which is that of individual
// invariants, requires a tuple with the premise's constants. It exempts premises that may themselves
// describe the forbidden state: the only atom of a rule, and relations that observer rules derive.
func (n *nearness) premise(r *datalog.Rule, a datalog.Atom) circuit.Lit {
	if !n.precise {
		return n.near[a.Relation]
	}
	observed := !n.state[a.Relation] && slices.ContainsFunc(n.program.Rules, func(d datalog.Rule) bool {
		return d.Head.Relation == a.Relation && d.Timing == datalog.Deductive
	})
	atoms := 0
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison {
			atoms++
		}
	}
	if atoms == 1 || observed {
		return n.near[a.Relation]
	}
	pattern := make(Pattern, len(a.Args))
	for i, t := range a.Args {
		if v, fixed := r.Fixed(t); fixed {
			pattern[i] = v
		}
	}
	return n.ever(a.Relation, pattern)
}

// positive are the relations that a rule reads without notin.
func positive(rule *datalog.Rule) iter.Seq[datalog.RelID] {
	return func(yield func(datalog.RelID) bool) {
		for _, l := range rule.Body {
			if l.Kind == datalog.Positive && !yield(l.Atom.Relation) {
				return
			}
		}
	}
}

// stateRelations says which relations are not left to observers: those that a rule which keeps or
// sends reads, and what these depend on; but never is about others.
func stateRelations(p *datalog.Program) []bool {
	state := make([]bool, len(p.Relations))
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			if r.Timing == datalog.Deductive && !state[r.Head.Relation] || r.Head.Relation == p.Never {
				continue
			}
			for _, l := range r.Body {
				if l.Kind != datalog.Comparison && !state[l.Atom.Relation] {
					state[l.Atom.Relation], changed = true, true
				}
			}
		}
	}
	if p.Never != datalog.NoRelation {
		state[p.Never] = false
	}
	return state
}
