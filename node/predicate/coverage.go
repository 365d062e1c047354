package predicate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/internal/base/nearest"
	"molly/node"
)

// termUse records how a comparison or a tuple pattern evaluated along one execution.
type termUse struct {
	held      bool
	paths     [2]pathUse
	wellTyped bool
	mismatch  [2]string         // the operand types of an undefined comparison
	arities   map[string]int    // the relations of a Dedalus program
	closest   map[string]string // by string literal: an equal or similar value
	others    []string          // the first few strings that were compared with a literal and differed
	wanted    []string          // the literals that they were compared with
}

// pathUse records whether a path resolved, and otherwise its longest existing prefix.
type pathUse struct {
	resolved  bool
	ambiguous bool // it names both the node's status and a field
	depth     int
	fields    map[string]bool // the fields that exist at that depth
}

func (u *pathUse) miss(parent any, depth int) {
	if u.resolved || depth < u.depth {
		return
	}
	if depth > u.depth || u.fields == nil {
		u.depth, u.fields = depth, map[string]bool{}
	}
	object, _ := open(parent).(map[string]any)
	for name := range object {
		u.fields[name] = true
	}
}

func (u *termUse) compare(left any, op string, right any) bool {
	holds, defined := compareValues(left, op, right)
	switch {
	case left == nil, right == nil && (op == "==" || op == "!="): // any type may be null
	case defined:
		u.wellTyped = true
	default:
		u.mismatch = [2]string{typeName(left), typeName(right)}
	}
	return holds
}

func (u *termUse) fits(cells []any, args []*argNode) bool {
	var row termUse
	fits := true
	for i, a := range args {
		if !a.Any {
			u.noteString(cells[i], a.Value.value())
		}
		fits = (a.Any || row.compare(cells[i], "==", a.Value.value())) && fits
	}
	if row.mismatch[0] != "" {
		u.mismatch = row.mismatch
	} else {
		u.wellTyped = true
	}
	return fits
}

// Cover records which terms held, and requires that each path resolves and each comparison is
// well typed in some state.
func (c *Cache) Cover(coverage *node.Coverage) {
	for i, term := range c.p.terms {
		use := &c.terms[i]
		coverage.Conditions[term.text] = coverage.Conditions[term.text] || use.held
		if use.wellTyped || use.mismatch[0] != "" {
			coverage.Require("types "+term.text, use.wellTyped, func() string { return use.typeError(term) })
		}
		if use.onlyNull(term) && !coverage.Single {
			coverage.Require("types "+term.text, false, func() string {
				return term.text + " is never evaluated: an operand is null or missing in every state"
			})
		}
		if term.Tuple != nil {
			use.coverTuple(coverage, term)
		}
		for side, path := range term.paths() {
			use.paths[side].cover(coverage, path)
			c.coverAll(coverage, path)
		}
		use.coverStrings(coverage, term)
	}
}

// onlyNull reports whether a comparison that ignores null had no other values, as when a protocol
// never decides. A test for equality with a literal is meaningful on null.
func (u *termUse) onlyNull(term *notNode) bool {
	n := term.Compare
	if n == nil || u.wellTyped || u.mismatch[0] != "" || !u.paths[0].resolved {
		return false
	}
	if n.Right != nil {
		return u.paths[1].resolved && n.Op != "==" // with ==, that two values never coexist is the property
	}
	return strings.ContainsAny(n.Op, "<>")
}

func (u *termUse) typeError(term *notNode) string {
	switch {
	case term.Compare != nil && term.Compare.Op == "":
		return fmt.Sprintf("%s is %s, not a boolean: compare it with a value", term.text, u.mismatch[0])
	case u.mismatch[0] == u.mismatch[1]:
		return fmt.Sprintf("%s orders %s: only numbers and strings are ordered", term.text, u.mismatch[0])
	}
	return fmt.Sprintf("%s compares %s with %s", term.text, u.mismatch[0], u.mismatch[1])
}

func (u *termUse) coverTuple(coverage *node.Coverage, term *notNode) {
	t := term.Tuple
	arity, known := u.arities[t.Relation]
	coverage.Require(term.text, u.paths[0].resolved || (known && arity == len(t.Args)), func() string {
		if known {
			return fmt.Sprintf("%s: relation %s has arity %d", term.text, t.Relation, arity)
		}
		hint := nearest.Hint(t.Relation, slices.Sorted(maps.Keys(u.arities)))
		return fmt.Sprintf("%s: unknown relation %q%s", term.text, t.Relation, hint)
	})
}

func (u *pathUse) cover(coverage *node.Coverage, path *pathNode) {
	text, missing := path.Node+path.suffix, path.Steps[u.depth]
	if u.ambiguous {
		coverage.Require("ambiguous "+text, false, func() string {
			return fmt.Sprintf(`%s is ambiguous: write %s["status"] for the field of the state, `+
				`or %[2]s.@status for whether the node is up`, text, path.Node)
		})
	}
	// A single execution need not fill every list and map.
	unfilled := coverage.Single && u.depth > 0 && (missing.Index != nil || len(u.fields) == 0)
	coverage.Require("path "+text, u.resolved || unfilled, func() string {
		hint := nearest.Hint(missing.key(), slices.Sorted(maps.Keys(u.fields)))
		if path.suffix == ".status" {
			hint = `; the status of a node is "new", "up" or "down"`
		}
		return fmt.Sprintf("%s exists in no state: %q is missing%s", text, missing.key(), hint)
	})
}

// Mistake returns a likely mistake in the predicate, given the states that the cache has seen, or
// "". It is for callers that see too few states to use Cover: it reports an ill-typed comparison,
// an unknown relation, and a missing field whose name is close to that of an existing one.
func (c *Cache) Mistake() string {
	coverage := node.NewCoverage()
	for i, term := range c.p.terms {
		use := &c.terms[i]
		if !use.wellTyped && use.mismatch[0] != "" {
			return use.typeError(term)
		}
		if use.arities != nil {
			use.coverTuple(coverage, term)
		}
		for side, path := range term.paths() {
			u := &use.paths[side]
			// Below the top level, similar names are usually keys such as S1 and S2.
			key := path.Steps[u.depth].key()
			near := nearest.Similar(key, slices.Sorted(maps.Keys(u.fields)))
			if near != "" && (u.depth == 0 || strings.EqualFold(near, key)) {
				u.cover(coverage, path)
			}
		}
	}
	return strings.Join(coverage.Gaps(), "; ")
}
