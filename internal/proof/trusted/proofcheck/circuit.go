package proofcheck

import (
	"context"
	"errors"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sequential"
	"molly/internal/proof/trusted/translate"
)

// checkCircuit builds the transition system of p, and checks that it reaches no bad state.
func (c *Proof) checkCircuit(ctx context.Context, p *datalog.Program, hints Hints) error {
	m, err := translate.New(p, c.translation())
	if err != nil {
		return invalid("%v", err)
	}
	// The certificate chooses the values that the system represents. Too few cannot hide a run,
	// because leaving them is bad too.
	if err := c.adopt(m); err != nil {
		return err
	}
	s, err := m.Build(ctx, hints.Observe(m))
	if err != nil {
		return err
	}
	// The state must count enough rounds after EFF for both the clauses and the property.
	s.Extend(max(c.Rounds, c.Recovery))
	if c.States > 0 || coversOnlyFirstWaits(m) {
		err = c.checkEnumerated(ctx, s, hints)
	} else {
		err = c.checkInductive(ctx, s)
	}
	err = blameRelease(p, m, err)
	if wrong, isWrong := errors.AsType[*InvariantError](err); isWrong {
		return invalid("%v", wrong)
	}
	return err
}

// checkEnumerated checks the set of reachable states, of which a certificate stores at most the number.
func (c *Proof) checkEnumerated(ctx context.Context, s *translate.System, hints Hints) error {
	bad := s.Bad(c.Recovery)
	states, err := hints.Enumerate(ctx, bad)
	if err != nil {
		return err
	}
	return checkStates(ctx, &s.System, states, bad)
}

func (c *Proof) checkInductive(ctx context.Context, s *translate.System) error {
	cubes, err := c.cubes(s)
	if err != nil {
		return err
	}
	return CheckClauses(ctx, &s.System, cubes, s.Bad(c.Recovery))
}

// adopt takes the timer bounds and counter values from an invariant. Any choice is sound, provided
// that each timer saturates above the constants with which it is compared.
func (inv *Invariant) adopt(m *translate.Model) error {
	m.Capacity, m.Listed = inv.Capacity, slices.Concat(inv.State...)
	if m.RanksStamps() && (m.Capacity < 1 || m.Capacity > translate.MaxTime) {
		return invalid("the capacity must be between 1 and %d", translate.MaxTime)
	}
	for _, t := range m.Timers {
		name := t.Columns[0].Name(m.Program)
		t.Bound = inv.Timers[name]
		if t.Bound == 0 && len(m.Caps) > 0 {
			t.Bound = inv.enumeratedBound(m, t)
		}
		if t.Bound < t.Least || t.Bound > translate.MaxTime {
			return invalid("the timer %s must saturate between %d and %d", name, t.Least, translate.MaxTime)
		}
	}
	for _, k := range m.Counters {
		k.Values = inv.Counters[k.Columns[0].Name(m.Program)]
	}
	return nil
}

// cubes translates an invariant to the latches of a system: first its clauses, then the
// equalities and constants that the system does not have built in. The translation need not be
// trusted, because any cubes that pass the check prove the property.
func (inv *Invariant) cubes(s *translate.System) ([]sequential.Cube, error) {
	alwaysFalse := sequential.Literal(2 * len(s.Latches))
	unlisted := map[string]sequential.Literal{}
	for i, group := range Groups(s) {
		for _, name := range group {
			unlisted[name] = sequential.Literal(2 * i)
		}
	}
	s.Latches = append(s.Latches, sequential.Latch{Lit: s.NewVar("false", 0), Next: circuit.False})
	implied, literals := []sequential.Cube{{alwaysFalse}}, map[int]sequential.Literal{}
	for i, group := range inv.State {
		for j, name := range group {
			l, exists := unlisted[name]
			delete(unlisted, name)
			if !exists {
				l = alwaysFalse
			}
			if j == 0 {
				literals[-i-1], literals[i+1] = l, l^1
			} else if first := literals[-i-1]; l != first {
				implied = append(implied, sequential.Cube{l, first ^ 1}, sequential.Cube{l ^ 1, first})
			}
		}
	}
	maps.DeleteFunc(unlisted, func(name string, _ sequential.Literal) bool { return mayBeUnlisted(name) })
	for _, l := range slices.Sorted(maps.Values(unlisted)) {
		implied = append(implied, sequential.Cube{l})
	}
	cubes := make([]sequential.Cube, len(inv.Clauses))
	for i, clause := range inv.Clauses {
		for _, n := range clause {
			l, exists := literals[n]
			if !exists {
				return nil, invalid("clause %d refers to the state variable %d, which is not listed", i+1, n)
			}
			cubes[i] = append(cubes[i], l)
		}
	}
	return append(cubes, implied...), nil
}

// Groups returns the names of the variables of each latch.
func Groups(s *translate.System) [][]string {
	groups := make([][]string, s.Base)
	for _, v := range s.Variables {
		groups[v.Latch] = append(groups[v.Latch], v.Name)
	}
	for _, l := range s.Latches[s.Base:] {
		groups = append(groups, []string{l.Name})
	}
	return groups
}
