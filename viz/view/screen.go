package view

import (
	"context"
	"fmt"
	"strings"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/cause"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// Explanation is a violation as the web pages show it.
type Explanation struct {
	Conflict, Cause  string       // as molly verify prints them
	Diagram, Lineage *scene.Scene // as molly draw draws them for a column
}

// The width of a diagram beside its cause, and the least width per node, in points.
const (
	screenWidth = 84 * 72 / 25.4
	laneWidth   = 36
)

// Explain explains the violation of the run, or returns ErrNothingViolated. The graph is the run's [Outcome],
// or nil if the caller does not have it yet. The figures also follow the subject's Fixed run.
func (s Subject) Explain(ctx context.Context, graph *cause.Explanation) (x Explanation, err error) {
	judged := s.Run
	if len(judged.Violated) == 0 {
		return x, ErrNothingViolated
	}
	s.Space, s.known = NoSpace, graph
	if s.known, err = s.outcome(ctx); err != nil {
		return x, err
	}
	found := s.known.Cause
	if found.Story.Invariant != nil {
		x.Conflict = found.DescribeConflict()
	}
	if told := found.Story; s.Fixed != nil {
		if d := told.Decide(ctx, s.Fixed.Run); d != nil {
			told.Show(d.Node, d.Time)
		}
	}
	x.Cause = found.Text()
	if s.Style == AutomaticStyle {
		s.Style = OutlineIfLong
	}
	style := scene.Style{Width: max(screenWidth, laneWidth*float64(len(judged.Run.Nodes())))}
	if x.Diagram, err = s.SpaceTime(ctx, lamport.Options{Style: style}); err != nil {
		return x, err
	}
	x.Lineage, err = s.Lineage(ctx, nil, lineage.Options{Width: screenWidth, Fold: lineage.Readable})
	return x, err
}

// ShortName names a scenario in a few words: up to two faults with their nodes and times, or else
// the number of each kind. It counts the inputs.
func ShortName(sc failure.Scenario) string {
	inputs := len(sc.Of(failure.Input))
	var parts []string
	for kind := range failure.AllKinds() {
		faults := sc.Of(kind)
		switch {
		case len(faults) == 0 || kind == failure.Input:
		case len(sc)-inputs > 2 || kind.OfTuple():
			parts = append(parts, countFaults(len(faults), faultNoun(kind)))
		default:
			for _, f := range faults {
				parts = append(parts, fmt.Sprintf("%s %s at %d", faultNoun(kind), strings.TrimSuffix(f.Node+"→"+f.To, "→"), f.Time))
			}
		}
	}
	if inputs > 0 {
		parts = append(parts, numeral.Count(inputs, "input"))
	}
	if parts == nil {
		return "failure-free"
	}
	return strings.Join(parts, ", ")
}

func countFaults(n int, noun string) string {
	if n > 1 && (strings.HasSuffix(noun, "ss") || strings.HasSuffix(noun, "sh")) {
		return fmt.Sprintf("%d %ses", n, noun)
	}
	return numeral.Count(n, noun)
}

func faultNoun(kind failure.Kind) string {
	switch kind {
	case failure.Omission, failure.Lose:
		return "loss"
	case failure.Late, failure.Hold:
		return "delay"
	case failure.Twice:
		return "duplicate"
	case failure.Arrive:
		return "late arrival"
	case failure.Crash:
		return "crash"
	case failure.Outage:
		return "outage"
	case failure.Pause:
		return "pause"
	case failure.Clock, failure.Offset:
		return "clock skew"
	case failure.LostWrite:
		return "lost write"
	case failure.Input, failure.Declared:
	}
	return "fault"
}
