package prove

import (
	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// declaredFaults builds the inputs of the program that are faults.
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
		request := s.Circuit.And(s.input(nodeInput, mayPrefix+s.program.InputName(in)), s.calm[0].Not())
		lit := s.spend(request, budgets[in.Relation], faults)
		s.events = append(s.events, event{in.Fault, lit})
		env.Inputs = append(env.Inputs, eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: lit})
	}
	s.closeBudgets(opened...)
}
