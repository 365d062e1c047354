package lead

import (
	"context"
	"errors"
	"math"
	"math/rand/v2"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/runs/guided"
	"molly/internal/runs/random"
	"molly/internal/runs/rounds"
	"molly/verify"
)

const (
	maxRounds = 2048
	roundWork = 20
	// Follow gives up after this many variants of the abstract run.
	maxPlans = 64
	// The work for editing a run, for following it and for a detour, for each of its moves.
	editWork   = meter.Second / 300
	followWork = meter.Second / 700
	detourWork = meter.Second / 300
	// A detour comes after several plans, and begins with some runs of the latest.
	plansPerDetour = 3
	detourRuns     = 16
	// An episode ends after this many rounds without progress. A few wait longer, for slow timers.
	patience = 10
)

// follower searches for a concrete run along one plan after another.
type follower struct {
	adversary
	source    *datalog.Program
	options   verify.Options
	archive   archive
	state     rounds.State
	evaluated int        // the highest score of a run of this plan that package eval has checked
	charged   meter.Work // of the engine's work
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
	costs := newAppraiser(l.replayer, o.Spec, promptTimers(source, f.system.Model))
	m := newMinimizer(ctx, costs, l.run, f.random)
	for i := 0; i < maxPlans && ctx.Err() == nil; i++ {
		if found := f.attempt(ctx, m.best, m.rounds); found != nil {
			return found
		}
		if i%plansPerDetour == plansPerDetour-1 {
			if found := f.detour(ctx, detourWork*meter.Work(len(m.best))); found != nil {
				return found
			}
		}
		m.anneal(ctx, editWork*meter.Work(len(m.best)))
	}
	return nil
}

// attempt follows one abstract run for a while.
func (f *follower) attempt(ctx context.Context, moves run, rounds []int) (found *guided.Finding) {
	f.plan = newPlan(ctx, f.translator, moves, rounds)
	f.style, f.evaluated = style{}, math.MinInt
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

// detour lets a guided search continue from the runs that got furthest. The failure model may
// admit the same bug only by another route.
func (f *follower) detour(ctx context.Context, work meter.Work) *guided.Finding {
	o := guided.Options{Options: f.options, OpenEOT: true, OpenEFF: true, OnlyNever: true}
	o.Seed = f.random.Uint64()
	search, err := guided.New(f.source, o)
	if err != nil {
		return nil
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	for i := 0; i < detourRuns && ctx.Err() == nil; i++ {
		s := &f.archive.pick(f.random).state
		search.Visit(ctx, guided.Finding{Faults: s.Faults(), EOT: s.Time})
	}
	if found := search.Next(ctx); found != nil && !f.isLimit(found.Err) {
		return found
	}
	return nil
}

// isLimit reports whether an error of the engine cannot be an overflow that the abstract system has
// shown. A long run exceeds the engine's limits if a queue keeps growing, and takes minutes to confirm.
func (f *follower) isLimit(err error) bool { return err != nil && !f.system.CanOverflow }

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
		meter.Charge(ctx, roundWork+(f.engine.Work()-f.charged)*5/4) // as in package guided
		f.charged = f.engine.Work()
		f.charge(ctx)
		if f.isLimit(err) {
			return nil
		}
		if err != nil || s.Unsafe {
			return f.finding(err)
		}
		score, key := f.observe(s)
		if last && max(best, score) > f.evaluated {
			f.evaluated = max(best, score)
			if err := f.abort(ctx); err != nil {
				return f.finding(err)
			}
		}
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
	if !aborts && f.source.Parts == nil {
		return nil
	}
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
	if ctx.Err() != nil || errors.As(err, new(*eval.LimitError)) || errors.As(err, new(*eval.MemoryError)) {
		return nil
	}
	return err
}
