package tolerance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"molly/datalog"
	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/verify"
)

// DefaultRowTime is the default of Options.RowTime.
const DefaultRowTime = 30 * time.Second

// ErrNoInvariant is the error for a program that has nothing to check.
var ErrNoInvariant = errors.New("the program has no invariant")

// Options configure the analysis.
type Options struct {
	// RowTime is the time after which a row is undecided. 0 means DefaultRowTime, and a negative
	// value means no limit.
	RowTime time.Duration
	// Effort multiplies the work that a proof may take. 0 means 1. A row whose proof needs more is
	// certified instead of proved.
	Effort int
	// Progress, if set, is called when a row starts or ends, by one goroutine at a time.
	Progress func(done, total int, running []string)
}

// analysis fills the rows of a result. A row is written only by its task, and read by others only
// after that task has ended.
type analysis struct {
	*Result
	Options
	search           verify.Options
	safety, progress *datalog.Program // nil if the class is empty
	base             *Row             // the model to which the rows add their assumptions
	pool             *pool
}

// Analyze computes the tolerance table of a program, starting from the failure model in search.
//
// If the context ends, the remaining rows are undecided and the error is its cause. There is no
// result with ErrNoInvariant, a *verify.InternalError, or a *verify.ProgramError under the own model.
func Analyze(ctx context.Context, source *dedalus.Program, search verify.Options, o Options) (*Result, error) {
	p := source.Datalog()
	if p.JudgesPersistence() && len(p.Persistent) == 0 {
		return nil, ErrNoInvariant
	}
	search.Spec.Inputs = nil
	a := &analysis{Result: &Result{Program: p, Spec: search.Spec, Nodes: search.Nodes}, Options: o, search: search}
	list := assumptions(a.Spec, a.Nodes)
	a.Rows = make([]Row, len(list)+2)
	a.pool = newPool(runtime.GOMAXPROCS(0), len(a.Rows), o.Progress)
	a.checkOwn(ctx)
	a.checkAssumptions(ctx, source, list)
	a.checkCombination(ctx, list)
	if err := a.pool.failure(); err != nil {
		return nil, err
	}
	return a.Result, context.Cause(ctx)
}

// budget limits a context to the time of one row.
func (a *analysis) budget(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	limit := cmp.Or(a.RowTime, DefaultRowTime)
	if limit < 0 {
		return ctx, func() { cancel(nil) }
	}
	// A deadline would make prove reserve part of the time for a bounded search.
	timer := time.AfterFunc(limit, func() { cancel(fmt.Errorf("timed out after %v", limit)) })
	return ctx, func() {
		timer.Stop()
		cancel(nil)
	}
}

// checkOwn classifies the invariants, checks the own model, and chooses the base of the other rows.
func (a *analysis) checkOwn(ctx context.Context) {
	own := a.Own()
	*own = Row{Name: OwnRow, Assumption: "the spec's failure model", Spec: effective(a.Spec), Nodes: a.Nodes}
	a.base = own
	a.pool.run(OwnRow, func() error {
		ctx, cancel := a.budget(ctx)
		defer cancel()
		if err := a.split(ctx); err != nil {
			own.Verdict, own.Reason = Undecided, describeError(ctx, err)
			return fatal(err, own)
		}
		return a.decide(ctx, own, nil)
	})
	if own.Verdict == Breaks {
		a.base = &Row{Spec: faultless(a.Spec), Nodes: a.Nodes}
	}
}

// split creates a program for each class of invariants.
func (a *analysis) split(ctx context.Context) (err error) {
	if a.Program.JudgesPersistence() {
		a.progress = a.Program
		return nil
	}
	if a.Safety, a.Result.Progress, err = classify(ctx, a.Program, a.search); err != nil {
		return err
	}
	if len(a.Safety) > 0 {
		a.safety, err = a.Program.Select(a.Safety...)
	}
	if len(a.Result.Progress) > 0 && err == nil {
		a.progress, err = a.Program.Select(a.Result.Progress...)
	}
	return err
}

// checkAssumptions fills the rows between the first and the last. A row waits for the row that
// includes it, whose proof can make its own unnecessary.
func (a *analysis) checkAssumptions(ctx context.Context, source *dedalus.Program, list []assumption) {
	rows, ended := a.Rows[1:], make([]chan struct{}, len(list))
	for i, added := range list {
		rows[i], ended[i] = a.newRow(added), make(chan struct{})
	}
	var tasks sync.WaitGroup
	for i, added := range list {
		including := slices.IndexFunc(list, func(other assumption) bool { return other.name == added.within })
		tasks.Go(func() {
			defer close(ended[i])
			var wider *Row
			if including >= 0 {
				<-ended[including]
				wider = &rows[including]
			}
			a.checkRow(ctx, &rows[i], wider)
		})
	}
	if a.Own().Verdict.Holds() {
		a.pool.runUnlisted(func() error { return a.checkEvidence(ctx, source) })
	}
	tasks.Wait()
}

// newRow returns the row of an assumption, with a verdict if it needs no check.
func (a *analysis) newRow(added assumption) Row {
	row := Row{Name: added.name, Spec: widen(a.base.Spec, added)}
	row.Assumption, row.Nodes = added.words(row.Spec), withNewNodes(a.Program, a.Nodes, added.newNodes)
	if added.irrelevant != nil {
		row.Reason = added.irrelevant(a.Program, a.Nodes)
	}
	row.Harmless = row.Reason != ""
	if added.unsupported != nil && !row.Harmless {
		row.Reason = added.unsupported(a.Program, a.Nodes)
	}
	if row.Reason != "" {
		row.Verdict = NotApplicable
	} else {
		row.reuse(a.Rows[:1])
	}
	if row.SameAs != "" && a.base == a.Own() {
		row.Assumption += " (in own)"
	}
	return row
}

// reuse copies the result of the first finished row that has the same model, if there is one.
func (r *Row) reuse(finished []Row) {
	for _, other := range finished {
		if other.Verdict != NotApplicable && other.Spec == r.Spec && slices.Equal(other.Nodes, r.Nodes) {
			r.Verdict, r.Safety, r.Progress = other.Verdict, other.Safety, other.Progress
			r.Reason, r.Hint, r.SameAs = other.Reason, other.Hint, other.Name
			return
		}
	}
}

// checkCombination fills the last row with all kinds of faults that the spec tolerates separately.
func (a *analysis) checkCombination(ctx context.Context, list []assumption) {
	last := len(a.Rows) - 1
	row := &a.Rows[last]
	*row = Row{Name: CombinedRow, Assumption: "all tolerated faults", Nodes: a.Nodes}
	tolerated := func(name string) bool { return a.Row(name) != nil && a.Row(name).Verdict.Holds() }
	var added []assumption
	for _, kind := range list {
		if kind.newNodes == 0 && tolerated(kind.name) && (kind.within == "" || !tolerated(kind.within)) {
			added = append(added, kind)
			row.Combines = append(row.Combines, kind.name)
		}
	}
	row.Spec = widen(a.base.Spec, added...)
	row.reuse(a.Rows[:last])
	if added == nil && a.Own().Verdict == Breaks {
		*row = Row{Name: row.Name, Assumption: row.Assumption, Spec: row.Spec, Nodes: row.Nodes}
		row.Verdict, row.Reason = NotApplicable, "no kind of fault is known to be tolerated"
	}
	a.checkRow(ctx, row, nil)
}

// checkRow decides a row that has no verdict yet. wider is a finished row that includes it, or nil.
func (a *analysis) checkRow(ctx context.Context, row, wider *Row) {
	a.pool.run(row.Name, func() error {
		if row.Verdict != "" {
			return nil
		}
		if a.safety == nil && a.progress == nil {
			row.Verdict, row.Reason = Undecided, a.Own().Reason
			return nil
		}
		ctx, cancel := a.budget(ctx)
		defer cancel()
		return a.decide(ctx, row, wider)
	})
}

// decide checks both classes of invariants in a row.
func (a *analysis) decide(ctx context.Context, row, wider *Row) (err error) {
	if wider == nil {
		wider = &Row{}
	}
	base := *a.base
	if row.Safety, err = a.decideClass(ctx, a.safety, row, base.Safety, wider.Safety); err != nil {
		return err
	}
	if row.Progress, err = a.decideClass(ctx, a.progress, row, base.Progress, wider.Progress); err != nil {
		return err
	}
	row.Verdict = weakest(row.Outcomes())
	row.Hint = hint(a.Program, row)
	return nil
}

// decideClass checks the invariants of p, given their outcomes in a smaller and a larger model.
// Any of the three can be nil.
func (a *analysis) decideClass(ctx context.Context, p *datalog.Program, row *Row, base, wider *Outcome) (*Outcome, error) {
	if p == nil {
		return nil, nil
	}
	// A smaller model can have a shorter recovery time, or be vacuous.
	nonVacuous := base != nil && base.Verdict.Holds() && base.Vacuous == nil
	if wider != nil && wider.Verdict == Proved && wider.Recovery == 0 && nonVacuous {
		return &Outcome{Verdict: Proved, Spec: row.Spec}, nil
	}
	c := check{program: p, options: a.search, effort: max(a.Effort, 1)}
	c.options.Spec, c.options.Nodes = row.Spec, row.Nodes
	if base != nil && base.Verdict == Certified {
		c.unprovable = base.Reason
	}
	found, err := c.decide(ctx)
	if err == nil && len(found.Scenario.Crashes()) > 0 && a.onlyRestarts(row) && !p.JudgesPersistence() {
		c.program = exemptingCrashes(p)
		found, err = c.decide(ctx)
		found.IfRestarted = found.Verdict.Holds()
	}
	if err == nil {
		return &found, nil
	}
	reason := describeError(ctx, err)
	if found.Verdict == Certified {
		reason += fmt.Sprintf(" in the proof; no violation under %v", found.Spec)
	}
	return &Outcome{Verdict: Undecided, Spec: row.Spec, Reason: reason}, fatal(err, row)
}

// onlyRestarts reports whether a row allows crashes only for the sake of restarts.
func (a *analysis) onlyRestarts(row *Row) bool {
	combinesCrashes := slices.ContainsFunc(row.Combines, func(name string) bool { return a.Row(name).Crashes() > 0 })
	return a.base.Spec.Crashes == 0 && row.Spec.Restarts > 0 && !combinesCrashes
}

// checkEvidence runs verify on the whole program, for the findings that put a pass in doubt.
func (a *analysis) checkEvidence(ctx context.Context, source *dedalus.Program) error {
	ctx, cancel := a.budget(ctx)
	defer cancel()
	o := a.search
	o.Properties, o.Earliest = true, true
	v, err := verify.Verify(ctx, a.Program, o)
	if err != nil {
		a.Inconclusive = "the check for vacuity and unreachable claims ended early: " + describeError(ctx, err)
		return fatal(err, a.Own())
	}
	v.CheckSource(source)
	a.Inconclusive, a.Warnings = cmp.Or(v.Unchecked, v.Inconclusive()), v.Warnings
	return nil
}

// fatal returns err if it invalidates the whole table instead of leaving one row undecided.
func fatal(err error, row *Row) error {
	_, internal := errors.AsType[*verify.InternalError](err)
	_, overflow := errors.AsType[*verify.ProgramError](err)
	if internal || overflow && row.Name == OwnRow {
		return err
	}
	return nil
}

func describeError(ctx context.Context, err error) string {
	err = cmp.Or(context.Cause(ctx), err)
	limit, tooLarge := errors.AsType[*eval.LimitError](err)
	switch {
	case tooLarge:
		return fmt.Sprintf("more than %d %s; raise --max-facts", limit.Limit, limit.What)
	case errors.Is(err, context.DeadlineExceeded):
		return "timed out"
	case errors.Is(err, context.Canceled):
		return "interrupted"
	}
	return err.Error()
}

// hint points out a break that any spec without stable storage or exemptions has.
func hint(p *datalog.Program, row *Row) string {
	if row.Verdict != Breaks {
		return ""
	}
	broken := row.Decisive()
	if slices.ContainsFunc(broken.Scenario, isOutage) && len(p.Stable) == 0 {
		return "The spec has no stable relation, so a restart loses all state."
	}
	for _, crash := range broken.Scenario.Crashes() {
		if p.Crash == datalog.NoRelation && slices.Contains(broken.Violated[0].Args, datalog.String(crash.Node)) {
			return "No rule reads crash, so the invariant does not exempt the crashed node " + crash.Node + "."
		}
	}
	return ""
}

func isOutage(f failure.Fault) bool { return f.Kind == failure.Outage }
