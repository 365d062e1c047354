package wire

import (
	"math/big"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/output/summary"
	"molly/provenance"
	"molly/verify"
)

// Verify is the result of molly verify. With --all, a [Listed] for each counterexample comes
// before it.
type Verify struct {
	Schema  int         `json:"schema"`
	Verdict verify.Kind `json:"verdict"` // the answer; certified only for a pass
	// with --without, the removed guard; the result is then not about the spec as written
	Without *RemovedGuard `json:"without,omitempty"`
	// why the result is not a pass although no violation was found
	Inconclusive string `json:"inconclusive,omitempty"`
	OnlyClaims   bool   `json:"only_claims,omitempty"` // claims were checked, but no invariant
	// why the search is incomplete, or "negation ignored"
	Reason   string          `json:"reason,omitempty"`
	Spec     Spec            `json:"spec"`     // the failure model
	Strategy verify.Strategy `json:"strategy"` // how the scenarios were chosen
	// treatment of negation, if inexact (--negation ignore)
	Negation provenance.Negation `json:"negation,omitempty"`
	Seed     *uint64             `json:"seed,omitempty"` // seed of the random strategy
	// the number of concrete runs of the search, the failure-free one included
	Executions int `json:"executions"`
	// the number of runs used to minimize the counterexample
	MinimizationExecutions int `json:"minimization_executions"`
	// exact number of admissible scenarios in normal form, or an estimate such as "about 1.06e37" if
	// printing it times out; "unknown" if the spec has too many possible inputs to list, or if
	// counting times out
	Scenarios string `json:"scenarios"`
	// the size of the fault space as the LDFI paper counts it; exact, estimated or unknown, like scenarios
	Combinations string `json:"combinations"`
	// the counterexample, if any; omitted with --all
	Counterexample *Counterexample `json:"counterexample,omitempty"`
	Listed         *int            `json:"listed,omitempty"` // with --all: the number of counterexamples
	Groups         *int            `json:"groups,omitempty"` // with --group: the number of groups of symmetric counterexamples, one per earlier line
	// how the counterexample violates the invariant; omitted with --all
	Cause *Cause `json:"cause,omitempty"`
	// how the counterexample depends on the end of the run or on unfair choices, if it does
	Outlook *Outlook `json:"outlook,omitempty"`
	// present with --against and a counterexample
	Against *Against `json:"against,omitempty"`
	// if a search with --all is incomplete, all minimal counterexamples with fewer faults than this
	// are listed
	AllBelow *int `json:"all_below,omitempty"`
	// when the invariant was checked: "end" (at EOT), "every time" (for never rules), or "both";
	// transient relations count as checked at EOT
	JudgedAt string `json:"judged_at"`
	// possible transient violations that a check at EOT misses
	Unseen *Unseen `json:"unseen,omitempty"`
	Owed
	// false if the search was interrupted or exceeded a limit; a counterexample is then valid but
	// may not be minimal
	Complete bool `json:"complete"`
	// if the search stopped at the earliest violation of a never rule, its time; the
	// counterexample is minimal among those with a violation by then
	MinimalUntil int `json:"minimal_until,omitempty"`
	// the random runs, if no exact search has decided the result
	Simulated   *Simulated `json:"simulated,omitempty"`
	Partial     *Partial   `json:"partial,omitempty"`     // search progress, if a limit was exceeded
	Certificate *Written   `json:"certificate,omitempty"` // with --certificate: the certificate file
	// if certified, the kinds of faults that could affect the spec but are outside the failure model:
	// loss, delay, reordering, unbounded delay, duplication, crashes, restarts, pauses, skew,
	// a crash between sends, a crash between writes, or a clock that steps back
	NotCovered []string `json:"not_covered,omitempty"`
	// if certified, the crashes and inputs that stop before the run does, or cannot repeat
	Cutoffs []string `json:"cutoffs,omitempty"`
	// if certified, the assumptions on which the result rests, as sentences
	Assumed []string `json:"assumed,omitempty"`
	// if proved, the faults outside the failure model that the proof covers too, as phrases
	AlsoCovered []string `json:"also_covered,omitempty"`
	// if an invariant is proved, the constants and guards that stop a counter, such as MaxTerm=4;
	// larger values are not covered
	CounterLimits []string `json:"counter_limits,omitempty"`
	// if certified, the claim about all invariants
	Claim *Claim `json:"claim,omitempty"`
	// the claim for proved_invariants
	SafetyClaim *Claim `json:"safety_claim,omitempty"`
	// for the doubt late-message, the run that violates an invariant for good, or has an error
	Fragile *ProofWitness `json:"fragile,omitempty"`
	// without EOT or EFF, how far the verdict reaches; spec then has the bounds that Molly chose
	Chosen *Reach `json:"chosen,omitempty"`
	// without EOT or EFF, the never invariants that are proved for all bounds, although the others are not
	Proved []string `json:"proved_invariants,omitempty"`
	// without EOT or EFF, a violation under spec that a longer run might clear; a limit has ended that run
	Unresolved *Counterexample `json:"unresolved,omitempty"`
	// the positions of the rules that cannot fire within the chosen bounds or, if proved, in any covered run, unless a
	// constant or the failure model disables them
	OutOfReach []string `json:"out_of_reach,omitempty"`
	// with --look-further, the result of a short search beyond certified bounds, or with one more node
	Further *Reach `json:"further,omitempty"`
	// with --look-further, a violation of a never rule under the shortest delay that was found to have one
	Margin *ProofWitness `json:"margin,omitempty"`
	// the verdict on each invariant and reachability claim
	Properties    []PropertyVerdict `json:"properties,omitempty"`
	Warnings      []Diagnostic      `json:"warnings"`                 // warnings about the program
	SampledDoubts []string          `json:"sampled_doubts,omitempty"` // the mistakes that no run has shown, but that no complete search has excluded
	Elapsed       float64           `json:"elapsed_s"`                // search time in seconds
	// the searches of the command, in the order in which they began
	Searches []SearchWork `json:"searches,omitempty"`
}

// Counterexample is a scenario and its violations.
type Counterexample struct {
	failure.Faults
	Violations
}

// Outlook qualifies a violation of pre and post, or of a transient relation.
type Outlook struct {
	// the least EOT from which the same scenario satisfies the invariant
	Clears int `json:"clears,omitempty"`
	// the bounds with the least EOT from which every scenario satisfies it
	Sufficient *Spec `json:"sufficient,omitempty"`
	// an input after EFF that the violation needs, if a longer run clears the violation
	LateInput string `json:"late_input,omitempty"`
	// an option of choose or may that is passed over repeatedly, and would clear a transient tuple
	Starved string `json:"starved,omitempty"`
}

// NewOutlook returns nil if there is nothing to report.
func NewOutlook(o verify.Outlook) *Outlook {
	if o == (verify.Outlook{}) {
		return nil
	}
	out := &Outlook{Clears: o.Clears}
	if o.LateInput != nil {
		out.LateInput = o.LateInput.String()
	}
	if o.Starved != nil {
		out.Starved = o.Starved.String()
	}
	return out
}

// Listed is one line of molly verify --all: the next minimal counterexample in preference order.
type Listed struct {
	Schema         int                  `json:"schema"`
	Counterexample ListedCounterexample `json:"counterexample"` // the counterexample
}

// ListedCounterexample is a counterexample of a list.
type ListedCounterexample struct {
	Counterexample
	// with --group, the number of symmetric counterexamples, including this one
	Alike int `json:"alike,omitempty"`
}

// Unseen lists relations that can hide a transient violation.
type Unseen struct {
	// non-persistent relations that cause violations
	Forgotten []string `json:"forgotten,omitempty"`
	// relations whose tuples can end a violation
	TakenBack []string `json:"taken_back,omitempty"`
}

// NewVerify converts the result of a search of p, without certificate, warnings and time. If all
// counterexamples were requested, it only counts them, because each has its own line ([NewListed]).
// digits formats large numbers, as (*big.Int).String does.
func NewVerify(p *datalog.Program, v *verify.Verdict, o verify.Options, digits func(*big.Int) string) Verify {
	out := Verify{
		Schema: Schema, Verdict: v.Stated(), Reason: v.Reason, Spec: NewSpec(v.Spec, v.Nodes), Strategy: v.Strategy,
		Executions: v.Executions, MinimizationExecutions: v.MinimizationExecutions,
		Scenarios: "unknown", Simulated: newSimulated(v.Simulated), Combinations: "unknown",
		JudgedAt: judgedAt(p), Unseen: newUnseen(p, v.Unseen), Owed: newOwed(v.Vacuous, v.Owed.First), Complete: v.Complete,
		MinimalUntil: v.MinimalUntil, Partial: newPartial(v.Partial),
		Warnings: []Diagnostic{}, Properties: newProperties(p, v),
		Inconclusive: v.Inconclusive(), OnlyClaims: v.OnlyClaims, SampledDoubts: v.SampledDoubts,
	}
	if v.Scenarios != nil {
		out.Scenarios = digits(v.Scenarios)
	}
	if v.Combinations != nil {
		out.Combinations = digits(v.Combinations)
	}
	if v.Kind == verify.Certified {
		limits := summary.LimitsOf(p, v.Spec, v.Nodes)
		out.NotCovered = limits.NotCovered
		out.Cutoffs = limits.Cutoffs
		out.Assumed = limits.Assumed
	}
	if v.IgnoreNegation {
		out.Negation = provenance.Ignore
	}
	if o.Strategy == verify.Random {
		out.Seed = &o.Seed
	}
	if o.All {
		out.list(v, o.Group)
	} else if len(v.Findings) > 0 {
		c := NewCounterexample(p, v.Findings[0].Judged)
		out.Counterexample = &c
	}
	return out
}

// judgedAt describes the times at which the invariant is checked.
func judgedAt(p *datalog.Program) string {
	switch {
	case p.Never == datalog.NoRelation:
		return "end"
	case p.HasInvariant():
		return "both"
	}
	return "every time"
}

// list sets the number of counterexamples.
func (out *Verify) list(v *verify.Verdict, grouped bool) {
	n, groups := 0, len(v.Findings)
	for _, f := range v.Findings {
		n += f.Alike
	}
	out.Listed = &n
	if grouped {
		out.Groups = &groups
	}
	if !v.Complete {
		below := v.AllBelow
		out.AllBelow = &below
	}
}

// NewCounterexample returns a counterexample to p's invariant.
func NewCounterexample(p *datalog.Program, j verify.Judged) Counterexample {
	return Counterexample{j.Scenario.Faults(), NewViolations(p, j.Violated)}
}

// NewListed returns the line of a list that shows a counterexample.
func NewListed(p *datalog.Program, f verify.Finding, grouped bool) Listed {
	out := Listed{Schema, ListedCounterexample{Counterexample: NewCounterexample(p, f.Judged)}}
	if grouped {
		out.Counterexample.Alike = f.Alike
	}
	return out
}

// newUnseen returns nil if no relation can hide a violation.
func newUnseen(p *datalog.Program, u verify.Unseen) *Unseen {
	if u.Nothing() {
		return nil
	}
	return &Unseen{relationNames(p, u.Forgotten), relationNames(p, u.TakenBack)}
}
