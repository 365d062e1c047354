package expect

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/verify/prove"
)

// The verdicts for every EOT and EFF, which package prove decides.
const (
	Proved  Verdict = "proved"
	Refuted Verdict = "refuted"
)

// Unbounded reports whether the expectation is about every EOT and EFF. Both are then 0 in Spec.
func (e Expectation) Unbounded() bool { return e.Verdict == Proved || e.Verdict == Refuted }

// ProveOptions returns the verification problem of an unbounded expectation.
func (e Expectation) ProveOptions() prove.Options {
	return prove.Options{Spec: e.Spec, Nodes: e.Nodes, Settle: e.Settle, Caps: e.Caps, SearchLonger: e.timed}
}

// failureModel writes the specification, with stars for the bounds of an unbounded expectation.
func (e Expectation) failureModel() string {
	text := e.starred()
	if e.Settle {
		text += " settle=yes"
	}
	if len(e.Caps) > 0 {
		text += " cap=" + e.Caps.String()
	}
	return text
}

// unboundedSettings parses the settings that apply only to unbounded proofs. It returns the other
// words, with placeholders for EOT and EFF.
func (l *line) unboundedSettings(e *Expectation, words []word) []word {
	rest := slices.DeleteFunc(slices.Clone(words), func(w word) bool {
		switch key, value, _ := strings.Cut(w.text, "="); key {
		case "eot", "eff":
			l.fail(w, fmt.Sprintf("%s is a verdict for every EOT and EFF", e.Verdict),
				"remove "+key+", or expect certified or counterexample")
		case "settle":
			e.Settle = value == "yes"
			if !e.Settle && value != "no" {
				l.fail(w, "settle must be yes or no", "")
			}
		case "cap":
			if err := e.Caps.Set(value); err != nil {
				l.fail(w, err.Error(), "write cap=term=3")
			}
		default:
			return false
		}
		return true
	})
	return append(rest, word{text: "eot=1"}, word{text: "eff=0"})
}

// recovery parses the recovery=N that may follow an unbounded verdict.
func (l *line) recovery(e *Expectation, words []word) {
	for _, w := range words {
		value, ok := strings.CutPrefix(w.text, "recovery=")
		k, err := strconv.Atoi(value)
		if !ok || err != nil || k < 0 || e.Verdict != Proved || e.Recovery != nil {
			l.fail(w, fmt.Sprintf("unexpected %s after %s", w.text, e.Verdict), "write proved, proved recovery=4, or refuted")
		}
		e.Recovery = &k
	}
}

// runProof accepts a proof without a recovery time, unless one is expected. If the caller or the description
// of a mismatch uses that time, the search for it gets the effort of molly verify.
func (e Expectation) runProof(ctx context.Context, p *datalog.Program) (*decide.Answer, error) {
	o := decide.SeededBy(e.ProveOptions(), e.smaller.get(ctx))
	o.Eventually = e.Recovery == nil
	how := decide.Options{Proof: &o, Effort: e.effort, Modest: true, OnlyAsWritten: true, AnyWitnesses: true}
	switch {
	case e.Verdict == Proved && e.Recovery == nil && !e.keepsRecovery:
		how.Recovery, how.AnyWitnesses = decide.SkipRecovery, false
	case o.Eventually && o.Spec.Async && len(o.Caps) == 0:
		effort := meter.Work(min(cmp.Or(e.effort, decide.DefaultEffort), decide.MaxEffort))
		budget := meter.NewBudget(math.MaxInt64)
		var cancel context.CancelFunc
		ctx, cancel = budget.Limit(ctx)
		defer cancel()
		o.Progress = func(p prove.Progress) {
			if p.Proved {
				budget.Lower(effort * meter.Second / 2) // a proof takes about twice its work
			}
		}
	}
	return decide.Decide(ctx, decide.ProofProblem(p, nil, o), how)
}

// prove is Check for an unbounded expectation.
func (e Expectation) prove(ctx context.Context, p *datalog.Program) (r *prove.Result, found Outcome, difference string, err error) {
	answer, err := e.runProof(ctx, p)
	r = answer.Attempt
	if err == nil && e.source != nil && r.Verdict == prove.Proved {
		doubt.Settle(ctx, e.source, answer)
		if r.Doubts != nil { // the search for them may be unfinished
			err = context.Cause(ctx)
		}
	} else { // without its source, a program has no doubts
		r.Doubts = nil
	}
	var detail string
	switch {
	case err != nil:
		return r, found, "", err
	case r.Verdict == prove.Unknown:
		return r, found, "no verdict: " + r.Reason, nil
	case r.Verdict == prove.Counterexample:
		found.Verdict, detail = Refuted, fmt.Sprintf("under %v%s", r.Witness.Spec, faultSuffix(r.Witness.Scenario))
	case r.Doubts.Mistake() != nil:
		return r, Outcome{Verdict: Proved}, r.Doubts.Mistake().Describe(), nil
	case len(r.Unreachable()) > 0:
		return r, found, "unreachable sometimes claims: " + strings.Join(r.Unreachable(), ", "), nil
	case len(r.Vacuous()) > 0 && (e.source == nil || r.Doubts != nil): // unless a comment accepts that
		found.Verdict, detail = Vacuous, "("+strings.Join(r.Vacuous(), ", ")+")"
	case r.Recovery == prove.UnknownRecovery:
		found.Verdict, detail = Proved, "with an unknown recovery time"
	case isUpperBound(r):
		found.Verdict, detail = Proved, fmt.Sprint("with a recovery time of at most ", r.Recovery)
	default:
		found.Verdict, detail = Proved, fmt.Sprint("recovery=", r.Recovery)
	}
	switch {
	case found.Verdict != e.Verdict:
		difference = fmt.Sprintf("expected %s, found %s %s", e.Verdict, found.Verdict, detail)
	case e.Recovery == nil:
	case isUpperBound(r) && *e.Recovery <= r.Recovery:
		const open = "no verdict: the spec is proved, but %d is only an upper bound on its recovery time; " +
			"to accept that, remove recovery=%d"
		return r, Outcome{}, fmt.Sprintf(open, r.Recovery, *e.Recovery), nil
	case isUpperBound(r):
		difference = fmt.Sprintf("expected recovery=%d, found a recovery time of at most %d", *e.Recovery, r.Recovery)
	case *e.Recovery != r.Recovery:
		difference = fmt.Sprintf("expected recovery=%d, found %s", *e.Recovery, detail)
	}
	return r, found, difference, nil
}

// isUpperBound reports whether no run is known to need the recovery time of a proof.
func isUpperBound(r *prove.Result) bool { return r.Recovery > 0 && r.Witness == nil }

// Prove is [Expectation.CheckSource] for an unbounded expectation, and returns the whole result.
func (e Expectation) Prove(ctx context.Context, p *dedalus.Program) (r *prove.Result, difference string, err error) {
	e.keepsRecovery = true
	r, _, difference, err = e.proveSource(ctx, p)
	return r, difference, err
}

// proveSource is like CheckSource but also returns the result of the proof.
func (e Expectation) proveSource(ctx context.Context, p *dedalus.Program) (r *prove.Result, found Outcome, difference string, err error) {
	p = e.Program(p)
	e.source = p.WithGiven(e.given)
	r, found, difference, err = e.prove(ctx, p.Datalog())
	if why := e.idleNodes(ctx, found); why != "" {
		return r, Outcome{}, why, err
	}
	if err == nil && e.needsSettle(ctx, p, r) {
		difference += "; it is proved if crashes stop too, as verify assumes: add settle=yes"
	}
	return r, found, difference, err
}

// needsSettle reports whether an expected proof has failed only because crashes never stop.
func (e Expectation) needsSettle(ctx context.Context, p *dedalus.Program, r *prove.Result) bool {
	if e.Verdict != Proved || e.Settle || e.Spec.Crashes == 0 || r.Verdict == prove.Proved {
		return false
	}
	// Without a loop, the run violates safety or a deadline, and the hint would hide that bug.
	if w := r.Witness; r.Verdict == prove.Counterexample && (w.Loop.To == 0 || len(w.Scenario.Crashes()) == 0) {
		return false
	}
	ctx, cancel := meter.WithLimit(ctx, decide.DefaultEffort*meter.Second)
	defer cancel()
	e.Settle = true
	e.Recovery = nil
	e.keepsRecovery = false
	_, difference, err := e.CheckSource(ctx, p)
	return err == nil && difference == ""
}

// prove checks an unbounded expectation and saves the certificate of a proof.
func (f *File) prove(ctx context.Context, r *Result) {
	var proof *prove.Result
	proof, r.Found, r.Difference, r.Err = r.proveSource(ctx, f.Program)
	if f.Certificates != "" && r.Found.Verdict != "" && proof.Grade().Passes() && !f.Program.Datalog().OnlyClaims() {
		r.Certificate, r.Err = f.save(r.Expectation, proof.Certificate(r.Program(f.Program)).Bytes())
	}
}
