package predicate

import (
	"fmt"
	"slices"

	"molly/internal/base/nearest"
	"molly/node"
)

// noteFields records the top-level fields of a node that is up.
func (c *Cache) noteFields(w *node.World, i int) {
	if w.Status(i) != node.Up {
		return
	}
	if c.fields[i] == nil {
		c.fields[i] = map[string]bool{}
	}
	state, _ := c.state(w, i).(map[string]any)
	for name := range state {
		c.fields[i][name] = true
	}
}

// coverAll reports a node that never has the field of an all path. If the node has an unrelated
// state, it plays another role, and that is a gap. Otherwise the field may be optional.
func (c *Cache) coverAll(coverage *node.Coverage, path *pathNode) {
	field := path.Steps[0].key()
	owner := slices.IndexFunc(c.fields, func(fields map[string]bool) bool { return fields[field] })
	if path.Node != "all" || owner < 0 || coverage.Single {
		return
	}
	for i, fields := range c.fields {
		if fields == nil {
			continue
		}
		related := len(fields) == 0
		for name := range fields {
			related = related || c.fields[owner][name]
		}
		problem := func() string {
			return fmt.Sprintf("all%s includes %s, which never has the field %q: use any, or name the nodes",
				path.suffix, c.p.nodes[i], field)
		}
		key := fmt.Sprintf("all %d %s", i, field)
		coverage.Require(key, related, problem)
		coverage.Expect(key, fields[field], problem)
	}
}

// noteString records whether a value equals a string literal, or nearly does.
func (u *termUse) noteString(value, literal any) {
	got, _ := value.(string)
	want, _ := literal.(string)
	if got == "" || want == "" || (got != want && (u.closest[want] != "" || nearest.Typo(want, []string{got}) == "")) {
		return
	}
	if u.closest == nil {
		u.closest = map[string]string{}
	}
	u.closest[want] = got
}

// coverStrings reports a string that never occurs, although a similar one does. In a search that is a gap, because a
// misspelled condition tests nothing. A single execution need not reach every value.
func (u *termUse) coverStrings(coverage *node.Coverage, term *notNode) {
	check := coverage.Require
	if coverage.Single {
		check = coverage.Expect
	}
	for want, got := range u.closest {
		check("string "+term.text+want, got == want, func() string {
			return fmt.Sprintf("%s: the value is never %q; did you mean %q?", term.text, want, got)
		})
	}
}
