package predicate

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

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
	want, isString := literal.(string)
	if isString && got != want && got != "" {
		u.others, u.wanted = withFew(u.others, got), withFew(u.wanted, want)
	}
	if got == "" || want == "" || (got != want && (u.closest[want] != "" || nearest.Typo(want, []string{got}) == "")) {
		return
	}
	if u.closest == nil {
		u.closest = map[string]string{}
	}
	u.closest[want] = got
}

// fewStrings is the number of values that [Cache.Unmatched] lists for a term.
const fewStrings = 6

// withFew adds a string to a set, unless that already has more than [fewStrings].
func withFew(set []string, s string) []string {
	if len(set) > fewStrings || slices.Contains(set, s) {
		return set
	}
	return append(set, s)
}

// Unmatched describes each string of the predicate that no value has equalled in the states that the
// cache has seen. Unlike [Cache.Mistake], it also reports strings that a later state may well have.
func (c *Cache) Unmatched() (list []string) {
	for i, term := range c.p.terms {
		use := &c.terms[i]
		for _, want := range use.wanted {
			if want == "" || use.closest[want] == want {
				continue
			}
			text := fmt.Sprintf("the value in %s has never been %q", term.text, want)
			if similar := use.closest[want]; similar != "" {
				text += fmt.Sprintf(" (did you mean %q?)", similar)
			} else if term.Tuple == nil && len(use.others) <= fewStrings {
				text += ", only " + quoteAll(use.others)
			}
			list = append(list, text)
		}
	}
	return list
}

func quoteAll(values []string) string {
	quoted := make([]string, len(values))
	for i, value := range values {
		quoted[i] = strconv.Quote(value)
	}
	return strings.Join(quoted, ", ")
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
