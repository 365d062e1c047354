package wasm

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// GoSources is the pattern for the source files of a package. Other patterns are those of go:embed.
const GoSources = "go"

// SourceHash identifies the content of a file. It is "" unless that is a regular file.
func SourceHash(file string) string {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	text, _ := os.ReadFile(file) // an unreadable file counts as changed
	return fmt.Sprintf("%.8x", sha256.Sum256(text))
}

// AddFile records a source file, if it exists, of a module in the directory base.
func (m *Manifest) AddFile(base, file string) {
	name, err := filepath.Rel(base, file) // fails on another volume
	name = filepath.ToSlash(name)
	if err != nil || m.Sources[name] != "" {
		return
	}
	if m.Sources == nil {
		m.Sources = map[string]string{}
	}
	if hash := SourceHash(file); hash != "" {
		m.Sources[name] = hash
	}
}

// AddPattern records the files of a directory that match a pattern, so that Stale detects new ones.
func (m *Manifest) AddPattern(base, dir, pattern string) {
	name, err := filepath.Rel(base, dir)
	if err != nil {
		return
	}
	if m.Patterns == nil {
		m.Patterns = map[string][]string{}
	}
	name = filepath.ToSlash(name)
	m.Patterns[name] = append(m.Patterns[name], pattern)
	for _, file := range matching(dir, pattern) {
		m.AddFile(base, filepath.Join(dir, file))
	}
}

// matching lists the files that a pattern selects in a directory. It includes Go files whose build
// constraints fail, because an edit can change those.
func matching(dir, pattern string) (files []string) {
	root := os.DirFS(dir)
	isHidden := func(name string) bool { return name[0] == '.' || name[0] == '_' }
	if pattern == GoSources {
		names, _ := fs.Glob(root, "*.go")
		return slices.DeleteFunc(names, func(name string) bool {
			return isHidden(name) || strings.HasSuffix(name, "_test.go")
		})
	}
	pattern, all := strings.CutPrefix(pattern, "all:")
	matches, _ := fs.Glob(root, pattern) // the go command has accepted it
	for _, match := range matches {
		_ = fs.WalkDir(root, match, func(name string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
			case name != match && !all && isHidden(entry.Name()):
				if entry.IsDir() {
					return fs.SkipDir
				}
			case entry.Type().IsRegular() && !strings.HasSuffix(name, ".wasm"): // a module is no source
				files = append(files, name)
			}
			return nil
		})
	}
	return files
}

// Stale describes a source file that was changed, added or removed since the module was built, or is
// "". A module without its source, such as a copy, is not stale.
func (m *Manifest) Stale(module string) string {
	locate := func(name string) string { return filepath.Join(filepath.Dir(module), filepath.FromSlash(name)) }
	describe := func(name, change string) string {
		return fmt.Sprintf("%s %s since %s was built", locate(name), change, module)
	}
	missing, hasSource := "", false
	for _, name := range slices.Sorted(maps.Keys(m.Sources)) {
		switch hash := SourceHash(locate(name)); {
		case hash == "" && missing == "" && m.Sources[name] != "" && m.hasPackageOf(name, locate):
			missing = name
		case hash == "":
		case hash != m.Sources[name]:
			return describe(name, "has changed")
		default:
			hasSource = true
		}
	}
	if !hasSource {
		return ""
	}
	for _, dir := range slices.Sorted(maps.Keys(m.Patterns)) {
		for _, pattern := range m.Patterns[dir] {
			for _, file := range matching(locate(dir), pattern) {
				name := path.Join(dir, file)
				if m.Sources[name] == "" && SourceHash(locate(name)) != "" {
					return describe(name, "has been added")
				}
			}
		}
	}
	if missing != "" {
		return describe(missing, "has been removed")
	}
	return ""
}

// hasPackageOf reports whether the package of a recorded file still has Go files.
func (m *Manifest) hasPackageOf(name string, locate func(string) string) bool {
	for dir := path.Dir(name); ; dir = path.Dir(dir) {
		if m.Patterns[dir] != nil {
			return len(matching(locate(dir), GoSources)) > 0
		}
		if dir == path.Dir(dir) {
			return false
		}
	}
}
