// Package causes checks that the explanation of a counterexample folds steps but never drops them.
package causes

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"molly"
	"molly/datalog"
	"molly/eval"
	"molly/provenance"
	"molly/verify"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/scene"
	"molly/viz/view"
)

// Column is the width in points of the diagrams that are checked.
const Column = 84 * 72 / 25.4

// Explanation is a violating run with its slice and its space-time diagram.
type Explanation struct {
	Run     *eval.Run
	Summary *provenance.Summary
	Diagram *scene.Scene
}

// Explain explains the violation of a scenario. It returns nil if there is none. With a small
// height, the diagram folds as much as it can; 0 is the default.
func Explain(ctx context.Context, q *molly.Question, sc molly.Scenario, height float64) (*Explanation, error) {
	run, err := q.Run(ctx, sc)
	if err != nil || len(run.Violated) == 0 {
		return nil, err
	}
	e := &Explanation{Run: run.Run}
	if e.Summary, err = provenance.Summarize(ctx, run.Run, verify.Goals(run.Violated)...); err != nil {
		return nil, err
	}
	subject := view.Subject{Run: run, Space: func(context.Context) (*eval.Space, error) { return nil, nil }}
	e.Diagram, err = subject.SpaceTime(ctx, lamport.Options{Style: scene.Style{Width: Column}, Height: height})
	return e, err
}

// A Problem is a way in which an explanation is false or incomplete.
type Problem struct{ Kind, Detail string }

type checker struct {
	*Explanation
	problems []Problem
}

func (c *checker) report(kind, format string, args ...any) {
	c.problems = append(c.problems, Problem{kind, fmt.Sprintf(format, args...)})
}

// Check returns the problems of an explanation.
func (e *Explanation) Check(ctx context.Context) []Problem {
	c := &checker{Explanation: e}
	c.sufficiency(ctx)
	for _, lines := range []int{1, 14} {
		c.outline(e.Summary.Outline(provenance.OutlineOptions{Lines: lines, Tuples: 3 * lines, Width: 100}))
	}
	c.wording(e.Summary.Cause())
	c.lineage(view.Slice("", e.Summary, 6, 12))
	c.diagram()
	return c.problems
}

func (c *checker) key(relation datalog.RelID, from string, args []datalog.Value, sent int) string {
	return fmt.Sprint(datalog.FormatTuple(c.Run.Program().SourceName(relation), args), " from ", from, " at ", sent)
}

func holds(run *eval.Run, f datalog.Fact) bool { return len(provenance.Goal{Fact: f}.Matches(run)) > 0 }

// sufficiency checks that the messages of the slice alone lead to the violation, unless the cause
// states otherwise.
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
	if !suffices && !strings.Contains(c.Summary.Cause(), "also needs messages") {
		c.report("insufficient", "the messages of the slice do not lead to the violation")
	}
}

// outline checks that each event is shown or in one fold, and that each statement is true.
func (c *checker) outline(o *provenance.Outline) {
	steps, folds := c.Summary.Steps, map[int]int{}
	for _, f := range o.Folds {
		messages := 0
		for _, i := range f.Steps {
			folds[i]++
			if steps[i].IsMessage() {
				messages++
			}
			if name := c.Run.Program().SourceName(steps[i].Tuple.Relation); steps[i].Time < f.First || steps[i].Time > f.Last || !strings.Contains(f.Text, name) {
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
			if clause.Step != nil && clause.Step.IsMessage() {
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

func (c *checker) lineage(g viz.Graph) {
	for _, n := range g.Nodes {
		for k, child := range n.Children {
			from := g.Nodes[child].Place
			if n.Kind == viz.Rule && n.Edges[k] == viz.StateEdge && from != n.Place {
				c.report("state edge between nodes", "from %s to %s", g.Nodes[child].Title, n.Title)
			}
		}
	}
}

var foldCaption = regexp.MustCompile(`^times? (\d+)(?:–(\d+))?: .*; (\d+) messages?$`)

// diagram checks that each message of the slice is drawn or counted in a fold, and that no node
// sends after its crash.
func (c *checker) diagram() {
	type fold struct{ first, last, room int }
	var folds []*fold
	drawn := map[string][]int{} // the send times of each message
	for _, it := range c.Diagram.Items {
		data := map[string]string{}
		for _, a := range it.Data {
			data[a.Name] = a.Value
		}
		if m := foldCaption.FindStringSubmatch(it.Title); m != nil && !strings.Contains(it.Title, "not needed") {
			folds = append(folds, &fold{number(m[1]), max(number(m[1]), number(m[2])), number(m[3])})
		}
		var texts []string
		if json.Unmarshal([]byte(data["messages"]), &texts) != nil {
			continue
		}
		sent := number(data["sent"])
		for _, text := range texts {
			key := text + " " + data["from"] + " " + data["to"]
			drawn[key] = append(drawn[key], sent)
		}
		if crash, crashes := c.Run.Scenario.CrashTime(data["from"]); crashes && crash < sent && data["from"] != data["to"] {
			c.report("crashed sender", "%s", it.Title)
		}
	}
	for _, m := range c.Summary.Messages() {
		text := c.Run.Program().SourceName(m.Tuple.Relation)
		if len(m.Tuple.Args) > 1 {
			text = datalog.FormatTuple(text, m.Tuple.Args[1:])
		}
		times := drawn[text+" "+m.Node+" "+m.Receiver()]
		resent := m.Kind == provenance.StepLost && len(times) > 0 && slices.Min(times) < m.Time
		if slices.Contains(times, m.Time) || resent || m.AfterCrash() {
			continue
		}
		i := slices.IndexFunc(folds, func(f *fold) bool { return f.first <= m.Time && m.Time <= f.last && f.room > 0 })
		if i < 0 {
			c.report("dropped message", "%s (%s)", c.key(m.Tuple.Relation, m.Node, m.Tuple.Args, m.Time), m.Kind)
			continue
		}
		folds[i].room--
	}
}

func number(text string) int {
	n, _ := strconv.Atoi(text) // 0 for a missing number
	return n
}
