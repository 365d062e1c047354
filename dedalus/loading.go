package dedalus

import (
	"context"
	"io"
	"io/fs"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/build"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// Loader configures where a program's sources come from. The zero Loader reads only from disk.
type Loader struct {
	// IncludeDirs are searched for included files, after the directories of the including file and
	// of the root files.
	IncludeDirs []string
	// Stdin is read for the file name "-".
	Stdin io.Reader
	// Context, if set, cancels loading. The result is then a nil program and an error diagnostic.
	Context context.Context
	// Constants overrides the values of const clauses, by name. A string may be in double quotes.
	Constants map[string]string
	// Roles overrides the nodes of role clauses, by name.
	Roles map[string][]string
	// Accepted has the codes of the doubts that do not withhold a pass; see [ParseDoubts].
	Accepted []string
	// Overlay replaces the contents of files, such as with an editor's unsaved buffers. The keys
	// are absolute paths with symbolic links resolved. The files need not exist.
	Overlay map[string]string
	// Open, if set, is called instead of [os.Open] for every file and directory on disk, for example
	// to confine the loader to some directories.
	Open func(name string) (fs.File, error)
	// Syntax, if set, is called instead of [syntax.Parse], for example to cache its results. If it
	// returns nil, the loader parses the text itself.
	Syntax func(name, text string) *syntax.File
	// Substitute, if set, returns the text to read instead of a source, or "" to keep the source.
	Substitute func(Source) string
	// Library holds the bundled programs, or is nil. A name that is not on disk is looked up in it,
	// with and without the suffix .ded.
	Library fs.FS
}

// loading is the state of loading one program.
type loading struct {
	*unit.Unit
	sources []Source
	loader  Loader
	closed  bool            // only bundled files can be included
	roots   []directory     // directories of the root files
	seen    map[string]bool // the files that were read, by key
	gather  directives      // the settings from directives
	rows    rowReader
	ignore  []Ignore // the comments that suppress warnings, from all files

	includers []includer          // the chain of files whose include clauses are being read
	included  []includedDirective // the directives of included files

	uses     map[string]ConstantUse // by constant
	timeouts []timeout
	compared map[datalog.Position][]string // see [datalog.Program.ComparedConstants]

	reloaded []Source // if set, these sources are read instead of files
}

func newLoading(l Loader) *loading {
	r := report.New()
	r.Ctx = l.Context
	u := &unit.Unit{Reporter: r, Build: build.Builder{Reporter: r}, Bundled: map[string]bool{}, Included: map[string]bool{}}
	rows := rowReader{shapes: map[string]*int{}, heads: map[ast.RowHead]*ast.RowHead{}}
	return &loading{Unit: u, loader: l, rows: rows, seen: map[string]bool{}}
}

// once reports whether this is the first time that a file key is seen.
func (ld *loading) once(key string) bool {
	if ld.seen[key] {
		return false
	}
	ld.seen[key] = true
	return true
}
