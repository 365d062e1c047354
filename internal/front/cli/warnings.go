package cli

import (
	"fmt"
	"slices"

	"molly/dedalus"
)

// Preview prints warnings before a long search, if the output is text. The caller must still pass
// them to [Tool.Show], which counts them for --werror but does not print them again.
func (t *Tool) Preview(list dedalus.Diagnostics) {
	if t.Output.Format != Text {
		return
	}
	if t.Output.Werror {
		list = list.WarningsAsErrors()
	}
	t.render(list)
	t.Output.previewed = append(t.Output.previewed, list...)
}

// render prints the diagnostics that have had no preview.
func (t *Tool) render(list dedalus.Diagnostics) {
	list = slices.DeleteFunc(slices.Clone(list), func(d dedalus.Diagnostic) bool {
		return slices.ContainsFunc(t.Output.previewed, func(seen dedalus.Diagnostic) bool {
			return seen.Pos == d.Pos && seen.Code == d.Code && seen.Message == d.Message
		})
	})
	if t.Output.Fold {
		list = folded(list)
	}
	_ = list.Render(t.Stderr) // a failure of standard error cannot be reported
}

// leastFolded is the number of warnings of one kind from which only the first is printed.
const leastFolded = 3

// folded replaces the repeated warnings of each kind by a note on the first. Warnings without a
// source position stay, because they are short and often concern the command line.
func folded(list dedalus.Diagnostics) (short dedalus.Diagnostics) {
	foldable := func(d dedalus.Diagnostic) bool { return d.Severity == dedalus.Warning && d.Pos.IsValid() }
	count := map[string]int{}
	for _, d := range list {
		if foldable(d) {
			count[d.Code]++
		}
	}
	shown := map[string]bool{}
	for _, d := range list {
		if foldable(d) && count[d.Code] >= leastFolded {
			if shown[d.Code] {
				continue
			}
			shown[d.Code] = true
			more := fmt.Sprintf("%d more warnings of this kind; --verbose lists them", count[d.Code]-1)
			d.Notes = append(slices.Clip(d.Notes), dedalus.Note{Text: more})
		}
		short = append(short, d)
	}
	return short
}
