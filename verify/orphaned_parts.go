package verify

import (
	"context"
	"fmt"

	"molly/dedalus/datalog"
)

// OrphanedParts warns about each part declaration for which some run sends a part without its header. It
// fails like [World.Verify].
func (w *World) OrphanedParts(ctx context.Context, strategy Strategy) (list []Warning, err error) {
	p := w.program
	for _, d := range p.SeparableParts(w.options.Spec) {
		found, err := w.probeWith(ctx, p.WithOrphanedParts(d), strategy, nil)
		if err != nil {
			return list, err
		}
		if found == nil {
			continue
		}
		found.time-- // the probe fires in the next round
		sent := found.run.Args(found.premises[0])
		list = append(list, Warning{
			Code: "no-header", Pos: d.Pos,
			Text: fmt.Sprintf("%s sends %s without a matching %s %s",
				sent[0].Text(), datalog.FormatTuple(p.Relations[d.Relation].Name, sent[1:]), p.Relations[d.Header].Name, found.when()),
			Hint: datalog.OrphanedFix,
		})
	}
	return list, nil
}
