package verify

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/verify/internal/renaming"
	"molly/verify/internal/symmetry"
)

// A queue takes the smallest message by default, so renaming nodes does not map scenarios to scenarios.
// But inputs can select every order, so it still maps runs to runs. Among interchangeable nodes, it is
// therefore enough to search the runs in which the queues first handle their messages in the order of the
// nodes. Without that, n waiting messages are a pigeonhole problem with n! cases.

// refutedInQueueOrder reports whether the runs that represent all orders of the queues have no violation.
// It reports false without a query if symmetry gains little.
func (s *search) refutedInQueueOrder() (bool, error) {
	sets := s.interchangeableSenders()
	if sets == nil {
		return false, nil
	}
	c := s.space.Circuit
	conditions := []circuit.Lit{s.query.any}
	for _, set := range sets {
		handled := s.handledSoFar(set)
		for i := 1; i < len(set); i++ {
			for t := range handled[i] {
				conditions = append(conditions, c.Or(handled[i-1][t], handled[i][t].Not()))
			}
		}
	}
	q := s.ask(c.And(conditions...)).Observe(s.violating)
	s.asked = append(s.asked, q)
	_, found, err := q.Any(s.ctx)
	if found || err != nil {
		return false, err
	}
	s.emit(Event{Kind: Encoded})
	s.emit(Event{Kind: Answered})
	return true, nil
}

// interchangeableSenders returns the sets of nodes that only the default order of queues tells apart.
func (s *search) interchangeableSenders() [][]string {
	p, least := s.eval.Program(), minNodesToSplit
	if s.options.satSweepAlways {
		least = 2
	}
	// The failure-free run has the default order, so an invariant that refers to it is not symmetric.
	refersToFree := p.JudgesPersistence() || (p.HasInvariant() && !s.checker.expectAll)
	if p.Queues == nil || refersToFree || len(s.options.Nodes) < least {
		return nil
	}
	sets := symmetry.Find(renaming.WithoutDefaults(p), s.options.Nodes, s.options.Spec).Interchangeable()
	if !slices.ContainsFunc(sets, func(set []string) bool { return len(set) >= least }) {
		return nil
	}
	return sets
}

// handledSoFar returns, for each node and round, the condition that a queue has taken a message that
// mentions the node by then.
func (s *search) handledSoFar(nodes []string) [][]circuit.Lit {
	handled := make([][]circuit.Lit, len(nodes))
	sofar := slices.Repeat([]circuit.Lit{circuit.False}, len(nodes))
	for time := 1; time <= s.options.Spec.EOT; time++ {
		for id, r := range s.eval.Program().Relations {
			if r.Purpose != datalog.TakenHelper {
				continue
			}
			for _, f := range s.space.At(datalog.RelID(id), time) {
				args := s.space.Args(f)
				for i, node := range nodes {
					if slices.Contains(args, datalog.String(node)) {
						sofar[i] = s.space.Circuit.Or(sofar[i], s.space.Lit(f))
					}
				}
			}
		}
		for i := range nodes {
			handled[i] = append(handled[i], sofar[i])
		}
	}
	return handled
}
