package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/dedalus/datalog"
	"molly/internal/base/nearest"
	"molly/internal/front/flagvalue"
	"molly/viz/scene"
	"molly/viz/view"
)

// showFlag selects the state changes on the lifelines.
type showFlag struct {
	names     []string
	selection *view.Selection // nil without the flag
}

func (f *showFlag) register(c *cobra.Command) {
	c.Flags().StringSliceVar(&f.names, "show", nil,
		"mark the changes of this `relation`, or none (repeatable; default: all that change before a violation)")
	flagvalue.Complete(c, "show", "none")
}

func (f *showFlag) resolve(p *datalog.Program) error {
	if f.names == nil {
		return nil
	}
	f.selection = &view.Selection{}
	for _, name := range f.names {
		if id, ok := p.Lookup(name); ok {
			f.selection.Relations = append(f.selection.Relations, id)
		} else if name != "none" {
			var known []string
			for _, r := range p.Relations {
				known = append(known, r.Name)
			}
			return usageError("--show: unknown relation %q%s", name, nearest.Hint(name, known))
		}
	}
	return nil
}

// drawnChanges are the classes of the items that can show state.
var drawnChanges = []string{"change", "value", "step", "junction"}

// noteEmpty explains a diagram in which the selected relations leave no mark.
func (f *showFlag) noteEmpty(e *session, picture *scene.Scene) {
	isChange := func(it scene.Item) bool { return slices.Contains(drawnChanges, strings.Fields(it.Class + " none")[0]) }
	if f.selection != nil && f.selection.Relations != nil && !slices.ContainsFunc(picture.Items, isChange) {
		e.note("nothing-drawn", "%s", "--show: no node gains or loses a tuple of "+
			strings.Join(f.names, " or ")+" in the rounds drawn")
	}
}
