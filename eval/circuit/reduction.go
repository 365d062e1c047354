package circuit

import "slices"

// A Reduction maps a circuit to a smaller one that agrees with it in every admissible scenario.
// SAT queries use the smaller circuit; lineage keeps the structure of the rules.
type Reduction struct {
	Reduced *Circuit
	// Exclusions are pairs of literals of Reduced that no admissible scenario makes both true.
	Exclusions [][2]Lit
	// Images maps the first nodes of the original circuit to literals of Reduced.
	Images []Lit

	alias  []Lit // by node of Reduced: itself, or an older equivalent literal
	frozen bool
}

// Reduce attaches an empty reduction to c, for the caller to fill.
func (c *Circuit) Reduce() *Reduction {
	c.reduction = &Reduction{Reduced: New(), Images: []Lit{True}}
	return c.reduction
}

// FreezeReduction makes c's reduction read-only. Later SAT queries each get a copy, so they do not
// affect one another.
func (c *Circuit) FreezeReduction() {
	if c.reduction != nil {
		c.reduction = c.reduction.clone()
		c.reduction.frozen = true
	}
}

// DropReduction makes later queries use c itself.
func (c *Circuit) DropReduction() { c.reduction = nil }

// Reduction returns the reduction for a new query, or nil if c has none.
func (c *Circuit) Reduction() *Reduction {
	if c.reduction != nil && c.reduction.frozen {
		return c.reduction.clone()
	}
	return c.reduction
}

func (r *Reduction) clone() *Reduction {
	return &Reduction{
		Reduced: r.Reduced.Prefix(r.Reduced.Len()), Exclusions: slices.Clip(r.Exclusions),
		Images: slices.Clip(r.Images), alias: slices.Clone(r.alias),
	}
}

// Image returns the reduced form of a literal of c. Nodes without an image are copied.
func (r *Reduction) Image(c *Circuit, l Lit) Lit {
	var children []Lit
	for len(r.Images) <= l.Node() {
		node := Lit(2 * len(r.Images))
		if f, ok := c.Fault(node); ok {
			r.Images = append(r.Images, r.Reduced.Var(f))
			continue
		}
		children = children[:0]
		for _, child := range c.Children(node) {
			children = append(children, r.Image(c, child))
		}
		r.Images = append(r.Images, r.Reduced.And(children...))
	}
	return r.Oldest(r.Images[l.Node()] ^ l&1)
}

// Oldest returns the lowest-numbered literal of Reduced that is known to be equivalent to l.
func (r *Reduction) Oldest(l Lit) Lit {
	for l.Node() < len(r.alias) && r.alias[l.Node()] != l.Positive() {
		l = r.alias[l.Node()] ^ l&1
	}
	return l
}

// Merge records that two literals of Reduced are equivalent.
func (r *Reduction) Merge(a, b Lit) {
	a, b = r.Oldest(a), r.Oldest(b)
	a, b = max(a, b), min(a, b)
	if a.Node() == b.Node() {
		return
	}
	for len(r.alias) <= a.Node() {
		r.alias = append(r.alias, Lit(2*len(r.alias)))
	}
	r.alias[a.Node()] = b ^ a&1
}
