package playground

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// Sources is the root directory of Molly's source code.
type Sources string

// SourceError reports that Molly's source code was not found.
type SourceError struct {
	Folder string // the directory that the user specified, or ""
}

func (e *SourceError) Error() string {
	if e.Folder != "" {
		return e.Folder + " is not a Molly source directory" + advice
	}
	return "no Molly source directory found" + advice
}

const advice = "\nPass a checkout with --source DIR"

// FindSources locates Molly's source code. If given is "", it tries the working directory, its
// ancestors, and the directory in which this program was built. It fails with a *SourceError.
func FindSources(given string) (Sources, error) {
	if given != "" {
		if s := Sources(given); s.valid() {
			return s, nil
		}
		return "", &SourceError{given}
	}
	if dir, err := os.Getwd(); err == nil {
		for {
			if s := Sources(dir); s.valid() {
				return s, nil
			}
			parent := filepath.Dir(dir)
			if parent == dir {
				break
			}
			dir = parent
		}
	}
	if _, file, _, ok := runtime.Caller(0); ok { // the build path, unless -trimpath removed it
		if s := Sources(filepath.Join(filepath.Dir(filepath.FromSlash(file)), "..", "..", "..")); s.valid() {
			return s, nil
		}
	}
	return "", &SourceError{}
}

// valid reports whether the directory contains Molly's source code.
func (s Sources) valid() bool {
	text, err := os.ReadFile(filepath.Join(string(s), "go.mod"))
	if err != nil {
		return false
	}
	line, _, _ := strings.Cut(string(text), "\n")
	_, err = os.Stat(filepath.Join(string(s), "internal", "front", "playground", "wasm", "main.go"))
	return strings.TrimSpace(line) == "module molly" && err == nil
}
