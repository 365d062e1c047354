package lsp

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"molly/dedalus/syntax"
	"molly/internal/base/textfile"
	"molly/protocols"
)

// maxFiles limits the .ded files listed per folder. Files later in lexical order are ignored.
const maxFiles = 5000

// workspace tracks the session's folders and caches their files. It is safe for concurrent use.
type workspace struct {
	mu      sync.Mutex
	folders []string
	listed  map[string][]string   // cached results of list
	files   map[string]*savedFile // by path
	parsed  map[string]parsed     // the latest parse of each file name
}

// savedFile is a file on disk as of the last read.
type savedFile struct {
	modified time.Time
	size     int64
	text     string
	syntax   *syntax.File
	outline  *outline
}

// open adds the initial folders.
func (w *workspace) open(uris []string) {
	for _, uri := range uris {
		if uri != "" {
			w.add(uri)
		}
	}
}

func (w *workspace) add(uri string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if path := pathOf(uri); !slices.Contains(w.folders, path) {
		w.folders = append(w.folders, path)
	}
}

func (w *workspace) remove(uri string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	path := pathOf(uri)
	w.folders = slices.DeleteFunc(w.folders, func(f string) bool { return f == path })
}

// forget invalidates the cached folder listings.
func (w *workspace) forget() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.listed = nil
}

// nearby lists the .ded files that might include path: those in its workspace folder or, outside
// the workspace, in its directory.
func (w *workspace) nearby(path string) []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, f := range w.folders {
		if rel, err := filepath.Rel(f, path); err == nil && filepath.IsLocal(rel) {
			return w.list(f, true)
		}
	}
	return w.list(filepath.Dir(path), false)
}

// all lists the .ded files of all folders of the workspace.
func (w *workspace) all() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	var list []string
	for _, f := range w.folders {
		list = append(list, w.list(f, true)...)
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// list lists the .ded files in a folder, optionally recursively, skipping hidden files and
// node_modules.
func (w *workspace) list(folder string, recursive bool) []string {
	key := folder
	if !recursive {
		key += string(filepath.Separator) // a separate cache key for the flat listing
	}
	if list, ok := w.listed[key]; ok {
		return list
	}
	list := []string{}
	_ = filepath.WalkDir(folder, func(p string, d fs.DirEntry, err error) error { // unreadable entries are skipped
		hidden := err == nil && p != folder && (strings.HasPrefix(d.Name(), ".") || d.Name() == "node_modules")
		switch {
		case err != nil && d == nil, len(list) >= maxFiles:
			return filepath.SkipAll
		case err != nil:
			return nil
		case d.IsDir() && (hidden || (p != folder && !recursive)):
			return filepath.SkipDir
		case !d.IsDir() && !hidden && filepath.Ext(p) == ".ded":
			list = append(list, p)
		}
		return nil
	})
	if w.listed == nil {
		w.listed = map[string][]string{}
	}
	w.listed[key] = list
	return list
}

// read returns a bundled file or a file from disk. It uses the cache if the size and modification
// time are unchanged.
func (w *workspace) read(path string) (*savedFile, error) {
	if text, bundled := protocols.Text(path); bundled {
		cut := w.parse(path, text)
		return &savedFile{text: text, syntax: cut, outline: newOutline(cut)}, nil
	}
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	w.mu.Lock()
	known := w.files[path]
	w.mu.Unlock()
	if known != nil && known.modified.Equal(info.ModTime()) && known.size == info.Size() {
		return known, nil
	}
	content, err := textfile.ReadFile(path, textfile.MaxSize)
	if err != nil {
		return nil, err
	}
	body, _ := newLines(string(content), UTF8).body()
	cut := w.parse(path, body)
	f := &savedFile{info.ModTime(), info.Size(), string(content), cut, newOutline(cut)}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.files == nil {
		w.files = map[string]*savedFile{}
	}
	w.files[path] = f
	return f, nil
}

// parsed is the latest parse of a file.
type parsed struct {
	*syntax.File
	reparses int // incremental parses since the last full one
}

// maxReparses limits consecutive incremental parses, because reused tokens keep old versions of the
// text in memory.
const maxReparses = 100

// maxIndexed is the size of the largest file whose tokens are kept, at up to 300 bytes each.
// Larger files get diagnostics, but no navigation, formatting or code lenses.
const maxIndexed = 2 << 20

// parseForLoader is parse, except that it leaves large files to the loader, which streams them.
func (w *workspace) parseForLoader(name, text string) *syntax.File {
	if len(text) > maxIndexed {
		return nil
	}
	return w.parse(name, text)
}

// parse is like syntax.Parse, but reparses incrementally from the last text with the same name.
func (w *workspace) parse(name, text string) *syntax.File {
	if len(text) > maxIndexed {
		return syntax.Parse(name, "")
	}
	key := name
	if strings.Contains(text, "\r") {
		key += "\r" // the loader parses the same file with LF line endings
	}
	w.mu.Lock()
	old, known := w.parsed[key]
	w.mu.Unlock()
	next := parsed{}
	switch {
	case known && old.Text == text:
		return old.File
	case known && old.reparses < maxReparses:
		next = parsed{old.Reparse(text), old.reparses + 1}
	default:
		next.File = syntax.Parse(name, text)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.parsed == nil {
		w.parsed = map[string]parsed{}
	}
	w.parsed[key] = next
	return next.File
}
