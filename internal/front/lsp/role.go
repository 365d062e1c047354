package lsp

import (
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/syntax"
	"molly/failure"
	"molly/internal/base/lazy"
	"molly/internal/base/numeral"
)

// nodeListKeys are the keys of directives and expectations that accept role names for nodes.
var nodeListKeys = []string{"nodes", "crashable", "pausable", "lossy"}

// roleKey is the key that resizes a role: role=writer=w1,w2.
const roleKey = "role"

var listItem = lazy.Regexp(`"(?:\\.|[^"\\])*"|[^\s,]+`)

// settingNames returns the names in a directive or an expectation that refer to a role if the
// program declares it.
func settingNames(f *syntax.File, comment syntax.Token) (names []syntax.Token) {
	rest, ok := settingsOf(comment.Value)
	for ok {
		rest = strings.TrimLeft(rest, " \t")
		n := dedalus.SettingLength(rest)
		if n == 0 {
			break
		}
		key, value, _ := strings.Cut(rest[:n], "=")
		start := comment.Pos.Offset + len(comment.Value) - len(rest) + len(key) + len("=")
		rest = rest[n:]
		if key == roleKey {
			value, _, _ = strings.Cut(value, "=")
		} else if !slices.Contains(nodeListKeys, key) {
			continue
		}
		for _, at := range listItem().FindAllStringIndex(strings.ReplaceAll(value, "->", ",,"), -1) {
			item := value[at[0]:at[1]]
			name := strings.Trim(item, `"`)
			position := f.Position(start + at[0] + strings.Index(item, name))
			names = append(names, syntax.Token{Type: syntax.Ident, Value: name, Pos: position})
		}
	}
	return names
}

// settingsOf returns the text after "// molly:" or "// expect:", if a comment begins with either.
func settingsOf(comment string) (string, bool) {
	body, isLine := strings.CutPrefix(comment, "//")
	keyword, rest, found := strings.Cut(strings.TrimLeft(body, " \t"), ":")
	return rest, isLine && found && (keyword == "molly" || keyword == "expect")
}

// settingSymbolAt returns the role that a directive or an expectation names at a file offset.
func (n *snapshot) settingSymbolAt(path string, offset int) (symbol, bool) {
	for _, s := range n.index(path).settings {
		if from := s.token.Pos.Offset; from <= offset && offset <= from+len(s.name) {
			return s, n.declared(path)[s.name] == nodeRole
		}
	}
	return symbol{}, false
}

// roles returns the role declarations of the programs that a file belongs to, in source order.
func (n *snapshot) roles(path string) (list []dedalus.Role) {
	for _, c := range n.namingClauses(path) {
		if c.Declares() != syntax.RoleNodeSet {
			continue
		}
		r := dedalus.Role{Name: c.Tokens[1].Value}
		for _, t := range c.Tokens[2:] {
			if t.Type == syntax.Ident { // the semicolon is missing
				break
			}
			if node, err := strconv.Unquote(t.Value); err == nil {
				r.Nodes = append(r.Nodes, node)
			}
		}
		list = append(list, r)
	}
	return list
}

// roleSignature returns the form of a premise that tests a role.
func roleSignature(name string) string { return name + "(Node)" }

// explainRole shows a role's declaration, its nodes and its uses.
func (q *request) explainRole(s symbol) string {
	var b strings.Builder
	var used []string
	for _, o := range q.allOccurrences(s) {
		if o.defines() {
			b.WriteString(codeBlock(oneLine(o.clause.Tokens) + ";"))
		} else {
			used = append(used, q.link(o))
		}
	}
	if q.declared(s.file)[s.name] != nodeRole {
		return ""
	}
	if p := q.validProgram(s.file); p != nil {
		nodes := p.loaded.Nodes([]string{s.name})
		b.WriteString("In " + shortName(p.root) + " the role has " + numeral.Count(len(nodes), "node") +
			": `" + failure.QuoteNodes(nodes) + "`.\n\n")
	}
	b.WriteString("`" + s.name + "(N)` tests or enumerates its nodes, at any node.\n\n")
	b.WriteString(linkList("Used", used))
	return b.String()
}

// checkRoleName returns an error if a role cannot take a name because a node has it.
func (q *request) checkRoleName(s symbol, name string) error {
	for _, file := range q.scopeFiles(s.file, s.name) {
		sole := slices.ContainsFunc(q.roles(file), func(r dedalus.Role) bool {
			return r.Name == s.name && slices.Equal(r.Nodes, []string{name})
		})
		if !sole && slices.Contains(q.nodeNames(file, nil), name) {
			return invalid("%s is a node of the program", name)
		}
	}
	return nil
}

// roleNames offers the program's roles. insert returns the text to insert for a name.
func (c *completer) roleNames(rank int, insert func(name string) string) {
	for _, r := range c.request.roles(c.d.path) {
		c.add(rank, r.Name, insert(r.Name), completeEnum, "role "+r.String(), "")
	}
}

func bare(name string) string { return name }
