package dedalus

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/lower"
	"molly/dedalus/syntax"
	"molly/protocols"
)

// String returns the program as Dedalus text, one clause per line, in source order with includes
// expanded. It parses to the same program, except for positions and the names of variables.
func (p *Program) String() string {
	var b strings.Builder
	b.WriteString(p.settings.String())
	if p.language != latestLanguage {
		fmt.Fprintf(&b, "// molly: %s=%d\n", languageKey, p.language)
	}
	if p.order == nil {
		p.writeSources(&b)
		return b.String()
	}
	d := p.program
	if len(d.Stable) > 0 {
		var names []string
		for _, r := range d.Stable {
			names = append(names, d.Relations[r].Name)
		}
		b.WriteString("stable " + strings.Join(names, ", ") + ";\n")
	}
	for _, c := range p.order {
		switch c.Kind {
		case lower.RuleClause:
			b.WriteString(d.FormatRule(&d.Rules[c.Index]))
		case lower.LastingClause:
			b.WriteString(d.FormatLasting(d.Lasting[c.Index]) + ";")
		case lower.InputClause:
			b.WriteString(d.FormatInput(d.Inputs[c.Index]) + ";")
		case lower.RowClauses:
			for _, f := range d.Facts[c.Index:][:c.Count] {
				b.WriteString(d.FormatFact(f) + ";\n")
			}
			continue
		default:
			b.WriteString(d.FormatFact(d.Facts[c.Index]))
			if c.Count > 1 {
				fmt.Fprintf(&b, "..%d", d.Facts[c.Index].Time+c.Count-1)
			}
			b.WriteByte(';')
		}
		b.WriteByte('\n')
	}
	return b.String()
}

// writeSources writes the program's clauses as they appear in its source files, before desugaring.
func (p *Program) writeSources(b *strings.Builder) {
	for _, k := range p.constants {
		fmt.Fprintf(b, "const %s = %v;\n", k.Name, k.Value)
	}
	for _, r := range p.roles {
		var nodes []string
		for _, n := range r.Nodes {
			nodes = append(nodes, strconv.Quote(n))
		}
		fmt.Fprintf(b, "role %s = %s;\n", r.Name, strings.Join(nodes, ", "))
	}
	for _, s := range p.sources {
		renamed := p.namesakes(s)
		for c := range syntax.ScanClauses(s.Name, s.Text) {
			if n := c.Tree(); n.Include == nil && n.Const == nil && n.Role == nil && !p.isExtendedQueue(n) {
				b.WriteString(renameVariables(ast.OneLine(c), renamed) + "\n")
			}
		}
	}
}

// namesakes returns unused names for the variables of a bundled source that are named like a constant
// of another file. In a single text, that constant would replace them.
func (p *Program) namesakes(s Source) map[string]string {
	renamed := map[string]string{}
	for _, other := range p.sources {
		for name := range strings.FieldsSeq(other.confined) {
			if !s.bundled || other.Name == s.Name || protocols.Imports(s.Name, name) {
				continue
			}
			unused := name + "_"
			for slices.ContainsFunc(p.sources, func(s Source) bool { return strings.Contains(s.Text, unused) }) {
				unused += "_"
			}
			renamed[name] = unused
		}
	}
	return renamed
}

// renameVariables replaces variables in the text of one clause.
func renameVariables(line string, renamed map[string]string) string {
	if len(renamed) == 0 {
		return line
	}
	c := syntax.Parse("", line).Clauses[0]
	for i, role := range slices.Backward(c.Roles()) {
		if t := c.Tokens[i]; role == syntax.RoleVariable && renamed[t.Value] != "" {
			line = line[:t.Pos.Offset] + renamed[t.Value] + line[t.Pos.Offset+len(t.Value):]
		}
	}
	return line
}

// isExtendedQueue reports whether a clause declares a queue that a later declaration replaces.
func (p *Program) isExtendedQueue(n *syntax.Tree) bool {
	return n.Queue != nil && !slices.ContainsFunc(p.queues, func(q ast.Queue) bool {
		return q[0].Pos == ast.SpanOf(n.Queue[0].Name).Pos
	})
}

// String formats the settings as a directive line, or returns "" if none is set.
func (s Settings) String() string {
	if s.ofRoles {
		s.Nodes = nil
	}
	words := s.Words()
	if len(words) == 0 {
		return ""
	}
	return "// molly: " + strings.Join(words, " ") + "\n"
}
