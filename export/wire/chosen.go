package wire

import (
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

// Reach is the result of a search that is not limited to given bounds.
type Reach struct {
	// counterexample, proved (for all bounds), certified (up to spec) or unknown
	Answer string `json:"answer"`
	// the bounds of the counterexample, or the largest that are certified
	Spec *Spec `json:"spec,omitempty"`
	// if proved, the number of rounds after faults stop from which the invariant holds
	Recovery *int `json:"recovery,omitempty"`
	// the spec is proved to recover, but the time is unknown, so recovery is absent
	Eventually bool `json:"eventually,omitempty"`
	// crashes were assumed to stop in time for the protocol to react
	Settle bool   `json:"settle,omitempty"`
	Reason string `json:"reason,omitempty"` // why there is no proof
	// for a violation that is checked at EOT, a later time at which the scenario still has one
	Lasts int `json:"still_violated_at,omitempty"`
	// the run has repeated a state by then, so the violation is permanent
	Repeats bool   `json:"repeats,omitempty"`
	Command string `json:"command,omitempty"` // with --look-further, the command that shows the counterexample
}

// NewReach converts the result of a search without bounds, which may be nil.
func NewReach(a *decide.Answer) *Reach {
	if a == nil {
		return nil
	}
	out := &Reach{Answer: string(verify.Unknown), Settle: a.Settled, Reason: a.NoProof, Lasts: a.Lasts, Repeats: a.Repeats}
	if v := a.Verdict; a.Proof != nil {
		out.Answer, out.Recovery = string(prove.Proved), &a.Proof.Recovery
	} else if a.Eventual != nil {
		out.Answer, out.Eventually = string(prove.Proved), true
	} else if v != nil && v.Kind != verify.Unknown {
		out.Answer, out.Spec = string(v.Kind), new(NewSpec(v.Spec, v.Nodes))
	}
	return out
}

// Simulated describes random runs. They are no evidence for a pass.
type Simulated struct {
	Runs    int    `json:"runs"`              // the runs without a violation
	Rounds  int    `json:"rounds"`            // the length of the longest one
	Growing string `json:"growing,omitempty"` // the relation with the most tuples
}

func newSimulated(s *verify.Simulated) *Simulated {
	if s == nil {
		return nil
	}
	return &Simulated{s.Runs, s.Rounds, s.Growing}
}
