package laws

import (
	"context"
	"encoding/json"
	"errors"
	"math/big"
	"regexp"

	"molly"
	"molly/internal/base/meter"
	"molly/internal/front/verification"
	"molly/verify"
)

// Strategies is the law that the strategies that verify races print the same text and JSON, except
// for statistics.
func Strategies() Law { return strategies(func(*verify.Verdict) {}) }

const (
	maxClassified = 300              // the most scenarios for the strategy classes
	maxProofWork  = meter.Second / 8 // for the strategy ic3
)

// strategies applies edit to each verdict of a strategy other than the symbolic one.
func strategies(edit func(*verify.Verdict)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		want := t.search(s, verify.Symbolic)
		var rivals []verify.Strategy
		if s.Spec.Scenarios(s.Nodes).Cmp(big.NewInt(maxClassified)) <= 0 {
			rivals = append(rivals, verify.Classes)
		}
		if want.Verdict == nil || want.Kind != verify.Counterexample || t.IntN(4) == 0 {
			rivals = append(rivals, verify.IC3)
		}
		for _, strategy := range rivals {
			got := t.search(s, strategy)
			if errors.Is(got.Err, verify.ErrNoProof) || errors.Is(got.Err, context.Canceled) {
				continue
			}
			if got.Verdict != nil {
				edit(got.Verdict)
				t.checked(strategy.String() + ": " + string(got.Kind))
			}
			if got.Verdict != nil && len(got.Verdict.Warnings) > 0 {
				t.checked("warnings")
			}
			if a, b := t.printed(want), t.printed(got); a != b {
				t.fail("strategies disagree", "symbolic:\n%s\n\n%v:\n%s", a, strategy, b)
			}
		}
	}
	return Law{
		check:    check,
		share:    1,
		decides:  0.4,
		evidence: []string{"classes: certified", "classes: counterexample", "ic3: certified", "warnings"},
	}
}

// search verifies a new Question, so that no strategy uses the cached results of another.
func (t *trial) search(s *subject, strategy verify.Strategy) verification.Result {
	ctx, cancel := context.WithCancel(t.ctx)
	defer cancel()
	var done meter.Work
	ctx = meter.With(ctx, func(work meter.Work) {
		if strategy != verify.IC3 {
			return // an enumeration charges from several goroutines
		}
		done += work
		if done > maxProofWork {
			cancel()
		}
	})
	r := verification.Run(ctx, must(s.Under(context.Background(), s.Spec)), nil, molly.Search{Strategy: strategy})
	if ctx.Err() != nil {
		r.Err = context.Canceled
	}
	return r
}

var statistics = regexp.MustCompile(`(?m)^.* executions?, strategy .*$`)

// printed returns the text and JSON reports without statistics.
func (t *trial) printed(r verification.Result) string {
	if r.Verdict == nil {
		return r.Err.Error()
	}
	r.Options.Strategy = verify.Symbolic
	text, document, err := r.Report(t.ctx, 1)
	document.Strategy, document.Executions, document.Elapsed = verify.Symbolic, 0, 0
	return statistics.ReplaceAllString(must(text, err), "") + string(must(json.Marshal(document)))
}
