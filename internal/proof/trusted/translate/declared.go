package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// declaredFaults encodes the faults that are inputs of the program, such as pauses. A pause input
// lasts one round; a longer pause repeats it without counting against the fault limits again.
func (s *System) declaredFaults(env *eval.Environment, faults *budget) {
	c := s.Circuit
	budgets := map[string]*budget{}
	var opened []*budget
	paused := make([][]circuit.Lit, len(s.Nodes))
	for _, in := range s.Optional {
		if !in.Fault.Kind.IsDeclared() {
			continue
		}
		if s.Spec.Reliable && in.Fault.Kind == failure.Arrive {
			s.release(env, in)
			continue
		}
		listed := in.Fault.Kind == failure.Lose && s.Program.ListsCopies(in.Relation, s.Spec)
		if listed && s.freeTransit() {
			env.Inputs = append(env.Inputs, eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: s.stopped.Not()})
			continue
		}
		limit := s.Program.Budget(in)
		if budgets[limit] == nil && in.Repeats < failure.Unlimited {
			budgets[limit] = s.openBudget("uses of "+limit, 1+in.Repeats)
			opened = append(opened, budgets[limit])
			s.labelBudget(budgets[limit], in)
		}
		node := slices.Index(s.Nodes, in.Fault.Node)
		possible, continues := s.stopped.Not(), circuit.False
		if in.Fault.Kind == failure.Offset {
			possible = s.at(1)
		} else if in.Fault.Kind == failure.Pause {
			possible = c.And(possible, env.Down[node].Not())
		} else if s.revertsToRemembered(in.Relation) {
			possible = c.And(possible, s.couldRevert(env, in))
		}
		if in.Fault.Kind == failure.Pause && !in.Fault.Unsent {
			continues = c.And(possible, s.Get(s.pausedName(in.Fault.Node)), s.input(FreeInput, Quote(in.Fault.Node)+" stays paused"))
			s.Prolonged = append(s.Prolonged, Event{in.Fault, continues})
		}
		kind := NodeInput
		if in.Repeats == failure.Unlimited { // random runs need several of these, so use the higher rate
			kind = LinkInput
		}
		request := s.input(kind, s.RequestName(in))
		lit := s.spend(c.And(possible, continues.Not(), request), budgets[limit], faults)
		if !listed { // see transitDelays
			s.Events = append(s.Events, Event{in.Fault, lit})
		}
		lit = c.Or(lit, continues)
		if in.Fault.Kind == failure.Pause {
			paused[node] = append(paused[node], lit)
		}
		env.Inputs = append(env.Inputs, eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: lit})
	}
	for i, node := range s.Nodes {
		s.set(s.pausedName(node), c.Or(paused[i]...))
		if failing := s.Program.Failing(); failing != datalog.NoRelation {
			lit := c.And(env.DownNext[i], env.Down[i].Not())
			env.Inputs = append(env.Inputs, eval.Conditional{Relation: failing, Args: []datalog.Value{datalog.String(node)}, Lit: lit})
		}
	}
	s.closeBudgets(opened...)
	s.holdInTransit(env)
}

func (m *Model) pausedName(node string) string { return m.nodeVariable(node, "is paused") }
