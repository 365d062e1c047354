// Package causes checks the explanations and figures of a counterexample against its run.
package causes

import (
	"context"
	"fmt"
	"math"
	"regexp"
	"slices"

	"molly"
	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/focus"
	"molly/internal/explain/story"
	"molly/provenance"
	"molly/verify"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
	"molly/viz/view"
)

// Column is the width in points of the diagrams that are checked.
const Column = 84 * 72 / 25.4

// Explanation is a violating run with its summary, its steps and its figures.
type Explanation struct {
	Run            *eval.Run
	Summary        *provenance.Summary
	Story          *story.Story
	Sliced         *story.Story // the same story, sliced however short it is
	Chart, Lineage *scene.Scene
}

// Explain explains the violation of a scenario. It returns nil if there is none. With a small
// height, the figures leave out as much as they can; 0 is the default.
func Explain(ctx context.Context, q *molly.Question, sc molly.Scenario, height float64) (*Explanation, error) {
	run, err := q.Run(ctx, sc)
	if err != nil || len(run.Violated) == 0 {
		return nil, err
	}
	if first := run.Violated[0]; !focus.First(run.Run.Program(), run.Violated).Equal(first.Fact) {
		run.Violated = run.Violated[:1] // check the waits even if never holds too
	}
	e := &Explanation{Run: run.Run}
	if e.Summary, err = provenance.Summarize(ctx, run.Run, verify.Goals(run.Violated)...); err != nil {
		return nil, err
	}
	if e.Story, err = story.Tell(ctx, run.Run, run.Violated[0].Goal().Fact); err != nil {
		return nil, err
	}
	if e.Sliced, err = story.Tell(ctx, run.Run, run.Violated[0].Goal().Fact); err != nil {
		return nil, err
	}
	e.Sliced.SliceAbove(0)
	subject, style := view.Subject{Run: run, Space: view.NoSpace}, scene.Style{Width: Column}
	if e.Chart, err = subject.SpaceTime(ctx, lamport.Options{Style: style, Height: height}); err != nil {
		return nil, err
	}
	e.Lineage, err = subject.Lineage(ctx, nil, lineage.Options{Style: style, Height: height, Fold: lineage.Readable})
	return e, err
}

// A Problem is a way in which an explanation is false or incomplete.
type Problem struct{ Kind, Detail string }

type checker struct {
	*Explanation
	problems    []Problem
	derivations []*story.Story // of a goal: one for each route
	restricted  bool           // the run is that of another route, which has only arrivals
}

func (c *checker) report(kind, format string, args ...any) {
	c.problems = append(c.problems, Problem{kind, fmt.Sprintf(format, args...)})
}

// Check returns the problems of an explanation.
func (e *Explanation) Check(ctx context.Context) []Problem {
	c := &checker{Explanation: e}
	c.sufficiency(ctx)
	c.completeness(ctx)
	for _, lines := range []int{1, 14} {
		c.outline(e.Summary.Outline(provenance.OutlineOptions{Lines: lines, Tuples: 3 * lines, Width: 100}))
	}
	c.wording(e.Summary.StyledCause(provenance.CauseStyle{Width: math.MaxInt}))
	c.steps(ctx)
	c.reasons()
	c.descriptions()
	c.waits(ctx)
	c.waitClaims()
	c.stores()
	c.locations()
	c.figures(ctx)
	sliced := &checker{Explanation: &Explanation{Run: e.Run, Story: e.Sliced}}
	sliced.slice()
	sliced.folding()
	return append(c.problems, sliced.problems...)
}

func (c *checker) key(relation datalog.RelID, from string, args []datalog.Value, sent int) string {
	return fmt.Sprint(datalog.FormatTuple(c.Run.Program().SourceName(relation), args), " from ", from, " at ", sent)
}

func holds(run *eval.Run, f datalog.Fact) bool { return len(provenance.Goal{Fact: f}.Matches(run)) > 0 }

// sufficiency checks that the messages of the summary alone lead to the violation.
func (c *checker) sufficiency(ctx context.Context) {
	inSlice := map[string]bool{}
	for _, m := range c.Summary.Messages() {
		inSlice[c.key(m.Tuple.Relation, m.Node, m.Tuple.Args, m.Time)] = true
	}
	run, err := c.Run.Restricted(ctx, func(m eval.Message) bool { return inSlice[c.key(m.Relation, m.From.Text(), m.Args, m.Sent)] })
	if err != nil {
		c.report("error", "%v", err)
		return
	}
	p, violated := run.Program(), c.Summary.Violated
	suffices := holds(run, violated.Fact) == violated.Holds
	if violated.Relation == p.Post {
		suffices = suffices && holds(run, datalog.Fact{Relation: p.Pre, Args: violated.Args, Time: violated.Time})
	}
	if !suffices {
		c.report("insufficient", "the messages of the slice do not lead to the violation")
	}
}

// outline checks that each event is shown or in one fold, and that each statement is true.
func (c *checker) outline(o *provenance.Outline) {
	steps, folds := c.Summary.Steps, map[int]int{}
	for number, f := range o.Folds {
		refers := func(m provenance.Moment) bool { return slices.Contains(m.Folds, number) }
		if o.Moments != nil && !slices.ContainsFunc(o.Moments, refers) {
			c.report("dropped step", "no moment refers to the fold %q", f.Caption())
		}
		messages := 0
		for _, i := range f.Steps {
			folds[i]++
			if steps[i].IsMessage() {
				messages++
			}
			if name := c.Run.Program().SourceName(steps[i].Tuple.Relation); steps[i].Time < f.First || steps[i].Time > f.Last {
				c.report("wrong fold", "%d–%d %q has %s at time %d", f.First, f.Last, f.Text, name, steps[i].Time)
			}
		}
		if messages != f.Messages {
			c.report("wrong fold", "%q has %d messages", f.Caption(), messages)
		}
	}
	for i, step := range steps {
		if step.IsEvent() && o.Shown[i] == (folds[i] == 1) {
			c.report("dropped step", "a %s step of %s at time %d: shown is %v, in %d folds", step.Kind, step.Node, step.Time, o.Shown[i], folds[i])
		}
		if o.Shown[i] && !step.IsMessage() { // a message is also shown if only its receipt is
			c.votes(o, step)
		}
	}
	for _, m := range o.Moments {
		for _, clause := range m.Clauses {
			if clause.Step != nil && clause.Step.IsMessage() && !clause.Redundant {
				c.votes(o, *clause.Step)
			}
			for _, claim := range clause.Claims {
				if holds(c.Run, claim.Fact) != claim.Holds {
					c.report("false statement", "%s at time %d %s", m.Node, m.Time, clause.Text)
				}
			}
		}
	}
}

func (c *checker) votes(o *provenance.Outline, quorum provenance.Step) {
	for _, i := range quorum.Votes {
		if vote := c.Summary.Steps[i]; !o.Shown[i] && vote.Receiver() == quorum.Node {
			c.report("dropped vote", "%s at time %d lacks the vote of %s", quorum.Node, quorum.Time, vote.Node)
		}
	}
}

// emptyPhrase matches text that tells a reader nothing.
var emptyPhrase = regexp.MustCompile(`because -?\d+ [<>=!]+ -?\d+( is false)?(;|\n)|needs to be|the rule needs|because *(;|\n)`)

func (c *checker) wording(cause string) {
	if phrase := emptyPhrase.FindString(cause); phrase != "" {
		c.report("empty phrase", "%q", phrase)
	}
}
