package outline

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/explain/facts"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/internal/explain/wording"
)

// Stuck writes what a run waits for, and since when.
func (w Words) Stuck() string {
	if w.Story.Stuck == nil {
		return ""
	}
	return w.labels.Stuck(w.Since())
}

// OtherInputs writes the inputs that no milestone cites.
func (w Words) OtherInputs() string {
	var inputs listing
	for _, s := range w.abridge(w.Inputs) {
		inputs.add(w.labels.Name(s.Node)+w.labels.Word("'s ", ": ")+w.event(s), fmt.Sprint(s.Time))
	}
	return prefixed(w.labels.Word("Inputs: ", "» "), inputs.join(w.labels.Word(" at\u00a0", "\u00a0@"), "; "))
}

// Repeats writes the messages of a stuck run's loop, with a clause for each payload.
func (w Words) Repeats() (clauses []string) {
	loop, l := w.Story.Stuck, w.labels
	if loop == nil {
		return nil
	}
	if loop.Messages == nil {
		return []string{l.Word("In the end, no message is sent that could end the wait.", "")}
	}
	type group struct {
		payload string
		ignored bool
	}
	var groups []group
	links := map[group]*listing{}
	for _, m := range loop.Messages {
		g := group{l.Payload(m.Tuple), w.Story.Ignores(m)}
		if !slices.Contains(groups, g) {
			groups = append(groups, g)
			links[g] = &listing{}
		}
		links[g].add(l.Name(m.From), l.Name(m.Tuple.Args[0].Text()))
	}
	for _, g := range groups {
		text := g.payload
		for _, from := range links[g].keys {
			text += " " + from + "→" + strings.Join(links[g].items[from], ",")
		}
		if g.ignored {
			text += l.Word(" (no\u00a0effect)", " (ø)")
		}
		clauses = append(clauses, text)
	}
	clauses[0] = l.Word("Repeats "+wording.Every(loop.Period), fmt.Sprint("Δt = ", loop.Period)) + ": " + clauses[0]
	return clauses
}

// holdings writes the stored state by which the guard of a wait fails, unless the guard names it.
func (w Words) holdings(wait *story.Step) string {
	if wait.Guard.Kind == datalog.Comparison { // it has its values
		return ""
	}
	var tuples []string
	guard := w.labels.Guard(wait.Guard, wait.Node)
	for _, c := range w.Story.Basis(wait) {
		if c.Kind != story.Gain || c.Node != wait.Node || !w.Story.Index.Has(facts.At(c.Tuple, wait.Time)) {
			continue
		}
		if text := w.labels.Tuple(c.Tuple, wait.Node); !strings.Contains(guard, text) {
			tuples = appendNew(tuples, text)
		}
	}
	return prefixed(w.labels.Word("has ", ""), strings.Join(tuples, ", "))
}

// Tested writes the test that most waits pass, so that their rows need not repeat it.
func (w Words) Tested() string {
	guards := filter(w.Waits, isWaived)
	if len(guards) == 0 {
		return ""
	}
	which := "the check marked !"
	if len(guards) > 1 {
		which = "any one check marked !"
	}
	return w.labels.Word("Confirmed: a rerun that skips "+which+" ends the wait. That is evidence, not a fix.", "")
}

// confirmation writes the test of a wait, unless [Words.Tested] or its label does.
func (w Words) confirmation(wait *story.Step) string {
	if test := wait.Refusal().Wait.Test; !test.Confirms() || test == waits.WaivedOnce {
		return ""
	}
	return w.labels.Evidence(wait)
}
