package figure

import (
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/story"
	"molly/viz/scene"
)

// script is the content of a step chart, in the words that it shows.
type script struct {
	nodes    []string
	last     int // the last round
	messages []*message
	chips    []chip
	footer   []paragraph
	omitted  int // the number of messages that are not drawn
}

// message is one delivery of a message.
type message struct {
	from, to      string
	sent, arrives int
	label         string
	tuple         string // as Dedalus text without the receiver, for the web pages
	// fate describes a loss or a late arrival. Messages share an arrow only if it is equal.
	fate   string
	faults string
	// landing is written before the label where the message arrives, if it bends.
	landing string
	// bends is set if the message leaves its round, and faulty if a fault is the reason.
	lost, bends, faulty, duplicate, resent bool
	chain, marked                          bool
}

// chip is a box of text on the lifelines of one node, or of several neighbors.
type chip struct {
	nodes   []string
	time    int
	text    string
	class   string // change, change violating, remark, note, input or fault
	faults  string
	marked  bool
	last    bool // it goes after the messages of its round
	absence absenceKind
}

// Chart draws a step chart: a lifeline for each node, a band for each round in which something is
// shown, horizontal arrows for messages, and boxes for the other steps.
func Chart(s *story.Story, o Options) Figure {
	return mostDetailed(s, o, tallestChart, func(steps []*story.Step) (*scene.Scene, bool) {
		return drawChart(newCanvas(s, o).script(steps), s, o), true
	})
}

func (c *canvas) script(steps []*story.Step) script {
	nodes := c.nodesOf(steps)
	out := script{last: c.words.Run.EOT(), omitted: c.words.Omitted(steps)}
	out.footer = []paragraph{c.violation(), {"start", c.words.Start(nodes), c.soft}, c.columns(steps)}
	for _, n := range nodes {
		out.nodes = append(out.nodes, c.words.Name(n))
	}
	type place struct {
		node string
		time int
	}
	var places []place
	own := map[place][]*story.Step{}
	for _, s := range steps {
		if s.Kind == story.Message {
			out.messages = append(out.messages, c.messageOf(s))
			continue
		}
		at := place{s.Node, s.Time}
		if own[at] == nil {
			places = append(places, at)
		}
		own[at] = append(own[at], s)
	}
	for _, at := range places {
		for _, group := range c.words.Groups(own[at]) {
			out.chips = append(out.chips, c.chipsOf(group)...)
		}
	}
	for _, n := range c.remarks() {
		out.chips = append(out.chips, chip{nodes: []string{c.words.Name(n.Node)}, time: n.Time, text: n.Text, class: "note", last: true})
	}
	return out
}

func (c *canvas) messageOf(s *story.Step) *message {
	m := &message{
		from: c.words.Name(s.Node), to: c.words.Name(s.To), sent: s.Time, arrives: s.Arrives,
		label: c.words.Label(s), fate: c.words.Fate(s), faults: failure.Names(s.Faults), landing: c.words.Word("late ", ""),
		lost: s.Delivery.Lost, bends: s.Late() || s.Delivery.AfterEnd, faulty: true, duplicate: s.Delivery.Copy,
		resent: len(s.Repeats) > 0, chain: s.Chain && !s.Lost(), marked: s.Marked,
	}
	m.tuple = c.words.Run.Program().SourceName(s.Tuple.Relation)
	if len(s.Tuple.Args) > 1 {
		m.tuple = datalog.FormatTuple(m.tuple, s.Tuple.Args[1:])
	}
	if m.duplicate {
		m.landing = c.words.Word("duplicate ", "+")
	}
	return m
}

// chipsOf returns the box for some steps and, after an outage or a pause, that of the node's return.
func (c *canvas) chipsOf(group []*story.Step) []chip {
	s := group[0]
	first := chip{nodes: []string{c.words.Name(s.Node)}, time: s.Time, text: c.words.Line(group), class: classOf(s), marked: s.Marked}
	first.faults = failure.Names(s.Faults)
	if s.Kind != story.Fault {
		return []chip{first}
	}
	f := s.Faults[0]
	first.absence = absenceOf(f)
	first.last = f.Kind == failure.Crash || f.Kind == failure.LostWrite
	if text := map[absenceKind]string{down: "restarts", paused: "resumes"}[first.absence]; text != "" {
		return []chip{first, {nodes: first.nodes, time: f.Until, text: c.words.Word(text, "↑"), class: "fault", absence: back}}
	}
	return []chip{first}
}

func classOf(s *story.Step) string {
	switch {
	case s.Conflict:
		return "change violating"
	case s.IsChange():
		return "change"
	case s.Kind == story.Fault:
		return "fault"
	case s.Kind == story.Still || s.Kind == story.Refusal:
		return "remark"
	}
	return "input"
}

func absenceOf(f failure.Fault) absenceKind {
	switch {
	case f.Kind == failure.Crash:
		return crashed
	case f.Kind == failure.Outage && f.Until > f.Time+1:
		return down
	case f.Kind == failure.Pause:
		return paused
	}
	return present
}

// remarks returns the author's notes, and the note on what the fix does instead.
func (c *canvas) remarks() []Note {
	if d := c.words.Decision; d != nil && !c.BesideFix {
		return append(slices.Clip(c.Notes), Note{d.Node, d.Time, c.words.Instead()})
	}
	return c.Notes
}
