package predicate

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/excerpt"
	"molly/node"
)

// evidence lists the values that decide the predicate now, as in `: a.term is 1, b.term is 2`, or is "".
func (c *Cache) evidence(w *node.World) string {
	const maxValues = 6
	scratch := c.p.NewCache() // it must not add to the coverage
	var values []string
	for _, value := range scratch.deciding(w, c.p.root) {
		if !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	if len(values) == 0 {
		return ""
	}
	if len(values) > maxValues {
		values = append(values[:maxValues], "…")
	}
	return ": " + strings.Join(values, ", ")
}

// deciding describes the terms of the first true conjunction, or else a false term of each.
func (c *Cache) deciding(w *node.World, o *orNode) (values []string) {
	for _, conjunction := range o.And {
		i := slices.IndexFunc(conjunction.Not, func(n *notNode) bool { return c.term(w, n) == n.Not })
		if i >= 0 {
			values = append(values, c.describe(w, conjunction.Not[i])...)
			continue
		}
		values = nil
		for _, n := range conjunction.Not {
			values = append(values, c.describe(w, n)...)
		}
		break
	}
	return values
}

func (c *Cache) describe(w *node.World, n *notNode) []string {
	switch {
	case n.Group != nil:
		return c.deciding(w, n.Group)
	case n.Tuple != nil:
		return c.describeTuple(w, n.Tuple)
	case n.Compare != nil:
		return c.describeComparison(w, n.Compare)
	}
	return nil
}

// describeComparison has the values of all nodes that a comparison ranges over, except that one node
// suffices for a true "any".
func (c *Cache) describeComparison(w *node.World, n *compareNode) (values []string) {
	left, right := -1, -1
	for i, name := range c.p.nodes {
		if n.Left.Node != "any" && n.Left.Node != name {
			continue
		}
		if holds, other := c.compareAt(w, n, &termUse{}, i); holds {
			left, right = i, other
			break
		}
	}
	values = c.describePath(w, n.Left, n.Want, left)
	if n.Right != nil {
		values = append(values, c.describePath(w, n.Right, nil, right)...)
	}
	return values
}

func (c *Cache) describePath(w *node.World, path *pathNode, literal *valueNode, witness int) (values []string) {
	for i, name := range c.p.nodes {
		if path.Node != name && path.Node != "all" && (path.Node != "any" || (witness >= 0 && witness != i)) {
			continue
		}
		text := "missing"
		if value, found := c.resolve(w, i, path, literal, &pathUse{}); found {
			text = shortJSON(value)
		}
		values = append(values, name+path.suffix+" is "+text)
	}
	return values
}

func (c *Cache) describeTuple(w *node.World, t *tupleNode) []string {
	for i, name := range c.p.nodes {
		for _, row := range c.rows(w, i, t.Relation) {
			cells, _ := open(row).([]any)
			if len(cells) != len(t.Args) || !new(termUse).fits(cells, t.Args) {
				continue
			}
			var texts []string
			for _, cell := range cells {
				texts = append(texts, shortJSON(cell))
			}
			return []string{fmt.Sprintf("%s has %s(%s)", name, t.Relation, strings.Join(texts, ", "))}
		}
	}
	return nil
}

func shortJSON(value any) string {
	const limit = 60
	if c, ok := value.(*composite); ok {
		value = decode(c.text) // sorts the fields
	}
	encoded, _ := json.Marshal(value) // it has been decoded from JSON
	text := excerpt.JSON(encoded)
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit]) + "…"
	}
	return text
}
