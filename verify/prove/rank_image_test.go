package prove

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/translate"
	"molly/verify"
)

// Each run of eval has an image in the system with ranks. The law feeds that system the faults and inputs of a run and
// the real lengths of its gaps, and compares the tuples of each round.

// image follows one run in a model with ranks.
type image struct {
	*model
	run    *verify.Judged
	eff    int
	values realValues
}

// linkInputs returns the names of the inputs that cause a fault of a link.
func linkInputs(f failure.Fault) (names []string) {
	link := f.Node + "->" + f.To
	if f.Kind == failure.Omission {
		return []string{"omit " + link}
	}
	for d := 1; d <= f.D; d++ {
		names = append(names, fmt.Sprint(f.Kind.Flag(), " ", link, " ", d))
	}
	return names
}

// nodeInputs returns the names of the inputs of a round that cause a crash or an outage, or prolong a pause.
func nodeInputs(f failure.Fault, time int) (names []string) {
	for name, holds := range map[string]bool{
		" crashes":      f.Kind == failure.Crash && time == f.Time,
		" starts down":  f.Kind == failure.Outage && f.Time == 1,
		" goes down":    f.Kind == failure.Outage && time == f.Time-1,
		" stays down":   f.Kind == failure.Outage && f.Time <= time && time < f.Until-1,
		" stays paused": f.Kind == failure.Pause && f.Time < time && time < f.Until,
	} {
		if holds {
			names = append(names, f.Node+name)
		}
	}
	return names
}

// requests returns the names of the inputs that select an optional tuple, if a fault is that tuple.
func (x *image) requests(in datalog.Input, f failure.Fault) (names []string) {
	actual := in
	actual.Args = x.realArgs(in.Relation, in.Args, x.values)
	samePause := f.Kind == failure.Pause && in.Fault.Kind == f.Kind && in.Fault.Node == f.Node && in.Fault.Unsent == f.Unsent
	sameKind := in.Fault.Kind == f.Kind || (f.Kind == failure.Input && !in.Fault.Kind.IsDeclared())
	if !samePause && !(f.Kind.OfTuple() && sameKind && x.Program.InputName(actual) == f.Node) {
		return nil
	}
	r := &x.Program.Relations[in.Relation]
	if !translate.ByColumns(r) {
		return []string{x.RequestName(in)}
	}
	for _, column := range r.Choice.Columns {
		names = append(names, fmt.Sprintf("column %d of %s is %v", column+1, translate.GroupName(r, in.Args), in.Args[column]))
	}
	return names
}

// inputsAt returns the values of the inputs in one round.
func (x *image) inputsAt(time int) func(translate.Input) bool {
	var names []string
	for _, f := range x.run.Scenario {
		names = append(names, nodeInputs(f, time)...)
		if f.Time == time && f.To != "" {
			names = append(names, linkInputs(f)...)
		}
		for _, in := range x.Optional {
			if f.Time == time {
				names = append(names, x.requests(in, f)...)
			}
		}
	}
	for i, k := range x.Ranked {
		stored := k.Floor
		for j, value := range x.values[i][1:] {
			gap := value - x.values[i][j]
			stored += min(gap, k.Gap)
			for n := range k.Longest() - gap {
				names = append(names, k.GapInputName(stored, n))
			}
		}
	}
	crashed := func(in translate.Input) bool {
		return slices.ContainsFunc(x.run.Scenario.Crashes(), func(f failure.Fault) bool {
			return strings.HasPrefix(in.Name, "guess crash") && strings.Contains(in.Name, `"`+f.Node+`"`)
		})
	}
	return func(in translate.Input) bool {
		return slices.Contains(names, in.Name) || crashed(in) || (in.Kind == translate.EffInput && time >= x.eff)
	}
}

// round evaluates one round. It widens the domains, and repeats the round if it has found a new option.
func (x *image) round(t *testing.T, time int) (*translate.System, *eval.Round, error) {
	for {
		offered := len(x.Optional)
		s, round, err := x.FixedRound(t.Context(), x.inputsAt(time))
		must(t, err)
		if s.Escaped == circuit.True {
			if err := x.widen(reachedEscapes(s, constantLane)); err != nil {
				return nil, nil, err
			}
		} else if len(x.Optional) == offered {
			s.CheckProperties(round, round)
			return s, round, nil
		}
	}
}

// difference returns the first relation of the source whose tuples in a round are not those of the run, or "".
func (x *image) difference(round *eval.Round, time int) string {
	p := x.Program
	for i, r := range x.Source.Relations {
		id := datalog.RelID(i)
		if r.For != "" || p.BuiltIn(id) || x.omitsTuples(id) {
			continue
		}
		if p.Crash != datalog.NoRelation && p.Cone([]datalog.RelID{id}, nil)[p.Crash] {
			continue // only the last round has the later crashes
		}
		var got, want []string
		for _, f := range round.Tuples(id) {
			got = append(got, datalog.FormatTuple(r.Name, x.realArgs(id, f.Args, x.values)))
		}
		for _, args := range tuplesAt(x.run.Run, r.Name, time) {
			want = append(want, datalog.FormatTuple(r.Name, args))
		}
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			return fmt.Sprintf("at time %d it has %v, but the run has %v", time, got, want)
		}
	}
	return ""
}

// follow returns how the image differs from its run, or "". The error means that it has left the system.
func (x *image) follow(t *testing.T) (difference string, err error) {
	x.values = x.initialValues()
	for time := 1; time <= x.run.Run.EOT(); time++ {
		s, round, err := x.round(t, time)
		if err != nil {
			return "", err
		}
		if difference := x.difference(round, time); difference != "" {
			return difference, nil
		}
		violated := s.Unsafe == circuit.True || s.Violation == circuit.True
		if time == x.run.Run.EOT() && violated != violates(x.run) {
			return fmt.Sprintf("its violation is %t, but the run violates %v", violated, x.run.Violated), nil
		}
		next := x.initialValues()
		for i, k := range x.Ranked {
			for _, number := range s.Occupied[i].Values {
				next[i] = append(next[i], realValue(k, number, x.values[i]))
			}
		}
		x.values, x.Variables = next, s.NextState()
	}
	return "", nil
}

// rankedModel returns the model in which term has ranks, and the sets that the search would drop, or nil.
func rankedModel(t *testing.T, p *datalog.Program, o Options, gap int64) *model {
	o.MaxValues, o.rankings = math.MaxInt16, []translate.Ranking{{Counter: "term/2", Gap: gap}}
	x := &rankSearch{program: p, options: o}
	if err := x.guessDead(t.Context()); errors.As(err, new(*UnsupportedError)) {
		return nil
	}
	m, err := newModel(p, x.options)
	must(t, err)
	return m
}

type problemGenerator func(t testing.TB, seed int) (source string, p *dedalus.Program, o Options)

// checkImages follows random runs of some programs in the models that change returns.
func checkImages(
	t *testing.T, first, count int, generate problemGenerator, change func(*model), report func(string),
) map[string]int {
	const runs, eot, eff = 3, 30, 24
	counts := map[string]int{}
	for seed := first; seed < first+count; seed++ {
		source, p, o := generate(t, seed)
		for i, run := range randomRuns(t, p.Datalog(), o.runOptions(eot, eff), seed, runs) {
			m := rankedModel(t, p.Datalog(), o, int64(1+(seed+i)%3))
			if m == nil {
				counts["refused"]++
				break
			}
			change(m)
			x := &image{model: m, run: run, eff: eff}
			switch difference, err := x.follow(t); {
			case err != nil:
				counts["escaped"]++
			case difference != "":
				report(fmt.Sprintf("seed %d: the image of %v under %v is wrong: %s\n%s",
					seed, run.Scenario, m.rankings, difference, source))
			default:
				x.count(counts, source)
			}
		}
	}
	return counts
}

func (x *image) count(counts map[string]int, source string) {
	counts["runs"]++
	if values := x.values[0]; values[len(values)-1]-values[0] <= int64(len(values))*x.Ranked[0].Longest() {
		return
	}
	counts["renumbered"]++
	countFeatures(counts, source)
	if x.Old != nil {
		counts["with old tuples"]++
	}
}

func TestLawRanksContainEveryRun(t *testing.T) {
	count := cmp.Or(*programs, volume.Tiered(10, 2*programsForCountingFeatures, 2000))
	counts := checkImages(t, *firstSeed, count, countingProblem, func(*model) {}, func(problem string) { t.Error(problem) })
	t.Log(count, "programs:", counts)
	if counts["renumbered"] < count/4 {
		t.Errorf("%d runs of %d programs had a long gap, want at least %d", counts["renumbered"], count, count/4)
	}
	wantFeatures(t, count, counts, "with old tuples")
}

func TestLawRanksCanFail(t *testing.T) {
	const source = `persistent term(N, T) key(N) default 0, done;
		term("a", T + 1)@next :- term("a", T);
		done("b")@next :- term("a", T), term("b", U), T > U + 2;
		never("n") :- done("a");`
	drifting := func(t testing.TB, _ int) (string, *dedalus.Program, Options) {
		p, o := problem(t, source, "nodes=a,b")
		return source, p, o
	}
	for name, change := range map[string]func(*model){
		"gaps that never widen":      func(m *model) { m.Ranked[0].Up, m.Ranked[0].Down = 0, 0 },
		"gaps that widen too little": func(m *model) { m.Ranked[0].Up, m.Ranked[0].Down = 0, 1 },
	} {
		failures := 0
		checkImages(t, 0, 1, drifting, change, func(string) { failures++ })
		if failures == 0 {
			t.Errorf("the law accepts %s", name)
		}
	}
}
