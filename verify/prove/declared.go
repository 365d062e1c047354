package prove

import (
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// declaredFaults encodes the faults that are inputs of the program, such as pauses. A pause input
// lasts one round; a longer pause repeats it without counting against the fault limits again.
func (s *system) declaredFaults(env *eval.Environment, faults *budget) {
	c := s.Circuit
	budgets := map[string]*budget{}
	var opened []*budget
	paused := make([][]circuit.Lit, len(s.Nodes))
	for _, in := range s.optional {
		if !in.Fault.Kind.IsDeclared() {
			continue
		}
		if s.Spec.Reliable && in.Fault.Kind == failure.Arrive {
			s.release(env, in)
			continue
		}
		listed := in.Fault.Kind == failure.Lose && s.program.ListsCopies(in.Relation, s.Spec)
		if listed && s.freeTransit() {
			env.Inputs = append(env.Inputs, eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: s.stopped.Not()})
			continue
		}
		limit := s.program.Budget(in)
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
			continues = c.And(possible, s.get(s.pausedName(in.Fault.Node)), s.input(freeInput, quote(in.Fault.Node)+" stays paused"))
			s.prolonged = append(s.prolonged, event{in.Fault, continues})
		}
		kind := nodeInput
		if in.Repeats == failure.Unlimited { // random runs need several of these, so use the higher rate
			kind = linkInput
		}
		request := s.input(kind, s.requestName(in))
		lit := s.spend(c.And(possible, continues.Not(), request), budgets[limit], faults)
		if !listed { // see transitDelays
			s.events = append(s.events, event{in.Fault, lit})
		}
		lit = c.Or(lit, continues)
		if in.Fault.Kind == failure.Pause {
			paused[node] = append(paused[node], lit)
		}
		env.Inputs = append(env.Inputs, eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: lit})
	}
	for i, node := range s.Nodes {
		s.set(s.pausedName(node), c.Or(paused[i]...))
		if failing := s.program.Failing(); failing != datalog.NoRelation {
			lit := c.And(env.DownNext[i], env.Down[i].Not())
			env.Inputs = append(env.Inputs, eval.Conditional{Relation: failing, Args: []datalog.Value{datalog.String(node)}, Lit: lit})
		}
	}
	s.closeBudgets(opened...)
	s.holdInTransit(env)
}

func (m *model) pausedName(node string) string { return m.nodeVariable(node, "is paused") }
