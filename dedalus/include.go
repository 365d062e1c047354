package dedalus

import (
	"fmt"
	"slices"
	"strings"
)

// lookUp finds an included file in the directory of the including file, then those of the root
// files, then the include directories. On failure it returns an error message.
func (ld *loading) lookUp(from *source, name string) (f fileRef, text, problem string) {
	if ld.closed {
		return f, "", fmt.Sprintf("cannot include %q", name)
	}
	if name == "" {
		return f, "", "missing file name in include"
	}
	dirs := append([]directory{from.dir}, ld.roots...)
	for _, dir := range ld.loader.IncludeDirs {
		dirs = append(dirs, directory{dir: dir})
	}
	var tried []string
	seen := map[string]bool{}
	for _, dir := range dirs {
		f := dir.join(name)
		if seen[f.key()] {
			continue
		}
		seen[f.key()] = true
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
