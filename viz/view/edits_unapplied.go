package view

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/story"
	"molly/viz/scene"
)

// These are the keys of edits in [scene.Scene.Edits].
func nameKey(name string) string { return "name " + name }
func lineKey(name string) string { return "line " + name }
func (n Note) key() string       { return fmt.Sprintf("note %s@%d=%s", n.Node, n.Time, n.Text) }

// Unapplied explains each kept relation, label and note that a figure of a run does not show. Each
// explanation begins with the name of the option.
func (e *Edits) Unapplied(run *eval.Run, figure *scene.Scene) (list []string) {
	shows := func(key string) bool { return slices.Contains(figure.Edits, key) }
	ofSteps := slices.ContainsFunc(figure.Kinds, func(k scene.Kind) bool {
		return !k.IsLamport() && k != scene.RuleGoalGraph && k != scene.TupleGraph
	})
	for i, names := range [][]string{e.Hide, e.Keep, e.Mark} {
		option := [...]string{"hide", "keep", "mark"}[i]
		for k, s := range selectors(names) {
			problem := ""
			switch qualified := s.Relation != names[k]; {
			case !ofSteps && option == "mark": // the flag as a whole does not apply
			case !ofSteps && qualified:
				problem = "only an outline, a step chart, a state table and a lineage of steps can select single steps"
			case option == "hide":
			case qualified && !happens(run, s):
				problem = "the run has no such message or change; a message belongs to the round in which it is sent"
			case !shows(nameKey(s.Relation)):
				problem = whyNotKept(run, s.Relation, figure)
			}
			if problem != "" {
				list = append(list, fmt.Sprintf("%s %s: %s", option, names[k], problem))
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(e.Labels)) {
		if !shows(nameKey(name)) {
			list = append(list, fmt.Sprintf("rename %s: the figure does not show %[1]s", name))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(e.Lines)) {
		if text := e.Lines[name]; !ofSteps || (text != "" && name != "columns" && !shows(lineKey(name))) {
			list = append(list, fmt.Sprintf("line %s: the figure has no such line", name))
		}
	}
	for _, n := range e.Notes {
		if !shows(n.key()) {
			const hint = "--style lamport --times all shows every round"
			list = append(list, fmt.Sprintf("note %s@%d: the figure does not show that round; %s", n.Node, n.Time, hint))
		}
	}
	return list
}

// happens reports whether a run has a step that a selector names.
func happens(run *eval.Run, s story.Selector) bool {
	whole, _ := story.Whole(context.Background(), run) // it fails only if the context ends
	return len(whole.Named(s)) > 0 ||
		slices.ContainsFunc(whole.All(), func(step *story.Step) bool { return s.Matches(run.Program(), step) })
}

func whyNotKept(run *eval.Run, name string, figure *scene.Scene) string {
	relation, _ := run.Program().Lookup(name)
	first := 0
	note := func(time int) {
		if first == 0 || time < first {
			first = time
		}
	}
	for _, c := range (words{}).stateChanges(run, name) {
		note(c.Time)
	}
	for _, m := range run.Messages() {
		if run.Program().SourceName(m.Relation) == name {
			note(m.Sent)
		}
	}
	hasLifelines := func(k scene.Kind) bool {
		return k.IsLamport() || k == scene.StepChart || k == scene.WholeChart || k == scene.Outline
	}
	switch {
	case first == 0 && !everHolds(run, relation):
		return "the relation is empty throughout this run"
	case first == 0:
		return "no tuple of the relation belongs to a running node, so a figure has no place for it"
	case slices.ContainsFunc(figure.Kinds, hasLifelines):
		const hint = "which --style lamport --times all shows"
		return fmt.Sprintf("the relation does not change in the rounds drawn; it first does at time %d, %s", first, hint)
	}
	return "the relation is not in this lineage, or is folded; --full draws the whole lineage, and a space-time diagram every change"
}

func everHolds(run *eval.Run, relation datalog.RelID) bool {
	for time := 1; time <= run.EOT(); time++ {
		if len(run.History(relation, time)) > 0 {
			return true
		}
	}
	return false
}
