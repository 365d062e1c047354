package verify

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/spec/obligation"
)

// Outlook describes how a violation that is checked at EOT depends on the end of the run, or on unfair
// choices. Concrete runs establish each part. The zero value has nothing to report.
type Outlook struct {
	// Clears, if not 0, is the time from which the same scenario satisfies the invariant in a longer run.
	Clears int
	// LateInput, if Clears is set, is an input after EFF without which the violation does not occur.
	LateInput *failure.Fault
	// Starved is an option of a choose or may clause that is available in several of the rounds in which a
	// transient tuple holds, and that would clear it.
	Starved *failure.Fault
}

// The limits on the concrete runs for an Outlook.
const (
	extraRounds    = 40
	starvedOptions = 16
)

// Outlook examines a counterexample. A part that exceeds a resource limit is omitted.
func (w *World) Outlook(ctx context.Context, f Judged) (o Outlook) {
	p := w.program
	if len(f.Violated) == 0 {
		return o
	}
	if !slices.ContainsFunc(f.Violated, func(v Violation) bool { return v.Final(p) }) {
		o.Clears = w.clears(ctx, f)
	}
	if first := f.Violated[0]; p.TransientOf(first.Fact) != nil {
		o.Starved = w.starved(ctx, f.Scenario, first)
	} else if o.Clears > 0 {
		o.LateInput = w.lateInput(ctx, f.Scenario)
	}
	return o
}

// clears continues a scenario without further faults or inputs. It returns the time from which the
// invariant holds until the end of that run, or 0.
func (w *World) clears(ctx context.Context, f Judged) int {
	// One obligation usually shows that the violation lasts, and its run is much smaller.
	first := f.Violated[0].Fact
	isFirst := func(o datalog.Fact) bool { return slices.Equal(o.Args, first.Args) }
	if only := obligation.Only(w.program, first); only != w.program && w.clearsIn(ctx, only, f.Scenario, isFirst) == 0 {
		return 0
	}
	return w.clearsIn(ctx, w.program, f.Scenario, nil)
}

// clearsIn is clears for the obligations of a program that counts selects, or for all if that is nil.
func (w *World) clearsIn(ctx context.Context, p *datalog.Program, sc failure.Scenario, counts func(datalog.Fact) bool) int {
	o := w.options
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts})
	if err != nil {
		return 0
	}
	subject := obligation.Subject{Evaluator: ev, Spec: o.Spec, Scenario: sc, OnlyExpected: o.Outcomes == FailureFree, Counts: counts}
	run, err := subject.ContinueCompact(ctx, 2*(o.Spec.EOT+extraRounds))
	if err != nil || len(run.Overflows()) > 0 {
		return 0
	}
	return run.Clears()
}

// lateInput returns the last input of a may clause, if it occurs after EFF and the violation needs it.
func (w *World) lateInput(ctx context.Context, sc failure.Scenario) *failure.Fault {
	var last *failure.Fault
	for _, f := range sc.Of(failure.Input) {
		if in, _ := w.program.InputOf(f); w.optional(in) && (last == nil || f.Time >= last.Time) {
			last = &f
		}
	}
	if last == nil || last.Time <= max(w.options.Spec.EFF, 1) {
		return nil
	}
	rest := slices.DeleteFunc(slices.Clone(sc), func(f failure.Fault) bool { return f == *last })
	if j := w.tryJudge(ctx, rest); j == nil || j.Violated != nil {
		return nil
	}
	return last
}

// optional reports whether an input belongs to a may clause.
func (w *World) optional(in datalog.Input) bool {
	c := w.program.Relations[in.Relation].Choice
	return c == nil || c.Optional
}

// tryJudge returns nil if a scenario is not admissible or cannot be run.
func (w *World) tryJudge(ctx context.Context, sc failure.Scenario) *Judged {
	if w.initChecker(ctx) != nil {
		return nil
	}
	run, err := w.run(ctx, sc)
	if err != nil {
		return nil
	}
	return new(w.checker.check(run))
}

// starved returns an input that clears the first tuple of a transient relation's violation, and that the
// run passes over more than once while that tuple holds.
func (w *World) starved(ctx context.Context, sc failure.Scenario, v Violation) *failure.Fault {
	run, err := w.run(ctx, sc)
	if err != nil {
		return nil
	}
	p, tuple, tried := w.program, v.Tuples[0], 0
	relevant := p.Cone([]datalog.RelID{tuple.Relation}, nil)
	for i, in := range p.Inputs {
		if in.Fault.Kind.IsDeclared() || p.Relations[in.Relation].Queue > 0 || !relevant[in.Relation] {
			continue
		}
		times := slices.DeleteFunc(slices.Clone(in.Times), func(t int) bool {
			return t < v.Since || t > tuple.Time || !offered(run, in, t) || slices.Contains(sc, p.InputFault(i, t))
		})
		if len(times) < 2 {
			continue
		}
		tried++
		if tried > starvedOptions {
			break
		}
		option := p.InputFault(i, times[0])
		rest := slices.DeleteFunc(slices.Clone(sc), func(f failure.Fault) bool {
			other, _ := p.InputOf(f)
			return f.Kind == failure.Input && f.Time == option.Time && other.Relation == in.Relation && !w.optional(in)
		})
		if j := w.tryJudge(ctx, failure.NewScenario(append(rest, option)...)); j != nil && interrupts(j.Run, tuple, v.Since) {
			return &option
		}
	}
	return nil
}

// offered reports whether a run could take an input at some time of its window.
func offered(run *eval.Run, in datalog.Input, time int) bool {
	c := run.Program().Relations[in.Relation].Choice
	if c == nil {
		return true
	}
	options, _ := run.Program().Lookup(c.Options)
	_, found := run.Find(options, time, in.Args)
	return found
}

// interrupts reports whether a run lacks a tuple in some round from since to the tuple's time.
func interrupts(run *eval.Run, tuple datalog.Fact, since int) bool {
	for time := since; time <= tuple.Time; time++ {
		if _, holds := run.Find(tuple.Relation, time, tuple.Args); !holds {
			return true
		}
	}
	return false
}
