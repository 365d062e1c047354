package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// instantiation is a rule firing with the values of its variables.
type instantiation struct {
	eval.Firing
	id   eval.FiringID
	rule *datalog.Rule
	vars []datalog.Value
}

func (b *builder) instantiate(id eval.FiringID) instantiation {
	f := b.run.Firing(id)
	return instantiation{f, id, b.program.Rule(f.Rule), bindingOf(b.run.Lineage, f)}
}

// negated lists the patterns that the firing's negated premises read.
func (in instantiation) negated() (list []datalog.Fact) {
	for i := range in.rule.Body {
		if l := &in.rule.Body[i]; l.Kind == datalog.Negative {
			list = append(list, atomAt(&l.Atom, in.vars, in.Time))
		}
	}
	return list
}

// derivation is one way in which a run derives a fact: a firing, or an aggregate's bindings.
type derivation struct {
	rule    *datalog.Rule
	firings []instantiation
	row     *eval.Row // nil unless the rule aggregates
}

// derive picks a well-founded derivation of a fact. It prefers persistence, which leads back to
// the time at which the tuple first held.
func (b *builder) derive(f eval.FactID) (derivation, bool) {
	firings := slices.DeleteFunc(slices.Collect(b.run.FiringsOf(f)),
		func(id eval.FiringID) bool { return b.circular(f, id) > 0 })
	if len(firings) > 0 {
		sortFirings(b.run.Lineage, firings)
		keeps := slices.IndexFunc(firings, func(id eval.FiringID) bool {
			return persists(b.program.Rule(b.run.Firing(id).Rule))
		})
		in := b.instantiate(firings[max(keeps, 0)])
		return derivation{rule: in.rule, firings: []instantiation{in}}, true
	}
	for row := range b.run.RowsOf(f) {
		return b.aggregate(row), true
	}
	return derivation{}, false
}

func (b *builder) aggregate(row eval.Row) derivation {
	d := derivation{rule: b.program.Rule(row.Rule), row: &row}
	bindings := slices.Clone(row.Bindings)
	sortFirings(b.run.Lineage, bindings)
	for _, id := range bindings {
		d.firings = append(d.firings, b.instantiate(id))
	}
	return d
}

// group finds what an aggregate rule derives at a time for the group of a tuple.
func (b *builder) group(rule *datalog.Rule, time int, args []datalog.Value) (derivation, bool) {
	if f, ok := b.actualAggregate(rule, time, args); ok {
		for row := range b.run.RowsOf(f) {
			if row.Rule == rule.ID {
				return b.aggregate(row), true
			}
		}
	}
	return derivation{}, false
}

// deciding returns the firings that determine a derived tuple: for min and max, only the winner.
func (b *builder) deciding(d derivation) []instantiation {
	additive := func(t datalog.HeadTerm) bool {
		return t.Aggregate == datalog.Count || t.Aggregate == datalog.Sum
	}
	if d.row != nil && !slices.ContainsFunc(d.rule.Head.Args, additive) {
		for i, in := range d.firings {
			if slices.Equal(b.message(d.rule, in.vars), b.run.Args(d.row.Head)) {
				return d.firings[i : i+1]
			}
		}
	}
	return d.firings
}

// persists reports whether a rule copies a tuple to the next round, possibly under a condition.
func persists(r *datalog.Rule) bool {
	same := func(h datalog.HeadTerm, t datalog.Term) bool {
		return h.Aggregate == datalog.NoAggregate && h.Term.Format(r.Vars) == t.Format(r.Vars)
	}
	return r.Timing == datalog.Inductive && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && l.Atom.Relation == r.Head.Relation && l.Atom.At == 0 &&
			slices.EqualFunc(r.Head.Args, l.Atom.Args, same)
	})
}

// find lists the facts of the run that match a pattern.
func (b *builder) find(pattern datalog.Fact) []eval.FactID {
	return matching(b.run.Lineage, pattern.Relation, pattern.Time, pattern.Args)
}

func (b *builder) has(pattern datalog.Fact) bool { return len(b.find(pattern)) > 0 }

// atomAt is the pattern that an atom reads under a binding.
func atomAt(a *datalog.Atom, vars []datalog.Value, now int) datalog.Fact {
	return datalog.Fact{Relation: a.Relation, Args: eval.Pattern(a, vars), Time: readTime(a, now)}
}

func atTime(f datalog.Fact, time int) datalog.Fact {
	f.Time = time
	return f
}

// obstacle is a reason why a firing does not recur in another run or round: a positive premise
// that is absent there, or a tuple that matches a negated premise.
type obstacle struct {
	Claim
	literal  int
	weakness int
}

// obstacles lists the premises that keep a firing of the source run from occurring in b's run at a
// time. Premises that b's run has with another value or at an adjacent time come last.
func (b *builder) obstacles(source *eval.Run, in instantiation, time int) (list []obstacle) {
	premises := in.Premises
	for i := range in.rule.Body {
		switch l := &in.rule.Body[i]; l.Kind {
		case datalog.Positive:
			f := atTime(source.Fact(premises[0]), readTime(&l.Atom, time))
			premises = premises[1:]
			if b.has(f) {
				continue
			}
			o := obstacle{Claim: Claim{f, false}, literal: i}
			if b.replaceable(in, i, f) {
				o.weakness = 2
			} else if b.has(atTime(f, f.Time-1)) || b.has(atTime(f, f.Time+1)) {
				o.weakness = 1
			}
			list = append(list, o)
		case datalog.Negative:
			if found := b.find(atomAt(&l.Atom, in.vars, time)); len(found) > 0 && l.Atom.At <= time {
				list = append(list, obstacle{Claim: Claim{b.run.Fact(found[0]), true}, literal: i})
			}
		}
	}
	slices.SortStableFunc(list, func(x, y obstacle) int { return cmp.Compare(x.weakness, y.weakness) })
	return list
}

// replaceable reports whether another tuple at the same node could stand in for an absent
// premise: it joins with the other atoms and passes the comparisons.
func (b *builder) replaceable(in instantiation, literal int, absent datalog.Fact) bool {
	joined := make([]datalog.Value, len(in.vars))
	for i, l := range in.rule.Body {
		for column, t := range l.Atom.Args {
			if i != literal || column == 0 {
				t.Variables(func(v datalog.VarID) { joined[v] = in.vars[v] })
			}
		}
	}
	atom := &in.rule.Body[literal].Atom
	return slices.ContainsFunc(b.find(atomAt(atom, joined, absent.Time)), func(f eval.FactID) bool {
		vars := slices.Clone(in.vars)
		for column, v := range b.run.Args(f) {
			if t := atom.Args[column]; t.Kind == datalog.Variable {
				vars[t.Var] = v
			}
		}
		return !contradicts(in.rule, vars)
	})
}

// contradicts reports whether a binding, which may be partial, fails a comparison of a rule.
func contradicts(rule *datalog.Rule, vars []datalog.Value) bool {
	return slices.ContainsFunc(rule.Body, func(l datalog.Literal) bool {
		if l.Kind != datalog.Comparison {
			return false
		}
		kind, decided := compare(&l, vars)
		return decided && kind != Holds
	})
}
