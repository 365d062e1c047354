package lsp

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/syntax"
)

// relations offers the program's relations, with their columns. With builtins, for a premise, it
// also offers the roles and the built-in relations.
func (c *completer) relations(builtins bool) {
	seen := map[string]bool{}
	for _, r := range c.request.roles(c.d.path) {
		seen[r.Name] = true
	}
	for _, file := range c.request.programFiles(c.d.path) {
		x := c.request.index(file)
		for _, name := range x.order {
			uses := slices.DeleteFunc(slices.Clone(x.relations[name]), func(s symbol) bool {
				// Skip the clause being typed, and the declarations that may have no columns.
				return s.clause == c.clause || (s.role == syntax.RoleStable && !declaresColumns(s.clause))
			})
			if len(uses) > 0 && !seen[name] && c.request.builtin(file, name) == nil {
				seen[name] = true
				snippet := call(name, c.request.columns(uses[0]))
				c.add(0, name, snippet, completeFunction, c.request.signatureOf(uses[0]), outcomeDocs[name])
			}
		}
	}
	if !builtins {
		for _, name := range outcomes {
			if !seen[name] {
				c.add(1, name, name+"(", completeFunction, "invariant", outcomeDocs[name])
			}
		}
		return
	}
	c.roleNames(0, func(name string) string { return call(name, columnsOf(roleSignature(name))) })
	for _, b := range dedalus.Builtins() {
		if !seen[b.Name] || c.request.builtin(c.d.path, b.Name) != nil {
			c.add(1, b.Name, call(b.Name, columnsOf(b.Form)), completeFunction, b.Form, builtinDocs[b.Name])
		}
	}
}

// call returns a snippet for an atom with a capitalized variable as the placeholder for each column.
func call(name string, columns []string) string {
	placeholders := make([]string, len(columns))
	for i, column := range columns {
		placeholders[i] = fmt.Sprintf("${%d:%s}", i+1, strings.ToUpper(column[:1])+column[1:])
	}
	return name + "(" + strings.Join(placeholders, ", ") + ")"
}

// variables offers the variables of the current clause.
func (c *completer) variables(rank int) {
	if c.clause == nil {
		return
	}
	_, base := c.d.text.body()
	declared := c.request.declared(c.d.path)
	seen := map[string]bool{}
	for i, role := range c.clause.Roles() {
		t := c.clause.Tokens[i]
		if kindOf(role, t.Value, declared) == variable && !seen[t.Value] && t.Pos.Offset+base != c.from {
			seen[t.Value] = true
			c.add(rank, t.Value, t.Value, completeVariable, "", "")
		}
	}
}

func (c *completer) constants(rank int) {
	declared := c.request.declared(c.d.path)
	for _, name := range sortedKeys(declared) {
		if declared[name] == constant {
			c.add(rank, name, name, completeConstant, "constant", "")
		}
	}
}

// nodes offers the program's node names.
func (c *completer) nodes(quoted bool) {
	for _, name := range c.request.nodeNames(c.d.path, c.clause) {
		if quoted {
			name = strconv.Quote(name)
		}
		c.add(2, name, strings.ReplaceAll(name, "$", `\$`), completeValue, "node", "")
	}
}

// nodeNames returns the node names found in roles, in directives and in the first column of facts
// other than skip.
func (n *snapshot) nodeNames(path string, skip *syntax.Clause) (names []string) {
	seen := map[string]bool{"": true}
	add := func(name string) {
		if !seen[name] {
			seen[name] = true
			names = append(names, name)
		}
	}
	roles := n.roles(path)
	for _, r := range roles {
		for _, node := range r.Nodes {
			add(node)
		}
	}
	for _, r := range roles {
		seen[r.Name] = true // a node list can name roles
	}
	for _, file := range n.programFiles(path) {
		f := n.syntax(file)
		if f == nil {
			continue
		}
		for _, t := range f.Comments() {
			body, ok := strings.CutPrefix(t.Value, "//")
			for word := range strings.FieldsSeq(body) {
				key, list, _ := strings.Cut(word, "=")
				if key == roleKey {
					_, list, _ = strings.Cut(list, "=")
				}
				if ok && isDirective(body) && (key == "nodes" || key == roleKey) {
					for name := range strings.SplitSeq(list, ",") {
						add(name)
					}
				}
			}
		}
		for _, clause := range f.Clauses {
			if t := clause.Tokens; len(t) > 2 && clause != skip && t[1].Value == "(" && t[2].Type == syntax.String {
				if name, err := strconv.Unquote(t[2].Value); err == nil {
					add(name)
				}
			}
		}
	}
	return names
}

// files offers the files that can be included, by relative path.
func (c *completer) files(typed string) {
	dir := filepath.Dir(c.d.path)
	for _, file := range c.request.folders.nearby(c.d.path) {
		if rel, err := filepath.Rel(dir, file); err == nil && file != c.d.path {
			rel = filepath.ToSlash(rel)
			if strings.HasPrefix(rel, typed) {
				c.add(0, rel, rel, completeFile, "", "")
			}
		}
	}
}

// columnsOf returns the columns of a signature such as "p(A, B)".
func columnsOf(signature string) []string {
	_, columns, _ := strings.Cut(strings.TrimSuffix(signature, ")"), "(")
	return strings.Split(columns, ", ")
}
