package wire

import (
	"molly/failure"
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
	// if the given eff leaves no time for some kinds of faults, the failure model without them; each proof in this
	// result covers only that model
	ProofSpec *Spec `json:"proof_spec,omitempty"`
	// if proved, the number of rounds after faults stop from which the invariant holds
	Recovery *int `json:"recovery,omitempty"`
	// recovery is only an upper bound, as in prove
	UpperBounds bool `json:"upper_bounds,omitempty"`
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
	Claim   *Claim `json:"claim,omitempty"`   // of a further search beyond the bounds, if proved or certified
	// without a proof or a counterexample, what the searches have covered
	Evidence *Evidence `json:"evidence,omitempty"`
}

// Evidence states what an answer without a proof is worth.
type Evidence struct {
	// what is known of each invariant
	Invariants []InvariantResult `json:"invariants,omitempty"`
	// the rules that neither a constant nor the failure model disables, if random runs went beyond the exact search
	EnabledRules int `json:"enabled_rules,omitempty"`
	FiredRules   int `json:"fired_rules,omitempty"` // those of them that the random runs have fired
	// the limit that has ended the search for out_of_reach, which may therefore lack some rules
	ReachUnfinished string  `json:"out_of_reach_unfinished,omitempty"`
	Guards          []Guard `json:"guards,omitempty"` // comparisons with which the whole spec is proved
	// random runs that reach claims beyond the certified bounds
	Witnesses []ClaimWitness `json:"witnesses,omitempty"`
	// the largest limits on growing values under which safety is proved, for runs of any length
	Scope *ProvedScope `json:"scope,omitempty"`
	// the largest caps under which every run is proved to recover, if crashes stop too
	RecoveryScope *ProvedScope `json:"recovery_scope,omitempty"`
}

// ProvedScope has the settings of molly prove for a smaller instance of a spec.
type ProvedScope struct {
	Constants  []string `json:"constants,omitempty"`  // for -D, such as MaxTerm=3
	Caps       string   `json:"caps,omitempty"`       // for --cap
	Properties []string `json:"properties,omitempty"` // for --invariant: the proved invariants and reached claims
	Roles      []string `json:"roles,omitempty"`      // for --role, such as client=c1
	// in a recovery_scope, the recovery time of the runs that obey the caps until their faults stop; if absent, the
	// time is unknown and the caps apply to the whole run
	Recovery int `json:"recovery,omitempty"`
	// if the caps apply to whole runs and end even the failure-free run, the rounds of it that are covered
	FailureFreeRounds int    `json:"failure_free_rounds,omitempty"`
	Claim             *Claim `json:"claim,omitempty"` // of this proof
}

// ClaimWitness is a run that reaches a sometimes claim.
type ClaimWitness struct {
	Name   string         `json:"name"`   // of the claim
	Time   int            `json:"time"`   // at which the run first reaches it
	Spec   Spec           `json:"spec"`   // the bounds of the run
	Faults failure.Faults `json:"faults"` // its faults and inputs
}

// InvariantResult is the evidence for one invariant of a spec without a proof.
type InvariantResult struct {
	Name string `json:"name"` // as for --invariant
	// proved (for all bounds), certified (under spec), sampled (only random runs have exercised it), vacuous
	// (no run is known to exercise it) or undecided
	Result string `json:"result"`
	Spec   *Spec  `json:"spec,omitempty"` // the largest bounds under which no run violates it
}

// Guard is a comparison to add to a rule that increases a value.
type Guard struct {
	Comparison string `json:"comparison"` // such as T < 2
	Rule       string `json:"rule"`       // its position
}

// NewReach converts the result of a search without bounds, which may be nil.
func NewReach(a *decide.Answer) *Reach {
	if a == nil {
		return nil
	}
	out := &Reach{Answer: string(verify.Unknown), Settle: a.Settled, Reason: a.NoProof, Lasts: a.Lasts, Repeats: a.Repeats}
	if v, proof := a.Verdict, a.WholeProof(); proof != nil {
		out.Answer, out.UpperBounds = string(prove.Proved), proof.UpperBounds()
		out.Recovery, out.Eventually = recoveryTime(proof.Recovery)
	} else if v != nil && v.Kind != verify.Unknown {
		out.Answer, out.Spec = string(v.Kind), new(NewSpec(v.Spec, v.Nodes))
	}
	if spec, narrower := a.ProofModel(); narrower {
		out.ProofSpec = new(NewSpec(spec, a.Asked.Nodes))
	}
	out.Evidence = newEvidence(a)
	return out
}

// newEvidence returns nil if there is none.
func newEvidence(a *decide.Answer) *Evidence {
	w, nodes := a.Coverage(), a.Asked.Nodes
	safety, progress := a.Smaller(decide.Safety), a.Theorem(decide.Progress)
	if w.Results == nil && w.Rules == 0 && w.Unfinished == nil && safety == nil && progress == nil && w.Witnesses == nil {
		return nil
	}
	out := &Evidence{}
	for _, r := range w.Results {
		result := InvariantResult{Name: r.Name, Result: string(r.Strength)}
		if r.Bounds.EOT > 0 {
			result.Spec = new(NewSpec(r.Bounds, nodes))
		}
		out.Invariants = append(out.Invariants, result)
	}
	out.FiredRules, out.EnabledRules = w.Fired, w.Rules
	if w.Unfinished != nil {
		out.ReachUnfinished = decide.DescribeLimit(w.Unfinished)
	}
	out.Scope, out.RecoveryScope = newProvedScope(safety), newProvedScope(progress)
	if safety != nil {
		for _, g := range safety.Guards {
			out.Guards = append(out.Guards, Guard{g.Comparison, g.Pos.Short()})
		}
	}
	for _, run := range w.Witnesses {
		out.Witnesses = append(out.Witnesses, ClaimWitness{run.Claim, run.Time, NewSpec(run.Spec, nodes), run.Scenario.Faults()})
	}
	return out
}

func newProvedScope(s *decide.Theorem) *ProvedScope {
	if s == nil {
		return nil
	}
	out := &ProvedScope{Constants: s.Constants, Caps: s.Proof.Options.Caps.String(), Properties: s.Properties}
	out.FailureFreeRounds = s.Proof.FailureFreeRounds
	if s.Proof.Recovery != prove.UnknownRecovery {
		out.Recovery = s.Proof.Recovery
	}
	for _, role := range s.Roles {
		out.Roles = append(out.Roles, role.String())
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
