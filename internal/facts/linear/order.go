package linear

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
)

// maxConfigurations limits one search for an order.
const maxConfigurations = 20_000

// object applies the rules of a declaration's object.
type object struct {
	*datalog.Linearizable
	known map[string][]effect
}

type effect struct {
	result datalog.Value
	next   []datalog.Value
}

func (x object) apply(state []datalog.Value, o *Operation) []effect {
	given := slices.Concat(state, o.input)
	key := datalog.FormatTuple("", given)
	effects, known := x.known[key]
	if known {
		return effects
	}
	// The premise has wildcards for the result and the next state.
	premise := []naive.Tuple{{Args: slices.Concat(given, state[:1], state)}}
	for i := range x.Steps {
		work := &naive.Work{MaxLooked: len(premise), MaxHolding: len(premise)}
		for _, instance := range naive.Instances(&x.Steps[i], func(datalog.Atom) []naive.Tuple { return premise }, work) {
			if instance.Judge(nil) == naive.Holds { // the rules have no negation
				head := instance.Head()
				effects = append(effects, effect{head[len(given)], head[len(given)+1:]})
			}
		}
	}
	x.known[key] = effects
	return effects
}

// search looks for the orders of some operations. Those that are required must take effect in time, with their
// results. The others count as never having returned.
type search struct {
	object
	operations, required []*Operation
	crossings            []move     // each leaving operation precedes those that arrive at its key in that round
	open                 *Operation // a required operation that can have any result, or nil

	seen    map[string]bool
	found   bool
	results []datalog.Value // of open, in all orders
}

// run reports whether there may be an order: it has found one, or exceeded its limit.
func (s *search) run() bool {
	s.seen = map[string]bool{}
	s.extend(s.Initial, make([]byte, len(s.operations)), datalog.Value{})
	return s.found || s.exhausted()
}

func (s *search) exhausted() bool { return len(s.seen) > maxConfigurations }

// extend continues an order. placed is 1 for the operations in it, and result is that of s.open.
func (s *search) extend(state []datalog.Value, placed []byte, result datalog.Value) {
	key := datalog.FormatTuple(string(placed), append(slices.Clip(state), result))
	if s.seen[key] || s.exhausted() || (s.found && s.open == nil) {
		return
	}
	s.seen[key] = true
	var waiting []*Operation
	for i, o := range s.operations {
		if placed[i] == 0 && slices.Contains(s.required, o) {
			waiting = append(waiting, o)
		}
	}
	if waiting == nil {
		s.found, s.results = true, append(s.results, result)
		return
	}
	for i, o := range s.operations {
		if placed[i] == 1 || slices.ContainsFunc(waiting, func(first *Operation) bool { return first.precedes(o) || meet(s.crossings, first, o) }) {
			continue
		}
		placed[i] = 1
		for _, e := range s.apply(state, o) {
			switch required := slices.Contains(waiting, o); {
			case o == s.open:
				s.extend(e.next, placed, e.result)
			case required && (o.Unchecked || e.result == o.Result()), !required && !slices.Equal(e.next, state):
				s.extend(e.next, placed, result)
			}
		}
		placed[i] = 0
	}
}
