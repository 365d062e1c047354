package decide

import (
	"context"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
)

// inputLoop repeats the inputs and choices of the period that ends at the time last, in place of
// all later ones. The zero value repeats nothing.
type inputLoop struct{ last, period int }

// repeats reports whether the loop has an input.
func (l inputLoop) repeats(f failure.Fault) bool {
	return f.Kind == failure.Input && l.last-l.period < f.Time && f.Time <= l.last
}

// unrolled returns a run until some time, whose faults include the repeated inputs.
func (r Run) unrolled(until int) Run {
	plain := Run{Spec: r.Spec}
	plain.Spec.EOT = until
	for _, f := range r.Faults {
		if r.loop.period == 0 || f.Kind != failure.Input || f.Time <= r.loop.last-r.loop.period {
			plain.Faults = append(plain.Faults, f)
		} else if f.Time <= r.loop.last {
			for ; f.Time <= until; f.Time += r.loop.period {
				plain.Faults = append(plain.Faults, f)
			}
		}
	}
	slices.SortFunc(plain.Faults, failure.Fault.Compare)
	return plain
}

// Perpetuate prepares a counterexample of a problem for [Judge] on a fixed program. If the violation
// lasts only while inputs keep coming, the result repeats them forever. It reports false if the
// violation clears regardless, so that a longer run would acquit even the unchanged program.
func Perpetuate(ctx context.Context, p Problem, r Run, fix Problem) (_ Run, lasts bool) {
	if _, final, _ := p.endOf(ctx, r); final {
		return r, true
	}
	ctx, cancel := meter.WithLimit(ctx, judgeWork)
	defer cancel()
	if later, _ := p.follow(ctx, r.Spec, r.Faults); later.Clears == 0 { // a limit acquits nothing
		return r, true
	}
	looping, lasts := p.starvingLoop(ctx, r)
	if lasts && !fix.admits(looping) { // the fix limits those inputs
		return r, true
	}
	return looping, lasts
}

// starvingLoop returns the run with a loop of its inputs that sustains its violation, if it finds one.
// Otherwise it returns the given run.
func (p Problem) starvingLoop(ctx context.Context, r Run) (_ Run, found bool) {
	for _, loop := range loopsOf(r) {
		looping := Run{r.Spec, r.Faults, loop}
		if ctx.Err() == nil && p.admits(looping) && p.starves(ctx, looping) {
			return looping, true
		}
	}
	return r, false
}

// loopsOf lists the loops that end with one of the last inputs, the latest and shortest first.
// Minimization can have removed a part of the final turn.
func loopsOf(r Run) (list []inputLoop) {
	const ends = 4
	var times []int
	for _, f := range failure.NewScenario(r.Faults...).Of(failure.Input) {
		times = append(times, f.Time)
	}
	slices.Sort(times)
	times = slices.Compact(times)
	for _, last := range slices.Backward(times[max(len(times)-ends, 0):]) {
		for period := 1; period <= r.Spec.EOT; period++ {
			list = append(list, inputLoop{last, period})
		}
	}
	return list
}

// admits reports whether the program allows many turns of a loop.
func (p Problem) admits(r Run) bool {
	const turns = 64
	r = r.unrolled(r.Spec.EOT + turns*r.loop.period)
	prepared, err := p.prepare(r.Spec.Allowing(r.Faults), r.Faults)
	return err == nil && prepared.scenario.Admissible(prepared.spec, p.Nodes) == nil
}

// starves reports whether the violation of a run with a loop lasts.
func (p Problem) starves(ctx context.Context, r Run) bool {
	later, err := p.followRun(ctx, r)
	return err == nil && later.Clears == 0
}
