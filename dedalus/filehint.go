package dedalus

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"molly/internal/base/nearest"
)

// fileHint returns a hint for a name that is not a file: the programs in that directory, or a
// similar name on disk or in the library.
func (ld *loading) fileHint(name string, err error) string {
	if errors.Is(err, errIsDirectory) {
		if list := programsIn(diskFS{&ld.loader, name}, "."); len(list) > 0 {
			return "name a file in it: " + listed(filepath.ToSlash(filepath.Clean(name)), list, "")
		}
	}
	if absent(err) {
		if near := ld.nearby(name); near != "" {
			return "did you mean " + near + "?"
		}
	}
	if !absent(err) && !errors.Is(err, errIsDirectory) {
		return ""
	}
	return ld.libraryHint(name, absent(err))
}

// libraryHint lists the bundled protocols in a directory or, if guess is set, suggests a similar name.
func (ld *loading) libraryHint(name string, guess bool) string {
	library := ld.loader.Library
	if library == nil {
		return ""
	}
	dirName := path.Clean(filepath.ToSlash(name))
	if list := programsIn(library, dirName); len(list) > 0 {
		return dirName + " is a directory of bundled protocols: " + listed(dirName, list, ".ded")
	}
	if !guess {
		return ""
	}
	var names []string
	walk := func(p string, d fs.DirEntry, err error) error {
		if program, ok := strings.CutSuffix(p, ".ded"); ok {
			names = append(names, program)
		} else if err == nil && d.IsDir() {
			names = append(names, p)
		}
		return err
	}
	if fs.WalkDir(library, ".", walk) != nil {
		return "" // the hint is optional, so the error is ignored
	}
	program := strings.TrimSuffix(dirName, ".ded")
	near := nearest.Word(program, names)
	// The name may lack only its directory.
	namesakes := slices.DeleteFunc(names, func(n string) bool { return path.Base(n) != program })
	if len(namesakes) > 1 {
		return "did you mean " + strings.Join(namesakes, " or ") + " (bundled protocols)?"
	}
	if len(namesakes) == 1 {
		near = namesakes[0]
	}
	if list := programsIn(library, near); len(list) > 0 {
		return fmt.Sprintf("did you mean a bundled protocol in %s: %s?", near, listed(near, list, ".ded"))
	}
	if near != "" {
		return "did you mean " + near + " (a bundled protocol)?"
	}
	return ""
}

// nearby suggests a file with a similar name in the same directory on disk.
func (ld *loading) nearby(name string) string {
	dir, base := filepath.Split(name)
	disk := diskFS{&ld.loader, dir}
	if _, err := fs.Stat(disk, base+".ded"); err == nil {
		return name + ".ded"
	}
	var names []string
	for _, n := range programsIn(disk, ".") {
		names = append(names, strings.TrimSuffix(n, ".ded"))
	}
	near := nearest.Word(strings.TrimSuffix(base, ".ded"), names)
	if near == "" {
		return ""
	}
	return dir + near + ".ded"
}

// programsIn lists the .ded files in a directory. If some have a directive it lists only those,
// because the others are include files.
func programsIn(files fs.FS, dirName string) []string {
	entries, err := fs.ReadDir(files, dirName)
	if err != nil {
		return nil
	}
	var all, programs []string
	for _, e := range entries {
		if path.Ext(e.Name()) != ".ded" || e.IsDir() {
			continue
		}
		all = append(all, e.Name())
		if text, err := fs.ReadFile(files, path.Join(dirName, e.Name())); err == nil && strings.Contains(string(text), "// "+directiveWord+":") {
			programs = append(programs, e.Name())
		}
	}
	if len(programs) > 0 {
		return programs
	}
	return all
}

// listed formats a limited number of paths in a directory, without the given suffix.
func listed(dirName string, names []string, suffix string) string {
	const maxListed = 12
	var paths []string
	for _, n := range names[:min(len(names), maxListed)] {
		paths = append(paths, strings.TrimSuffix(path.Join(dirName, n), suffix))
	}
	text := strings.Join(paths, ", ")
	if more := len(names) - maxListed; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}
