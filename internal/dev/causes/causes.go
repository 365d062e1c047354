// Package causes checks the explanations and figures of a counterexample against its run.
package causes

import (
	"context"
	"fmt"
	"math"
	"regexp"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/explain/cause"
	"molly/internal/explain/focus"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/provenance"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
	"molly/viz/view"
)

// Column is the width in points of the diagrams that are checked.
const Column = 84 * 72 / 25.4

// Explanation is a violating run with its cause, its steps and its figures.
type Explanation struct {
	Run            *eval.Run
	Cause          *cause.Cause
	Story          *story.Story
	Sliced         *story.Story // the same story, sliced however short it is
	Chart, Lineage *scene.Scene
	Closure        *story.Story // nil if the run has none
	ClosureChart   *scene.Scene
}

// Explain explains the violation of a scenario. It returns nil if there is none. With a small
// height, the figures leave out as much as they can; 0 is the default, also for rerunWork.
func Explain(ctx context.Context, q *molly.Question, sc molly.Scenario, height float64, rerunWork meter.Work) (*Explanation, error) {
	run, err := q.Run(ctx, sc)
	if err != nil || len(run.Violated) == 0 {
		return nil, err
	}
	if first := run.Violated[0]; !focus.First(run.Run.Program(), run.Violated).Equal(first.Fact) {
		run.Violated = run.Violated[:1] // check the waits even if never holds too
	}
	e := &Explanation{Run: run.Run}
	violated := run.Violated[0].Goal().Fact
	if e.Cause, err = cause.Find(ctx, run.Run, violated, rerunWork); err != nil {
		return nil, err
	}
	e.Story = e.Cause.Story
	if e.Sliced, err = story.Tell(ctx, run.Run, violated, rerunWork); err != nil {
		return nil, err
	}
	e.Sliced.SliceAbove(0)
	subject, style := view.Subject{Run: run, Space: view.NoSpace, RerunWork: rerunWork}, scene.Style{Width: Column}
	if e.Chart, err = subject.SpaceTime(ctx, lamport.Options{Style: style, Height: height}); err != nil {
		return nil, err
	}
	e.Closure = e.Story.Closure()
	if e.Closure != nil {
		automatic := subject
		automatic.Style = view.OutlineIfLong
		if e.ClosureChart, err = automatic.SpaceTime(ctx, lamport.Options{Style: style, Height: math.Inf(1)}); err != nil {
			return nil, err
		}
	}
	e.Lineage, err = subject.Lineage(ctx, nil, lineage.Options{Style: style, Height: height, Fold: lineage.Readable})
	return e, err
}

// A Problem is a way in which an explanation is false or incomplete.
type Problem struct{ Kind, Detail string }

type checker struct {
	*Explanation
	problems   []Problem
	restricted bool // the run is that of another route, which has only arrivals
}

func (c *checker) report(kind, format string, args ...any) {
	c.problems = append(c.problems, Problem{kind, fmt.Sprintf(format, args...)})
}

// Check returns the problems of an explanation.
func (e *Explanation) Check(ctx context.Context) []Problem {
	c := &checker{Explanation: e}
	c.sufficiency(ctx)
	c.completeness(ctx)
	c.wording()
	c.steps(ctx)
	c.reasons()
	c.descriptions()
	c.waits(ctx)
	c.absences(ctx)
	c.waitClaims()
	c.stores()
	c.forgotten()
	c.periods()
	c.locations()
	c.figures(ctx)
	if e.Closure != nil {
		closed := &checker{Explanation: &Explanation{Run: e.Run, Story: e.Closure, Chart: e.ClosureChart}}
		closed.closure(ctx)
		c.problems = append(c.problems, closed.problems...)
	}
	sliced := &checker{Explanation: &Explanation{Run: e.Run, Story: e.Sliced}}
	sliced.slice()
	sliced.folding()
	return append(c.problems, sliced.problems...)
}

func (c *checker) key(relation datalog.RelID, from string, args []datalog.Value, sent int) string {
	return fmt.Sprint(datalog.FormatTuple(c.Run.Program().SourceName(relation), args), " from ", from, " at ", sent)
}

func holds(run *eval.Run, f datalog.Fact) bool { return len(provenance.Goal{Fact: f}.Matches(run)) > 0 }

// sufficiency checks that the messages of the cause alone lead to the violation.
func (c *checker) sufficiency(ctx context.Context) {
	inSlice := map[string]bool{}
	for _, m := range c.Cause.Rows {
		if m.Kind == story.Message {
			inSlice[c.key(m.Tuple.Relation, m.Node, m.Tuple.Args, m.Time)] = true
		}
	}
	run, err := c.Run.Restricted(ctx, func(m eval.Message) bool { return inSlice[c.key(m.Relation, m.From.Text(), m.Args, m.Sent)] })
	if err != nil {
		c.report("error", "%v", err)
		return
	}
	p, violated := run.Program(), c.Story.Violated
	suffices := holds(run, violated.Fact) == violated.Holds
	if violated.Relation == p.Post {
		suffices = suffices && holds(run, datalog.Fact{Relation: p.Pre, Args: violated.Args, Time: violated.Time})
	}
	if !suffices {
		c.report("insufficient", "the messages of the slice do not lead to the violation")
	}
}

// emptyPhrase matches text that tells a reader nothing.
var emptyPhrase = regexp.MustCompile(`because -?\d+ [<>=!]+ -?\d+( is false)?(;|\n)|needs to be|the rule needs|because *(;|\n)`)

func (c *checker) wording() {
	page := &wording.Page{Width: math.MaxInt}
	c.Cause.Write(page)
	if phrase := emptyPhrase.FindString(page.String()); phrase != "" {
		c.report("empty phrase", "%q", phrase)
	}
}
