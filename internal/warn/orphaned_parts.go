package warn

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/verify"
)

// orphanedParts suspects each part declaration for which a rule may send a part without its header.
func (c *checker) orphanedParts() (list []suspect) {
	for _, d := range c.probed.SeparableParts(c.Spec) {
		if !c.settled(codeNoHeader, d.Pos) {
			list = append(list, suspect{codeNoHeader, datalog.OrphanedPart(d), func(found *sighting) error {
				c.add(orphanWarning(found, d))
				return nil
			}})
		}
	}
	return list
}

func orphanWarning(found *sighting, d *datalog.Part) verify.Warning {
	found.time-- // the probe fires in the next round
	p, sent := found.run.Program(), found.run.Args(found.premises[0])
	return verify.Warning{
		Code: codeNoHeader, Pos: d.Pos,
		Text: fmt.Sprintf("%s sends %s without a matching %s %s",
			sent[0].Text(), datalog.FormatTuple(p.Relations[d.Relation].Name, sent[1:]), p.Relations[d.Header].Name, found.when()),
		Hint: datalog.OrphanedFix,
	}
}
