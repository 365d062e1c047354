package lsp

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"molly"
	"molly/dedalus"
	"molly/dedalus/syntax"
	"molly/verify/expect"
)

// snapshot holds the open documents at one moment and caches their analyses. It is safe for
// concurrent use.
//
// Invariant: docs and overlay never change.
type snapshot struct {
	work    *workspace
	docs    map[string]*document // by path
	overlay map[string]string    // the content of docs, by path

	mu       sync.Mutex
	texts    map[string]*lines       // files that are not open
	syntaxes map[string]*syntax.File // by path
	outlines map[string]*outline
	indices  map[string]*index
	parts    map[string][]string // results of filesOf, by root
	programs map[string]*program
}

func newSnapshot(w *workspace, docs map[string]*document) *snapshot {
	n := &snapshot{
		work: w, docs: docs, overlay: map[string]string{}, texts: map[string]*lines{}, syntaxes: map[string]*syntax.File{}, outlines: map[string]*outline{}, indices: map[string]*index{},
		parts: map[string][]string{}, programs: map[string]*program{},
	}
	for path, d := range docs {
		n.overlay[path] = d.text.content
	}
	return n
}

// document returns an open document.
func (n *snapshot) document(uri string) (*document, error) {
	if d := n.docs[pathOf(uri)]; d != nil {
		return d, nil
	}
	return nil, &unopenedError{uri}
}

// uri returns a file's URI, as the client sent it if the file is open.
func (n *snapshot) uri(path string) string {
	if d := n.docs[path]; d != nil {
		return d.uri
	}
	return uriOf(path)
}

// text returns a file's content, from the editor if it is open and otherwise from disk. It returns
// nil if the file cannot be read.
func (n *snapshot) text(path string, enc Encoding) *lines {
	if d := n.docs[path]; d != nil {
		return d.text
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	t, known := n.texts[path]
	if !known {
		if f, err := n.work.read(path); err == nil {
			t = newLines(f.text, enc)
		}
		n.texts[path] = t
	}
	return t
}

// outline returns a file's outline, or nil if it cannot be read.
func (n *snapshot) outline(path string) *outline {
	return cached(n, n.outlines, path, func() *outline {
		if n.docs[path] != nil {
			return newOutline(n.syntax(path))
		}
		if f, err := n.work.read(path); err == nil {
			return f.outline
		}
		return nil
	})
}

// cached returns cache[key], computing it if it is missing. It does not hold
// n.mu during compute, which may therefore use other caches and run twice.
func cached[V any](n *snapshot, cache map[string]V, key string, compute func() V) V {
	n.mu.Lock()
	v, known := cache[key]
	n.mu.Unlock()
	if !known {
		v = compute()
		n.mu.Lock()
		cache[key] = v
		n.mu.Unlock()
	}
	return v
}

// syntax returns the tokens and clauses of a file, or nil if it cannot be read. Their positions use
// path as the file name.
func (n *snapshot) syntax(path string) *syntax.File {
	n.mu.Lock()
	defer n.mu.Unlock()
	f, known := n.syntaxes[path]
	if known {
		return f
	}
	if d := n.docs[path]; d != nil {
		body, _ := d.text.body()
		f = n.work.parse(path, body)
	} else if saved, err := n.work.read(path); err == nil {
		f = saved.syntax
	}
	n.syntaxes[path] = f
	return f
}

// filesOf returns root followed by the files that it includes, directly or indirectly.
func (n *snapshot) filesOf(root string) []string {
	return cached(n, n.parts, root, func() []string {
		list := []string{root}
		for i := 0; i < len(list); i++ {
			o := n.outline(list[i])
			if o == nil {
				continue
			}
			for _, name := range o.includes {
				if path := n.resolveInclude(name, list[i], root); path != "" {
					list = appendMissing(list, path)
				}
			}
		}
		return list
	})
}

// resolveInclude returns the path of the file that from includes as name, or "".
// It searches like the loader.
func (n *snapshot) resolveInclude(name, from, root string) string {
	if isBundled(from) {
		return bundledPath(filepath.Join(filepath.Dir(from), name))
	}
	found, bundled := n.findFile(name, from, root), bundledPath(name)
	if found != "" || bundled == "" {
		return found
	}
	return cmp.Or(n.findFile(bundled, from, root), bundled)
}

// findFile looks for a file next to from and then next to root, and returns its path or "".
func (n *snapshot) findFile(name, from, root string) string {
	for _, dir := range []string{filepath.Dir(from), filepath.Dir(root)} {
		path := name
		if !filepath.IsAbs(name) {
			path = filepath.Join(dir, name)
		}
		path = realPath(path)
		if n.outline(path) != nil {
			return path
		}
	}
	return ""
}

// appendMissing appends the paths that list does not contain yet.
func appendMissing(list []string, paths ...string) []string {
	for _, path := range paths {
		if !slices.Contains(list, path) {
			list = append(list, path)
		}
	}
	return list
}

// programsOf returns the root files of the programs that a file belongs to. A file with a directive
// or an expectation is its own root. Otherwise the roots are the nearby programs that include it.
// If there are none, the file is its own root and alone is true: it may be a fragment of a program
// elsewhere.
func (n *snapshot) programsOf(path string) (roots []string, alone bool) {
	o := n.outline(path)
	if o == nil || o.program {
		return []string{path}, false
	}
	var includers []string
	for _, candidate := range n.nearby(path) {
		if candidate != path && slices.Contains(n.filesOf(candidate), path) {
			includers = append(includers, candidate)
		}
	}
	for _, c := range includers {
		included := func(other string) bool { return other != c && slices.Contains(n.filesOf(other), c) }
		if n.outline(c).program || !slices.ContainsFunc(includers, included) {
			roots = append(roots, c)
		}
	}
	if len(roots) == 0 {
		return []string{path}, true
	}
	return roots, false
}

// nearby returns the files that might include path: those in its workspace folder on disk, and the
// open documents in its directory.
func (n *snapshot) nearby(path string) []string {
	list := slices.Clone(n.work.nearby(path))
	for _, open := range sortedKeys(n.docs) {
		if filepath.Dir(open) == filepath.Dir(path) && !slices.Contains(list, open) {
			list = append(list, open)
		}
	}
	return list
}

// program is a loaded and checked program of the snapshot.
type program struct {
	once     sync.Once
	root     string
	loaded   *molly.Program // nil if the program has errors
	found    dedalus.Diagnostics
	expected []expect.Expectation
	linted   atomic.Pointer[dedalus.Diagnostics] // found plus the diagnostics that need evaluation; nil until computed

	written sync.Once
	text    string // cached result of canonical

	ran  sync.Once
	free *failureFree
}

// program returns the program whose root file is root, loading it on first use.
func (n *snapshot) program(ctx context.Context, root string) *program {
	n.mu.Lock()
	p := n.programs[root]
	if p == nil {
		p = &program{root: root}
		n.programs[root] = p
	}
	n.mu.Unlock()
	p.once.Do(func() { p.load(ctx, n) })
	return p
}

func (p *program) load(ctx context.Context, n *snapshot) {
	loaded, err := molly.Sources{Overlay: n.overlay, Syntax: n.work.parseForLoader}.Load(ctx, p.root)
	if err != nil {
		if wrong, ok := err.(*molly.LoadError); ok {
			p.found = wrong.Diagnostics
		}
		return
	}
	p.loaded, p.found = loaded, loaded.Findings()
	for _, s := range loaded.Sources() {
		if s.Named {
			list, wrong := expect.Parse(ctx, dedalus.CommentsOf(n.work.parse(s.Name, s.Text)), loaded.Program)
			p.expected = list
			p.found = append(p.found, wrong...)
		}
	}
}

// findings returns the program's diagnostics known so far.
func (p *program) findings() dedalus.Diagnostics {
	if more := p.linted.Load(); more != nil {
		return *more
	}
	return p.found
}

// wholeProgramCodes are the diagnostics about something that a program lacks. They are meaningless
// in a file that may be a fragment.
var wholeProgramCodes = strings.Fields("undefined unread never-defined unjudged good")
