package decide

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// sizeWork is the work for each gate, clause or possible input that a search sets up.
const sizeWork = 8

// probe runs one bounded search, and continues its counterexample. It records a fatal error.
func (d *deepening) probe(ctx context.Context, spec failure.Spec, minimal bool) (v *verify.Verdict, later obligation.Future, err error) {
	d.status.announceBounds(spec)
	p, o, err := d.bind(ctx, spec)
	if err != nil {
		d.known.noteGrowth(err)
		return nil, later, err
	}
	o.Progress = func(e verify.Event) {
		if d.problem.Options.Progress != nil {
			d.problem.Options.Progress(e)
		}
		if g := e.Growth; e.Kind == verify.Grounding && g.Largest != "" && g.Time > 1 {
			d.known.grows(g.Largest, datalog.Position{})
		}
	}
	o.NoMinimize = !minimal
	o.Earliest = true
	o.Properties = !d.problem.onlyViolations
	if d.known.narrowed == earlyInputs {
		o.Spec.Inputs = InputsUntil(p, max(d.horizon, d.problem.named))
	}
	w, err := verify.NewSearchWorld(ctx, p, o)
	if err != nil {
		return nil, later, err
	}
	d.probed = evaluation{}
	v, err = w.Verify(ctx, o)
	d.probed = evaluation{d.problem.Program, w.Evaluated(), d.problem.Nodes}
	if fatal(err) {
		d.known.fail(&Error{spec, err})
	}
	if v == nil {
		return nil, later, cmp.Or(context.Cause(ctx), err)
	}
	d.problem.bound[v] = p
	d.known.noteSafeRounds(v)
	if v.Kind == verify.Counterexample { // a stopped search can have one too
		var unfinished error
		later, unfinished = d.known.pursue(ctx, d.problem.violationOf(v))
		err = cmp.Or(err, unfinished)
	}
	if err != nil {
		return nil, later, cmp.Or(context.Cause(ctx), err)
	}
	if v.Kind == verify.Certified || later.Clears > 0 {
		meter.Charge(ctx, sizeWork*meter.Work(v.Size.Nodes+v.Size.Question.Clauses))
	}
	return v, later, cmp.Or(context.Cause(ctx), err)
}

// options returns the options for a search or a run under some bounds.
func (p Problem) options(spec failure.Spec) verify.Options {
	// Only the built-in solver counts its work.
	return verify.Options{Spec: spec, Nodes: p.Nodes, Outcomes: p.Outcomes, MaxFacts: p.MaxFacts, Solver: solver.CDCL}
}

// bind returns the program with its inputs for some bounds, and the options for a search of it.
func (d *deepening) bind(ctx context.Context, spec failure.Spec) (*datalog.Program, verify.Options, error) {
	o := d.problem.options(spec)
	source := d.problem.Program
	if d.known.narrowed == safetyOnly {
		source = d.problem.safety()
	}
	if err := cmp.Or(context.Cause(ctx), spec.Validate(len(d.problem.Nodes))); err != nil {
		return nil, o, err
	}
	p, err := source.WithChoices(ctx, o.Nodes, spec)
	if err != nil {
		return nil, o, err
	}
	o.Spec.Inputs = p.Choices()
	for _, in := range p.Inputs {
		meter.Charge(ctx, sizeWork*meter.Work(len(in.Times)))
	}
	return p, o, nil
}

// InputsUntil returns the inputs of a program without the later times of its may clauses.
func InputsUntil(p *datalog.Program, last int) *failure.Inputs {
	list := slices.Clone(p.Choices().List())
	for i, in := range p.Inputs {
		if c := p.Relations[in.Relation].Choice; c == nil || c.Optional {
			kept, _ := slices.BinarySearch(in.Times, last+1)
			list[i].Times = in.Times[:max(kept, 1)] // an input needs a time
		}
	}
	return failure.NewInputs(list)
}
