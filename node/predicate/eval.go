package predicate

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"

	"molly/node"
)

// Eval reports whether the predicate holds now.
func (p *Predicate) Eval(w *node.World) bool { return p.NewCache().Eval(w, -1) }

// Cache evaluates a predicate along one execution. It keeps the decoded node states, and records
// which paths resolved and which comparisons held; see Cover.
type Cache struct {
	p      *Predicate
	states []any // from decodeLevel
	known  []bool
	terms  []termUse         // by term index
	fields []map[string]bool // by node; see noteFields
}

// NewCache returns an empty cache.
func (p *Predicate) NewCache() *Cache {
	n := len(p.nodes)
	return &Cache{p, make([]any, n), make([]bool, n), make([]termUse, len(p.terms)), make([]map[string]bool, n)}
}

// clone returns a cache with the same record, and without states.
func (c *Cache) clone() *Cache {
	clone := c.p.NewCache()
	for i, use := range c.terms {
		use.closest = maps.Clone(use.closest)
		for side, path := range use.paths {
			use.paths[side].fields = maps.Clone(path.fields)
		}
		clone.terms[i] = use
	}
	for i, fields := range c.fields {
		clone.fields[i] = maps.Clone(fields)
	}
	return clone
}

// Eval reports whether the predicate holds now. moved is the only node that has taken steps since
// the last call, or -1 if any may have.
func (c *Cache) Eval(w *node.World, moved int) bool {
	if moved < 0 || len(c.p.nodes) != len(w.System.Nodes) {
		clear(c.known)
	} else {
		c.known[moved] = false
	}
	return c.or(w, c.p.root)
}

// or evaluates a disjunction. It does not short-circuit, which would hide mistakes in later
// operands.
func (c *Cache) or(w *node.World, o *orNode) (holds bool) {
	for _, conjunction := range o.And {
		all := true
		for _, n := range conjunction.Not {
			all = c.term(w, n) != n.Not && all
		}
		holds = holds || all
	}
	return holds
}

func (c *Cache) term(w *node.World, n *notNode) (holds bool) {
	switch {
	case n.Group != nil:
		return c.or(w, n.Group)
	case n.Bad:
		return w.Violation() != nil
	}
	use := &c.terms[n.index]
	if n.Tuple != nil {
		holds = c.some(w, n.Tuple, use)
	} else {
		holds = c.compare(w, n.Compare, use)
	}
	use.held = use.held || holds
	return holds
}

func (c *Cache) state(w *node.World, i int) any {
	if memo := w.Memo(i); memo != nil {
		if *memo == nil {
			*memo = decodeLevel(w.VisibleState(i))
		}
		return *memo
	}
	if !c.known[i] {
		c.states[i], c.known[i] = decodeLevel(w.VisibleState(i)), true
	}
	return c.states[i]
}

// Value converts a state to generic JSON: maps, slices, strings, json.Number, booleans and nil.
func Value(state any) any {
	text, _ := json.Marshal(state) // nil on error
	return decode(text)
}

func decode(text []byte) (v any) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	if d.Decode(&v) != nil {
		return nil
	}
	return v
}

func (c *Cache) compare(w *node.World, n *compareNode, use *termUse) bool {
	return c.quantify(n.Left, -1, func(i int) bool {
		holds, _ := c.compareAt(w, n, use, i)
		return holds
	})
}

// compareAt evaluates a comparison with node i on its left. It also returns the last node on its
// right with which it holds, or -1.
func (c *Cache) compareAt(w *node.World, n *compareNode, use *termUse, i int) (holds bool, other int) {
	left, found := c.resolve(w, i, n.Left, n.Want, &use.paths[0])
	switch {
	case n.Op == "":
		return found && use.compare(left, "==", true), -1
	case n.Want != nil:
		if found && (n.Op == "==" || n.Op == "!=") {
			use.noteString(left, n.Want.value())
		}
		return found && use.compare(left, n.Op, n.Want.value()), -1
	}
	// any.x == any.x would always hold if a node were compared with itself.
	skip, other := -1, -1
	if n.Left.suffix == n.Right.suffix {
		skip = i
	}
	holds = c.quantify(n.Right, skip, func(j int) bool {
		if j == skip && n.Left.Node != n.Right.Node {
			return n.Left.Node == "all"
		}
		right, ok := c.resolve(w, j, n.Right, nil, &use.paths[1])
		// Null stands for "no value yet", which neither agrees nor disagrees with another node.
		ok = found && ok && left != nil && right != nil && use.compare(left, n.Op, right)
		if ok {
			other = j
		}
		return ok
	})
	return holds, other
}

// quantify evaluates holds for the node of a path, or for any or all nodes other than skip.
func (c *Cache) quantify(path *pathNode, skip int, holds func(i int) bool) bool {
	if path.Node != "any" && path.Node != "all" {
		return holds(slices.Index(c.p.nodes, path.Node))
	}
	some, all := false, true
	for i := range c.p.nodes {
		if i != skip {
			ok := holds(i)
			some, all = some || ok, all && ok
		}
	}
	return (path.Node == "any" && some) || (path.Node == "all" && all)
}

// resolve returns the value of a path at a node. The literal is what it is compared with, or nil.
func (c *Cache) resolve(
	w *node.World, i int, path *pathNode, literal *valueNode, use *pathUse,
) (any, bool) {
	if path.suffix == ".@status" {
		use.resolved = true
		return w.Status(i).String(), true
	}
	v, depth := follow(c.state(w, i), path.Steps)
	found := depth == len(path.Steps)
	if path.suffix == ".status" && literal.isStatus() {
		use.resolved, use.ambiguous = true, use.ambiguous || found
		return w.Status(i).String(), true
	}
	if path.Node == "all" {
		c.noteFields(w, i)
	}
	if found {
		use.resolved = true
	} else {
		use.miss(v, depth)
	}
	return v, found
}

func (n *valueNode) isStatus() bool {
	return n != nil && slices.Contains([]any{"new", "up", "down"}, n.value())
}

// some evaluates a tuple pattern against the facts of each node's last step.
func (c *Cache) some(w *node.World, t *tupleNode, use *termUse) (holds bool) {
	program, ok := w.Node(0).(interface{ Arities() map[string]int })
	if ok && use.arities == nil {
		use.arities = program.Arities()
	}
	for i := range c.p.nodes {
		for _, row := range c.rows(w, i, t.Relation) {
			if cells, ok := open(row).([]any); ok && len(cells) == len(t.Args) {
				use.paths[0].resolved = true
				holds = use.fits(cells, t.Args) || holds
			}
		}
	}
	return holds
}

// rows returns the tuples of a relation in the last step of a node.
func (c *Cache) rows(w *node.World, i int, relation string) []any {
	state, _ := c.state(w, i).(map[string]any)
	relations, _ := open(state["holds"]).(map[string]any)
	rows, _ := open(relations[relation]).([]any)
	return rows
}
