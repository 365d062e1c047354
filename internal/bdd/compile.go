package bdd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"molly/eval/circuit"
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
	report, largest := o.Progress, 0
	o.Progress = func(nodes int) {
		largest = max(largest, nodes)
		if report != nil {
			report(largest)
		}
	}
	cone := c.Cone(l)
	inTime := newEncoding(spec, nodes)
	byTime := newBuilder(ctx, c, l, cone, inTime, o)
	var byStructure *builder
	// No order suits all circuits, so two take turns, and the first complete diagram wins. Time order
	// is usually better and gets most of the nodes, but pays in advance for the statuses that its pass
	// will track.
	statuses := inTime.inputStatuses()
	for budget := float64(firstBudget); ; budget *= 2 {
		if compiled, err := byTime.build(budget - statuses); compiled != nil || err != nil {
			return compiled, err
		}
		o.Progress(len(byTime.diagram.nodes))
		if byStructure == nil {
			byStructure = newBuilder(ctx, c, l, cone, inTime.following(c, l), o)
		}
		compiled, err := byStructure.build(budget / structureShare)
		if _, large := errors.AsType[*TooLargeError](err); large {
			return byTime.build(math.Inf(1))
		}
		if compiled != nil || err != nil {
			return compiled, err
		}
	}
}

const (
	firstBudget    = 1 << 14 // the nodes of the first turn
	structureShare = 4       // time order gets this many nodes for each one of the structural order
)

// A builder converts a circuit to a diagram in one order of the variables. It can be resumed.
type builder struct {
	circuit  *circuit.Circuit
	root     circuit.Lit
	cone     []circuit.Lit
	encoding *encoding
	options  Options

	diagram *diagram
	image   []edge // the BDD of each circuit node; node 0 is true
	done    int    // cone[:done] have their images
}

func newBuilder(ctx context.Context, c *circuit.Circuit, root circuit.Lit, cone []circuit.Lit, e *encoding, o Options) *builder {
	return &builder{
		circuit: c, root: root, cone: cone, encoding: e, options: o,
		diagram: newDiagram(ctx, o), image: make([]edge, root.Node()+1),
	}
}

// build continues until the diagram is complete or has a given number of nodes. In the second case
// it returns nil, with an error only if no larger budget would help.
func (b *builder) build(budget float64) (*Compiled, error) {
	if budget <= 0 {
		return nil, nil
	}
	d := b.diagram
	d.options.MaxNodes, d.full = b.options.MaxNodes, false
	if budget < float64(b.options.MaxNodes) {
		d.options.MaxNodes = int(budget)
	}
	of := func(l circuit.Lit) edge { return b.image[l.Node()] ^ edge(l&1) }
	var parts []edge
	for ; b.done < len(b.cone); b.done++ {
		n := b.cone[b.done]
		if f, ok := b.circuit.Fault(n); ok {
			b.image[n.Node()] = b.encoding.fault(d, f)
		} else {
			parts = parts[:0]
			for _, child := range b.circuit.Children(n) {
				parts = append(parts, of(child))
			}
			b.image[n.Node()] = d.all(parts)
		}
		switch {
		case d.err != nil:
			return nil, d.err
		case d.full && d.options.MaxNodes < b.options.MaxNodes:
			return nil, nil
		case d.full:
			return nil, &TooLargeError{"nodes of the decision diagram", b.options.MaxNodes, b.done, len(b.cone), "parts of the circuit"}
		}
	}
	compiled := &Compiled{encoding: b.encoding, options: b.options}
	compiled.diagram, compiled.root = d.extract(of(b.root))
	return compiled, nil
}

// longConjunction is the number of functions above which a conjunction is split in halves. If they
// share their top variables, adding them one by one would copy the result each time.
const longConjunction = 16

// all returns the conjunction of functions. It starts with those whose top variable is deepest,
// which keeps the intermediate diagrams small.
func (d *diagram) all(list []edge) edge {
	slices.SortFunc(list, func(a, b edge) int { return cmp.Or(cmp.Compare(d.level(b), d.level(a)), cmp.Compare(a, b)) })
	if half := len(list) / 2; len(list) > longConjunction {
		return d.and(d.all(list[:half]), d.all(list[half:]))
	}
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
