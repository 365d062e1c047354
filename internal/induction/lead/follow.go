package lead

import (
	"context"
	"errors"
	"math"
	"math/rand/v2"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/guided"
	"molly/internal/random"
	"molly/internal/rounds"
	"molly/verify"
)

const (
	maxRounds = 2048
	// Follow gives up after this many variants of the abstract run.
	maxPlans = 64
	// The work for editing a run and for following it, for each of its moves.
	editWork   = meter.Second / 600
	followWork = meter.Second / 400
	// An episode ends after this many rounds without progress. A few wait longer, for slow timers.
	patience = 10
	// Package eval runs this many completions of each plan.
	maxEvaluations = 2
)

// follower searches for a concrete run along one plan after another.
type follower struct {
	adversary
	source      *datalog.Program
	options     verify.Options
	archive     archive
	state       rounds.State
	evaluations int
	charged     meter.Work // of the engine's work
}

// Follow returns a run of a program that has a tuple of never or an error, and that o.Spec admits
// under the finding's bounds. It returns nil if the context ends first, or if it gives up. The program
// is the source of the system, except for its never, and o.Nodes are the nodes of the system.
func (l *Lead) Follow(ctx context.Context, source *datalog.Program, o verify.Options) *guided.Finding {
	o.Spec.EOT, o.Spec.EFF = maxRounds, maxRounds
	engine, err := rounds.New(source, o.Nodes, o.Spec, source.Never)
	if err != nil {
		return nil
	}
	f := &follower{source: source, options: o}
	f.translator = newTranslator(l.replayer, engine)
	f.random = rand.New(rand.NewPCG(o.Seed, 0))
	m := newMinimizer(ctx, l.replayer, l.run, f.random)
	for i := 0; i < maxPlans && ctx.Err() == nil; i++ {
		if found := f.attempt(ctx, m.best); found != nil {
			return found
		}
		editing, cancel := meter.WithLimit(ctx, editWork*meter.Work(len(m.best)))
		m.anneal(editing)
		cancel()
	}
	return nil
}

// attempt follows one abstract run for a while.
func (f *follower) attempt(ctx context.Context, moves run) (found *guided.Finding) {
	f.plan = newPlan(ctx, f.translator, moves)
	f.style, f.evaluations = style{}, 0
	f.archive = archive{cells: map[uint64]*cell{}}
	f.archive.save(f.engine.Start(), position{make([]int, len(f.plan)), f.setOf(nil)}, 0, 0)
	var work meter.Work
	ctx = meter.Counting(ctx, &work)
	for found == nil && ctx.Err() == nil && work < followWork*meter.Work(len(moves)) {
		found = f.episode(ctx)
		f.drawStyle()
	}
	return found
}

// episode continues one saved state.
func (f *follower) episode(ctx context.Context) *guided.Finding {
	from, s := f.archive.pick(f.random), &f.state
	s.Set(&from.state)
	f.at = from.at.clone()
	limit := patience
	for limit < maxRounds && f.chance(0.15) {
		limit *= 4
	}
	best, deadline := math.MinInt, maxRounds
	for s.Time < deadline && ctx.Err() == nil {
		last := f.prepare()
		err := f.engine.Advance(s, f)
		f.visits += visitsPerWork * (f.engine.Work() - f.charged)
		f.charged = f.engine.Work()
		f.charge(ctx)
		if err != nil || s.Unsafe {
			return f.finding(err)
		}
		if last {
			if err := f.abort(ctx); err != nil {
				return f.finding(err)
			}
		}
		score, key := f.observe(s)
		f.archive.save(s, f.at, score, key)
		if score > best {
			best, deadline = score, min(s.Time+limit, maxRounds)
		}
	}
	return nil
}

func (f *follower) finding(err error) *guided.Finding {
	found := &guided.Finding{Faults: f.state.Faults(), EOT: f.state.Time, Err: err}
	if err != nil {
		found.EOT++ // the last round of package eval does not apply the @next and @async rules
	}
	found.EFF = max(random.NeedsEFF(found.Faults), 1)
	found.EOT = max(found.EOT, found.EFF)
	return found
}

// abort returns the error of the current run under package eval, because the engine detects neither
// aborts nor ambiguous parts.
func (f *follower) abort(ctx context.Context) error {
	aborts := slices.ContainsFunc(f.engine.Program.Rules, func(r datalog.Rule) bool { return r.Aborts })
	if f.evaluations == maxEvaluations || (!aborts && f.source.Parts == nil) {
		return nil
	}
	f.evaluations++
	found, o := f.finding(nil), f.options
	o.Spec.EOT, o.Spec.EFF = max(found.EOT, f.state.Time+1), found.EFF
	p, err := f.source.WithScenario(o.Nodes, o.Spec, found.Faults)
	if err != nil {
		return nil
	}
	o.Spec.Inputs = p.Choices()
	faults, err := o.Spec.Inputs.FindAll(found.Faults)
	if err != nil {
		return nil
	}
	_, err = verify.Judge(ctx, p, o, faults)
	if ctx.Err() != nil || errors.As(err, new(*eval.LimitError)) {
		return nil
	}
	return err
}
