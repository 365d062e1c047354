package verify

import (
	"context"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/provenance"
)

// These call a method of a new World.

func Count(ctx context.Context, p *datalog.Program, o Options, maxNodes int) (*Tally, error) {
	w, err := NewSearchWorld(ctx, p, o)
	if err != nil {
		return nil, err
	}
	return w.Count(ctx, o, maxNodes)
}

func Hypotheses(ctx context.Context, p *datalog.Program, o Options, negation provenance.Negation, limit int) (*HazardReport, error) {
	w, err := NewSearchWorld(ctx, p, o)
	if err != nil {
		return nil, err
	}
	return w.Hypotheses(ctx, o, negation, limit)
}

func Minimal(ctx context.Context, p *datalog.Program, o Options, sc failure.Scenario) (*Minimality, error) {
	w, err := NewSearchWorld(ctx, p, o)
	if err != nil {
		return nil, err
	}
	return w.Minimal(ctx, o, sc)
}
