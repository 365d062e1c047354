package laws

import (
	"regexp"
	"slices"
	"strings"

	"molly"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify/prove"
)

// Interleaving is the law that prove misses no state of a run on a reliable asynchronous network, on which it
// searches interleaved steps. The invariant forbids a part of the state of a random run.
func Interleaving() Law { return interleaving(reliability, func(*prove.Result) {}) }

// LossyInterleaving is that law for async=yes.
func LossyInterleaving() Law { return interleaving(asynchrony, func(*prove.Result) {}) }

var (
	statesProperty = regexp.MustCompile(`^(never|pre|post|sometimes|transient|linearizable)\b`)
	singleTime     = regexp.MustCompile(`@\d+$`)
	rangeOfTimes   = regexp.MustCompile(`@\d+\.\.\d*$`)
)

// startAtOnce moves all facts and inputs to the first round, and lets nodes that
// can pause have any speed.
func startAtOnce(p *program) {
	for i := range p.clauses {
		c := &p.clauses[i]
		c.head = rangeOfTimes.ReplaceAllString(singleTime.ReplaceAllString(c.head, "@1"), "@1..")
	}
	if p.spec.Pauses > 0 {
		p.spec.Pauses = failure.Unlimited
	}
}

// interleaving applies edit to each result.
func interleaving(network string, edit func(*prove.Result)) Law {
	check := func(t *trial) {
		bare := t.withoutClauses(func(c clause) bool { return statesProperty.MatchString(c.head) }).edited(startAtOnce)
		s := t.load(bare)
		if s == nil {
			return
		}
		for range 4 {
			premises := someState(t, s.run(s.draw(t.Rand)))
			probed := t.load(bare.edited(func(p *program) {
				p.clauses = append(p.clauses, clause{head: `never("seen")`, premises: premises})
			}))
			if premises == nil || probed == nil {
				continue
			}
			limited, cancel := meter.WithLimit(t.ctx, meter.Second/20)
			r, _ := probed.Source().Prove(limited, molly.Options{}, prove.Options{NoSearch: true})
			cancel()
			edit(r)
			checkForgedProof(t, probed.Source(), r.Options, premises)
			switch {
			case r.Verdict == prove.Proved:
				t.fail("false proof", "a run has %v in one round", premises)
			case r.Verdict == prove.Counterexample && r.Latches == 0:
				t.checked("by steps")
			case r.Verdict == prove.Counterexample:
				t.checked("by the circuit")
			}
		}
	}
	// The search of steps leaves these features to the circuit.
	excluded := []string{
		asynchrony, reliability, "duplication", "lost writes", "skew", "parts", "@async aggregates",
		"p@k", "now", "localtime", "deadlines", "fifo", "linearizable", transientForm, "pre and post", "sometimes", "never",
	}
	return Law{
		excluded: without(excluded, []string{network}), required: []string{network}, favored: "pauses",
		check: check, share: 0.5, sample: 12, decides: 0.5, evidence: []string{"by steps", "by the checker"},
	}
}

// checkForgedProof tests the reduction to steps even if the circuit has won the race.
func checkForgedProof(t *trial, p *molly.Program, o prove.Options, premises []string) {
	ctx, cancel := meter.WithLimit(t.ctx, meter.Second/20)
	defer cancel()
	forged := prove.Result{Verdict: prove.Proved, Options: o, Invariant: &prove.Invariant{Interleaved: true}}
	if err := forged.Certificate(p.Program).Check(ctx, p.Program); err == nil {
		t.fail("false proof", "a run has %v in one round, but the checker finds no such steps", premises)
	} else if strings.Contains(err.Error(), "a sequence of steps violates") {
		t.checked("by the checker")
	}
}

// someState returns premises that hold together in some round of a run.
func someState(t *trial, r *run) (premises []string) {
	now := r.state(1 + t.IntN(r.EOT))
	for _, tuple := range now {
		if t.IntN(len(now)) < 12 {
			premises = append(premises, tuple)
		}
	}
	for time := 1; time <= r.EOT && premises != nil; time++ {
		for _, tuple := range without(r.state(time), now) {
			if absent := "notin " + tuple; len(premises) < 24 && !slices.Contains(premises, absent) {
				premises = append(premises, absent)
			}
		}
	}
	return premises
}
