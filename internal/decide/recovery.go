package decide

import (
	"context"

	"molly/datalog"
	"molly/internal/base/meter"
	progress "molly/internal/induction/limit"
	"molly/verify"
	"molly/verify/prove"
)

// RecoverySearch is how long a proof waits for its least recovery time. That search can take far longer than
// the proof did.
type RecoverySearch int

// The values of [Options.Recovery].
const (
	FullRecovery  RecoverySearch = iota // the rest of the effort; for an answer that a program can read
	BriefRecovery                       // a sixteenth of the effort
	SkipRecovery                        // for a caller that ignores the recovery time
)

// work returns the most that the search gets of an effort.
func (r RecoverySearch) work(effort meter.Work) meter.Work {
	switch r {
	case BriefRecovery:
		return effort / briefPart
	case SkipRecovery:
		return 0
	}
	return effort
}

// ProveWithoutRecovery is [Prove] for a caller that ignores the recovery time, which can thus be
// [prove.UnknownRecovery].
func ProveWithoutRecovery(ctx context.Context, p *datalog.Program, o prove.Options) (*prove.Result, error) {
	var work meter.Work
	proving, cancel := context.WithCancel(meter.Counting(ctx, &work))
	defer cancel()
	report := o.Progress
	o.Eventually = true
	o.Progress = func(step prove.Progress) {
		if step.Proved {
			cancel()
		} else if report != nil {
			report(step)
		}
	}
	r, err := prove.Prove(proving, p, o)
	minimizeWitnesses(ctx, p, r, work)
	return r, err
}

// RecoveryUnfinished reports whether a proof lacks its recovery time only because the effort has ended that search.
func RecoveryUnfinished(a *Answer) bool { return a.Eventual != nil && a.recoveryCut }

// LacksSettle reports whether only late crashes keep lemmas from attempting the progress of a program.
func LacksSettle(p *datalog.Program, o prove.Options) bool {
	return !lemmasApply(p, o, o.Settle) && lemmasApply(p, o, true)
}

// lemmasApply reports whether a program has progress properties, and lemmas can prove their kinds.
func lemmasApply(p *datalog.Program, o prove.Options, settle bool) bool {
	_, err := progress.PropertiesOf(p, o.Spec, settle)
	return err == nil && progressNames(p) != nil && o.Outcomes == verify.AllRuns
}
