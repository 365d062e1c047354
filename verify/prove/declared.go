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
	budgets := map[datalog.RelID]*budget{}
	var opened []*budget
	for _, in := range s.optional {
		if !in.Fault.Kind.IsDeclared() {
			continue
		}
		if budgets[in.Relation] == nil && in.Repeats < failure.Unlimited {
			budgets[in.Relation] = s.openBudget("uses of "+s.program.Relations[in.Relation].Name, 1+in.Repeats)
			opened = append(opened, budgets[in.Relation])
		}
		c, name := s.Circuit, s.program.InputName(in)
		possible, continues := s.calm[0].Not(), circuit.False
		state := "[" + quote(in.Fault.Node) + " is paused]"
		if in.Fault.Kind == failure.Pause {
			possible = c.And(possible, env.Down[slices.Index(s.Nodes, in.Fault.Node)].Not())
			continues = c.And(possible, s.get(state), s.input(freeInput, quote(in.Fault.Node)+" stays paused"))
		}
		kind := nodeInput
		if in.Repeats == failure.Unlimited { // random runs need several of these, so use the higher rate
			kind = linkInput
		}
		lit := s.spend(c.And(possible, continues.Not(), s.input(kind, mayPrefix+name)), budgets[in.Relation], faults)
		s.events = append(s.events, event{in.Fault, lit})
		if in.Fault.Kind == failure.Pause {
			s.prolonged = append(s.prolonged, event{in.Fault, continues})
			lit = c.Or(lit, continues)
			s.set(state, lit)
		}
		env.Inputs = append(env.Inputs, eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: lit})
	}
	s.closeBudgets(opened...)
	for i, node := range s.Nodes {
		if failing := s.program.Failing(); failing != datalog.NoRelation {
			lit := s.Circuit.And(env.DownNext[i], env.Down[i].Not())
			env.Inputs = append(env.Inputs, eval.Conditional{Relation: failing, Args: []datalog.Value{datalog.String(node)}, Lit: lit})
		}
	}
}
