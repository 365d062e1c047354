package sariflog

import "molly/dedalus/datalog"

// The kinds of steps.
const (
	FaultStep     = "fault"
	MessageStep   = "message"
	ViolationStep = "violation"
)

// Step is an event of an execution.
type Step struct {
	Kind    string
	Time    int
	Pos     datalog.Position // of the rule that causes it; invalid for a fault
	Line    string           // the line at Pos
	Text    string           // a description, with the time
	Decides bool             // it is a fault, a fault's effect on a message, or the violation
}
