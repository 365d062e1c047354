package sariflog

import "molly/datalog"

// The kinds of steps.
const (
	FaultStep     = "fault"
	MessageStep   = "message"
	ViolationStep = "violation"
)

// Step is something that happens in an execution.
type Step struct {
	Kind    string
	Time    int
	Pos     datalog.Position // of the rule that makes it happen; none of a fault
	Line    string           // the line at Pos
	Text    string           // what happens, with the time
	Decides bool             // a fault, what it does to a message, a violation
}
