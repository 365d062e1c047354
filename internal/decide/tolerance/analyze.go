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

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/spec/implies"
	"molly/verify"
)

// rowWork is the work after which a row is undecided, for each unit of Options.Effort, unless
// Options.RowTime is set. The bounds that a row must cover can be too large for any effort.
const rowWork = 30 * meter.Second

// errRowWork differs from [meter.ErrExhausted], with which a search ends normally.
var errRowWork = errors.New("the row used up its work; raise --effort")

// ErrNoInvariant is the error for a program that has nothing to check.
var ErrNoInvariant = errors.New("the program has no invariant")

// Options configure the analysis.
type Options struct {
	// RowTime is the time after which a row is undecided. 0 means a limit on its work instead, of 30
	// units for each unit of Effort. A negative value means no limit.
	RowTime time.Duration
	// Effort multiplies the work that the searches of a row may take. 0 means 1. A row whose proof needs
	// more is certified instead of proved.
	Effort int
	// Progress, if set, is called when a row starts or ends, by one goroutine at a time.
	Progress func(done, total int, running []string)

	known         *decide.Answer  // see [After]
	open          *decide.Problem // see [Asked]
	stored        *decide.Stored  // see [WithProof]
	ownBreaks     bool            // see [AfterBreak]
	onBreak       func(*Row)      // see [OnBreak]
	slowOwnWork   meter.Work      // replaces the constant in tests
	slowTableWork meter.Work      // likewise
	rowWork       meter.Work      // likewise
}

// After returns options that reuse the settled pass with which the bounds of the own model were chosen,
// or the sampled runs of a large spec.
func After(pass decide.Answer, o Options) Options {
	o.known = &pass
	return o
}

// Asked returns options for a problem whose bounds Molly has chosen. It is nil if the user has given them.
func Asked(open *decide.Problem, o Options) Options {
	o.open = open
	return o
}

// WithProof returns options that use a certificate, which may be nil, in each row that it covers.
func WithProof(stored *decide.Stored, o Options) Options {
	o.stored = stored
	return o
}

// analysis fills the rows of a result. A row is written only by its task, and read by others only
// after that task has ended.
type analysis struct {
	*Result
	Options
	source     *dedalus.Program
	search     verify.Options
	list       []assumption
	classified bool // Safety and Progress are set
	base       *Row // the model to which the rows add their assumptions
	pool       *pool
	preview    preview
	breaks     exactBreaks
	// samplingUnit is the effort for the runs of an ordinary row, if the rows are sampled.
	samplingUnit int
	recalling    bool // the own row takes its outcomes from the known answer alone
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
	if err := search.Outcomes.Check(p); err != nil {
		return nil, err
	}
	search.Spec.Inputs = nil
	large := o.known.SkippedDeepening()
	if large {
		search.Spec.EOT, search.Spec.EFF = decide.SampledRounds, decide.SampledRounds
	}
	a := &analysis{Result: &Result{Program: p, Spec: search.Spec, Nodes: search.Nodes}, Options: o}
	a.outcomes = search.Outcomes
	a.large, a.needsProof = large, o.open != nil
	a.Inconclusive = verify.DoubtsIn(source, source.Warnings()).Describe() // they apply even if the own model breaks
	a.samplingUnit = decide.SamplingEffort * max(o.Effort, 1)
	a.source, a.search = source, search
	a.list = assumptions(a.Spec, a.Nodes)
	a.Rows = make([]Row, len(a.list)+2)
	a.pool = newPool(runtime.GOMAXPROCS(0), len(a.Rows), o.Progress)
	a.statesTiming = source.StatesTiming()
	ctx = decide.SharingNetworkWork(ctx, len(a.Rows))
	a.checkRows(ctx)
	if large {
		a.proveOwn(ctx)
	}
	if err := a.pool.failure(); err != nil {
		return nil, err
	}
	return a.Result, context.Cause(ctx)
}

func (a *analysis) checkRows(ctx context.Context) {
	if a.large {
		a.sampleOwnAndAssumptions(ctx)
	} else {
		a.checkOwn(ctx)
		a.announce(a.Own())
		a.checkAssumptions(ctx)
		a.adoptPreview(ctx)
	}
	// The counterexample of the combination can break one of its rows, which must then leave it.
	for changed := true; changed; changed = a.share(ctx, a.Rows) {
		a.shareBeforeCombination(ctx)
		a.checkCombination(ctx)
	}
	a.announce(a.Row(CombinedRow))
}

// budget limits a context to the time or the work of one row.
func (a *analysis) budget(ctx context.Context) (context.Context, context.CancelFunc) {
	if a.RowTime == 0 {
		work := cmp.Or(a.rowWork, rowWork) * meter.Work(max(a.Effort, 1))
		return meter.WithLimitCause(ctx, work, errRowWork)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	limit := a.RowTime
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
func (a *analysis) checkOwn(table context.Context) {
	own := a.Own()
	*own = Row{Name: OwnRow, Assumption: "the spec's failure model", Spec: decide.EffectiveFor(a.Program, a.Spec), Nodes: a.Nodes}
	own.program, a.base = a.Program, own
	a.runRow(table, own, func(ctx context.Context) (err error) {
		if a.Safety, a.Result.Progress, err = a.classify(ctx); err != nil {
			own.Verdict, own.Reason = Undecided, describeError(ctx, err)
			return fatal(err, own)
		}
		a.classified = true
		return a.decide(a.previewIfSlow(table, ctx), own, neighbors{smaller: &Row{}})
	})
	a.chooseBase(own.Verdict == Breaks)
}

// chooseBase lets the other rows start from the own model or, if that breaks, from one without its faults.
func (a *analysis) chooseBase(ownBreaks bool) {
	a.base = a.Own()
	if ownBreaks {
		a.base = &Row{Spec: faultless(a.Spec), Nodes: a.Nodes}
	}
}

// checkInOrder checks some rows in parallel, and starts them in the given order. Each waits for the earlier
// ones that it extends or includes, whose results can make a search unnecessary.
func (a *analysis) checkInOrder(ctx context.Context, order []assumption) {
	rows := map[string]*Row{} // a lookup by name would read the rows that are being written
	for _, added := range order {
		rows[added.name] = a.Row(added.name)
	}
	// A slot is taken before the goroutine starts, so that the rows start in order.
	slots := make(chan struct{}, cap(a.pool.slots))
	checked, latest := map[string]*sync.WaitGroup{}, new(sync.WaitGroup)
	for i, added := range order {
		others, awaited := neighbors{smaller: a.base}, []*sync.WaitGroup(nil)
		for _, earlier := range order[:i] {
			switch {
			case earlier.name == added.extends && !a.large: // all sampled rows take the same work
				others.smaller = rows[earlier.name]
			case earlier.within == added.name:
				others.narrower = append(others.narrower, rows[earlier.name])
			default:
				continue
			}
			awaited = append(awaited, checked[earlier.name])
		}
		row, previous, done := rows[added.name], latest, new(sync.WaitGroup)
		checked[added.name], latest = done, new(sync.WaitGroup)
		done.Add(1)
		slots <- struct{}{}
		latest.Go(func() {
			for _, other := range awaited {
				other.Wait()
			}
			a.checkRow(ctx, row, others)
			done.Done()
			<-slots
			previous.Wait()
			a.announce(row)
		})
	}
	latest.Wait()
}

// neighbors are finished rows that may have fewer runs than some row. Their outcomes can be nil.
type neighbors struct {
	smaller  *Row   // the row extends it
	narrower []*Row // they have a part of the row's faults
}

// checkAssumptions fills the rows between the first and the last.
func (a *analysis) checkAssumptions(ctx context.Context) {
	a.newRows(ctx)
	if a.large {
		a.sampleRows(ctx)
		return
	}
	var evidence sync.WaitGroup
	if a.Own().Verdict.Holds() {
		evidence.Go(func() { a.pool.runUnlisted(func() error { return a.checkEvidence(ctx) }) })
	}
	a.checkInOrder(ctx, slices.SortedStableFunc(slices.Values(a.list), func(p, q assumption) int {
		return p.cost - q.cost
	}))
	evidence.Wait()
}

// newRows resets the rows between the first and the last.
func (a *analysis) newRows(ctx context.Context) {
	for i, added := range a.list {
		a.Rows[i+1] = a.newRow(ctx, added)
	}
}

// newRow returns the row of an assumption, with a verdict if it needs no check.
func (a *analysis) newRow(ctx context.Context, added assumption) Row {
	row := Row{Name: added.name, Spec: widen(a.base.Spec, added), Nodes: a.Nodes, program: a.Program}
	row.Assumption = added.words(row.Spec) + a.raisedLimit(row.Spec)
	if added.irrelevant != nil {
		row.Reason = added.irrelevant(a.Program, a.Nodes)
	}
	row.Harmless = row.Reason != ""
	if added.unsupported != nil && !row.Harmless {
		row.Reason = added.unsupported(a.Program, a.Nodes)
	}
	if s := row.Spec; s.Reliable && s.FIFO && (!s.NoLoss || s.Twice) && !row.Harmless {
		row.Reason = "async=reliable with fifo cannot have this fault"
	}
	if added.newNodes > 0 {
		row.Reason = a.addNodes(ctx, &row, added.newNodes)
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

// raisedLimit names the limit on all faults if a row raises it, because the spec's own kinds of faults can
// use up the difference.
func (a *analysis) raisedLimit(spec failure.Spec) string {
	if spec.MaxFaults == a.base.Spec.MaxFaults {
		return ""
	}
	return fmt.Sprintf(", %d faults in all", spec.MaxFaults)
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
func (a *analysis) checkCombination(ctx context.Context) {
	last := len(a.Rows) - 1
	row := Row{Name: CombinedRow, Assumption: "all tolerated faults", Nodes: a.Nodes, program: a.Program}
	if a.large {
		row.Assumption = "all faults without a break"
	}
	added := a.toleratedFaults()
	for _, kind := range added {
		row.Combines = append(row.Combines, kind.name)
	}
	row.Spec = widen(a.base.Spec, added...)
	row.Assumption += a.raisedLimit(row.Spec)
	if added == nil {
		row.Verdict, row.Reason = NotApplicable, "no kind of fault is known to be tolerated"
	} else {
		row.reuse(a.Rows[:last])
	}
	a.Rows[last] = row
	a.checkRow(ctx, &a.Rows[last], neighbors{smaller: a.base})
}

// toleratedFaults returns the kinds of faults whose rows are unbroken, except those within another of them.
func (a *analysis) toleratedFaults() (list []assumption) {
	for _, kind := range a.list {
		row, wider := a.Row(kind.name), a.Row(kind.within)
		covered := wider != nil && wider.unbroken() && includes(implies.Program{Nodes: a.Nodes}, wider, row)
		if kind.newNodes == 0 && row.unbroken() && !covered {
			list = append(list, kind)
		}
	}
	return list
}

// checkEvidence runs verify on the whole program, for the findings that put a pass in doubt.
func (a *analysis) checkEvidence(ctx context.Context) error {
	ctx, cancel := a.budget(ctx)
	defer cancel()
	o := a.search
	o.Properties, o.Earliest = true, true
	runs := decide.Given(a.Program, o)
	v, err := a.ownVerdict(ctx, runs)
	if err != nil {
		a.Inconclusive = "the check for vacuity and unreachable claims ended early: " + describeError(ctx, err)
		return fatal(err, a.Own())
	}
	a.EndsEarly, a.Warnings = v.Kind == verify.Counterexample, v.Warnings
	if v.Kind == verify.Certified {
		a.Inconclusive = v.Grounds().Describe()
	}
	return nil
}

// ownVerdict returns the verdict of verify under the own model. The row itself shows whether that has a proof.
func (a *analysis) ownVerdict(ctx context.Context, runs decide.Problem) (*verify.Verdict, error) {
	if a.known != nil {
		return a.known.Verdict.UnderItsBounds(), nil
	}
	return doubt.Verify(ctx, a.source, a.stored.Supply(runs))
}
