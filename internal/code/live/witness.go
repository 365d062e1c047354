package live

import "slices"

// LastWitness returns the index of the last event that the violation can depend on: the latest
// completion of a witness, or the end of the trace if a witness is open or there is none.
func (t *Trace) LastWitness() int {
	if t.Violation != nil && len(t.Violation.Witnesses) > 0 {
		open := map[int]bool{}
		for _, invocation := range t.Violation.Witnesses {
			open[invocation] = true
		}
		for i, e := range t.Events {
			if e.Kind == Complete {
				delete(open, e.Ref)
			}
			if len(open) == 0 {
				return i
			}
		}
	}
	return len(t.Events) - 1
}

// Leading returns the inputs that began before the last witness completed.
func (t *Trace) Leading() []Input {
	began := occurred(t.Events[:t.LastWitness()+1])
	return slices.DeleteFunc(slices.Clone(t.Inputs), func(in Input) bool { return !began[in.ID] })
}

// WitnessNodes returns the Nodes of the violation, except those that lack only later values.
func (t *Trace) WitnessNodes() []string {
	v := t.Violation
	if v.Lost <= 1 {
		return v.Nodes
	}
	var nodes []string
	for _, witness := range v.Witnesses {
		if e := t.Events[witness]; e.Input == 0 {
			nodes = append(nodes, e.Node)
		}
	}
	return nodes
}
