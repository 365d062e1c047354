package outline

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// Stuck writes what a run waits for, and since when.
func (w Words) Stuck() string {
	if w.Story.Stuck == nil {
		return ""
	}
	return w.labels.Stuck(w.Since())
}

// Loop returns the label of the loop that ends a run without progress, and the round in which its first turn
// begins. That is 0 for a stuck run, whose loop is [Words.Turn].
func (w Words) Loop() (start int, label string) {
	loop, l := w.Story.Stuck, w.labels
	switch {
	case !awaits(w.Story):
		return 0, ""
	case loop == nil:
		return w.Story.Loop.Start, l.Looping()
	case loop.Messages == nil:
		return 0, l.Word("forever: no message is sent that could end the wait", "∞")
	}
	return 0, l.Word("forever: "+wording.Every(loop.Period), fmt.Sprint("∞, Δt = ", loop.Period))
}

// repeats writes the messages of a stuck run's loop, with a clause for each payload.
func (w Words) repeats() (clauses []string) {
	loop := w.Story.Stuck
	if loop.Messages == nil {
		return []string{"In the end, no message is sent that could end the wait."}
	}
	for _, beat := range w.beats(loop.Messages) {
		var links listing
		for _, m := range beat.Messages {
			links.add(m.From, m.To())
		}
		var text strings.Builder
		text.WriteString(w.labels.Payload(beat.Messages[0].Tuple))
		for _, from := range links.keys {
			text.WriteString(" " + from + "→" + strings.Join(links.items[from], ","))
		}
		clauses = append(clauses, text.String()+w.effect(beat.ignored))
	}
	clauses[0] = "Repeats " + wording.Every(loop.Period) + ": " + clauses[0]
	return clauses
}

// holdings writes the stored state by which the guard of a wait fails, unless the guard names it.
func (w Words) holdings(wait *story.Step) string {
	if wait.Guard.Kind == datalog.Comparison { // it has its values
		return ""
	}
	var tuples []string
	_ = w.labels.Guard(wait.Guard, wait.Node) // a key lists the guard before the state behind it
	for _, c := range w.Story.Basis(wait) {
		if c.Kind != story.Gain || c.Node != wait.Node || !w.Story.Index.Has(facts.At(c.Tuple, wait.Time)) {
			continue
		}
		if !w.labels.SameTuple(c.Tuple, wait.Guard.Tuple, wait.Node) {
			tuples = appendNew(tuples, w.labels.Tuple(c.Tuple, wait.Node))
		}
	}
	return prefixed(w.labels.Word("has ", ""), strings.Join(tuples, ", "))
}

// tested writes the test that most waits pass, so that their lines need not repeat it.
func (w Words) tested() string {
	guards := filter(w.Waits, (*story.Step).IsWaived)
	if len(guards) == 0 {
		return ""
	}
	which := "the check marked !"
	if len(guards) > 1 {
		which = "any one check marked !"
	}
	return "Confirmed: a rerun that skips " + which + " ends the wait. That is evidence, not a fix."
}

// confirmation writes the test of a wait, unless [Words.tested] or its label does.
func (w Words) confirmation(wait *story.Step) string {
	if test := wait.Refusal().Wait.Test; !test.Confirms() || test == waits.WaivedOnce {
		return ""
	}
	return w.labels.Evidence(wait)
}
