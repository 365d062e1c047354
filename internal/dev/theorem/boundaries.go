package theorem

import (
	"context"
	"math/rand/v2"
	"slices"

	"molly/failure"
	"molly/internal/dev/randprog"
)

// If both the JSON and the text omit a condition, they still agree. So the generators of these programs know
// a limit that a pass needs, and a run just beyond it that fails. The law requires the text to name that limit.

// A boundary is a limit of a program, as a text must state it.
type boundary struct {
	// A page with a statement that matches overclaim must match qualifier. Both are empty if the
	// JSON has the limit.
	overclaim, qualifier condition
	inStatement          bool // the same statement must match it
	inSource             bool // the user has written the limit as such, so a lens need not repeat it

	recovers bool // every violation disappears in a longer run
	large    bool // tolerance only samples its rows, and proves a scope
}

// anyLength matches the statements about runs of all lengths.
const anyLength = `any length|every run|all run lengths|all bounds`

// boundaries take turns by seed. Each has a turn in the default sample.
var boundaries = []generator{
	{"FewerClients", fewerClients(false)},
	{"UnlimitedCounter", atBoundary(randprog.UnlimitedCounter, func(string) boundary {
		return boundary{}
	})},
	{"EndingInputs", atBoundary(randprog.EndingInputs, func(input string) boundary {
		return boundary{overclaim: anyLength, qualifier: matching(`inputs of %s\b`, input)}
	})},
	{"EndingCrashes", atBoundary(randprog.EndingCrashes, func(time string) boundary {
		return boundary{overclaim: anyLength, qualifier: matching(`crash(es)? after time %s\b`, time)}
	})},
	{"NoTimeForLoss", atBoundary(randprog.NoTimeForLoss, func(string) boundary {
		return boundary{overclaim: anyLength, qualifier: withoutMessageFaults}
	})},
	{"OneSlowLink", atBoundary(randprog.OneSlowLink, func(link string) boundary {
		return boundary{overclaim: `a delay of at most`, qualifier: literally(link), inStatement: true}
	})},
	{"LimitedCount", atBoundary(randprog.LimitedCount, func(constant string) boundary {
		return boundary{overclaim: anyLength, qualifier: literally(constant), inSource: true}
	})},
	{"SlowFailover", atBoundary(randprog.SlowFailover, func(string) boundary {
		return boundary{recovers: true}
	})},
}

// boundaryTurns gives a rare turn to a large program, because its table takes about ten seconds.
var boundaryTurns = append(slices.Repeat(boundaries, 4), generator{"Large", fewerClients(true)})

func atBoundary(
	generate func(*rand.Rand) randprog.BoundaryProgram, stated func(limit string) boundary,
) func(context.Context, *rand.Rand) (program, error) {
	return func(_ context.Context, r *rand.Rand) (program, error) {
		p := generate(r)
		return program{source: p.Source, patience: usualPatience, caps: p.Caps, boundary: new(stated(p.Limit))}, nil
	}
}

func fewerClients(large bool) func(context.Context, *rand.Rand) (program, error) {
	return func(_ context.Context, r *rand.Rand) (program, error) {
		p := randprog.FewerClients(r, large)
		m := model{failure.Bounds{EOT: p.EOT, EFF: p.EFF}, p.Nodes}
		return program{
			source: p.Source, patience: usualPatience, boundary: &boundary{large: large},
			planted: &script{"planted", m, p.Faults}, flawed: true,
		}, nil
	}
}

// checkBoundary fails if a page claims more than holds beyond the boundary of its program.
func (t *trial) checkBoundary(source string, p page) {
	b := t.boundary
	if b == nil || b.overclaim == "" {
		return
	}
	for _, s := range p {
		if !b.overclaim.isIn(s.text) {
			continue
		}
		t.count("boundary stated: " + t.generator)
		if !b.inStatement {
			t.require(source, p.String(), []condition{b.qualifier})
			return
		}
		t.require(source, s.text, []condition{b.qualifier})
	}
}
