package dedalus

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/datalog"
)

// Misplaced warns about inputs that are located at none of the nodes. Facts often use such a
// location for global data, so it reports them only if it differs from a node in case alone.
func (p *Program) Misplaced(nodes []string) Diagnostics { return p.Unignored(p.misplaced(nodes)) }

func (p *Program) misplaced(nodes []string) (list Diagnostics) {
	if len(nodes) == 0 {
		return nil
	}
	seen, byLowerCase := map[string]bool{}, map[string]string{}
	for _, n := range slices.Backward(nodes) {
		seen[n], byLowerCase[strings.ToLower(n)] = true, n
	}
	check := func(kind string, id datalog.RelID, location datalog.Value, at datalog.Position) {
		if location.Type() != datalog.Text || seen[location.Text()] {
			return
		}
		seen[location.Text()] = true
		meant, similar := byLowerCase[strings.ToLower(location.Text())]
		if !similar && kind == "fact" {
			return
		}
		hint := "the first column is the location; the nodes are " + strings.Join(nodes, ", ")
		if similar {
			hint = fmt.Sprintf("did you mean %q?", meant)
		}
		name := p.program.Relations[id].Name
		list = append(list, Diagnostic{
			Severity: Warning, Pos: at, Code: "no-node", Line: p.Line(at), Width: utf8.RuneCountInString(name),
			Message: fmt.Sprintf("the %s %s is located at %v, which is not a node", kind, name, location), Hint: hint,
		})
	}
	for _, in := range p.program.Inputs {
		if p.program.Relations[in.Relation].For == "" {
			check("input", in.Relation, in.Args[0], in.Pos)
		}
	}
	for _, facts := range [][]datalog.Fact{p.program.Facts, p.program.Lasting} {
		for _, f := range facts {
			check("fact", f.Relation, f.Args[0], f.Pos)
		}
	}
	return list
}
