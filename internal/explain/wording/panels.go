package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
)

// In returns the labeler for the steps of a panel.
func (w Labeler) In(p *story.Panel) Labeler {
	w.Story, w.panel, w.batches = p.Story, p, nil
	return w
}

// ProjectPanels is [Labeler.Project] for several runs, in which a message must look the same.
func (w *Labeler) ProjectPanels(panels []*story.Panel) {
	w.idle = map[datalog.RelID][]int{}
	for _, p := range panels {
		own := p.IdleColumns(p.Visible)
		for _, s := range p.Visible {
			r := s.Tuple.Relation
			if columns, known := w.idle[r]; known {
				w.idle[r] = slices.DeleteFunc(columns, func(column int) bool { return !slices.Contains(own[r], column) })
			} else {
				w.idle[r] = slices.Clone(own[r])
			}
		}
	}
}

// PanelName names the panel with an index. In a comparison, it has the letter of its half and a number.
func (w Labeler) PanelName(index int) string {
	if w.Half != "" {
		return fmt.Sprintf("(%s%d)", w.Half, index+1)
	}
	return fmt.Sprintf("(%c)", 'a'+index)
}

// PanelTitle writes the faults of a panel, after its name. Only their round may set it apart from another.
func (w Labeler) PanelTitle(index int, p *story.Panel) string {
	name, condition := w.PanelName(index), w.panelCondition(p)
	isLike := func(other *story.Panel) bool { return other != p && w.panelCondition(other) == condition }
	if p.FirstFault() > 0 && slices.ContainsFunc(w.Outcome.Panels, isLike) {
		condition += fmt.Sprint(" (round\u00a0", p.FirstFault(), ")")
	}
	switch {
	case p.Refutes:
		return name + w.Word(" Counterexample: ", " ⊥: ") + condition
	case w.Neutral:
		return name + " " + condition
	}
	return name + " " + strings.ToUpper(condition[:1]) + condition[1:]
}

// SharedPrefix writes the note on the rounds that a panel omits, or returns "".
func (w Labeler) SharedPrefix(p *story.Panel) string {
	if p.From == 0 {
		return ""
	}
	return fmt.Sprintf(w.Word("Rounds\u00a01–%d as in %s", "@1–%d: %s"), p.From-1, w.PanelName(0))
}

// panelCondition writes what sets the run of a panel apart, as a clause.
func (w Labeler) panelCondition(p *story.Panel) string {
	const mostClauses = 3
	own, faults := w.In(p), p.OwnFaults()
	switch {
	case w.Neutral:
		return "{" + own.Faults(faults, p.Run) + "}"
	case len(faults) == 0 && p.Route != nil:
		return "with other inputs or choices"
	case len(faults) == 0:
		return "without faults"
	}
	clauses := own.faultClauses(own.messageClause)
	if len(clauses) > mostClauses {
		clauses = own.faultClauses(func(hit []*story.Step) string { return "messages are " + mishap(hit[0]) })
	}
	if len(clauses) == 0 {
		return "after " + numeral.Count(len(faults), "fault")
	}
	return "if " + numeral.And(clauses)
}

// faultClauses describes the faults among the steps, in order. Like messages with the same fate share a clause.
func (w Labeler) faultClauses(ofMessages func([]*story.Step) string) (clauses []string) {
	for _, s := range w.Steps {
		clause := ""
		if s.Kind == story.Fault {
			clause = w.nodeClause(s)
		} else if mishap(s) != "" {
			clause = ofMessages(slices.DeleteFunc(slices.Clone(w.Steps), func(m *story.Step) bool {
				return m.Tuple.Relation != s.Tuple.Relation || mishap(m) != mishap(s)
			}))
		}
		if clause != "" && !slices.Contains(clauses, clause) {
			clauses = append(clauses, clause)
		}
	}
	return clauses
}

// mishap returns what the network does to a message, or "". The failure of a node has its own clause.
func mishap(s *story.Step) string {
	switch d := s.Message().Delivery; {
	case d.Lost && d.Taken.Kind.OfNode():
	case d.Lost:
		return "lost"
	case d.Copy:
		return "duplicated"
	case s.Delayed():
		return "delayed"
	}
	return ""
}

func (w Labeler) nodeClause(s *story.Step) string {
	node := strings.TrimSpace(w.Role(s.Node) + " " + w.Name(s.Node))
	switch f := s.Faults[0]; {
	case f.Kind == failure.Crash && w.Run.Spec.Restarts > 0:
		return node + " crashes for good"
	case f.Kind == failure.Crash, f.Kind == failure.Pause:
		return node + " " + w.fault(s)
	case f.Kind == failure.Outage:
		return node + " goes down and restarts"
	case f.Kind == failure.Clock, f.Kind == failure.Offset:
		return "the clock of " + node + " is off"
	case f.Kind == failure.LostWrite:
		return node + " loses a write"
	case f.Kind == failure.Declared:
		return node + " has the " + w.fault(s)
	}
	return ""
}

// crash writes the crash of a node in a panel, with the messages that it keeps from leaving. A long label covers
// several lifelines, so it names the node.
func (w Labeler) crash(crash *story.Step) string {
	var relations []datalog.RelID
	for _, m := range w.panel.Visible {
		if w.panel.IsUnsent(m) && m.Message().Delivery.Taken == crash.Faults[0] {
			relations = append(relations, m.Tuple.Relation)
		}
	}
	names := w.relations(relations)
	switch {
	case names == nil:
		return w.fault(crash)
	case w.Neutral:
		return w.fault(crash) + ", ¬" + strings.Join(names, ", ¬")
	}
	return w.Name(crash.Node) + " crashes before sending " + numeral.And(names)
}

// messageClause describes some messages of one relation that have the same mishap. It names their values, or an
// end of their link, only if the panel has such messages with others.
func (w Labeler) messageClause(hit []*story.Step) string {
	m := hit[0]
	name, rounds := w.Relation(m.Tuple.Relation), map[int]bool{}
	for _, other := range hit {
		if other.Node != m.Node || other.To != m.To {
			return fmt.Sprintf("%d %s messages are %s", len(hit), name, mishap(m))
		}
		rounds[other.Time] = true
	}
	others := slices.DeleteFunc(slices.Clone(w.Steps), func(other *story.Step) bool {
		return other.Kind != story.Message || other.Tuple.Relation != m.Tuple.Relation
	})
	differs := func(other *story.Step) bool { return !w.SamePayload(other.Tuple, m.Tuple) }
	if slices.ContainsFunc(others, differs) && !slices.ContainsFunc(hit, differs) {
		name, others = w.Payload(m.Tuple), slices.DeleteFunc(others, differs)
	}
	if slices.ContainsFunc(others, func(other *story.Step) bool { return other.Node != m.Node }) {
		name += " from " + w.Name(m.Node)
	}
	if slices.ContainsFunc(others, func(other *story.Step) bool { return other.To != m.To }) {
		name += " to " + w.Name(m.To)
	}
	clause := name + " is " + mishap(m)
	switch len(rounds) {
	case 1:
		return clause
	case 2:
		return clause + " twice"
	}
	return fmt.Sprintf("%s %d times", clause, len(rounds))
}

// PanelGoal writes the goal of some panels. It has no round, because each panel shows its own. A tuple that the
// author names keeps the deadline to which its cut refers.
func (w Labeler) PanelGoal(drawn []*story.Panel) string {
	goal := w.Outcome.Tuples[0]
	if wait, ends := w.Index.EndedWait(goal); ends {
		tuple, nodes := w.claim(story.Claim{Fact: wait, Holds: true})
		place := ""
		if nodes != nil {
			place = w.at(nodes[0])
		}
		return w.attacking(w.Word("Goal"+place+": no longer "+tuple, "¬"+tuple+place))
	}
	if len(w.Outcome.Tuples) > 1 || goal.Relation != w.Run.Program().Post {
		return w.Violation()
	}
	names := strings.Join(w.propertyNames(), ",")
	if names != "" && !w.Neutral && !slices.ContainsFunc(drawn, (*story.Panel).HidesGoal) { // the boxes have the tuples
		return w.attacking("Goal:" + names)
	}
	var texts, unlocated, nodes []string
	isLocated := true
	for _, p := range drawn {
		own := w.In(p)
		var tuples []string
		for _, c := range p.Goal() {
			tuple, at := own.claim(c)
			tuples, nodes = append(tuples, tuple), append(nodes, at...)
			isLocated = isLocated && at != nil
		}
		if text := strings.Join(own.claims(p.Goal()), ", "); text != "" && !slices.Contains(texts, text) {
			texts, unlocated = append(texts, text), append(unlocated, strings.Join(tuples, ", "))
		}
	}
	or := w.Word(", or ", " ∨ ")
	if len(slices.Compact(nodes)) == 1 && isLocated && !w.Neutral {
		return w.attacking("Goal" + names + w.at(nodes[0]) + ": " + strings.Join(unlocated, or))
	}
	if texts == nil {
		texts = w.claims([]story.Claim{{Fact: goal, Holds: true}})
	}
	return w.attacking(w.Word("Goal"+names+": ", "") + strings.Join(texts, or))
}

// Stated writes a claim at its node. One that ends a counterexample has lasted too long.
func (w Labeler) Stated(c story.Claim) string {
	text := w.Tuple(c.Fact, w.Index.NodeOf(c.Fact))
	if !c.Holds {
		text = w.Word("not\u00a0", "¬") + text
	}
	if w.panel.Refutes {
		text = w.Word("still ", "") + text
	}
	return text
}

// PanelRedundancy writes the sentence on the messages of the routes that are resent, or returns "".
func (w Labeler) PanelRedundancy(drawn []*story.Panel) string {
	var relations, others []datalog.RelID
	fewest := story.MaxAttempts
	for _, p := range drawn {
		for _, s := range p.Steps {
			if r := s.Message().Redundancy; r != nil && r.Needed > 0 && r.Resent {
				relations, fewest = append(relations, s.Tuple.Relation), min(fewest, r.Attempts)
			} else if s.Travels() && p.Measured(s) != nil && p.Measured(s).InDerivation() {
				others = append(others, s.Tuple.Relation)
			}
		}
	}
	if relations == nil {
		return ""
	}
	names := w.relations(relations)
	for i, name := range names {
		if slices.Contains(w.relations(others), name) {
			names[i] = w.Word("some\u00a0", "…\u00a0") + name
		}
	}
	text := w.Word("Resent if lost: ", "n×: ") + strings.Join(names, ", ")
	// The attempts depend on the length of the drawn run, which a proof does not have.
	if v := w.Outcome.Verdict; fewest > 1 && !w.Neutral && (v == nil || !v.Proved) {
		text += fmt.Sprintf("; any of %s attempts reaches the goal%s", attempts(fewest), w.deadline())
	}
	return text
}
