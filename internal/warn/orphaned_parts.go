package warn

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/verify"
)

// orphanedParts warns about each part declaration for which some run sends a part without its header.
func (c *checker) orphanedParts() error {
	p := c.probed
	for _, d := range p.SeparableParts(c.Spec) {
		if c.settled("no-header", d.Pos) {
			continue
		}
		found, err := c.find(p.WithOrphanedParts(d))
		if err != nil {
			return err
		} else if found == nil {
			continue
		}
		found.time-- // the probe fires in the next round
		sent := found.run.Args(found.premises[0])
		c.add(verify.Warning{
			Code: "no-header", Pos: d.Pos,
			Text: fmt.Sprintf("%s sends %s without a matching %s %s",
				sent[0].Text(), datalog.FormatTuple(p.Relations[d.Relation].Name, sent[1:]), p.Relations[d.Header].Name, found.when()),
			Hint: datalog.OrphanedFix,
		})
	}
	return nil
}
