package nodejson

import "molly/node"

// NodeCoverage is what the executions of a search exercised.
type NodeCoverage struct {
	Messages   map[string]bool `json:"messages"`           // by type sent: whether one was delivered
	Timers     map[string]bool `json:"timers"`             // by type set: whether one fired
	Operations map[string]bool `json:"operations"`         // by function: whether one completed
	Conditions map[string]bool `json:"conditions"`         // by comparison: whether it ever held
	Checked    bool            `json:"checked"`            // false if the target has no property
	Warnings   []string        `json:"warnings,omitempty"` // possible mistakes in the nodes
	// Omitted lists, by kind, what the check against a spec left out, such as "hidden relations".
	Omitted map[string][]string `json:"omitted,omitempty"`
}

func newCoverage(c *node.Coverage) *NodeCoverage {
	if c == nil {
		return nil
	}
	return &NodeCoverage{c.Messages, c.Timers, c.Operations, c.Conditions, c.Checked, c.AllWarnings(), c.Omissions()}
}
