package warn

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify"
)

// This file has the evaluations under the bounds of a checker. For a proof, those are [Runs.shortBounds].

// under returns a checker for other bounds.
func (c *checker) under(spec failure.Spec) *checker {
	runs := c.Runs
	runs.Proof, runs.Spec = nil, spec
	runs.World = func(ctx context.Context) (*verify.World, error) {
		return verify.NewSearchWorld(ctx, c.Program, c.options(spec))
	}
	return newChecker(c.ctx, runs)
}

// worldOf returns an evaluator that derives every relation in every round.
func (c *checker) worldOf(p *datalog.Program) (_ *verify.World, err error) {
	if p != c.Program {
		return verify.NewWorld(c.ctx, p, c.options(c.Spec))
	}
	if c.shown == nil {
		c.shown, err = verify.NewWorld(c.ctx, p, c.options(c.Spec))
	}
	return c.shown, err
}

func (c *checker) failureFree() (*verify.Judged, error) {
	w, err := c.worldOf(c.Program)
	if err != nil {
		return nil, err
	}
	return w.Judge(c.ctx, nil)
}

// owing uses the evaluation of the bounded search, if there is one.
func (c *checker) owing() (*verify.Owing, error) {
	if c.world != nil {
		return c.world.Owing(c.ctx, false)
	}
	w, err := c.worldOf(c.Program)
	if err != nil {
		return nil, err
	}
	return w.Owing(c.ctx, false)
}

// reach reports which rules fire and which relations hold in some admissible execution of p, which
// may be the program extended with probes.
func (c *checker) reach(p *datalog.Program) (*verify.Reach, error) {
	w, err := c.worldOf(p)
	if err != nil {
		return nil, err
	}
	reach, err := w.Reach(c.ctx)
	if err != nil || p.LocalTime == "" {
		return reach, err
	}
	// Skew replaces the rules of localtime, which renumbers the probes that follow them.
	fires, early := slices.Clone(reach.Fires), slices.Clone(reach.Early)
	for i := len(c.Program.Rules); i < len(p.Rules); i++ {
		probe := p.Rules[i].Head.Relation
		j := slices.IndexFunc(w.Program().Rules, func(r datalog.Rule) bool { return r.Head.Relation == probe })
		fires[i], early[i] = reach.Fires[j], reach.Early[j]
	}
	return &verify.Reach{Fires: fires, Early: early, Holds: reach.Holds}, nil
}
