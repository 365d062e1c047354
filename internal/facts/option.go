package facts

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// IsUnoffered reports whether the scenario names an option of a may, fault or choose rule, or of a queue,
// that its node does not have in that round. Such an entry is not a step of the run.
func (h *History) IsUnoffered(f failure.Fault) bool {
	in, ok := h.Program.InputOf(f)
	if !ok || (f.Kind != failure.Input && f.Kind != failure.Declared) ||
		h.Program.Relations[in.Relation].Choice == nil {
		return false
	}
	choice := h.Program.Relations[in.Relation].Choice
	find := func(name string) []eval.FactID {
		r, _ := h.Program.Lookup(name)
		return h.Find(datalog.Fact{Relation: r, Args: in.Args, Time: f.Time})
	}
	if !choice.Optional {
		return find(choice.Options) == nil || (choice.Taken != "" && find(choice.Taken) == nil)
	}
	// The options of a may rule do not tell: a pause keeps the rule from firing, and a search omits them.
	supplied := find(h.Program.Relations[in.Relation].Name)
	return supplied == nil || !slices.ContainsFunc(h.readers(h.readersOf[in.Relation], supplied[0], 0), func(b Binding) bool {
		return slices.Contains(b.Premises, supplied[0])
	})
}

// TimesOut reports whether an expired timer is an event in its round. That of an optional rule only
// enables the rule, so it counts when the run takes the option.
func (h *History) TimesOut(timer eval.FactID) bool {
	fact := h.Run.Fact(timer)
	isInput := func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && h.Purpose(l.Atom.Relation) == datalog.OccursHelper
	}
	optional := slices.DeleteFunc(slices.Clone(h.readersOf[fact.Relation]), func(r *datalog.Rule) bool {
		return !slices.ContainsFunc(r.Body, isInput)
	})
	if len(optional) > 0 {
		return h.readers(optional, timer, 0) != nil
	}
	return !h.Has(At(fact, fact.Time-1))
}

// Option is a tuple that a may or choose rule offers in the rounds from First to Last, and that the run
// does not take in any of them.
type Option struct {
	datalog.Fact
	First, Last int
	// Spent is the limit of the may rule if the run reaches it before Last, and otherwise 0. A spent
	// option is not enabled, although the premises of its rule hold.
	Spent int
}

// PassedOver returns the guard of an attempt that fails only because the run does not take some options,
// or nil. The guard names the first option that the node would have to take.
func (h *History) PassedOver(b Binding, depth int) (first *Guard) {
	for _, i := range b.Failed {
		l := &b.Rule.Body[i]
		if l.Kind == datalog.Comparison || l.Atom.At > 0 {
			return nil
		}
		if h.decides(l.Atom.Relation) {
			continue
		}
		inner := h.passedOverIn(b.Atom(i), depth+1)
		if l.Kind == datalog.Negative || inner == nil {
			return nil
		}
		if first == nil {
			first = inner
		}
	}
	if first != nil || b.Failed == nil {
		return first
	}
	option := h.option(b, b.Failed[0])
	if option == nil {
		return nil
	}
	return &Guard{
		Kind: datalog.Positive, Tuple: option.Fact, Option: option, Counted: datalog.NoRelation,
		Attempt: b, Literal: b.Failed[0],
	}
}

// IsOffered reports whether a may rule offers a missing tuple, which the run does not take.
func (h *History) IsOffered(missing datalog.Fact) bool {
	if !h.isMay(missing.Relation) {
		return false
	}
	g := h.passedOverIn(missing, 0)
	return g != nil && g.Option.Spent == 0
}

// passedOverIn is PassedOver for the attempts to derive a missing view, or a tuple of a may rule.
func (h *History) passedOverIn(missing datalog.Fact, depth int) *Guard {
	if depth > maxDepth || (!h.IsView(missing.Relation) && !h.isMay(missing.Relation)) {
		return nil
	}
	var spent *Guard // another rule may still offer the tuple
	for _, b := range h.FailedAttempts(h.Rules[missing.Relation], missing) {
		g := h.PassedOver(b, depth)
		if g != nil && g.Option.Spent == 0 {
			return g
		}
		spent = cmp.Or(spent, g)
	}
	return spent
}

// decides reports whether a helper says which options a may or choose rule takes. A fault is no option.
func (s *Schema) decides(r datalog.RelID) bool {
	relation := s.Program.Relations[r]
	return (relation.Purpose == datalog.OccursHelper && !relation.Choice.Fault.IsDeclared()) ||
		relation.Purpose == datalog.RejectedHelper
}

// spent returns the limit of an input if the scenario reaches it before the input's time, or else 0.
func (h *History) spent(input datalog.Fact) int {
	used := 0
	for _, f := range h.Run.Scenario.Of(failure.Input) {
		in, ok := h.Program.InputOf(f)
		if !ok || f.Time >= input.Time || in.Relation != input.Relation || !slices.Equal(in.Args, input.Args) {
			continue
		}
		used++
		if used > in.Repeats {
			return used
		}
	}
	return 0
}

// option describes the tuple that the deciding premise of an attempt leaves out, or returns nil.
func (h *History) option(b Binding, literal int) *Option {
	tuple, ok := h.Source(b.Atom(literal))
	if !ok || slices.ContainsFunc(tuple.Args, IsAny) {
		return nil
	}
	untaken := func(time int) bool {
		start := NewBinding(b.Rule, time)
		Bind(b.Rule.Body[literal].Atom.Args, b.Atom(literal).Args, start.Vars)
		return slices.ContainsFunc(h.Attempts(start, 1), func(other Binding) bool {
			for i, l := range other.Rule.Body { // an attempt assumes that its timer has expired
				if l.Kind == datalog.Positive && h.Purpose(l.Atom.Relation).OfTimer() && !h.Has(other.Atom(i)) {
					return false
				}
			}
			return slices.Equal(other.Failed, []int{literal})
		})
	}
	if !untaken(b.Time) {
		return nil
	}
	o := &Option{Fact: tuple, First: b.Time, Last: b.Time, Spent: h.spent(b.Atom(literal))}
	for o.First > 1 && untaken(o.First-1) {
		o.First--
	}
	return o
}
