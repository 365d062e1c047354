package wire

import (
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/output/summary"
	"molly/internal/proof/trusted/certify"
	"molly/internal/spec/counter"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// Prove is the result of molly prove.
type Prove struct {
	Schema  int           `json:"schema"`
	Verdict prove.Verdict `json:"verdict"` // the answer for every EOT and EFF; proved only for a pass
	// with --without, the removed guard; the result is then not about the spec as written
	Without *RemovedGuard `json:"without,omitempty"`
	// why the result is not a pass although no violation was found
	Inconclusive string `json:"inconclusive,omitempty"`
	OnlyClaims   bool   `json:"only_claims,omitempty"` // claims were checked, but no invariant
	// if proved, the least K such that the invariant holds whenever EOT − max(EFF, 1) ≥ K
	Recovery *int `json:"recovery,omitempty"`
	// recovery or a value of within is only an upper bound, because no run is known to need that long
	UpperBounds bool `json:"upper_bounds,omitempty"`
	// the spec is proved to recover, but the time is unknown, so recovery is absent
	Eventually bool     `json:"eventually,omitempty"`
	Reason     string   `json:"reason,omitempty"`  // why the verdict is unknown
	Growing    []string `json:"growing,omitempty"` // relations whose values may grow without bound
	// if some invariant is proved, how much the proof was tested on runs of the spec
	Validation *prove.Validation `json:"validation,omitempty"`
	// if the verdict is unknown, the never invariants that are proved and not vacuous
	Proved []string `json:"proved_invariants,omitempty"`
	// if the verdict is unknown although the progress properties are proved, a recovery time that suffices for them
	ProvedRecovery *int `json:"proved_recovery,omitempty"`
	// if the verdict is unknown, the largest EOT for which a bounded search found no violation of
	// a never rule
	Searched int  `json:"searched_eot,omitempty"`
	Spec     Spec `json:"spec"`             // the failure model; eot and eff are 0
	Settle   bool `json:"settle,omitempty"` // crashes occur only until EFF
	// if proved, the kinds of faults that could affect the spec but are outside the failure model,
	// as in verify
	NotCovered []string `json:"not_covered,omitempty"`
	// if proved, the crashes and inputs that stop before the run does, or cannot repeat
	Cutoffs []string `json:"cutoffs,omitempty"`
	// if proved, the assumptions on which the proof rests, as sentences
	Assumed []string `json:"assumed,omitempty"`
	// if proved, the faults outside the failure model that the proof covers too, as phrases
	AlsoCovered []string `json:"also_covered,omitempty"`
	// if an invariant is proved, the constants and guards that stop a counter, such as MaxTerm=4;
	// larger values are not covered
	CounterLimits []string `json:"counter_limits,omitempty"`
	// for the doubt late-message, the run that violates an invariant for good, or has an error
	Fragile *ProofWitness `json:"fragile,omitempty"`
	// for a proof by lemmas, their number; state_bits then counts its tuples
	Lemmas *int `json:"lemmas,omitempty"`
	// if the verdict is unknown, why the search for lemmas gave up
	NoLemmas string `json:"no_lemmas,omitempty"`
	// if the verdict is unknown, why renumbering the growing values gave no proof
	NoRanks string `json:"no_ranks,omitempty"`
	// without a proof, the smaller instances that have one
	Evidence *Evidence `json:"evidence,omitempty"`
	// caps on counters, such as term=3; a proof covers only the runs within them, but a recovery time above 0
	// also covers the runs that exceed them after their faults have stopped
	Caps string `json:"caps,omitempty"`
	// if the caps apply to whole runs and end even the failure-free run, the rounds of it that are covered
	FailureFreeRounds int `json:"failure_free_rounds,omitempty"`

	Claim       *Claim `json:"claim,omitempty"`        // if proved, the claim about all invariants
	SafetyClaim *Claim `json:"safety_claim,omitempty"` // the claim for proved_invariants
	// if proved, the positions of the rules that are known to fire in no covered run, as in verify
	OutOfReach []string `json:"out_of_reach,omitempty"`

	Vacuous     []string `json:"vacuous_invariants,omitempty"` // invariants that hold only trivially
	Unreachable []string `json:"unreachable_claims,omitempty"` // reachability claims that no execution satisfies
	// if proved, for each transient relation without a declared bound, the least K for which within K holds
	Within map[string]int `json:"within,omitempty"`
	// the violation that prove found or, if proved with K > 0, a violation K−1 rounds after EFF; if unknown, a
	// violation of pre and post under the directive's bounds
	Witness *ProofWitness `json:"witness,omitempty"`
	// the minimal counterexample under the bounds of the witness, unless minimization was cut short
	Counterexample *Counterexample `json:"counterexample,omitempty"`
	StateBits      int             `json:"state_bits"`               // the number of state bits (latches) of the transition system; 0 if the search of interleaved steps has decided
	Proof          []string        `json:"proof,omitempty"`          // with --show-proof: the inductive invariant
	Certificate    *Written        `json:"certificate,omitempty"`    // with --certificate: the file
	Warnings       []Diagnostic    `json:"warnings"`                 // warnings about the program
	SampledDoubts  []string        `json:"sampled_doubts,omitempty"` // the mistakes that no run has shown, but that no complete search has excluded
	Elapsed        float64         `json:"elapsed_s"`                // elapsed time in seconds
	// the searches of the command, in the order in which they began
	Searches []SearchWork `json:"searches,omitempty"`
}

// ProofWitness is a violating execution with its bounds.
type ProofWitness struct {
	Spec      Spec           `json:"spec"`      // the bounded failure model
	Execution Counterexample `json:"execution"` // its faults and violations
	// two times after EFF with the same state, as far as the violation depends on it; repeating the rounds between them postpones the violation
	Loop []int `json:"loop,omitempty"`
}

// Unbounded is the scope of a certificate from molly prove.
type Unbounded struct {
	Recovery int    `json:"recovery"`         // the invariant holds whenever EOT − max(EFF, 1) is at least this
	Settle   bool   `json:"settle,omitempty"` // crashes occur only until EFF
	Caps     string `json:"caps,omitempty"`   // only executions within these caps are covered; until EFF, if recovery is above 0
}

// Eventual is the scope of a certificate which shows that a spec recovers, but not when.
type Eventual struct {
	Settle bool   `json:"settle,omitempty"` // crashes occur only until EFF
	Caps   string `json:"caps,omitempty"`   // only executions within these caps are covered
}

// ProofScope states the invariants and the limits of a certificate from molly prove.
type ProofScope struct {
	Invariants []string `json:"invariants,omitempty"` // the invariants that it proves
	// the other invariants of the program; if there is one, verdict and invariant are absent
	Omitted           []string `json:"omitted_invariants,omitempty"`
	AlsoCovered       []string `json:"also_covered,omitempty"`        // as in prove
	CounterLimits     []string `json:"counter_limits,omitempty"`      // as in prove
	FailureFreeRounds int      `json:"failure_free_rounds,omitempty"` // as in prove
	Conditions        []string `json:"conditions,omitempty"`          // as in the claim of prove
}

func newCounterexample(p *datalog.Program, s failure.Scenario, violated []verify.Violation) *Counterexample {
	return &Counterexample{Faults: s.Faults(), Violations: NewViolations(p, violated)}
}

// NewProve returns the result for p. minimized is the verdict under the bounds of a counterexample,
// or nil.
func NewProve(p *datalog.Program, r *prove.Result, minimized *verify.Verdict, showProof bool) Prove {
	o := r.Options
	o.Spec.EOT, o.Spec.EFF = 0, 0
	out := Prove{
		Schema: Schema, Verdict: r.Verdict, Reason: r.Reason, Growing: r.Growing, Spec: NewSpec(o.Spec, o.Nodes),
		Settle: o.Settle, Caps: o.Caps.String(), Vacuous: r.Vacuous(), Unreachable: r.Unreachable(), StateBits: r.Latches,
		OnlyClaims: p.OnlyClaims(), Searched: r.Searched, Proved: r.ProvedInvariants(),
		NoLemmas: obstacle.Text(decide.ObstaclesOf(r).Lemmas), NoRanks: r.NoRanks, UpperBounds: r.UpperBounds(),
		FailureFreeRounds: r.FailureFreeRounds,
		Witness:           NewProofWitness(p, r.Witness, o.Nodes), Fragile: NewLateRun(p, r.Network.Late, o.Nodes),
	}
	out.Inconclusive, out.SampledDoubts = r.Inconclusive(), r.SampledDoubts
	if out.Inconclusive != "" {
		out.Verdict = prove.Inconclusive
	}
	if r.Doubts.Mistake() != nil {
		out.Proved = nil
	}
	if r.Verdict == prove.Proved || out.Proved != nil {
		out.CounterLimits = counter.Limits(p)
	}
	if r.Validation != (prove.Validation{}) {
		out.Validation = &r.Validation
	}
	if r.OnlyProgress != nil {
		out.ProvedRecovery = &r.OnlyProgress.Recovery
	}
	if r.ByLemmas() {
		out.Lemmas = new(len(r.Invariant.Clauses))
	}
	if r.Verdict == prove.Proved {
		covered := summary.ScopeOfProof(p, decide.Stated(p, r))
		out.NotCovered = covered.NotCovered
		out.Cutoffs = covered.Cutoffs
		out.Assumed = covered.Assumed
		out.AlsoCovered = covered.AlsoCovered
		out.Recovery, out.Eventually = recoveryTime(r.Recovery)
		out.Within = leastBounds(r)
		if showProof {
			out.Proof = r.Formulas()
		}
	}
	if minimized != nil && minimized.Complete {
		out.Counterexample = newCounterexample(p, minimized.Findings[0].Scenario, minimized.Findings[0].Violated)
	}
	return out
}

// NewProofWitness converts a violating execution, which may be nil.
func NewProofWitness(p *datalog.Program, w *prove.Witness, nodes []string) *ProofWitness {
	if w == nil {
		return nil
	}
	out := &ProofWitness{Spec: NewSpec(w.Spec, nodes), Execution: *newCounterexample(p, w.Scenario, w.Violated)}
	if w.Loop.To > 0 {
		out.Loop = []int{w.Loop.From, w.Loop.To}
	}
	return out
}

// NewLateRun converts a run with late messages, which may be nil.
func NewLateRun(p *datalog.Program, r *prove.LateRun, nodes []string) *ProofWitness {
	if r == nil {
		return nil
	}
	return NewProofWitness(p, &r.Witness, nodes)
}

// recoveryTime returns the fields for the recovery time of a proof.
func recoveryTime(rounds int) (known *int, eventually bool) {
	if rounds == prove.UnknownRecovery {
		return nil, true
	}
	return &rounds, false
}

func leastBounds(r *prove.Result) map[string]int {
	bounds := map[string]int{}
	for _, q := range r.Properties {
		if q.Transient != nil && !q.Transient.Bounded && q.Within != prove.UnknownRecovery {
			bounds[q.Name] = q.Within
		}
	}
	return bounds
}

// ValidProof returns the result for a valid certificate from molly prove.
func ValidProof(p *datalog.Program, c *prove.Certificate, t *decide.Theorem) CheckCertificate {
	out := CheckCertificate{
		Schema: Schema, Valid: true, Verdict: verify.Certified, Spec: new(NewSpec(c.Spec, c.Nodes)), AcceptedDoubts: p.AcceptedDoubts,
		Outcomes: certify.AllOutcomes, Invariant: certify.InvariantOf(p),
	}
	if c.Recovery == prove.UnknownRecovery {
		out.Eventual = &Eventual{Settle: c.Settle, Caps: c.Options().Caps.String()}
	} else {
		out.Unbounded = &Unbounded{c.Recovery, c.Settle, c.Options().Caps.String()}
	}
	covered := summary.ScopeOfProof(p, t)
	out.Scope = &ProofScope{
		Invariants: c.Properties, Omitted: c.Omitted(p), AlsoCovered: covered.AlsoCovered,
		CounterLimits: covered.CounterLimits, FailureFreeRounds: t.Proof.FailureFreeRounds, Conditions: t.Claim.Conditions(),
	}
	if out.Scope.Omitted != nil { // a reader that ignores the scope must not see a certified program
		out.Verdict, out.Invariant = "", ""
	}
	if c.FailureFree {
		out.Outcomes = certify.FailureFree
	}
	return out
}
