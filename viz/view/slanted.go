package view

import (
	"context"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/within"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/scene"
)

// columnHeight is the height, in points, that a diagram with a given width should not exceed.
const columnHeight = 150 * 72 / 25.4

// slanted draws the derivation of a violation as a Lamport diagram.
func (s Subject) slanted(ctx context.Context, o lamport.Options) (*scene.Scene, error) {
	e := s.editor()
	all := s.AllMessages
	s.AllMessages = false // the other messages are faint
	told, err := s.tell(ctx, e)
	if err != nil {
		return nil, err
	}
	e.Keep = nil // the selection has the kept steps
	e.Hide = slices.DeleteFunc(slices.Clone(e.Hide), func(name string) bool { return name == "*" })
	if o.Width > 0 && o.Height == 0 {
		o.Height = columnHeight
	}
	return within.Context(ctx, func() (picture *scene.Scene) {
		level := told.MaxLevel()
		if o.Strong {
			level = story.OnChain
		}
		for drawn := -1; level >= story.OnChain && (picture == nil || (o.Height > 0 && picture.H > o.Height)); level-- {
			if steps := told.Drawn(level); len(steps) != drawn {
				picture, drawn = lamport.Draw(e.edit(s.selectedTrace(e, told, steps, o, all)), o), len(steps)
			}
		}
		return e.finished(picture, scene.Lamport)
	})
}

// selectedTrace returns the trace of some steps, up to the violation.
func (s Subject) selectedTrace(e *editor, told *story.Story, steps []*story.Step, o lamport.Options, all bool) viz.Trace {
	labeler := wording.Labeler{Story: told, Labels: e.labels, Tags: e.tags, Templates: e.templates, Neutral: o.Neutral}
	if s.Show != nil { // the author chooses the boxes
		steps = slices.DeleteFunc(steps, func(step *story.Step) bool { return step.Refusal().Lasting })
	}
	t := e.withMessages(e.trace(s.title(e, s.Run), s.Run, nil), labeler, steps, all)
	t.Changes = marks(labeler, steps)
	if s.Show != nil {
		t.Changes = slices.DeleteFunc(t.Changes, func(c viz.Change) bool { return c.Kind == viz.Missing })
	}
	var terse viz.Trace // its inputs are written like the other boxes
	e.tersely().addNodeEvents(&terse, told.Run)
	t.Inputs = terse.Inputs
	if !told.Violated.Holds || o.Every || o.Times != [2]int{} {
		return t
	}
	last := max(told.Violated.Time, 2)
	for _, n := range e.Notes {
		last = max(last, n.Time)
	}
	return until(t, last)
}

// withMessages leaves out the messages that are not among some steps or, with all set, makes them
// faint.
func (w words) withMessages(t viz.Trace, labeler wording.Labeler, steps []*story.Step, all bool) viz.Trace {
	p, total := labeler.Run.Program(), len(t.Messages)
	t.Messages = edited(t.Messages, func(m *viz.Message) bool {
		i := slices.IndexFunc(steps, func(s *story.Step) bool {
			return s.Kind == story.Message && s.Node == m.From && s.To == m.To && s.Time == m.Sent &&
				s.Message().Delivery.Time == m.Arrives &&
				p.SourceName(s.Tuple.Relation) == m.Relation && strings.HasSuffix(m.Tuple, datalog.FormatArgs(s.Tuple.Args[1:])+")")
		})
		if i < 0 {
			m.Faint = m.Cause == "" || m.Faint
			return all
		}
		m.Faint = false
		if !w.hasTemplate(m.Relation) {
			arguments := strings.TrimPrefix(labeler.Payload(steps[i].Tuple), m.Label)
			arguments = strings.TrimSuffix(strings.TrimPrefix(arguments, "("), ")")
			m.Brief = strings.ReplaceAll(arguments, ",", ", ")
		}
		if !all && steps[i].Message().Delivery.Lost && len(labeler.Look(steps[i]).Again) > 0 {
			m.Resent = len(labeler.Look(steps[i]).Again)
			m.Cause = strings.Join(w.faults(labeler.AllFaults(steps[i])), ", ")
		}
		return true
	})
	if len(t.Messages) < total {
		t.Omitted = labeler.Omitted(steps)
	}
	return t
}

// marks returns the boxes on the lifelines.
func marks(labeler wording.Labeler, steps []*story.Step) (list []viz.Change) {
	add := func(node string, time int, kind viz.ChangeKind, tuple datalog.Fact, violating bool) {
		text := strings.NewReplacer(", ", ", ", ",", ", ").Replace(labeler.Tuple(tuple, node))
		relation := labeler.Run.Program().SourceName(tuple.Relation)
		list = append(list, viz.Change{Node: node, Time: time, Kind: kind, Text: text, Relation: relation, Violating: violating})
	}
	for _, s := range steps {
		switch s.Kind {
		case story.Gain:
			if s.Change().Old != nil {
				add(s.Node, s.Time, viz.Removed, *s.Change().Old, false)
			}
			add(s.Node, s.Time, viz.Added, s.Tuple, s.Conflict)
		case story.Loss:
			add(s.Node, s.Time, viz.Removed, s.Tuple, s.Conflict)
		case story.Still:
			add(s.Node, s.Time, viz.Held, s.Tuple, false)
		case story.Refusal, story.Prepare, story.Timeout:
			list = append(list, viz.Change{Node: s.Node, Time: s.Time, Kind: viz.Blocked, Text: labeler.Label(s)})
		default: // the trace has its messages, inputs and faults
		}
	}
	for _, c := range labeler.Conflict {
		if node, _, ok := About(labeler.Run.Nodes(), c.Args); ok && !c.Holds && c.Relation != labeler.Run.Program().Crash {
			add(node, c.Time, viz.Missing, c.Fact, true)
		}
	}
	return list
}

// until cuts a trace off after a round, and keeps the violations up to that round.
func until(t viz.Trace, last int) viz.Trace {
	outcomes := t.Outcomes
	if last >= t.Last {
		return t
	}
	t = t.Window(t.First, last)
	t.Unfinished = true
	t.Outcomes = edited(outcomes, func(o *viz.Outcome) bool {
		o.Cells = edited(o.Cells, func(c *viz.Cell) bool { return 0 < c.Time && c.Time <= last })
		return o.Cells != nil
	})
	return t
}
