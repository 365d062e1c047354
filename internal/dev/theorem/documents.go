package theorem

import "molly/failure"

// These types have the keys of docs/json.md that the law reads. They are not those of internal/output/wire,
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

// statedClaim is the key claim.
type statedClaim struct {
	Summary    string
	Conditions []string
	Command    string
}

// qualifiers are the phrases that limit a pass.
type qualifiers struct {
	Assumed, Cutoffs []string
	NotCovered       []string `json:"not_covered"`
	CounterLimits    []string `json:"counter_limits"`
}

type proveDocument struct {
	qualifiers
	Claim             *statedClaim
	FailureFreeRounds int `json:"failure_free_rounds"`
	Eventually        bool
	Verdict           string
	Spec              model
	Settle            bool
	Caps              string
	Recovery          *int
	Within            map[string]int
	ProvedInvariants  []string `json:"proved_invariants"`
	ProvedRecovery    *int     `json:"proved_recovery"`
	Vacuous           []string `json:"vacuous_invariants"`
	Unreachable       []string `json:"unreachable_claims"`
	Witness           *witness
	NoRanks           string `json:"no_ranks"`
	Searches          []search
}

type verifyDocument struct {
	// lastCrash is no key, but the crash-until of the directive. Chosen bounds can have an earlier one.
	lastCrash int

	qualifiers
	Claim            *statedClaim
	Further          *reach
	Verdict          string
	Spec             model
	Counterexample   *failure.Faults
	Properties       []struct{ Name, Status string }
	ProvedInvariants []string `json:"proved_invariants"`
	Chosen           reach
}

// reach is the result of a search without given bounds.
type reach struct {
	Claim              *statedClaim
	Answer             string
	Spec               *model
	ProofSpec          *model `json:"proof_spec"`
	Recovery           *int
	Eventually, Settle bool
	Evidence           struct {
		Invariants []struct {
			Name, Result string
			Spec         *model
		}
		Scope         *provedScope
		RecoveryScope *provedScope `json:"recovery_scope"`
	}
}

type provedScope struct {
	Constants, Roles, Properties []string
	Caps                         string
	Recovery                     int
	FailureFreeRounds            int `json:"failure_free_rounds"`
	Claim                        *statedClaim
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

type toleranceDocument struct {
	Tables []toleranceTable
}

type toleranceTable struct {
	Spec             model
	Safety, Progress []string
	Rows             []toleranceRow
}

type toleranceRow struct {
	Name, Verdict    string
	Spec             model
	Roles            []string
	Safety, Progress *toleranceOutcome
}

type toleranceOutcome struct {
	Verdict        string
	Spec           *model
	Recovery       *int
	Eventually     bool
	IfRestarted    bool   `json:"if_restarted"`
	ProvedWith     string `json:"proved_with"`
	Counterexample *failure.Faults
	Claim          *statedClaim
}

type sweepDocument struct {
	Nodes, Define []string
	CounterLimits []string `json:"counter_limits"`
	Variants      []struct {
		Paths  []sweepPath
		Passes []qualifiers
	}
}

type sweepPath struct {
	Crashes int
	Ending  string
	Largest *sweepCell
	Cells   []sweepCell
	// ResolvedUnder has the bounds of longer runs, none of which violates an invariant.
	ResolvedUnder []failure.Bounds `json:"resolved_under"`
}

type sweepCell struct {
	failure.Bounds
	Verdict        string
	Counterexample *failure.Faults
}
