package wire

// Table is the output of verify or prove with a range or a list in -D, --delay or --skew.
type Table struct {
	Schema int `json:"schema"`
	// proved or certified if every cell is at least that, counterexample if one has that, and otherwise inconclusive
	Verdict     string      `json:"verdict"`
	Summary     string      `json:"summary"`               // the first line of the text, without the verdict
	Axes        []Axis      `json:"axes"`                  // the one or two settings that vary
	Cells       []TableCell `json:"cells"`                 // a cell for each combination of values, ordered by the first axis
	Certificate *Written    `json:"certificate,omitempty"` // with --certificate: the file with the proofs of the proved cells
}

// Axis is a setting with several values.
type Axis struct {
	Kind   string `json:"kind"`           // const, role (its size), delay or skew
	Name   string `json:"name,omitempty"` // of the constant or role
	Values []int  `json:"values"`         // in increasing order
}

// TableCell is the result for one combination of values.
type TableCell struct {
	Values  []int  `json:"values"`            // one for each axis
	Verdict string `json:"verdict"`           // proved, certified, inconclusive, counterexample, or not checked
	Remark  string `json:"remark,omitempty"`  // why the cell is inconclusive
	Command string `json:"command,omitempty"` // the command that runs the counterexample
	// the values of the cell whose counterexample also fails here; it replaces the result of a search
	ReplayedFrom []int   `json:"replayed_from,omitempty"`
	Verify       *Verify `json:"verify,omitempty"` // the result of verify for this cell, with its claim
	Prove        *Prove  `json:"prove,omitempty"`  // the result of prove for this cell, with its claim
}

// CheckTable is the output of check-certificate for the valid certificate of a table.
type CheckTable struct {
	Schema       int           `json:"schema"`
	Valid        bool          `json:"valid"`                  // always true; an invalid certificate has the ordinary output
	Inconclusive string        `json:"inconclusive,omitempty"` // why it is no pass for the spec
	Axes         []Axis        `json:"axes"`                   // the settings that vary
	Cells        []CheckedCell `json:"cells"`                  // the proved cells, which need not be all combinations
}

// CheckedCell is the proof for one combination of values.
type CheckedCell struct {
	Values []int            `json:"values"` // one for each axis
	Proof  CheckCertificate `json:"proof"`  // the result of its check
}
