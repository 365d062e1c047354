package dedalus

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"path/filepath"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/form/schema"
	"molly/dedalus/syntax"
)

// standardInput is the name of standard input in positions.
const standardInput = "<stdin>"

// Load reads and checks a program of one or more files. It returns all errors and warnings, and a
// nil program if there is an error.
func (l Loader) Load(files ...string) (*Program, Diagnostics) {
	ld := newLoading(l)
	return ld.load(files, ld.open)
}

// LoadShipped is like Load but reads only from l.Library, ignoring the disk.
func (l Loader) LoadShipped(files ...string) (*Program, Diagnostics) {
	ld := newLoading(l)
	return ld.load(files, ld.openBundled)
}

// load opens all root files before it reads any, because includes are looked up beside each root.
func (ld *loading) load(files []string, open func(name string) *source) (*Program, Diagnostics) {
	var roots []*source
	for _, name := range files {
		if s := open(name); s != nil {
			roots = append(roots, s)
			ld.roots = append(ld.roots, s.dir)
		}
	}
	for _, s := range roots {
		ld.read(s)
	}
	if len(files) == 0 {
		ld.Fail(ast.Span{}, "file", "no file is given", "")
	}
	return ld.finish()
}

// ParseString parses and checks source text, which cannot include files.
func ParseString(name, src string) (*Program, Diagnostics) {
	return Loader{}.ParseString(name, src)
}

// ParseString is like the function [ParseString], but uses the loader's context, constants and
// library, whose files the text can include.
func (l Loader) ParseString(name, src string) (*Program, Diagnostics) {
	ld := newLoading(l)
	ld.closed = true
	ld.read(newSource(Source{Name: name, Named: true, Text: src}, directory{}))
	return ld.finish()
}

// open reads a root file. It returns nil for a duplicate or on error.
func (ld *loading) open(name string) *source {
	if name == "-" {
		return ld.openStdin()
	}
	f := fileRef{path: name}
	text, err := ld.loader.text(f)
	if err != nil && (absent(err) || errors.Is(err, errIsDirectory)) {
		if lib, t, ok := ld.bundled(name); ok {
			f, text, err = lib, t, nil
		}
	}
	if err != nil {
		return ld.unreadable(name, reason(err), ld.fileHint(name, err))
	}
	return ld.root(f, text)
}

// root returns the source of a root file, or nil if the file has been read before.
func (ld *loading) root(f fileRef, text string) *source {
	if !ld.once(f.key()) {
		return nil
	}
	return newSource(f.source(text, true), f.dir())
}

// unreadable reports a root file that cannot be read, and returns nil.
func (ld *loading) unreadable(name, message, hint string) *source {
	ld.Broken = true
	ld.Fail(ast.Span{Pos: datalog.Position{File: name}}, "file", message, hint)
	return nil
}

// openBundled reads a root file from the library. It returns nil for a duplicate or on error.
func (ld *loading) openBundled(name string) *source {
	f, text, ok := ld.bundled(name)
	if !ok {
		return ld.unreadable(name, reason(fs.ErrNotExist), ld.fileHint(name, fs.ErrNotExist))
	}
	return ld.root(f, text)
}

// bundled finds a file in the library.
func (ld *loading) bundled(name string) (f fileRef, text string, ok bool) {
	if ld.loader.Library == nil {
		return f, "", false
	}
	for _, candidate := range []string{name, name + ".ded"} {
		f := fileRef{path: filepath.ToSlash(filepath.Clean(candidate)), library: ld.loader.Library}
		if text, err := ld.loader.read(f); err == nil {
			return f, text, true
		}
	}
	return f, "", false
}

func (ld *loading) openStdin() *source {
	if !ld.once("-") {
		return nil
	}
	if ld.loader.Stdin == nil {
		return ld.unreadable(standardInput, "there is no standard input", "")
	}
	text, err := readAll(ld.loader.Stdin)
	if err != nil {
		return ld.unreadable(standardInput, reason(err), "")
	}
	return newSource(Source{Name: standardInput, Named: true, Text: text}, directory{dir: "."})
}

// read adds the clauses of a source, expanding includes in place.
func (ld *loading) read(s *source) {
	if ld.loader.Substitute != nil {
		if text := ld.loader.Substitute(s.Source); text != "" {
			s.Text = text
			s = newSource(s.Source, s.dir)
		}
	}
	ld.Add(s.lines)
	ld.sources = append(ld.sources, s.Source)
	ld.Bundled[s.Name], ld.Included[s.Name] = s.bundled, !s.Named
	if !s.checkEncoding(ld.Reporter) {
		ld.Broken = true
		return
	}
	comments, clauses := ld.parse(s)
	checkStrayComments(ld.Reporter, s, comments)
	own := ld.readDirectives(s, comments)
	ld.ignore = append(ld.ignore, readIgnores(ld.Reporter, s, comments)...)
	for c := range clauses {
		if ld.Canceled() || tooManyErrors(ld.Reporter, c) {
			ld.Broken = true
			return
		}
		if ld.addRow(c) {
			continue
		}
		n := c.Tree()
		switch {
		case n == nil:
			ld.Broken = true
			unparsed(ld.Reporter, c.Problem())
			schema.NoteUnparsedSchemas(ld.Unit, c)
		case n.Include != nil:
			ld.includers = append(ld.includers, includer{ast.SpanOf(*n.Include), own})
			ld.include(s, n)
			ld.includers = ld.includers[:len(ld.includers)-1]
		case n.Head == nil:
			ld.readForm(n)
		default:
			heads := ld.Build.Heads(n)
			for _, built := range heads {
				built.Last = ast.SpanOf(c.Tokens[len(c.Tokens)-1])
			}
			ld.Clauses = append(ld.Clauses, heads...)
			ld.Broken = ld.Broken || heads == nil
		}
	}
}

// parse streams the clauses of a source, unless the loader has them cached.
func (ld *loading) parse(s *source) (comments []syntax.Token, clauses iter.Seq[*syntax.Clause]) {
	if ld.loader.Syntax != nil {
		if file := ld.loader.Syntax(s.Name, s.Text); file != nil {
			return file.Comments(), slices.Values(file.Clauses)
		}
	}
	return syntax.ScanComments(s.Name, s.Text), syntax.ScanClauses(s.Name, s.Text)
}

// include reads the file that an include clause names.
func (ld *loading) include(from *source, n *syntax.Tree) {
	clause := inclusion{file: from.Name, name: n.Include.Value}
	if ld.reloaded != nil {
		if next := len(ld.sources); next < len(ld.reloaded) && ld.reloaded[next].includedBy == clause {
			ld.rereadNext()
		}
		return
	}
	at := ast.SpanOf(*n.Include)
	ld.Build.Broken = false
	name := ld.Build.Text(*n.Include)
	if ld.Build.Broken {
		ld.Broken = true
		return
	}
	f, text, problem := ld.lookUp(from, name)
	if problem != "" {
		ld.Broken = true
		// A name such as "util.ded" is meant as the user's own file.
		hint := ld.libraryHint(name, strings.Contains(name, "/") || filepath.Ext(name) == "")
		if hint == "" && ld.closed {
			hint = "a program passed as a string cannot include files"
		}
		ld.Fail(at, "include", problem, hint)
		return
	}
	if ld.once(f.key()) {
		included := f.source(text, false)
		included.includedBy = clause
		ld.read(newSource(included, f.dir()))
	}
}

func reason(err error) string { return fmt.Sprintf("cannot be read: %s", describeFileError(err)) }

// canceledLoad returns the diagnostic for a canceled load.
func canceledLoad(ctx context.Context) Diagnostics {
	return Diagnostics{{Severity: Error, Code: "given-up", Width: 1, Message: "the program was not read completely: " + context.Cause(ctx).Error()}}
}

// finish compiles the clauses that were read.
func (ld *loading) finish() (*Program, Diagnostics) {
	d, order := ld.compile()
	if ld.Ended {
		return nil, canceledLoad(ld.Ctx)
	}
	found := diagnosticsOf(ld.Sorted())
	if d == nil {
		return nil, withoutIgnored(ld.ignore, found)
	}
	p := &Program{
		program: d, loaded: d, order: order, inputs: d.Choices(), settled: new(settledChoices),
		settings: ld.gather.settings, included: ld.included, language: ld.Language, meaning: ld.Defaults,
		sources: ld.sources, byName: ld.FileNamed, roles: values(ld.Roles), replacedNodes: ld.ReplacedNodes,
		warnings: found, ignores: ld.ignore,
		times: ld.Times, overwrites: ld.Overwrites, offNodes: ld.OffNodes, queues: ld.Queues, timeouts: ld.timeouts,
	}
	d.Roles, d.AcceptedDoubts = map[string]string{}, ld.acceptedDoubts()
	for _, r := range slices.Backward(p.roles) {
		for _, node := range r.Nodes {
			d.Roles[node] = r.Name
		}
	}
	for _, k := range ld.Consts {
		p.constants = append(p.constants, Constant{k.Name, k.Value, k.Given, ld.uses[k.Name]})
	}
	for i := range p.sources {
		p.sources[i].confined = ld.confinedConstants(p.sources[i].Name)
	}
	p.checked().MarkDeadRules()
	return p, withoutIgnored(ld.ignore, found)
}
