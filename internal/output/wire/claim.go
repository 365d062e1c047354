package wire

// Claim states a pass with its conditions.
type Claim struct {
	Summary string `json:"summary"` // the verdict in one line, with all conditions
	// the phrases by which it says less than was asked, such as lower constants, caps or kinds of faults
	Conditions []string `json:"conditions,omitempty"`
	Command    string   `json:"command"` // the command that establishes it again
}
