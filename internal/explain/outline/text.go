package outline

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/internal/base/numeral"
	"molly/internal/explain/wording"
)

// Write adds the outline to a page, with a line for each milestone. "!" marks the conflict, and "*"
// the deciding step.
func (o *Outline) Write(page *wording.Page) {
	w := o.Words(o.textLabels())
	timeWidth, nodeWidth := 0, 0
	var waits []*Milestone
	for _, wait := range o.Waits {
		waits = append(waits, rowOf(wait))
	}
	for _, m := range slices.Concat(o.Milestones, waits) {
		timeWidth = max(timeWidth, len(fmt.Sprint(m.Time)))
		nodeWidth = max(nodeWidth, utf8.RuneCountInString(strings.Join(m.Nodes, ",")))
	}
	loopStart, _ := w.Loop()
	page.Row("", wording.Conflict, w.Stuck())
	page.Row("", 0, w.Initially())
	for _, m := range o.Milestones {
		if loopStart > 0 && m.Time >= loopStart {
			page.Row("", 0, fmt.Sprintf("Loop: the following steps repeat %s until round %d.",
				wording.Every(o.Story.Loop.Period), o.Story.Violated.Time))
			loopStart = 0
		}
		mark, emphasis := " ", wording.Emphasis(0)
		if m.Kind == Fault {
			emphasis = wording.Fault
		}
		if m.Conflict {
			mark, emphasis = "!", wording.Conflict
		}
		if m.Deciding {
			mark = "*"
		}
		head := fmt.Sprintf("%s %*d  %-*s  ", mark, timeWidth, m.Time, nodeWidth, strings.Join(m.Nodes, ","))
		page.Row(head, emphasis, w.clauses(m)...)
	}
	page.Row("", wording.Fault, w.Losses(true))
	if o.Story.Stuck == nil {
		page.Row("", wording.Conflict, w.labels.Violation())
		return
	}
	page.Row("", 0, w.repeats()...)
	for i, wait := range o.Waits {
		head := fmt.Sprintf("! %*d  %-*s  ", timeWidth, wait.Time, nodeWidth, wait.Node)
		position := " [" + wait.Guard.Position().Short() + "]"
		row := waits[i]
		page.Row(head, wording.Conflict, w.Action(row)+position, prefixed("on ", w.Messages(row, false)),
			w.holdings(wait), w.confirmation(wait))
	}
	page.Row("", 0, w.tested())
}

// Describe writes a milestone without its time and its nodes.
func (o *Outline) Describe(m *Milestone) string {
	text := joinClauses(o.Words(wording.Labeler{}).clauses(m)...)
	return strings.ReplaceAll(text, "\u00a0", " ")
}

func (w Words) clauses(m *Milestone) []string {
	action := w.Action(m)
	if m.Kind == Input && !isChoice(m.Steps[0]) { // "chooses" says as much
		action = "input " + action
	}
	messages := prefixed("on ", w.Messages(m, false))
	var receivers []string
	for _, s := range m.Lost {
		receivers = appendNew(receivers, s.To)
	}
	if receivers != nil {
		messages += ", which is lost to " + numeral.And(receivers)
	}
	clauses := []string{action, messages, w.Context(m)}
	if m.Deciding {
		clauses = append(clauses, w.labels.Instead())
	}
	return clauses
}

// textLabels returns the spec's labels of relations, except those with math. Nodes and values keep
// the names that they have in the cause and in the commands.
func (o *Outline) textLabels() wording.Labeler {
	l := wording.Labeler{Labels: map[string]string{}, Templates: map[string]wording.Template{}}
	p := o.Story.Run.Program()
	for name, label := range o.Story.StoredLabels {
		r, isRelation := p.Lookup(name)
		if !isRelation || o.Story.Index.Nodes[name] > 0 || strings.Contains(label, "$") {
			continue
		}
		if template, _ := wording.ParseTemplate(p, r, label); template != nil { // stored labels are valid
			l.Templates[name] = *template
		} else {
			l.Labels[name] = label
		}
	}
	return l
}
