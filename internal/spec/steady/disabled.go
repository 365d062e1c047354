package steady

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
)

// disables reports whether a rule cannot fire in the measured rounds, whatever its integers are. Its
// comparisons then decide nothing, like a cancelled deadline. Those that could enable it are in other rules.
func (h *history) disables(ctx context.Context, r *datalog.Rule) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && !h.everMatches(ctx, r, h.withoutIntegers(l.Atom))
	})
}

// everMatches reports whether a premise has a tuple that the negated premises do not exclude.
func (h *history) everMatches(ctx context.Context, r *datalog.Rule, premise datalog.Atom) bool {
	var guards []datalog.Atom
	for _, l := range r.Body {
		if l.Kind == datalog.Negative && determines(premise, l.Atom) {
			guards = append(guards, l.Atom)
		}
	}
	m := newMeasurement(ctx, h, comparison{variables: len(r.Vars)})
	last := h.run.EOT()
	for time := last / 4; time <= last && ctx.Err() == nil; time++ {
		excludes := func(guard datalog.Atom) bool {
			return h.some(ctx, guard, time, func(tuple []datalog.Value) bool { return m.fits(guard, tuple) })
		}
		passes := func(tuple []datalog.Value) bool {
			clear(m.values)
			_, matches := m.bind(premise, tuple, 0)
			return matches && !slices.ContainsFunc(guards, excludes)
		}
		if h.some(ctx, premise, time, passes) {
			return true
		}
	}
	return false
}

// some reports whether a tuple that an atom reads in a round passes a test.
func (h *history) some(ctx context.Context, a datalog.Atom, time int, test func([]datalog.Value) bool) bool {
	facts := h.run.At(a.Relation, cmp.Or(a.At, time))
	meter.Charge(ctx, tupleWork*meter.Work(len(facts)))
	for _, f := range facts {
		if test(h.run.Args(f)) {
			return true
		}
	}
	return false
}

// fits reports whether a tuple matches an atom whose variables are bound.
func (m *measurement) fits(a datalog.Atom, tuple []datalog.Value) bool {
	for i, t := range a.Args {
		want := t.Value
		if t.Kind == datalog.Variable {
			want = m.values[t.Var]
		}
		if t.Kind != datalog.Wildcard && want != tuple[i] {
			return false
		}
	}
	return true
}

func (h *history) withoutIntegers(a datalog.Atom) datalog.Atom {
	a.Args = slices.Clone(a.Args)
	for i, kind := range h.run.Program().Relations[a.Relation].Types {
		if kind == datalog.Integer {
			a.Args[i] = datalog.Term{Kind: datalog.Wildcard}
		}
	}
	return a
}

// determines reports whether a guard has only wildcards, strings and the variables of a premise.
func determines(premise, guard datalog.Atom) bool {
	for _, t := range guard.Args {
		bound := t.Kind == datalog.Variable && slices.Contains(premise.Args, t)
		if !bound && t.Kind != datalog.Wildcard && t.Value.Type() != datalog.Text {
			return false
		}
	}
	return true
}
