package causes

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/explain/focus"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
	"molly/provenance"
	"molly/viz/lamport"
	"molly/viz/scene"
	"molly/viz/view"
)

// Outlined is an outline with its text, and its figure for a column.
type Outlined struct {
	*outline.Outline
	Text   string
	Figure *scene.Scene
}

// Outline outlines a safety violation or a stuck run, or returns nil. The fixed run may be nil.
func Outline(ctx context.Context, run, fixed *molly.Execution, rerunWork meter.Work) (*Outlined, error) {
	if len(run.Violated) == 0 {
		return nil, nil
	}
	told, err := story.Tell(ctx, run.Run, focus.Goals(run.Run.Program(), run.Violated)[0].Fact, rerunWork)
	if err != nil || !outline.Applies(told) {
		return nil, err
	}
	if fixed != nil {
		told.Against(ctx, fixed.Run)
	}
	return present(ctx, told, view.Subject{Run: run, Fixed: fixed, RerunWork: rerunWork})
}

// OutlineGoal outlines how a run reaches a tuple.
func OutlineGoal(ctx context.Context, run *molly.Execution, goal datalog.Fact) (*Outlined, error) {
	told, err := story.Reach(ctx, run.Run, []datalog.Fact{goal})
	if err != nil {
		return nil, err
	}
	return present(ctx, told, view.Subject{Run: run}, provenance.Goal{Fact: goal})
}

func present(ctx context.Context, told *story.Story, s view.Subject, goals ...provenance.Goal) (*Outlined, error) {
	const terminalWidth = 118 // without the indentation of verify
	o, page := outline.Of(told), &wording.Page{Width: terminalWidth}
	if o == nil {
		return nil, context.Cause(ctx)
	}
	o.Write(page)
	s.Style = view.Outline
	figure, err := s.Steps(ctx, goals, lamport.Options{Width: Column})
	return &Outlined{o, page.String(), figure}, err
}

// Check returns the problems of an outline that hides nothing, and of its figure.
func (o *Outlined) Check() []Problem {
	c := outlineChecker{&checker{Explanation: &Explanation{Run: o.Story.Run, Story: o.Story}}, o.Outline}
	c.replay()
	if o.Story.Violated.Holds && o.Story.Transient == nil {
		c.conflictShown()
		c.deadlinesShown()
	}
	for _, m := range o.Milestones {
		c.citations(m)
		c.triggers(m)
		c.dates(m, o.Text)
	}
	c.requests()
	for _, m := range slices.Concat(o.Milestones, o.LostRows()) {
		c.drawn(m, o.Figure)
	}
	c.turn(o.Figure)
	if o.Story.Stuck != nil {
		c.lastChanges()
	}
	for _, s := range o.Lost {
		if sent, arrives := c.delivery(s, s.Time+1); !sent || (arrives && !s.Message().Unread) {
			c.report("false loss", "%s is not lost or late", c.text(s.Tuple))
		}
	}
	c.legible(o.Figure)
	return c.problems
}

type outlineChecker struct {
	*checker
	summary *outline.Outline
}

func (c outlineChecker) text(f datalog.Fact) string {
	return datalog.FormatTuple(c.Run.Program().SourceName(f.Relation), f.Args)
}

// replay applies the changes of the outline round by round, and compares the result with the run.
func (c outlineChecker) replay() {
	x, changes, held := c.Story.Index, c.summary.Changes(), map[string]datalog.Fact{}
	for time := 1; time <= c.Story.Violated.Time; time++ {
		for ; len(changes) > 0 && changes[0].Time <= time; changes = changes[1:] {
			if f := changes[0].Fact; changes[0].Holds {
				held[c.text(f)] = f
			} else {
				delete(held, c.text(f))
			}
		}
		for _, text := range slices.Sorted(maps.Keys(held)) {
			if f := facts.At(held[text], time); c.isObservable(f) && !holds(c.Run, f) {
				c.report("false tuple", "the run lacks %s at time %d", text, time)
			}
		}
		for _, r := range c.summary.Vocabulary {
			for _, id := range c.Run.At(r, time) {
				f := c.Run.Fact(id)
				required := c.inConflict(f) || (!x.Program.Relations[r].Ghost && c.isObservable(f))
				if _, has := held[c.text(f)]; required && !has {
					c.report("missing tuple", "the outline lacks %s at time %d", c.text(f), time)
				}
			}
		}
	}
}

func (c outlineChecker) inConflict(f datalog.Fact) bool {
	return slices.ContainsFunc(c.Story.Conflict, func(claim story.Claim) bool {
		return claim.Time == f.Time && facts.Covers(claim.Fact, f)
	})
}

// isObservable reports whether the node of a tuple runs, or the invariant reads the tuple anyway.
func (c outlineChecker) isObservable(f datalog.Fact) bool {
	x := c.Story.Index
	node := x.NodeOf(f)
	return !x.IsPaused(node, f.Time) && (!x.CrashedBefore(node, f.Time) || c.inConflict(f))
}

// conflictShown checks that each step of the conflict is in a conflicting milestone.
func (c outlineChecker) conflictShown() {
	for _, s := range c.Story.Steps {
		shows := func(m *outline.Milestone) bool { return m.Conflict && slices.Contains(m.Steps, s) }
		if s.Conflict && !slices.ContainsFunc(c.summary.Milestones, shows) {
			c.report("missing conflict", "no milestone marks %s", c.text(s.Tuple))
		}
	}
}

// citations checks the place of a milestone, and all that it cites.
func (c outlineChecker) citations(m *outline.Milestone) {
	for _, s := range m.Steps {
		if c.roundOf(s, m) != m.Time || !slices.Contains(m.Nodes, s.Node) {
			c.report("misplaced step", "%v at time %d has a step of %s at %d", m.Nodes, m.Time, s.Node, s.Time)
		}
	}
	past := c.ancestors(m)
	for _, s := range slices.Concat(m.Messages, m.Inputs, m.Reads) {
		if !past[s] {
			c.report("no ancestor", "%v at time %d cites a step of %s at %d", m.Nodes, m.Time, s.Node, s.Time)
		}
	}
	for _, s := range m.Messages {
		time := s.Message().Delivery.Time
		if _, arrives := c.delivery(s, time); !arrives || time > m.Time || !slices.Contains(m.Nodes, s.To) {
			c.report("false message", "%s does not reach %v by time %d", c.text(s.Tuple), m.Nodes, m.Time)
		}
	}
	for _, s := range m.Lost {
		if sent, arrives := c.delivery(s, s.Time+1); !sent || arrives {
			c.report("false loss", "%s is not lost", c.text(s.Tuple))
		}
	}
	for _, s := range m.Reads {
		if !holds(c.Run, facts.At(s.Tuple, m.Time)) {
			c.report("false tuple", "the run lacks %s at time %d", c.text(s.Tuple), m.Time)
		}
	}
}

// roundOf returns the round in which a milestone must have a step. For a call or a return, that is the round of the history.
func (c outlineChecker) roundOf(s *story.Step, m *outline.Milestone) int {
	if c.Story.Order == nil || s.Kind != story.Gain || m.Deciding {
		return s.Time
	}
	for _, op := range c.Story.Operations() {
		for _, event := range []*datalog.Fact{&op.Call, op.Return, op.Second} {
			if event != nil && event.Equal(s.Tuple) {
				return event.Time
			}
		}
	}
	return s.Time
}

// ancestors returns the steps on which a milestone depends. The deciding step also depends on what
// the fixed program reads in it.
func (c outlineChecker) ancestors(m *outline.Milestone) map[*story.Step]bool {
	past, work := map[*story.Step]bool{}, slices.Clone(m.Steps)
	if m.Deciding {
		work = append(work, c.Story.Decision.Triggers...)
	}
	for ; len(work) > 0; work = work[1:] {
		if s := work[0]; s != nil && !past[s] {
			past[s] = true
			work = append(work, s.Trigger)
			for _, cause := range c.Story.Basis(s) {
				work = append(work, cause.Step)
			}
		}
	}
	return past
}

// delivery reports whether the run has a message, and whether that arrives at a time.
func (c outlineChecker) delivery(s *story.Step, time int) (sent, arrives bool) {
	isStep := func(m eval.Message) bool {
		tuple, _ := c.Story.Index.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
		return m.Sent == s.Time && m.From.Text() == s.Node && facts.Covers(s.Tuple, tuple)
	}
	for _, m := range c.Run.Messages() {
		if isStep(m) {
			sent = true
			arrives = arrives || slices.Contains(m.Arrivals, time)
		}
	}
	return sent, arrives
}

// drawn checks that a figure has the box and the arrows of a milestone.
func (c outlineChecker) drawn(m *outline.Milestone, figure *scene.Scene) {
	has := func(want map[string]any) bool {
		return slices.ContainsFunc(figure.Items, func(it scene.Item) bool {
			for name, value := range want {
				if !slices.Contains(it.Data, scene.Attribute{Name: name, Value: fmt.Sprint(value)}) {
					return false
				}
			}
			return true
		})
	}
	if m.Nodes != nil && m.Nodes[0] != "" && !has(map[string]any{"node": m.Nodes[0], "time": m.Time}) {
		c.report("undrawn milestone", "%v at time %d", m.Nodes, m.Time)
	}
	for _, s := range slices.Concat(m.Messages, m.Lost) {
		if s.Node != s.To && !has(map[string]any{"from": s.Node, "to": s.To, "sent": s.Time}) {
			c.report("undrawn message", "%s", c.text(s.Tuple))
		}
	}
}

// turn checks that a figure has each confirmed wait and no other, and an arrow for each message of the loop.
func (c outlineChecker) turn(figure *scene.Scene) {
	for _, wait := range c.Story.Waits {
		isDrawn := slices.ContainsFunc(figure.Items, func(it scene.Item) bool {
			return it.Class == "remark" && attribute(it, "node") == wait.Node && number(it, "time") == wait.Time
		})
		if test := wait.Refusal().Wait.Test; isDrawn != test.Confirms() {
			c.report("wrong waits", "%s at time %d is %s, drawn: %t", wait.Node, wait.Time, test, isDrawn)
		}
	}
	if c.Story.Stuck == nil {
		return
	}
	for _, m := range c.Story.Stuck.Messages {
		name := c.Run.Program().SourceName(m.Tuple.Relation)
		isDrawn := slices.ContainsFunc(figure.Items, func(it scene.Item) bool {
			onLink := attribute(it, "from") == m.From && attribute(it, "to") == m.To()
			return onLink && strings.Contains(attribute(it, "messages"), name)
		})
		if !isDrawn && m.From != m.To() {
			c.report("undrawn loop", "%s from %s", c.text(m.Tuple), m.From)
		}
	}
}

// legible checks that no text of a figure covers another, or crosses its edge.
func (c outlineChecker) legible(figure *scene.Scene) {
	var boxes []scene.Box
	for _, it := range figure.Items {
		for _, shape := range it.Shapes {
			if text, isText := shape.(scene.Text); isText {
				b := text.Box(figure.Face)
				if b.X0 < 0 || b.X1 > figure.W || slices.ContainsFunc(boxes, b.Overlaps) {
					c.report("illegible text", "%q", text.String)
				}
				boxes = append(boxes, b)
			}
		}
	}
}
