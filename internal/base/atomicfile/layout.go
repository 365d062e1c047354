package atomicfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A Layout is a kind of output directory.
type Layout struct {
	Index string // the file that identifies the directory
	Kind  *Kind  // of the index
	// Others matches the slash-separated paths of the other entries. Those of subdirectories end
	// with a slash. It is nil if there are none.
	Others func() *regexp.Regexp
}

// Check returns an error unless the path can be written and is free, an empty directory, or earlier output.
func (l *Layout) Check(path string) error {
	path, err := realFolder(path)
	if err != nil {
		return err
	}
	names, err := l.earlier(path)
	if err != nil {
		return err
	}
	changed := []string{filepath.Dir(path)}
	if isDirectory(path) {
		changed = []string{path}
	}
	for _, name := range names {
		if sub := filepath.Join(path, name); isDirectory(sub) {
			changed = append(changed, sub)
		}
	}
	for _, dir := range changed {
		if err := acceptsFiles(dir); err != nil {
			return &Refused{path, err.Error()}
		}
	}
	return nil
}

// earlier returns the entries of a directory that new output replaces, with the index first. It
// returns a *Refused if the directory has a file of the user.
func (l *Layout) earlier(dir string) ([]string, error) {
	switch info, err := os.Stat(dir); {
	case err == nil && !info.IsDir():
		return nil, &Refused{dir, "not a directory"}
	case errors.Is(err, fs.ErrNotExist), err != nil && !isDirectory(filepath.Dir(dir)):
		return nil, nil
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	entries = slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return isBystander(e.Name()) })
	foreign, err := l.firstForeign(dir, "", entries)
	if err != nil {
		return nil, err
	}
	names := l.indexFirst(entries)
	if foreign == "" && len(names) > 0 && !l.hasIndex(dir) {
		foreign = names[0]
	}
	if foreign != "" {
		return nil, &Refused{dir, "the directory contains other files, such as " + foreign +
			": use a new directory or one with an earlier report"}
	}
	return names, nil
}

// firstForeign returns the path of the first entry, at any depth, that the layout lacks, or "".
// The entries are those of the subdirectory prefix.
func (l *Layout) firstForeign(dir, prefix string, entries []fs.DirEntry) (string, error) {
	for _, e := range entries {
		name := prefix + e.Name()
		switch {
		case isTemporary(e.Name()), e.Type().IsRegular() && l.has(name):
			continue
		case !e.IsDir() || !l.has(name+"/"):
			return name, nil
		}
		inner, err := os.ReadDir(filepath.Join(dir, name))
		if err != nil {
			return "", err
		}
		if foreign, err := l.firstForeign(dir, name+"/", inner); foreign != "" || err != nil {
			return foreign, err
		}
	}
	return "", nil
}

func (l *Layout) has(name string) bool {
	return name == l.Index || (l.Others != nil && l.Others().MatchString(name))
}

func (l *Layout) hasIndex(dir string) bool {
	index, err := os.Open(filepath.Join(dir, l.Index))
	if err != nil {
		return false
	}
	defer index.Close()
	return l.Kind.Owns(index)
}

// indexFirst returns the names of entries, beginning with the index.
func (l *Layout) indexFirst(entries []fs.DirEntry) (names []string) {
	for _, e := range entries {
		if e.Name() == l.Index {
			names = slices.Insert(names, 0, e.Name())
		} else {
			names = append(names, e.Name())
		}
	}
	return names
}

// systemNames are the entries that file managers and file systems add to a directory.
var systemNames = []string{".DS_Store", ".directory", "Thumbs.db", "desktop.ini", "lost+found"}

// isBystander reports whether an entry of an output directory neither blocks new output nor is
// replaced by it. macOS stores attributes in ._NAME, and NFS renames an open file that is removed to .nfsID.
func isBystander(name string) bool {
	return slices.Contains(systemNames, name) || isTemporary(name) ||
		strings.HasPrefix(name, "._") || strings.HasPrefix(name, ".nfs")
}

func isDirectory(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
