package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// A bounded search reports misdirected messages and silent nodes itself. These are the same checks for a proof.

// misdirected warns about a message whose sender or receiver is no node.
func (c *checker) misdirected() error {
	if c.Proof == nil {
		return nil
	}
	suspects := slices.DeleteFunc(c.Program.MayMisdirect(c.Nodes), func(r *datalog.Rule) bool { return c.settled("no-node", r.Pos) })
	for len(suspects) > 0 {
		found, err := c.find(c.Program.WithMisdirected(suspects, c.Nodes))
		if found == nil {
			return err
		}
		rule := found.run.Program().Rule(found.derivation(found.premises[0]).Rule)
		isSent := func(r *datalog.Rule) bool { return r.Pos == rule.Pos }
		sent, ends := suspects[slices.IndexFunc(suspects, isSent)], found.run.Args(found.premises[0])
		c.add(verify.Misdirected(c.Program, eval.Misdirected{Rule: sent.ID, From: ends[1], To: ends[2]}))
		suspects = slices.DeleteFunc(suspects, isSent)
	}
	return nil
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
