package dedalus

import (
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/warn"
	"molly/dedalus/syntax"
	"molly/internal/base/lazy"
)

// This file expands ranges of nodes, and warns about names that were probably meant as several.

const codeNodeName = "node-name"

var (
	numberedRange = lazy.Regexp(`^([^\s,]*?)(\d+) *\.\. *([^\s,]*?)(\d+)$`)
	letterRange   = lazy.Regexp(`^(?:[a-z]\.\.[a-z]|[A-Z]\.\.[A-Z])$`)
	separators    = lazy.Regexp(`[\s\p{Z},;|，、]+`)
	otherRange    = lazy.Regexp(`\.\.|…|[\[{(].*[\]})]|\*`)
	dashedRange   = lazy.Regexp(`^(\D+)\d+[-–:](\D+)\d+$`)
)

// expandRanges replaces each range in a list, such as c1..c5, c1..5 or a..e, by its nodes.
func expandRanges(names []string) (nodes []string) {
	for _, name := range names {
		nodes = append(nodes, nodesInRange(name)...)
	}
	return nodes
}

// nodesInRange returns the nodes of a range, or the name itself if it is not a valid range.
func nodesInRange(name string) (nodes []string) {
	if letterRange().MatchString(name) && name[0] <= name[3] {
		for c := name[0]; c <= name[3]; c++ {
			nodes = append(nodes, string(c))
		}
		return nodes
	}
	m := numberedRange().FindStringSubmatch(name)
	if m == nil || (m[3] != "" && m[3] != m[1]) {
		return []string{name}
	}
	first, errFirst := strconv.Atoi(m[2])
	last, errLast := strconv.Atoi(m[4])
	if errFirst != nil || errLast != nil || last < first || oversizedRange(name) {
		return []string{name}
	}
	for i := range last - first + 1 {
		nodes = append(nodes, fmt.Sprintf("%s%0*d", m[1], len(m[2]), first+i))
	}
	return nodes
}

// oversizedRange reports whether a name is a range of more nodes than a role can have.
func oversizedRange(name string) bool {
	m := numberedRange().FindStringSubmatch(name)
	if m == nil || (m[3] != "" && m[3] != m[1]) {
		return false
	}
	first, _ := new(big.Int).SetString(m[2], 10) // the pattern admits only digits
	last, _ := new(big.Int).SetString(m[4], 10)
	return last.Sub(last, first).Cmp(big.NewInt(maxRoleNodes)) >= 0
}

// namesIn returns the words of a node name, if it has a separator.
func namesIn(name string) []string {
	words := slices.DeleteFunc(separators().Split(name, -1), func(w string) bool { return w == "" })
	if !separators().MatchString(name) {
		return nil
	}
	return words
}

// severalNodes returns a hint if a name looks like a list or a range of nodes, and otherwise "".
// list formats the list that was meant.
func severalNodes(name string, list func([]string) string) string {
	dashed := dashedRange().FindStringSubmatch(name)
	if (otherRange().MatchString(name) && name != warn.EveryNode) || (dashed != nil && dashed[1] == dashed[2]) {
		return fmt.Sprintf("write a range as `%s`: in ascending order, with at most %d nodes",
			list([]string{"c1..c5"}), maxRoleNodes)
	}
	switch words := namesIn(name); {
	case len(words) == 1:
		return fmt.Sprintf("without the stray separator, write `%s`", list(words))
	case len(words) > 1:
		return fmt.Sprintf("for %d nodes, write `%s`", len(words), list(words))
	}
	return ""
}

func declaredList(names []string) string {
	var quoted []string
	for _, n := range names {
		quoted = append(quoted, strconv.Quote(n))
	}
	return strings.Join(quoted, ", ")
}

func settingList(names []string) string { return strings.Join(names, ",") }

// checkNodeNames warns about each node of a role whose name looks like several.
func (ld *loading) checkNodeNames(r *ast.Role, all []string) {
	for _, node := range r.Nodes {
		at, declared := r.Written[node]
		list := declaredList
		if !declared {
			at, list = r.Span, settingList
		}
		hint := severalNodes(node, list)
		numbered := func(other string) bool { return other != node && isNumber(other) }
		if declared && len(r.Nodes) == 1 && isNumber(node) && !slices.ContainsFunc(all, numbered) {
			hint = "a role lists its nodes, not their number: write a range such as `\"c1..c5\"`"
		}
		if hint == "" {
			continue
		}
		ld.Warn(at, codeNodeName, fmt.Sprintf("%s is a single node of role %s", strconv.Quote(syntax.Brief(node)), r.Name), hint)
		if words := namesIn(node); declared && len(words) > 0 && !otherRange().MatchString(node) {
			ld.Fix("list the nodes separately", at.Replace(declaredList(words)))
		}
	}
}

// oddNodes is checkNodeNames for the listed nodes that have no role.
func (p *Program) oddNodes(s Setting) (list Diagnostics) {
	for _, node := range s.Nodes {
		hint := severalNodes(node, settingList)
		if hint == "" || s.Inferred || slices.ContainsFunc(p.roles, func(r Role) bool { return slices.Contains(r.Nodes, node) }) {
			continue
		}
		d := Warned(codeNodeName, "%s is a single node", strconv.Quote(syntax.Brief(node)))
		d.Hint = hint
		if slices.Contains(p.settings.Nodes, node) {
			d.Pos, d.Line = p.settings.Pos, p.Line(p.settings.Pos)
		}
		list = append(list, d)
	}
	return list
}

// unknownNames reports a directive whose links or sets of nodes name neither a node nor a role. It is a
// warning, because flags can add the node.
func (p *Program) unknownNames(s Setting) Diagnostics {
	if s.Nodes == nil {
		return nil
	}
	err := s.Spec.CheckNames(s.Nodes)
	if err == nil {
		return nil
	}
	return Diagnostics{p.warning(p.settings.Pos, "//", "no-node", err.Error(), "name a node or a role")}
}
