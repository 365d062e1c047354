package main

import (
	"context"
	"fmt"

	"molly"
	"molly/provenance"
	"molly/verify"
)

func viaLibrary(ctx context.Context, r request) (string, error) {
	p, err := molly.Parse(file, r.source)
	if err != nil {
		return "", err
	}
	q, err := p.Choose(ctx, molly.Options{}, molly.ChooseOptions{})
	if err != nil {
		return "", err
	}
	switch r.name {
	case "run":
		x, err := q.Run(ctx, nil)
		if err != nil {
			return "", err
		}
		return fmt.Sprint(len(x.Run.Messages()), " messages"), nil
	case "count":
		tally, err := q.Count(ctx, molly.CountOptions{})
		if err != nil {
			return "", err
		}
		return fmt.Sprint(verify.Total(tally.Scenarios), " scenarios"), nil
	case "explain":
		return explain(ctx, q, r.argument)
	case "verify":
		v, err := q.Verify(ctx, molly.Search{})
		if err != nil {
			return "", err
		}
		_, err = q.Explained(ctx, v)
		return fmt.Sprint(v.Kind), err
	}
	return "", fmt.Errorf("unknown request %s", r.name)
}

func explain(ctx context.Context, q *molly.Question, tuple string) (string, error) {
	goal, err := q.Goal(tuple)
	if err != nil {
		return "", err
	}
	why, err := q.Explain(ctx, nil, goal)
	if err != nil {
		return "", err
	}
	// The other interfaces limit the depth too. Without a limit, the indentation alone is quadratic.
	return why.Text(provenance.TextOptions{Depth: 100}), nil
}
