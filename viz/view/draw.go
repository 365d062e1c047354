package view

import (
	"context"
	"errors"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/within"
	"molly/internal/decide/conclusion"
	"molly/internal/explain/cause"
	"molly/provenance"
	"molly/verify"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// Subject is the run that a diagram shows.
type Subject struct {
	Title string
	// Authored marks the title as an author's. It may then contain LaTeX math between dollar signs.
	Authored bool
	// Name is that of the program. Without a title, each run then has its [Heading] or, if Symbolic is set,
	// its [Title].
	Name     string
	Symbolic bool
	Run      *verify.Judged
	Space    Space
	// Free is the failure-free run to compare with, or nil.
	Free *verify.Judged
	// Show, if not nil, selects the state changes to mark. The default is those that decide a violation.
	Show *Selection
	// Edits, if not nil, must have passed Edits.Check.
	Edits *Edits
	// LDFI, if not nil, selects the style of Lineage. Free is then needed in every run with faults, and
	// Difference marks the lost derivations even of a goal that still holds.
	LDFI       *LDFIStyle
	Difference bool
	// AllMessages also draws retransmissions, and a counterexample's irrelevant self-messages.
	AllMessages bool
	// Style selects how SpaceTime draws the run, and how Steps draws a goal.
	Style RunStyle

	// Fixed, if not nil, is the run of the same scenario on a fixed program, without a violation. The
	// figures of a violation then mark the deciding step, and Difference draws both runs. The lineage of a
	// goal is that of the fixed run, which may have a violation, and marks what the fix adds.
	Fixed *verify.Judged
	// Conclusion, if not nil, replaces the cut in the figure of a goal. FixConclusion does so for Fixed.
	Conclusion, FixConclusion *conclusion.Conclusion
	// RerunWork limits the reruns that test what a stuck run waits for. 0 selects about two CPU seconds.
	RerunWork meter.Work

	goals []provenance.Goal  // what the step figures explain instead of the violation
	known *cause.Explanation // the Outcome of Run, if several pictures share it
}

func (s Subject) outcome(ctx context.Context) (*cause.Explanation, error) {
	if s.known != nil {
		return s.known, nil
	}
	return Outcome(ctx, s.Run, s.Space, s.RerunWork)
}

// Selection lists the relations whose changes are marked on the lifelines. It may be empty.
type Selection struct{ Relations []datalog.RelID }

func (s Subject) editor() *editor { return newEditor(s.Edits, s.Run.Run) }

// title returns the heading of the diagram of a run.
func (s Subject) title(e *editor, judged *verify.Judged) string {
	switch {
	case s.Authored:
		return e.formulas.Embed(s.Title)
	case s.Title != "", s.Name == "":
		return s.Title
	case s.Symbolic:
		return e.title(s.Name, judged.Run)
	}
	return e.heading(s.Name, judged.Run)
}

func (s Subject) trace(e *editor, judged *verify.Judged, about *cause.Explanation) viz.Trace {
	t := e.trace(s.title(e, judged), judged, about)
	if s.Show != nil {
		t.Changes = e.relationChanges(judged.Run, s.Show.Relations, t.Changes)
	}
	return t
}

// SpaceTime draws the run in its Style, or as a Lamport diagram beside the failure-free run if Free
// is set.
func (s Subject) SpaceTime(ctx context.Context, o lamport.Options) (*scene.Scene, error) {
	violated := len(s.Run.Violated) > 0
	automatic := s.Style == AutomaticStyle || s.Style == OutlineIfLong
	switch {
	case s.Free != nil:
	case s.Style == StepChart, s.Style == StateTable, s.Style == Outline, automatic && (violated || s.Fixed != nil):
		return s.steps(ctx, o)
	case violated:
		return s.slanted(ctx, o)
	}
	about, err := s.outcome(ctx)
	if err != nil {
		return nil, err
	}
	e := s.editor()
	trace := s.trace(e, s.Run, about)
	if s.Free == nil {
		if s.Run.Run.Scenario.Size() == 0 && !s.AllMessages && !o.Every && o.Times == [2]int{} {
			if trace, err = foldRetransmissions(ctx, trace, s.Run.Run); err != nil {
				return nil, err
			}
		}
		return within.Context(ctx, func() *scene.Scene { return e.finished(lamport.Draw(e.edit(trace), o), scene.WholeLamport) })
	}
	if about, err = Before(ctx, s.Free, s.Run, s.Space); err != nil {
		return nil, err
	}
	before := s.trace(e, s.Free, about)
	if s.Show == nil {
		before.Changes = e.counterparts(s.Free.Run, trace.Changes)
	}
	trace = e.edit(trace)
	e.Notes, e.run = nil, s.Free.Run // the notes are about the run with faults
	return within.Context(ctx, func() *scene.Scene {
		return e.finished(lamport.Compare(e.edit(before), trace, o), scene.Comparison)
	})
}

// ErrNothingViolated means that a run has no violation whose lineage could be drawn.
var ErrNothingViolated = errors.New("the run has no violation")

// Lineage draws why goals hold in the run, or why they do not. Without goals, it explains the
// violation. If Free is set, it draws the failure-free lineage and marks the parts that are lost.
func (s Subject) Lineage(ctx context.Context, goals []provenance.Goal, o lineage.Options) (*scene.Scene, error) {
	e := s.editor()
	s.Style = AutomaticStyle // it applies only to the diagram of the run
	draw := s.ruleGoalGraph
	if s.LDFI != nil {
		draw = s.ldfi
		if len(goals) == 0 {
			if goals = violatedGoals(s.Run); len(goals) == 0 {
				return nil, ErrNothingViolated
			}
			goals = goals[:1]
		}
	}
	picture, err := draw(ctx, e, goals, o)
	if err == nil && o.Height > 0 && picture.H > o.Height && o.Size == 0 {
		o.Size = scene.Legible
		picture, err = draw(ctx, e, goals, o)
	}
	return picture, err
}

func (s Subject) ruleGoalGraph(ctx context.Context, e *editor, goals []provenance.Goal, o lineage.Options) (*scene.Scene, error) {
	how, run := explainer(provenance.Explain), s.Run.Run
	if s.Fixed != nil && drawsSteps(o) && (len(goals) > 0 || s.Difference) {
		return s.lineageOfFix(ctx, e, goals, o)
	}
	if len(goals) == 0 {
		if goals = violatedGoals(s.Run); len(goals) == 0 {
			return nil, ErrNothingViolated
		}
		if s.Free == nil && drawsSteps(o) {
			return s.stepLineage(ctx, e, o)
		}
		how = provenance.Violations
	} else if s.Free == nil && drawsSteps(o) && s.hasSteps(ctx, goals) {
		s.goals = goals
		return s.stepLineage(ctx, e, o)
	}
	if s.Free != nil {
		how, run = provenance.Explain, s.Free.Run
	}
	graph, err := explain(ctx, how, run, s.Space, goals)
	if err != nil {
		return nil, err
	}
	o.Lanes = o.Lanes || e.Order != nil // only columns have an order
	title := s.title(e, s.Run)
	shown, err := within.Context(ctx, func() (shown viz.Graph) {
		var whole viz.Graph
		if s.Free != nil {
			whole = e.difference(title, s.Run.Run, graph.Graph)
			shown = whole
		} else {
			shown, whole = e.lineageWithin(o.Fold, title, run, graph.Graph)
		}
		o.Of = len(whole.Nodes)
		return shown
	})
	if err == nil {
		shown, err = e.graph(shown)
	}
	if err != nil {
		return nil, err
	}
	return within.Context(ctx, func() *scene.Scene { return e.finished(lineage.Draw(shown, o), scene.RuleGoalGraph) })
}
