package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// A bounded search reports misdirected messages and silent nodes itself. These are the same checks for a proof.

// misdirected suspects each rule whose sender or receiver may be no node.
func (c *checker) misdirected() (list []suspect) {
	if c.Proof == nil {
		return nil
	}
	for _, r := range c.Program.MayMisdirect(c.Nodes) {
		if c.settled(codeNoNode, r.Pos) {
			continue
		}
		list = append(list, suspect{codeNoNode, datalog.Misdirected(r, c.Nodes), func(found *sighting) error {
			ends := found.run.Args(found.premises[0])
			w := verify.Misdirected(c.Program, eval.Misdirected{Rule: r.ID, From: ends[1], To: ends[2]})
			isKnown := func(k verify.Warning) bool { return k.Code == w.Code && k.Pos == w.Pos } // a clause can have several rules
			if !slices.ContainsFunc(c.found, isKnown) {
				c.add(w)
			}
			return nil
		}})
	}
	return list
}

// silentNodes warns about each node that neither sends nor receives in any run.
func (c *checker) silentNodes() error {
	sends := slices.ContainsFunc(c.Program.Rules, func(r datalog.Rule) bool { return r.Timing == datalog.Asynchronous })
	if c.Proof == nil || !sends || c.settled("silent-node", datalog.Position{}) {
		return nil
	}
	takesPart := func(run *eval.Lineage) func(string) bool {
		return func(node string) bool { return len(run.Exchanges(node)) > 0 }
	}
	for _, node := range unseen(c.ctx, c.Program, c.Proof.Options, c.Nodes, takesPart) {
		found, err := c.find(c.Program.WithExchange(node))
		if err != nil {
			return err
		}
		if found == nil {
			text := fmt.Sprintf("node %q neither sends nor receives: no run has a message from or to it", node)
			c.add(verify.Warning{Code: "silent-node", Node: node, Text: text})
		}
	}
	return nil
}
