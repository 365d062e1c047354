package prove

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// Once a counter is known to grow, the searches of the circuit start again with ranks for it.
// Package translate defines those, and this file chooses the rankings. A wrong choice cannot cause a wrong proof.

// rankWork is the work for all attempts with ranks, without [Options.SearchLonger]. An election of
// three nodes with priorities needs 1.6 units. The limit leaves room for a slightly larger spec.
const rankWork = 5 * meter.Second

// ruleWork is the work of finding the lookups and the marks of one set, for each rule of the program.
const ruleWork = 100

var (
	errEndless    = obstacle.Endless.New()
	errLivelock   = obstacle.Livelock.Above(translate.MaxTime)
	errRanksLarge = obstacle.LargeState.Above(largeState)
	errRanksSlow  = obstacle.ManyRanked.New()
)

// rankSearch is the state of the attempts with ranks.
type rankSearch struct {
	program *datalog.Program
	options Options  // with the current rankings
	alive   []string // the columns whose old tuples have turned out to be read
}

// searchRanks continues a proof that a growing counter has ended, and returns the error that remains.
func (r *Result) searchRanks(parent context.Context, p *datalog.Program, failure error) error {
	growth, isGrowth := errors.AsType[*UnsupportedError](failure)
	if !isGrowth || growth.counter == nil || obstacle.FallingValues.Has(growth) || len(r.Options.Caps) > 0 || r.Options.off.Ranks {
		return failure
	}
	ctx, end := worktrace.Begin(parent, "ranks")
	defer end()
	if !r.Options.SearchLonger {
		limited, cancel := meter.WithLimit(ctx, rankWork)
		defer cancel()
		ctx = limited
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	o := r.Options
	o.PreferClauses = false // its head start for IC3 would take all the work
	o.Progress = func(step Progress) {
		if step.Latches > largeState {
			stop(errRanksLarge)
		}
		r.Options.report(step)
	}
	result, err := (&rankSearch{program: p, options: o}).run(ctx, growth)
	reportOutcome(ctx, result, false)
	if err == nil || isFatal(err) {
		result.Options = r.Options
		*r = *result
		return err
	}
	switch cause := context.Cause(ctx); {
	case errors.Is(context.Cause(parent), context.Canceled):
		return context.Cause(parent)
	case errors.Is(cause, meter.ErrExhausted):
		err = errRanksSlow
	case errors.Is(cause, context.DeadlineExceeded):
		err = obstacle.OutOfTime.New()
	case cause != nil:
		err = cause
	}
	r.obstacles.Ranks = obstacle.Of(err)
	if p.Never != datalog.NoRelation && !proofcheck.OnlySafety(p) {
		mayRecover := !errors.Is(err, errEndless) && !errors.Is(err, errLivelock)
		return cmp.Or(r.proveParts(ctx, p, o, growth, mayRecover), failure)
	}
	return failure
}

// proveParts tries safety and progress separately. Often only one of them fails, or reads the values that accumulate.
// It returns only an error that is the answer.
func (r *Result) proveParts(
	ctx context.Context, p *datalog.Program, o Options, growth *UnsupportedError, mayRecover bool,
) (fatal error) {
	prove := func(progress bool) *Result {
		var names []string
		for _, q := range append(p.Invariants(), p.Claims()...) {
			if (q.Kind == datalog.PostProperty) == progress {
				names = append(names, q.Name)
			}
		}
		part, _ := p.Select(names...) // the names are its own
		result, err := (&rankSearch{program: part, options: o}).run(ctx, growth)
		if isFatal(err) {
			r.Witness, fatal = result.Witness, err
		}
		result.Options, result.basis.program = r.Options, part
		result.Options.found = nil
		return result
	}
	if r.Safety == nil {
		safety := prove(false)
		r.Safety, r.basis = safety.Properties, safety.basis // only a proof has any
	}
	if !mayRecover || fatal != nil || o.found.refuted() {
		return fatal
	}
	if progress := prove(true); progress.Verdict == Proved && progress.Vacuous() == nil {
		r.OnlyProgress = progress
	}
	return fatal
}

// run tries ever finer rankings, and gives ranks to each further counter that grows.
func (x *rankSearch) run(ctx context.Context, growth *UnsupportedError) (*Result, error) {
	r, err := &Result{Verdict: Unknown}, error(growth)
	for err != nil && ctx.Err() == nil {
		err = x.refine(ctx, err)
		if err != nil {
			break
		}
		r = &Result{Verdict: Unknown, Options: x.options}
		err = r.searchCircuit(ctx, x.program)
	}
	return r, err
}

// refine changes the rankings after a failed attempt. It returns an error if none are left to try.
func (x *rankSearch) refine(ctx context.Context, failure error) error {
	o := &x.options
	growth, isGrowth := errors.AsType[*UnsupportedError](failure)
	alive, isAlive := errors.AsType[*aliveError](failure)
	switch {
	case isAlive:
		x.alive = append(x.alive, alive.origin)
	case errors.Is(failure, errSpurious), errors.Is(failure, errEndless):
		return x.widenGaps(failure)
	case !isGrowth || growth.counter == nil || obstacle.FallingValues.Has(growth):
		return failure
	case growth.model.IsRanked(*growth.counter):
		return growth.model.whyRanksGrow(*growth.counter)
	default:
		o.relativeTimes, o.pastCrashes = growth.model.relativeTimes, growth.model.pastCrashes
		counter := translate.Ranking{Counter: growth.counter.Name(growth.model.Program), Gap: 1}
		o.rankings = append(slices.Clone(o.rankings), counter)
	}
	return x.guessDead(ctx)
}

// widenGaps keeps the differences exact that one round can bridge, after the order alone was not enough.
func (x *rankSearch) widenGaps(failure error) error {
	m, err := newModel(x.program, x.options)
	if err != nil {
		return err
	}
	finer := slices.Clone(x.options.rankings)
	for i, k := range m.Ranked {
		switch exact := 1 + k.Up + k.Down; {
		case k.Gap < exact:
			finer[i].Gap, failure = exact, nil
		case k.Gap == exact:
			finer[i].Gap, failure = exact+2, nil
		}
	}
	x.options.rankings = finer
	return failure
}

// guessDead drops the old tuples of each stored set that rules only look up beside another stored value of its node.
func (x *rankSearch) guessDead(ctx context.Context) error {
	rankings := slices.Clone(x.options.rankings)
	for i := range rankings {
		rankings[i].Dead, rankings[i].Marks = nil, nil
	}
	x.options.rankings = rankings
	m, err := newModel(x.program, x.options)
	if err != nil {
		return err
	}
	var dead []translate.Column
	for i, k := range m.Ranked {
		for _, c := range k.Columns {
			name := c.Name(m.Program)
			if !m.Relevant[c.Relation] || !persists(m.Program, c.Relation) || slices.Contains(x.alive, name) {
				continue
			}
			meter.Charge(ctx, ruleWork*meter.Work(len(m.Program.Rules)))
			if err := context.Cause(ctx); err != nil {
				return err
			}
			old := m.FindLookups(append(dead, c))
			if old == nil || m.guessMarks(old, name) == nil {
				continue
			}
			dead = append(dead, c)
			rankings[i].Dead = append(rankings[i].Dead, name)
			rankings[i].Marks = append(rankings[i].Marks, m.guessMarks(old, name)...)
		}
		slices.Sort(rankings[i].Marks)
		rankings[i].Marks = slices.Compact(rankings[i].Marks)
	}
	return nil
}

// persists reports whether an @next rule writes to a relation.
func persists(p *datalog.Program, relation datalog.RelID) bool {
	return slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
		return r.Head.Relation == relation && r.Timing == datalog.Inductive
	})
}

// guessMarks returns the columns that store the values with which the lookups of one set compare theirs.
func (m *model) guessMarks(old *translate.OldTuples, origin string) (names []string) {
	p, origins := m.Program, translate.Origins(m.Program)
	for _, l := range old.Lookups {
		if l.Set.Origin != origin {
			continue
		}
		for _, guard := range m.sourcesInRound(guardsOf(l)) {
			for _, c := range m.RanksOf(l.Set.Column).Columns {
				purpose := p.Relations[c.Relation].Purpose
				isState := c == guard || (purpose == datalog.StoredHelper && origins[c] == guard)
				_, isSet := old.Sets[c.Relation]
				if isState && !isSet && p.Relations[guard.Relation].For == "" && persists(p, c.Relation) {
					names = append(names, c.Name(p))
				}
			}
		}
	}
	return names
}

// sourcesInRound extends some columns by those from which deductive rules copy their values.
func (m *model) sourcesInRound(columns []translate.Column) []translate.Column {
	for known := 0; known < len(columns); {
		known = len(columns)
		for i, r := range m.Program.Rules {
			for _, f := range translate.Flows(&m.Program.Rules[i]) {
				isNew := slices.Contains(columns, f.To) && !slices.Contains(columns, f.From)
				if isNew && r.Timing == datalog.Deductive && !persists(m.Program, f.To.Relation) {
					columns = append(columns, f.From)
				}
			}
		}
	}
	return columns
}

// guardsOf returns the columns at the node of a lookup that have its value, or one that is compared with it.
func guardsOf(l translate.Lookup) (list []translate.Column) {
	related := map[datalog.VarID]bool{}
	relate := func(v datalog.VarID) { related[v] = true }
	l.Value.Variables(relate)
	for _, other := range l.Others.Body {
		comparesValue := false
		l.Value.Variables(func(v datalog.VarID) {
			comparesValue = comparesValue || translate.Mentions(other.Left, v) || translate.Mentions(other.Right, v)
		})
		if other.Kind == datalog.Comparison && comparesValue {
			other.Left.Variables(relate)
			other.Right.Variables(relate)
		}
	}
	for _, other := range l.Others.Body {
		if other.Kind != datalog.Positive || other.Atom.Args[0] != l.Node {
			continue
		}
		for i, t := range other.Atom.Args {
			if t.Kind == datalog.Variable && related[t.Var] {
				list = append(list, translate.Column{Relation: other.Atom.Relation, Index: i})
			}
		}
	}
	return list
}

// whyRanksGrow explains why a ranked counter has outgrown its domain. The state of a probe shows which relations
// have the values.
func (m *model) whyRanksGrow(counter translate.Column) error {
	k, values := m.RanksOf(counter), map[string][]int64{}
	for _, v := range m.Variables {
		if v.Tuple != nil && m.isProbe {
			name := m.Program.SourceName(v.Tuple.Relation)
			values[name] = append(values[name], k.ValuesOf(*v.Tuple)...)
		}
	}
	var sets []string
	for _, name := range slices.Sorted(maps.Keys(values)) {
		slices.Sort(values[name])
		if distinct := len(slices.Compact(values[name])); 2*int64(distinct) >= m.room() {
			sets = append(sets, name)
		}
	}
	if k.Floor > m.room() {
		return &obstacle.Obstacle{Kind: obstacle.HighFloor, Count: k.Floor}
	}
	if sets == nil {
		return obstacle.ManyStored.New()
	}
	return obstacle.Accumulating.In(sets...)
}

// probeRanks follows a few random runs, which is much faster than a new circuit for each rank that they reach.
func (m *model) probeRanks(ctx context.Context) error {
	if err := m.probeGrowth(ctx, rankWork/5); err != nil {
		return err
	}
	for i, k := range m.Counters {
		k.Values = slices.Clone(m.probe.Counters[i].Values)
	}
	return nil
}
