package view

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/within"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/viz/internal/figure"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// RunStyle is a way to draw a run.
type RunStyle uint8

// The styles.
const (
	// AutomaticStyle is a step chart for a violation, and a Lamport diagram for a whole run.
	AutomaticStyle RunStyle = iota
	StepChart
	LamportDiagram
	StateTable
	// Outline has only the milestones of a safety violation, of a stuck run, or of goals that hold.
	Outline
	// OutlineIfLong is the chart of the closure of a violation or an attack if that is short, and otherwise Outline.
	// A stuck run is an Outline if it is long. Any other run has AutomaticStyle.
	OutlineIfLong
)

// ErrNoOutline means that the style Outline does not apply to a run.
var ErrNoOutline = errors.New("only a safety violation, a stuck run and a goal that holds have an outline")

// tell selects the steps to draw: those of the goals, or of a violation, or else all.
func (s Subject) tell(ctx context.Context, e *editor) (told *story.Story, err error) {
	unedited := s.Fixed == nil && s.Show == nil && !s.AllMessages && len(e.Hide)+len(e.Keep)+len(e.Mark) == 0
	if unedited && s.goals == nil && s.known != nil && s.known.Cause != nil {
		return s.known.Cause.Story, nil
	}
	if s.goals != nil {
		told, err = s.tellGoals(ctx)
	} else if len(s.Run.Violated) == 0 {
		told, err = story.Whole(ctx, s.Run.Run)
	} else if told, err = story.Tell(ctx, s.Run.Run, violatedGoals(s.Run)[0].Fact, s.RerunWork); err == nil && s.Fixed != nil {
		told.Against(ctx, s.Fixed.Run)
	}
	if err != nil {
		return nil, err
	}
	edit := story.Edit{Hide: selectors(e.Hide), Keep: selectors(e.Keep), Mark: selectors(e.Mark), AllMessages: s.AllMessages}
	if s.Show != nil {
		edit.State = []datalog.RelID{}
		for _, r := range s.Show.Relations {
			if !slices.Contains(edit.State, r) {
				edit.State = append(edit.State, r)
			}
		}
	}
	told.Apply(edit)
	return told, context.Cause(ctx)
}

// selectors parses names that have passed Edits.Check.
func selectors(names []string) (list []story.Selector) {
	for _, name := range names {
		if s, err := story.ParseSelector(name); err == nil {
			list = append(list, s)
		}
	}
	return list
}

func (s Subject) figureOptions(e *editor, style scene.Style, height float64) figure.Options {
	o := figure.Options{Style: style, Height: height, Labels: e.labels, Order: e.Order, Number: e.Number, Rounds: e.Rounds}
	o.Templates, o.Tags, o.Lines = e.templates, e.tags, e.Lines
	if s.Authored { // otherwise the figure itself states the violation and the faults
		o.Title = s.title(e, s.Run)
	}
	for _, n := range e.Notes {
		o.Notes = append(o.Notes, figure.Note(n))
	}
	return o
}

// selectsSteps reports whether the options ask for more or fewer steps of a chart.
func (s Subject) selectsSteps(o lamport.Options) bool {
	return s.Difference || s.AllMessages || o.Strong || o.Times != [2]int{}
}

// closure draws the default figure of a violation, or returns nil if the run has no closure.
func closure(told *story.Story, o figure.Options) (*scene.Scene, scene.Kind) {
	closed := told.Closure()
	if closed == nil {
		return nil, scene.StepChart
	}
	chart, isShort := figure.Closure(closed, o)
	if isShort {
		return chart.Scene, scene.StepChart
	}
	if summary := outline.Of(told); summary != nil {
		if shorter := figure.Outline(summary, o); shorter.H < chart.H {
			return shorter.Scene, scene.Outline
		}
	}
	return figure.Chart(closed, o).Scene, scene.StepChart
}

// outline returns the outline that the style and the options select, or nil.
func (s Subject) outline(told *story.Story, o lamport.Options) *outline.Outline {
	switch {
	case s.Style == Outline:
		return outline.Of(told)
	case s.selectsSteps(o):
		return nil
	case s.Style == OutlineIfLong && told.IsAttack() && outline.Applies(told):
		return outline.Of(told)
	case s.Style == OutlineIfLong, s.Style == StateTable && s.Show == nil && told.Stuck == nil:
		return outline.OfLong(told)
	}
	return nil
}

// steps draws an outline, a step chart or a state table. With Difference, the latter two are beside
// that of the fixed run.
func (s Subject) steps(ctx context.Context, o lamport.Options) (*scene.Scene, error) {
	if s.Style == StateTable { // it has no messages
		s.AllMessages, o.Strong, o.Details = false, false, false
	}
	e := s.editor()
	told, err := s.tell(ctx, e)
	if err != nil {
		return nil, err
	}
	options, draw, kind := s.figureOptions(e, o.Style, o.Height), figure.Chart, scene.StepChart
	options.Times, options.AllColumns, options.ChainsOnly = o.Times, o.Details, o.Strong
	if s.Style == StateTable {
		draw, kind = figure.Table, scene.StateTable
	} else if s.goals == nil && len(s.Run.Violated) == 0 {
		kind = scene.WholeChart
	}
	if s.Style == Outline && !outline.Applies(told) {
		return nil, ErrNoOutline
	}
	return within.Context(ctx, func() *scene.Scene {
		if s.Style == OutlineIfLong && !s.selectsSteps(o) {
			if picture, kind := closure(told, options); picture != nil {
				return e.finished(picture, kind)
			}
		}
		if summary := s.outline(told, o); summary != nil && s.Style == StateTable {
			return e.finished(figure.OutlineTable(summary, options).Scene, kind)
		} else if summary != nil {
			return e.finished(figure.Outline(summary, options).Scene, scene.Outline)
		}
		if !s.Difference || told.Decision == nil {
			return e.finished(draw(told, options).Scene, kind)
		}
		told.Align()
		return e.finished(figure.BesideFix(told, options, draw), kind)
	})
}

// tellLineage is tell for a lineage, which may have several runs.
func (s Subject) tellLineage(ctx context.Context, e *editor) (*story.Story, error) {
	told, err := s.tell(ctx, e)
	if err != nil {
		return nil, err
	}
	return told, told.Split(ctx)
}

// lineageKind returns the kind of the figure of [Subject.tellLineage].
func lineageKind(told *story.Story) scene.Kind {
	if told.Panels() != nil {
		return scene.Panels
	}
	return scene.StepLineage
}

// stepLineage draws the selected steps as panels, or as a graph.
func (s Subject) stepLineage(ctx context.Context, e *editor, o lineage.Options) (*scene.Scene, error) {
	told, err := s.tellLineage(ctx, e)
	if err != nil {
		return nil, err
	}
	return within.Context(ctx, func() *scene.Scene {
		return e.finished(figure.Lineage(told, s.figureOptions(e, o.Style, o.Height)).Scene, lineageKind(told))
	})
}

// drawsSteps reports whether a violation is drawn from the selected steps: the options request no
// feature that only the rule/goal graph has.
func drawsSteps(o lineage.Options) bool {
	return o.Fold == lineage.Readable && !o.Rules && !o.Lanes
}
