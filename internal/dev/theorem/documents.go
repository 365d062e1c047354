package theorem

import "molly/failure"

// These types have the keys of docs/json.md that the law reads. They are not those of export/wire,
// so that a key that disappears weakens the counts of the law instead of its source.

const (
	proved         = "proved"
	certified      = "certified"
	counterexample = "counterexample"
)

// A model is a failure model. Its EOT and EFF are 0 in a proof.
type model struct {
	failure.Bounds
	Nodes []string
}

type witness struct {
	Spec      model
	Execution failure.Faults
}

type search struct {
	Name string
	Work float64
}

type proveDocument struct {
	Verdict          string
	Spec             model
	Settle           bool
	Caps             string
	Recovery         *int
	Within           map[string]int
	ProvedInvariants []string `json:"proved_invariants"`
	ProvedRecovery   *int     `json:"proved_recovery"`
	Vacuous          []string `json:"vacuous_invariants"`
	Unreachable      []string `json:"unreachable_claims"`
	Witness          *witness
	NoRanks          string `json:"no_ranks"`
	Searches         []search
}

type verifyDocument struct {
	Verdict          string
	Spec             model
	Counterexample   *failure.Faults
	Properties       []struct{ Name, Status string }
	ProvedInvariants []string `json:"proved_invariants"`
	Chosen           struct {
		Answer    string
		ProofSpec *model `json:"proof_spec"`
		Recovery  *int
		Settle    bool
		Evidence  struct {
			Invariants []struct {
				Name, Result string
				Spec         *model
			}
			Scope         *provedScope
			RecoveryScope *provedScope `json:"recovery_scope"`
		}
	}
}

type provedScope struct {
	Constants, Roles, Properties []string
	Caps                         string
	Recovery                     int
}

// proofTerms are the limits of a proof in a certificate or an expectation.
type proofTerms struct {
	Recovery *int
	Settle   bool
	Caps     string
}

type certificateDocument struct {
	Valid               bool
	Reason              string
	Spec                model
	Unbounded, Eventual *proofTerms
	Scope               struct{ Invariants []string }
}

type testDocument struct {
	Files []struct {
		Expectations []struct {
			proofTerms
			Spec model
			OK   bool
		}
	}
}
