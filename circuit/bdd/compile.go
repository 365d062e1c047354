package bdd

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"molly/circuit"
	"molly/failure"
)

// TooLargeError reports that building or counting a decision diagram exceeded its size limit.
type TooLargeError struct {
	What  string // the unit of Limit, such as "nodes of the decision diagram"
	Limit int
	// The progress when the limit was exceeded: Done steps out of Of.
	Done, Of int
	Step     string // the unit of Done and Of, such as "choices"
}

func (e *TooLargeError) Error() string {
	return fmt.Sprintf("more than %d %s, after %d of %d %s", e.Limit, e.What, e.Done, e.Of, e.Step)
}

// Compiled is a Boolean function of the faults as a decision diagram, for model counting.
type Compiled struct {
	encoding *encoding
	diagram  *diagram
	root     edge
	options  Options
}

// Compile builds the decision diagram of l, for counting over the admissible scenarios of a valid
// failure model. Faults that the model does not allow are false.
//
// The circuit must not depend on omissions of messages from crashed nodes; lineage never does. The
// error is the context's or a *TooLargeError.
func Compile(ctx context.Context, c *circuit.Circuit, l circuit.Lit, spec failure.Spec, nodes []string, o Options) (*Compiled, error) {
	if o.MaxNodes == 0 {
		o.MaxNodes = DefaultMaxNodes
	}
	ch := newEncoding(spec, nodes)
	d := newDiagram(ctx, o)
	cone := c.Cone(l)
	image := make([]edge, l.Node()+1) // the BDD of each circuit node; node 0 is true
	of := func(l circuit.Lit) edge { return image[l.Node()] ^ edge(l&1) }
	var parts []edge
	for i, n := range cone {
		if f, ok := c.Fault(n); ok {
			image[n.Node()] = ch.fault(d, f)
		} else {
			parts = parts[:0]
			for _, child := range c.Children(n) {
				parts = append(parts, of(child))
			}
			image[n.Node()] = d.all(parts)
		}
		if d.err != nil {
			return nil, d.err
		}
		if d.full {
			return nil, &TooLargeError{"nodes of the decision diagram", o.MaxNodes, i, len(cone), "parts of the circuit"}
		}
	}
	compiled := &Compiled{encoding: ch, root: of(l), options: o}
	compiled.diagram, compiled.root = d.extract(compiled.root)
	return compiled, nil
}

// all returns the conjunction of functions. It starts with those whose top variable is deepest,
// which keeps the intermediate diagrams small.
func (d *diagram) all(list []edge) edge {
	slices.SortFunc(list, func(a, b edge) int { return cmp.Or(cmp.Compare(d.level(b), d.level(a)), cmp.Compare(a, b)) })
	e := yes
	for _, f := range list {
		e = d.and(e, f)
	}
	return e
}

// Nodes returns the size of the function's diagram, the constant included.
func (c *Compiled) Nodes() int { return len(c.diagram.nodes) }

// Choices returns the number of BDD variables that encode a scenario.
func (c *Compiled) Choices() int { return c.encoding.levels }
