package wire

// Sizes is the output of verify or prove with --sizes, if no other setting varies.
type Sizes struct {
	Schema int `json:"schema"`
	// proved or certified if every size is at least that, counterexample if one has that, and otherwise inconclusive
	Verdict     string   `json:"verdict"`
	Role        string   `json:"role"`                  // the role that was resized
	Sizes       []Size   `json:"sizes"`                 // the requested sizes, the smallest first
	Certificate *Written `json:"certificate,omitempty"` // with --certificate: the file with the proofs of all sizes
}

// Size is the result for one number of nodes.
type Size struct {
	Size    int    `json:"size"`    // the number of nodes in the role
	Verdict string `json:"verdict"` // proved, certified, inconclusive, counterexample, or not checked
	// that the added nodes seem to take no part, or that a larger constant removes the counterexample
	Remark string  `json:"remark,omitempty"`
	Verify *Verify `json:"verify,omitempty"` // the result of verify for this size
	Prove  *Prove  `json:"prove,omitempty"`  // the result of prove for this size
}

// CheckSizes is the output of check-certificate for a valid certificate with several sizes.
type CheckSizes struct {
	Schema       int           `json:"schema"`
	Valid        bool          `json:"valid"`                  // always true; an invalid certificate has the ordinary output
	Inconclusive string        `json:"inconclusive,omitempty"` // why it is no pass for the spec
	Role         string        `json:"role"`                   // the role that was resized
	Sizes        []CheckedSize `json:"sizes"`                  // the proved sizes
}

// CheckedSize is the proof for one number of nodes.
type CheckedSize struct {
	Size  int              `json:"size"`  // the number of nodes in the role
	Proof CheckCertificate `json:"proof"` // the result of its check
}
