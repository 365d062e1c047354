package wire

import "molly/dedalus/datalog"

// Against is the result of replaying a counterexample on a fixed spec.
type Against struct {
	// the name of the fixed spec
	Spec string `json:"spec"`
	// the reason why the fixed spec cannot run the scenario
	Inapplicable string `json:"inapplicable,omitempty"`
	// why it is unknown whether the fixed spec passes
	Undecided string `json:"undecided,omitempty"`
	// the first violation of the fixed spec, if it fails in the scenario too
	Violated string `json:"violated,omitempty"`
	// the length of the fixed spec's run, if the result shows only after the counterexample's EOT
	EOT int `json:"eot,omitempty"`
	// the node that takes the deciding step; absent if there is no such step
	Node string `json:"node,omitempty"`
	// the round of the deciding step
	Time int `json:"time,omitempty"`
	// the messages and inputs that the step acts on
	On []string `json:"on,omitempty"`
	// the node's actions in that step that occur only with the bug
	Bug []string `json:"bug,omitempty"`
	// the node's actions in that step that occur only with the fix
	Fix []string `json:"fix,omitempty"`
	// the round in which the fix takes the actions of the bug after all, if it only delays them
	DelayedUntil int `json:"delayed_until,omitempty"`
}

// RemovedGuard is the guard that --without has removed.
type RemovedGuard struct {
	Text   string `json:"text"`             // its source text
	Line   int    `json:"line"`             // the line on which it begins
	Quorum bool   `json:"quorum,omitempty"` // it is a quorum, which was only lowered by one
}

// NewRemovedGuard converts a guard, which may be nil.
func NewRemovedGuard(g *datalog.RemovedGuard) *RemovedGuard {
	if g == nil {
		return nil
	}
	return &RemovedGuard{Text: g.Text, Line: g.Line, Quorum: g.Quorum}
}
