package view

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/internal/base/within"
	"molly/internal/explain/support"
	"molly/internal/facts"
	"molly/provenance"
	"molly/viz"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// LDFIStyle selects the lineage diagram of the LDFI paper: tuples only, with messages as dashed edges.
type LDFIStyle struct {
	// Support is the number of the highlighted support, from 1 to maxSupport, or 0 for none.
	// Supports with fewer messages come first.
	Support int
}

// maxSupport is the number of supports that are enumerated.
const maxSupport = 32

// A StyleError explains why a lineage cannot be drawn in the requested style.
type StyleError string

func (e StyleError) Error() string { return string(e) }

// ldfi draws the derivations of the goals. If the faults remove a goal, it draws the failure-free
// derivations and marks the parts that are lost.
func (s Subject) ldfi(ctx context.Context, e *editor, goals []provenance.Goal, o lineage.Options) (*scene.Scene, error) {
	run := s.Run.Run
	absent := func(g provenance.Goal) bool { return len(g.Matches(run)) == 0 }
	b := &tupleBuilder{editor: e, number: map[provenance.NodeID]int{}}
	if s.Free != nil && (s.Difference || slices.ContainsFunc(goals, absent)) {
		run, b.faulty = s.Free.Run, s.Run.Run
	}
	var roots []provenance.Goal
	var goal support.Goal
	for _, g := range goals {
		for _, f := range g.Matches(run) {
			roots = append(roots, provenance.Goal{Fact: f})
			goal = append(goal, f)
		}
	}
	if roots == nil {
		return nil, StyleError("the tuple has no derivation, with or without the faults; the default style shows why")
	}
	supports, complete, err := support.Enumerate(ctx, run, goal, maxSupport)
	if err != nil {
		return nil, err
	}
	n := s.LDFI.Support
	if n < 0 || n > len(supports) {
		return nil, StyleError(fmt.Sprintf("there is no support %d: choose from 1 to %d", n, len(supports)))
	}
	graph, err := lineageOfSupports(ctx, run, supports, roots)
	if err != nil {
		return nil, err
	}
	b.graph, b.run, b.events = graph, run, facts.NewSchema(run.Program()).Input
	b.affected = affectedRelations(run, b.events)
	caption := viz.Graph{Title: s.title(e, s.Run)}
	if derived := b.highlight(supports, n); !derived {
		alone, err := supports[n-1].Alone(ctx, run)
		if err != nil {
			return nil, err
		}
		if b.graph, err = lineageOfSupports(ctx, alone, supports[n-1:n], roots); err != nil {
			return nil, err
		}
		b.highlight(supports[n-1:n], 1)
		b.faulty, caption.Remark = nil, "This is the run in which only this support arrives."
	}
	o.Lanes = o.Lanes || e.Order != nil
	if o.Lanes {
		caption.Places = e.lanes(run.Nodes())
	}
	if n > 0 {
		losses, err := supports[n-1].Losses(ctx, run, goal)
		if err != nil {
			return nil, err
		}
		var terms []string
		for _, f := range append(losses, supports[n-1].Falsifier(run.Spec, run.Nodes())...) {
			terms = append(terms, e.fault(f))
		}
		caption.Support, caption.Falsifier = fmt.Sprintf("support %d of %d", n, len(supports)), strings.Join(terms, " ∨ ")
		if !complete {
			caption.Support = fmt.Sprintf("support %d of at least %d", n, len(supports))
		}
	}
	picture, err := b.fit(ctx, caption, o)
	if err != nil {
		return nil, err
	}
	return e.finished(picture, scene.TupleGraph), nil
}

// highlight marks the nodes of all supports, and those of the n-th unless n is 0. It reports false if the
// lineage has no derivation from that support.
func (b *tupleBuilder) highlight(supports []support.Support, n int) (derived bool) {
	b.supporting, derived = map[provenance.NodeID]bool{}, true
	for i, x := range supports {
		nodes, ok := proofOf(b.graph, x)
		maps.Copy(b.supporting, nodes)
		if i == n-1 {
			b.support, derived = nodes, ok
		}
	}
	return derived
}

// A figure for a column has less detail if it exceeds this height in points, unless the author gives
// another, or this number of edge crossings.
const (
	tallestLDFI      = 130 * 72 / 25.4
	maxLDFICrossings = 4
)

// detail selects the tuples of a graph.
type detail struct {
	onlySupport, onlyMessages bool
	remark                    string
}

// fit draws the most detailed graph that has at most o.Fold boxes and suits the column.
func (b *tupleBuilder) fit(ctx context.Context, caption viz.Graph, o lineage.Options) (*scene.Scene, error) {
	details := []detail{
		{},
		{false, true, "Only events and messages are drawn."},
		{true, false, "Only this support is drawn."},
		{true, true, "Only the events and messages of this support are drawn."},
	}
	if o.Fold == 0 {
		details = details[:1]
	} else if b.support == nil {
		details = details[:2]
	}
	var lowest *scene.Scene // of the pictures that fit the width
	for i := 0; ; i++ {
		last := i == len(details)-1
		b.detail = details[i]
		g, err := b.build(caption, o.Fold > 0)
		if err != nil && lowest != nil { // the tuple of a note needs more detail
			return lowest, nil
		} else if !last && len(g.Nodes) > o.Fold {
			continue
		} else if err != nil {
			return nil, err
		}
		picture, readable, err := b.draw(ctx, g, o)
		if err != nil || readable {
			return picture, err
		}
		if picture.W <= o.Width+0.01 && (lowest == nil || picture.H < lowest.H) {
			lowest = picture
		}
		if last {
			return cmp.Or(lowest, picture), nil
		}
	}
}

// draw draws a graph, with smaller text if it is too tall, and reports whether it suits the column.
func (b *tupleBuilder) draw(ctx context.Context, g viz.Graph, o lineage.Options) (*scene.Scene, bool, error) {
	height, crossings := cmp.Or(o.Height, tallestLDFI), 0
	picture, err := within.Context(ctx, func() (picture *scene.Scene) {
		picture, crossings = lineage.DrawTuples(g, o)
		return picture
	})
	if err != nil || o.Width <= 0 {
		return picture, true, err
	}
	if picture.H > height && o.Size == 0 {
		o.Size = scene.Legible
		return b.draw(ctx, g, o)
	}
	compact := picture.H <= height && (b.small || crossings <= maxLDFICrossings)
	wantsDetail := o.Fold > lineage.Readable
	return picture, picture.W <= o.Width+0.01 && (compact || wantsDetail), nil
}
