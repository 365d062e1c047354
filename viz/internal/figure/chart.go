package figure

import (
	"math"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/viz/internal/chart"
	"molly/viz/scene"
)

// Chart draws a step chart: a lifeline for each node, a band for each round in which something
// happens, horizontal arrows for messages, and boxes for the other steps. It has the slice of the cause, or
// the derivation of a goal.
func Chart(s *story.Story, o Options) Figure {
	return withNames(o, func(o Options) Figure { return fittedChart(s, o) })
}

// Closure draws the chart of a [story.Story.Closure] with all its relations and the names of their columns. It
// reports whether that is short enough to be read more easily than an outline.
func Closure(s *story.Story, o Options) (_ Figure, isShort bool) {
	tallest := o.limit(tallestClosure)
	o.omitted = []string{}
	anyHeight := o
	anyHeight.Height = math.Inf(1)
	f := withNames(anyHeight, func(named Options) Figure {
		o.naming = named.naming
		return fittedChart(s, o)
	})
	return f, f.H <= tallest
}

func fittedChart(s *story.Story, o Options) Figure {
	if s.Outcome != nil || (o.ChainsOnly && s.Violated.Relation != datalog.NoRelation) {
		return mostDetailed(s, o, tallestChart, func(o Options, steps []*story.Step) (*scene.Scene, bool) {
			c := newCanvas(s, o)
			return chart.Draw(c.content(steps), c.Canvas.Options), true
		})
	}
	spared := s.IsEvidence
	draw := func(omitted []string) Figure {
		o := o
		o.omitted = omitted
		c, steps := newCanvas(s, o), o.within(o.charted(s, spared))
		c.words.Charted = true
		return Figure{Scene: chart.Draw(c.content(steps), c.Canvas.Options), Steps: steps, omitted: omitted}
	}
	whole := draw(o.omitted)
	if o.omitted != nil || whole.H <= o.limit(tallestRun) {
		return whole
	}
	omissible := s.Omissible()
	shortest := draw(omissible)
	if shortest.H > o.limit(tallestRun) && o.Height <= 0 {
		// It needs more than a column anyway, so it keeps the changes that every lineage has.
		chains := s.Shown(story.OnChain)
		spared = func(step *story.Step) bool { return s.IsEvidence(step) || slices.Contains(chains, step) }
		if page := draw(omissible); page.H <= o.limit(tallestPage) {
			return page
		}
		return whole
	}
	// Omitting more relations makes a chart shorter, so bisect. The last one that fits omits the fewest.
	for tooFew := 0; len(shortest.omitted)-tooFew > 1; {
		n := (tooFew + len(shortest.omitted)) / 2
		if cut := draw(omissible[:n]); cut.H <= o.limit(tallestRun) {
			shortest = cut
		} else {
			tooFew = n
		}
	}
	return shortest
}

// charted returns the steps of a run's chart. It spares some changes of the omitted relations, except in a
// comparison, where the other run would seem to lack them.
func (o Options) charted(s *story.Story, spared func(*story.Step) bool) []*story.Step {
	shown := map[*story.Step]bool{}
	for _, step := range s.Charted(o.omitted) {
		shown[step] = true
	}
	return slices.DeleteFunc(s.Charted(nil), func(step *story.Step) bool {
		return !shown[step] && (o.BesideFix || !spared(step))
	})
}

// heads returns the role and the initial state of some nodes. It omits a relation that has undrawn changes
// at the node, because its initial value would seem to outlast them.
func (c *canvas) heads(nodes []string, undrawn []*story.Step) map[string]chart.Head {
	_, replaced := c.Lines["initially"]
	heads, states := map[string]chart.Head{}, map[string]int{}
	for _, node := range nodes {
		head := chart.Head{Role: c.words.Role(node)}
		if !replaced && c.Times[0] <= 1 {
			omitted := slices.Clone(c.omitted)
			for _, s := range undrawn {
				if s.Node == node {
					omitted = append(omitted, c.words.Run.Program().SourceName(s.Tuple.Relation))
				}
			}
			head.State = c.words.Initially(node, omitted)
		}
		heads[c.words.Name(node)] = head
		if head.State != nil {
			states[strings.Join(head.State, "; ")]++
		}
	}
	for name, head := range heads {
		state := strings.Join(head.State, "; ")
		if len(states) == 1 && states[state] > 1 { // one box spans the nodes that have any state
			heads[name] = chart.Head{Role: head.Role, State: []string{state}}
		}
	}
	return heads
}

// undrawn lists the changes of stored state that the chart of a derivation lacks.
func (c *canvas) undrawn(steps []*story.Step) (list []*story.Step) {
	p := c.words.Run.Program()
	for r := range datalog.RelID(len(p.Relations)) {
		if c.words.Charted || !c.words.IsStored(r) {
			continue
		}
		for _, s := range c.words.Named(story.Selector{Relation: p.Relations[r].Name}) {
			if s.IsChange() && !s.Initial() && !slices.Contains(steps, s) {
				list = append(list, s)
			}
		}
	}
	return list
}

// gaps names the relations of which a node has an undrawn change before a drawn one.
func (c *canvas) gaps(steps, undrawn []*story.Step) chart.Paragraph {
	var names []string
	for _, missing := range undrawn {
		follows := func(s *story.Step) bool {
			return s.IsChange() && s.Tuple.Relation == missing.Tuple.Relation && s.Node == missing.Node && s.Time > missing.Time
		}
		if name := c.words.Relation(missing.Tuple.Relation); !slices.Contains(names, name) && slices.ContainsFunc(steps, follows) {
			names = append(names, name)
		}
	}
	if names == nil || c.NoLegend || c.Neutral {
		return chart.Paragraph{}
	}
	return chart.Paragraph{Class: "key", Text: "Some changes of " + numeral.And(names) + " not shown", Colour: c.Soft}
}

// footer sets the text below a chart: the violation, the lines that the author words, and the legend.
func (c *canvas) footer(out *chart.Script, steps []*story.Step) {
	start := chart.Paragraph{Class: "start", Text: c.Lines["initially"], Colour: c.Soft}
	out.Footer = slices.Concat([]chart.Paragraph{c.violation(), c.cut()}, c.caveats(), []chart.Paragraph{start})
	if len(c.omitted) > 0 {
		var names []string
		for _, name := range c.omitted {
			names = append(names, c.words.Name(name))
		}
		out.Omits = "Changes of " + numeral.And(names) + " not shown"
		isOmitted := func(s *story.Step) bool {
			return s.IsChange() && slices.Contains(c.omitted, c.words.Run.Program().SourceName(s.Tuple.Relation))
		}
		if slices.ContainsFunc(steps, isOmitted) {
			out.Omits = "Some changes of " + numeral.And(names) + " not shown"
		}
	}
	var counts []string
	if n := c.words.OmittedChanges(); n > 0 {
		counts = append(counts, numeral.Count(n, "change"))
	}
	if n := c.words.OmittedWaits(steps); n > 0 {
		counts = append(counts, numeral.Count(n, "wait"))
	}
	if counts != nil && c.words.Charted {
		if out.Omitted > 0 {
			counts = slices.Insert(counts, 0, numeral.Count(out.Omitted, "message"))
		}
		out.Omitted = 0
		out.Omits = strings.TrimPrefix(out.Omits+"; "+numeral.And(counts)+" not shown", "; ")
	}
	if c.words.Decision != nil && slices.ContainsFunc(steps, c.words.IsMarked) {
		out.MarkKey = "deciding step"
	}
}

func (c *canvas) content(steps []*story.Step) chart.Script {
	c.project(steps)
	nodes, undrawn := c.nodesOf(steps), c.undrawn(steps)
	out := chart.Script{Last: c.words.Run.EOT(), Omitted: c.words.Omitted(steps), Heads: c.heads(nodes, undrawn)}
	out.Axis = c.words.Word("round", "")
	if c.words.Charted && c.words.Loop != nil {
		out.Loop = chart.Loop{Start: c.words.Loop.Start, Text: c.words.Looping()}
	}
	if v := c.words.Violated; v.Relation != datalog.NoRelation && !c.Goal && !c.words.Missed && c.Footer == "" {
		out.Violated = v.Time
	}
	c.footer(&out, steps)
	if slices.ContainsFunc(steps, c.words.HasMinus) {
		out.Key = []string{"−x: x is removed"}
	}
	out.Footer = append(out.Footer, c.gaps(steps, undrawn))
	operations, steps := c.operations(nodes, steps)
	for _, n := range nodes {
		out.Nodes = append(out.Nodes, c.words.Name(n))
	}
	c.addSteps(&out, steps, operations)
	c.addKey(&out)
	return out
}

// addSteps adds the arrows and boxes of some steps of one run, those of its operations, and the notes.
func (c *canvas) addSteps(out *chart.Script, steps []*story.Step, operations []chart.Chip) {
	steps = c.words.Abridge(steps)
	type place struct {
		node string
		time int
	}
	var places []place
	own := map[place][]*story.Step{}
	sent := map[place][]*story.Step{}
	for _, s := range steps {
		at := place{s.Node, s.Time}
		if s.Kind == story.Message {
			sent[at] = append(sent[at], s)
			out.Messages = append(out.Messages, c.arrowOf(s))
			continue
		}
		if own[at] == nil {
			places = append(places, at)
		}
		own[at] = append(own[at], s)
	}
	if c.words.Run.Spec.FIFO {
		chart.KeepOrder(out.Messages)
	}
	notes := c.remarks()
	for _, at := range places {
		c.sortWaits(own[at])
		for _, group := range c.words.Groups(own[at]) {
			chips := c.chipsOf(group, steps)
			chips[0].Last = chips[0].Last || slices.ContainsFunc(sent[at], func(m *story.Step) bool { return outdates(group, m) })
			out.Chips = append(out.Chips, chips...)
			if len(notes) > len(c.Notes) && c.endsDecision(group, own[at]) { // a note points at the box above it
				out.Chips = append(out.Chips, c.noteChip(notes[len(c.Notes)], chips[0].Last))
				notes = c.Notes
			}
		}
	}
	out.Chips = append(out.Chips, operations...)
	for _, n := range notes {
		out.Chips = append(out.Chips, c.noteChip(n, true))
	}
}

// noteChip returns the box of a note. last puts it after the messages of its round.
func (c *canvas) noteChip(n Note, last bool) chart.Chip {
	return chart.Chip{Nodes: []string{c.words.Name(n.Node)}, Time: n.Time, Text: n.Text, Class: "note", Last: last}
}

// endsDecision reports whether a box has the last deciding step among the drawn steps of its node and round.
// A decision with a message ends below the arrows instead.
func (c *canvas) endsDecision(box, drawn []*story.Step) bool {
	deciding := c.words.Decision.Taken()
	if slices.ContainsFunc(deciding, func(s *story.Step) bool { return s.Kind == story.Message }) {
		return false
	}
	for _, s := range slices.Backward(drawn) {
		if slices.Contains(deciding, s) {
			return slices.Contains(box, s)
		}
	}
	return false
}

// outdates reports whether some changes remove a value that a message of the same round still carries, instead
// of the new one. They are drawn after that message.
func outdates(changes []*story.Step, m *story.Step) bool {
	return slices.ContainsFunc(changes, func(s *story.Step) bool {
		removed := s.Change().Old
		if s.Kind == story.Loss {
			removed = &s.Tuple
		}
		if removed == nil {
			return false
		}
		carries := func(values, except []datalog.Value) bool {
			return slices.ContainsFunc(values[1:], func(v datalog.Value) bool {
				return slices.Contains(m.Tuple.Args[1:], v) && !slices.Contains(except, v)
			})
		}
		carried := carries(removed.Args, nil)
		if s.Kind != story.Loss {
			carried = carries(removed.Args, s.Tuple.Args) && !carries(s.Tuple.Args, removed.Args)
		}
		return carried && slices.ContainsFunc(m.Causes, func(c story.Cause) bool {
			return c.Kind == story.Gain && c.Tuple.Relation == removed.Relation && slices.Equal(c.Tuple.Args, removed.Args)
		})
	})
}

func (c *canvas) messageOf(s *story.Step) *chart.Message {
	d := s.Message().Delivery
	m := &chart.Message{
		From: c.words.Name(s.Node), To: c.words.Name(s.To), Sent: s.Time, Arrives: d.Time,
		Label: c.withRedundancy(s), Fate: c.words.Fate(s), Faults: failure.Names(c.words.AllFaults(s)),
		Lost: d.Lost, Bends: s.Delayed() || d.AfterEnd, Faulty: true, Duplicate: d.Copy,
		Resent: d.Lost && len(c.words.Look(s).Again) > 0, Marked: c.words.IsMarked(s) || c.differs(s),
		Broadcast: c.words.Broadcast(s), Buffering: c.words.Buffering(s), Read: s.Message().Arrives,
		Signed: c.words.HasInputSign(s), Faded: c.words.OnlyInAttack(s),
	}
	m.Tuple = c.tupleText(s.Tuple)
	read := s.Tuple
	read.Time = d.Time
	if m.Buffering != "" {
		read.Time = m.Read
	}
	m.Fact = c.words.Run.Program().FormatFact(read)
	if m.Bends && !d.Lost && (d.AfterEnd || d.Time > c.words.Run.EOT()) {
		m.Label += c.words.Word(" (late, still in transit)", " @∞")
	}
	if m.Duplicate {
		m.Landing = c.words.Word("duplicate ", "+")
	} else {
		m.Delay = c.words.Word(numeral.Count(d.Time-s.Time-1, "round")+" late", "")
	}
	return m
}

// arrowOf is messageOf for a step chart. It bends a punctual message to a node that goes down or restarts in the
// next round. A straight arrow would end above the outage that loses it, or within the one that ends in time.
func (c *canvas) arrowOf(s *story.Step) *chart.Message {
	m := c.messageOf(s)
	_, isDown := c.words.Run.Scenario.OutageAt(s.To, s.Time)
	_, arrivesDown := c.words.Run.Scenario.OutageAt(s.To, m.Arrives)
	switch {
	case m.Bends || s.Node == s.To || c.words.Look(s).Again != nil:
	case m.Lost && !isDown && arrivesDown && s.Message().Delivery.Taken.Kind == failure.Outage:
		m.Bends, m.Delay = true, c.words.Word("lost", "")
	case !m.Lost && isDown:
		m.Bends, m.Faulty, m.Delay = true, false, ""
	}
	return m
}

// tuplesOf returns the tuples that some steps add, remove, use or lack, and those that a remark gives as its
// reason. It omits those after the end of the run.
func (c *canvas) tuplesOf(steps []*story.Step) (tuples []string) {
	run := c.words.Run
	for _, s := range steps {
		if s.Kind == story.Fault || s.Kind == story.Timeout {
			continue
		}
		shown := []datalog.Fact{s.Tuple}
		if s.IsRemark() {
			for _, claim := range s.Claims() {
				shown = append(shown, claim.Fact)
			}
		}
		for _, f := range shown {
			if len(f.Args) == 0 || f.Time > run.EOT() {
				continue
			}
			if text := run.Program().FormatFact(f); !slices.Contains(tuples, text) {
				tuples = append(tuples, text)
			}
		}
	}
	return tuples
}

// tupleText writes a message as Dedalus text without its receiver.
func (c *canvas) tupleText(message datalog.Fact) string {
	name := c.words.Run.Program().SourceName(message.Relation)
	if len(message.Args) == 1 {
		return name
	}
	return datalog.FormatTuple(name, message.Args[1:])
}

// chipsOf returns the box for some steps and, after an outage or a pause, that of the node's return.
func (c *canvas) chipsOf(group, steps []*story.Step) []chart.Chip {
	s := group[0]
	first := chart.Chip{
		Nodes: []string{c.words.Name(s.Node)}, Time: s.Time, Text: c.words.Line(group),
		Class: classOf(s), Marked: c.words.IsMarked(s), Faults: failure.Names(c.words.AllFaults(s)),
		Framed: s.Kind == story.Input && c.words.Charted, Signed: c.words.HasInputSign(s),
		Tuples: c.tuplesOf(group), Faded: c.onlyInAttack(group),
	}
	first.Removes = slices.ContainsFunc(group, func(s *story.Step) bool { return s.Kind == story.Loss })
	first.Adds = c.words.AddsBareTuple(s)
	if c.needsSender(s, steps) {
		first.Text += c.words.Word(" from\u00a0", " ←\u00a0") + c.words.Name(s.Trigger.Node)
	}
	if s.Kind != story.Fault {
		return []chart.Chip{first}
	}
	f := s.Faults[0]
	first.Absence = absenceOf(f)
	first.Last = f.Kind == failure.Crash || f.Kind == failure.LostWrite
	if f.Kind == failure.Pause && !c.words.Index.Resumes(f) {
		_, down := c.words.Run.Scenario.OutageAt(f.Node, f.Time)
		if down || c.words.Index.CrashedBefore(f.Node, f.Time) {
			first.Absence = chart.Present // the pause does not change the lifeline
		}
		return []chart.Chip{first}
	}
	if text := map[chart.AbsenceKind]string{chart.Down: "restarts", chart.Paused: "resumes"}[first.Absence]; text != "" {
		return []chart.Chip{first, {
			Nodes: first.Nodes, Time: f.Until, Text: c.words.Word(text, "↑"), Class: "fault", Absence: chart.Back,
		}}
	}
	return []chart.Chip{first}
}

// onlyInAttack reports whether the protocol takes none of the steps of a box.
func (c *canvas) onlyInAttack(steps []*story.Step) bool {
	return len(steps) > 0 && !slices.ContainsFunc(steps, func(s *story.Step) bool { return !c.words.OnlyInAttack(s) })
}

// needsSender reports whether a node takes a message from its queue that looks like one from another sender.
func (c *canvas) needsSender(s *story.Step, steps []*story.Step) bool {
	return s.Kind == story.Handle && s.Trigger != nil && len(c.words.Look(s).Again) == 0 && slices.ContainsFunc(steps, func(m *story.Step) bool {
		return m.Kind == story.Message && m.To == s.Node && m.Node != s.Trigger.Node && m.Time < s.Time &&
			c.words.Payload(m.Tuple) == c.words.Payload(s.Tuple)
	})
}

func classOf(s *story.Step) string {
	switch {
	case s.Conflict:
		return "change violating"
	case s.IsChange():
		return "change"
	case s.Kind == story.Fault:
		return "fault"
	case s.IsRemark():
		return "remark"
	}
	return "input"
}

func absenceOf(f failure.Fault) chart.AbsenceKind {
	switch {
	case f.Kind == failure.Crash:
		return chart.Crashed
	case f.Kind == failure.Outage:
		return chart.Down
	case f.Kind == failure.Pause:
		return chart.Paused
	}
	return chart.Present
}

// remarks returns the author's notes, and the note on what the fix does instead.
func (c *canvas) remarks() []Note {
	if d := c.words.Decision; d != nil && !c.BesideFix {
		if text := c.line("fix", c.words.Instead()); text != "" {
			return append(slices.Clip(c.Notes), Note{d.Node, d.Time, text})
		}
	}
	return c.Notes
}
