package view

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
	"molly/viz/internal/formula"
	"molly/viz/scene"
)

// Unapplied explains each kept relation, label and note that a figure of a run does not show. Each
// explanation begins with the name of the option.
func (e *Edits) Unapplied(run *eval.Run, figure *scene.Scene) (list []string) {
	visible := visibleText(figure)
	shows := func(label string) bool { // a line may break anywhere in it
		var pattern []string
		for _, r := range strings.Join(strings.Fields(formula.Plain(label)), "") {
			pattern = append(pattern, regexp.QuoteMeta(string(r)))
		}
		const edge = `[^\pL\d_]`
		found, _ := regexp.MatchString(edge+strings.Join(pattern, `[\s\x{a0}]*`)+edge, visible)
		return found
	}
	for _, name := range e.Keep {
		label, renamed := e.Labels[name]
		if !renamed {
			label = name
		}
		if !shows(label) {
			list = append(list, fmt.Sprintf("keep %s: %s", name, whyNotKept(run, name, figure)))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(e.Labels)) {
		if !shows(e.Labels[name]) {
			list = append(list, fmt.Sprintf("rename %s: the figure does not show %[1]s", name))
		}
	}
	for _, n := range e.Notes {
		if !shows(n.Text) {
			list = append(list, fmt.Sprintf("note %s@%d: the figure does not show that round; --times all shows every round", n.Node, n.Time))
		}
	}
	return list
}

// visibleText returns the text of a figure without its heading and legend.
func visibleText(figure *scene.Scene) string {
	var b strings.Builder
	for _, it := range figure.Items {
		for _, shape := range it.Shapes {
			if text, ok := shape.(scene.Text); ok && it.Class != "title" && it.Class != "key" {
				b.WriteString("\n" + text.String)
			}
		}
	}
	return b.String() + "\n"
}

func whyNotKept(run *eval.Run, name string, figure *scene.Scene) string {
	relation, _ := run.Program().Lookup(name)
	first := 0
	note := func(time int) {
		if first == 0 || time < first {
			first = time
		}
	}
	for _, c := range stateChanges(run, name) {
		note(c.Time)
	}
	for _, m := range run.Messages() {
		if run.Program().SourceName(m.Relation) == name {
			note(m.Sent)
		}
	}
	isLifeline := func(it scene.Item) bool { return it.Class == "life" }
	switch {
	case first == 0 && !everHolds(run, relation):
		return "the relation is empty throughout this run"
	case first == 0:
		return "no tuple of the relation belongs to a running node, so a figure has no place for it"
	case slices.ContainsFunc(figure.Items, isLifeline):
		return fmt.Sprintf("the relation does not change in the rounds drawn; it first does at time %d, which --times all shows", first)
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
