package wire

// Against is the result of replaying a counterexample on a fixed spec.
type Against struct {
	// Spec is the name of the fixed spec.
	Spec string `json:"spec"`
	// Inapplicable is the reason why the fixed spec cannot run the scenario.
	Inapplicable string `json:"inapplicable,omitempty"`
	// Violated is the first violation of the fixed spec, if it fails in the scenario too.
	Violated string `json:"violated,omitempty"`
	// Node takes the deciding step. It is absent if there is no such step.
	Node string `json:"node,omitempty"`
	// Time is the round of the deciding step.
	Time int `json:"time,omitempty"`
	// On lists the messages and inputs that the step acts on.
	On []string `json:"on,omitempty"`
	// Bug lists what the node does in that step only with the bug.
	Bug []string `json:"bug,omitempty"`
	// Fix lists what the node does in that step only with the fix.
	Fix []string `json:"fix,omitempty"`
}
