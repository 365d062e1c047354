package lsp

import (
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/protocols"
)

// A bundled file takes part in completion and hovers, but an editor can open only a copy of it.

// isBundled reports whether a path is that of a bundled file. All other paths are absolute.
func isBundled(file string) bool { return bundledPath(file) != "" }

// bundledPath returns the path of the bundled file with a name, or "".
func bundledPath(name string) string {
	file := strings.TrimSuffix(path.Clean(filepath.ToSlash(name)), ".ded") + ".ded"
	if _, err := fs.Stat(protocols.Library(), file); err != nil {
		return ""
	}
	return file
}

func (s symbol) isBundled() bool { return isBundled(s.file) }

// seesConstant reports whether a constant of its program is visible in a file. In a bundled file, the
// name is otherwise that of a variable.
func seesConstant(file string, f *syntax.File, name string) bool {
	declares := func(c *syntax.Clause) bool {
		return c.Declares() == syntax.RoleConstant && c.Tokens[1].Value == name
	}
	return !isBundled(file) || protocols.Imports(bundledPath(file), name) || slices.ContainsFunc(f.Clauses, declares)
}

// outsideBundled moves a diagnostic from a bundled file to the root file of its program, and
// removes the fixes that would edit a bundled file.
func (n *snapshot) outsideBundled(d dedalus.Diagnostic, root string) dedalus.Diagnostic {
	d.Fixes = slices.DeleteFunc(slices.Clone(d.Fixes), func(f dedalus.Fix) bool {
		return slices.ContainsFunc(f.Edits, func(e dedalus.Edit) bool { return isBundled(e.Pos.File) })
	})
	if isBundled(d.Pos.File) {
		d.Message = d.Pos.String() + ": " + d.Message
		d.Pos = n.includeOf(d.Pos.File, root)
		d.Width = len("include")
	}
	return d
}

// includeOf returns the position of the clause through which root includes a file.
func (n *snapshot) includeOf(file, root string) datalog.Position {
	f := n.syntax(root)
	if f == nil {
		return datalog.Position{}
	}
	for _, c := range f.Clauses {
		tree := c.Tree()
		if tree == nil || tree.Include == nil {
			continue
		}
		name, _ := strconv.Unquote(tree.Include.Value) // an invalid name resolves to no file
		if slices.Contains(n.filesOf(n.resolveInclude(name, root, root)), file) {
			at := c.Tokens[0].Pos
			return datalog.Position{File: root, Line: at.Line, Column: at.Column}
		}
	}
	return datalog.Position{}
}
