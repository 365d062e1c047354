package dedalus

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// lookUp finds an included file, or else the bundled spec of that name. On failure it returns an
// error message.
func (ld *loading) lookUp(from *source, name string) (f fileRef, text, problem string) {
	bundled, bundledText, isBundled := ld.bundled(name)
	if !isBundled {
		return ld.search(from, name)
	}
	// An edited copy must hide the bundled spec, even if the name lacks the suffix.
	for _, candidate := range []string{name, bundled.path} {
		for _, f := range ld.candidates(from, candidate) {
			if _, err := ld.loader.text(f); !absent(err) && !errors.Is(err, errIsDirectory) {
				return ld.search(from, candidate)
			}
		}
	}
	return bundled, bundledText, ""
}

// candidates lists the paths of an included file: in the directory of the including file, then those
// of the root files, then the include directories.
func (ld *loading) candidates(from *source, name string) (list []fileRef) {
	if ld.closed && from.Library { // a bundled file can still include its neighbors
		return []fileRef{from.dir.join(name)}
	}
	if ld.closed {
		return nil
	}
	dirs := append([]directory{from.dir}, ld.roots...)
	for _, dir := range ld.loader.IncludeDirs {
		dirs = append(dirs, directory{dir: dir})
	}
	seen := map[string]bool{}
	for _, dir := range dirs {
		if f := dir.join(name); !seen[f.key()] {
			seen[f.key()] = true
			list = append(list, f)
		}
	}
	return list
}

// search reads the first candidate that exists.
func (ld *loading) search(from *source, name string) (f fileRef, text, problem string) {
	if ld.closed && !from.Library {
		return f, "", fmt.Sprintf("cannot include %q", name)
	}
	if name == "" {
		return f, "", "missing file name in include"
	}
	var tried []string
	for _, f := range ld.candidates(from, name) {
		text, err := ld.loader.text(f)
		switch {
		case err == nil:
			return f, text, ""
		case !absent(err):
			return f, "", fmt.Sprintf("cannot include %s: %s", f.path, describeFileError(err))
		case f.library != nil:
			tried = append(tried, f.path+" (library)")
		default:
			tried = append(tried, f.path)
		}
	}
	return f, "", fmt.Sprintf("cannot find %q; looked for %s", name, strings.Join(tried, ", "))
}

// Roots returns the files that are standalone programs: those that have a directive, and those
// that no other such file includes. The files may contain errors.
func (l Loader) Roots(files []string) []string {
	keys, directed := map[string]string{}, map[string]bool{}
	reads := map[string]map[string]bool{}
	for _, name := range files {
		ld := newLoading(l)
		if s := ld.open(name); s != nil {
			for key := range ld.seen { // no includes have been read yet, so this is the file's own key
				keys[name] = key
			}
			ld.roots = append(ld.roots, s.dir)
			ld.read(s)
		}
		reads[name], directed[name] = ld.seen, ld.gather.settings.Pos.IsValid()
	}
	return slices.DeleteFunc(slices.Clone(files), func(name string) bool {
		for other, seen := range reads {
			if !directed[name] && other != name && seen[keys[name]] {
				delete(reads, name) // so that one file of an include cycle remains a root
				return true
			}
		}
		return false
	})
}
