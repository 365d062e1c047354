package decide

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/implies"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// watchedRounds is how long after its last event and its timers a run is watched for something new.
const watchedRounds = 128

// ForRun chooses the open bounds for one scenario, whose tuples need not be resolved. EFF follows the
// last fault. The run lasts at least the given rounds, and ends once it only repeats itself.
//
// It fails like [Judge]. With another error, the bounds only admit the faults, if any bounds do.
func ForRun(ctx context.Context, p Problem, faults []failure.Fault, rounds int) (failure.Spec, error) {
	spec, events := p.Spec, lastEvent(faults)
	if p.OpenEFF {
		spec.EFF = 1 + lastEvent(slices.DeleteFunc(slices.Clone(faults), func(f failure.Fault) bool {
			return f.Kind == failure.Crash || f.Kind == failure.Input
		}))
	}
	if !p.OpenEOT {
		spec.EFF = min(spec.EFF, spec.EOT)
		return spec, nil
	}
	spec.EOT = max(events+1, spec.EFF, rounds, 2)
	if spec.EOT > dedalus.LargestEOT {
		return spec, fmt.Errorf("time %d is beyond the limit of %d", spec.EOT, dedalus.LargestEOT)
	}
	r, err := p.prepare(spec.Allowing(faults), faults)
	if err != nil {
		return spec, err
	}
	run, err := r.watch(ctx)
	if err != nil {
		return spec, err
	}
	spec.EOT = max(spec.EOT, repeatsFrom(ctx, run))
	if len(faults) > 0 { // a fault can end a run early, and that is only visible if the run goes on
		spec.EOT = max(spec.EOT, activeUntil(ctx, p, spec, nil))
	}
	if p.OpenEFF && p.Program.Transients != nil && implies.For(p.Program, p.Nodes).LaterEFF() {
		// A transient tuple counts only if it holds at EFF. One that lasts as long again is stuck.
		spec.EFF, spec.EOT = spec.EOT, 2*spec.EOT
	}
	shown, _, err := Judge(ctx, p, Run{Spec: spec, Faults: faults})
	return shown.Spec, err
}

// Replay runs the scenario of an answer, without listing the inputs of other runs.
func Replay(ctx context.Context, source *datalog.Program, o verify.Options, sc failure.Scenario) (*verify.Judged, error) {
	p, err := source.WithScenario(o.Nodes, o.Spec, sc)
	if err != nil {
		return nil, err
	}
	o.Spec.Inputs = p.Choices()
	if sc, err = o.Spec.Inputs.FindAll(sc); err != nil {
		return nil, err
	}
	return verify.Judge(ctx, p, o, sc)
}

// ShortHorizon returns an EFF for a quick search. It lets faults affect each step of the failure-free run
// that soon follows the last fact, and the reactions to them.
func ShortHorizon(ctx context.Context, p Problem) int {
	lastFact := 0
	for _, f := range p.Program.Facts {
		lastFact = max(lastFact, f.Time)
	}
	spec := p.Spec
	spec.EOT, spec.EFF, spec.CrashUntil = 1, 0, 0
	active := min(activeUntil(ctx, p, spec, nil), lastFact+modestRounds)
	return max(lastFact, active) + reactionRounds
}

// activeUntil returns the last time at which a scenario does something new, other than counting. It
// returns 0 if the scenario cannot be run.
func activeUntil(ctx context.Context, p Problem, spec failure.Spec, sc failure.Scenario) int {
	r, err := p.prepare(spec, sc)
	if err != nil {
		return 0
	}
	return r.activeUntil(ctx)
}

// recoveringUntil is like [activeUntil], but ignores the state that cannot affect recovery.
func recoveringUntil(ctx context.Context, p Problem, spec failure.Spec, sc failure.Scenario) int {
	r, err := p.prepare(spec, sc)
	if err != nil {
		return 0
	}
	r.evaluator = obligation.Slice(r.evaluator, spec)
	return r.activeUntil(ctx)
}

func (r preparedRun) activeUntil(ctx context.Context) int {
	run, err := r.watch(ctx)
	if err != nil {
		return 0
	}
	last := 0
	for id := range datalog.RelID(len(run.Program().Relations)) {
		last = max(last, lastNovelty(ctx, run, id, false))
	}
	return last
}

// repeatsFrom returns the time from which a watched run only repeats itself, except that some counters
// may grow forever. The values of all other relations count.
func repeatsFrom(ctx context.Context, run *eval.Run) (last int) {
	endless := run.EOT() - watchedRounds/4 - obligation.LongestWait(run)
	for id := range datalog.RelID(len(run.Program().Relations)) {
		time := lastNovelty(ctx, run, id, true)
		if time > endless {
			time = lastNovelty(ctx, run, id, false)
		}
		last = max(last, time)
	}
	return last
}

// preparedRun is a scenario with an evaluator that has only its inputs.
type preparedRun struct {
	source    *datalog.Program
	evaluator *eval.Evaluator
	spec      failure.Spec
	scenario  failure.Scenario
}

func (p Problem) prepare(spec failure.Spec, faults []failure.Fault) (*preparedRun, error) {
	if err := spec.Validate(len(p.Nodes)); err != nil {
		return nil, err
	}
	bound, err := p.Program.WithScenario(p.Nodes, spec, faults)
	if err != nil {
		return nil, err
	}
	spec.Inputs = bound.Choices()
	sc, err := spec.Inputs.FindAll(faults)
	if err != nil {
		return nil, err
	}
	ev, err := eval.New(bound, p.Nodes, eval.Options{MaxFacts: p.MaxFacts})
	return &preparedRun{p.Program, ev, spec, failure.NewScenario(sc...)}, err
}

// watch runs the scenario well beyond its EOT.
func (r preparedRun) watch(ctx context.Context) (*eval.Run, error) {
	least := max(r.spec.EOT, lastNamed(r.source)) + longestBound(r.source) + watchedRounds
	for r.spec.EOT = least; ; {
		run, err := r.evaluator.Run(ctx, r.spec, r.scenario)
		if err != nil {
			return nil, err
		}
		enough := min(least+obligation.TimerSpan(run), dedalus.LargestEOT)
		if r.spec.EOT >= enough {
			return run, nil
		}
		r.spec.EOT = enough
	}
}

// longestBound returns the largest bound of a transient relation.
func longestBound(p *datalog.Program) (longest int) {
	for _, t := range p.Transients {
		longest = max(longest, t.Within)
	}
	return longest
}

// novelty finds the last time at which a value changes in a way that it has not before.
type novelty struct {
	last   int
	before string
	seen   map[[2]string]bool
}

// observe records the value of the next round.
func (n *novelty) observe(time int, value string) {
	change := [2]string{n.before, value}
	if value != n.before && !n.seen[change] {
		if n.seen == nil {
			n.seen = map[[2]string]bool{}
		}
		n.seen[change] = true
		n.last = time
	}
	n.before = value
}

// lastNovelty returns the last time at which a relation changes in a way that it has not before. Unless
// exact is set, all integers count as equal.
func lastNovelty(ctx context.Context, run *eval.Run, id datalog.RelID, exact bool) int {
	var n novelty
	for time := 1; time <= run.EOT() && ctx.Err() == nil; time++ {
		n.observe(time, identify(ctx, run, userTuples(run, id, time), exact))
	}
	return n.last
}

// userTuples returns the tuples of a relation in one round. Clocks and other built-in relations count as empty.
func userTuples(run *eval.Run, id datalog.RelID, time int) []eval.FactID {
	if p := run.Program(); p.BuiltIn(id) || p.Relations[id].Name == p.LocalTime {
		return nil
	}
	return run.At(id, time)
}

// identify returns a text for a set of tuples, with their integers only if exact is set.
func identify(ctx context.Context, run *eval.Run, set []eval.FactID, exact bool) string {
	var tuples []string
	size := 1
	for _, f := range set {
		args := run.Args(f)
		if !exact {
			args = slices.DeleteFunc(args, isInteger)
		}
		text := datalog.FormatTuple("", args)
		tuples = append(tuples, text)
		size += len(text)
	}
	meter.Charge(ctx, meter.Work(size)) // formatting takes about one unit for each byte
	slices.Sort(tuples)
	return strings.Join(slices.Compact(tuples), ";")
}

func isInteger(v datalog.Value) bool { return v.Type() == datalog.Integer }
