package dedalus

import (
	"fmt"
	"maps"
	"slices"

	"molly/node"
)

// Memory implements node.Inspectable. It is text, because facts are immutable and their aliasing
// does not matter. Neither does the order of the inbox.
func (n *Node) Memory() any {
	var inbox []string
	for _, m := range n.inbox {
		inbox = append(inbox, fmt.Sprintf("%#v", m))
	}
	slices.Sort(inbox)
	rest := *n
	rest.target, rest.inbox = nil, nil
	return fmt.Sprintf("%#v %q", rest, inbox)
}

// Memory implements node.Inspectable.
func (t Tuple) Memory() any { return fmt.Sprintf("%#v", t) }

// Memory implements node.Forkable.
func (o *oracle) Memory() any {
	rest := *o
	rest.target = nil
	return rest
}

// Fork implements node.Forkable.
func (o *oracle) Fork() node.Forkable {
	fork := *o
	fork.faults = slices.Clone(o.faults)
	fork.downSince = maps.Clone(o.downSince)
	return &fork
}

// Clone implements node.Cloner.
func (o *oracle) Clone() node.Oracle { return o.Fork() }

// Clone implements node.Cloner. A step replaces a node's lists or appends to them, so the copy can share them.
func (n *Node) Clone() node.Node {
	clone := *n
	clone.inbox, clone.past = slices.Clip(n.inbox), slices.Clip(n.past)
	return &clone
}
