package mcp

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"molly/protocols"
)

// boundary is the part of the disk that a tool call may read. The zero value permits nothing.
type boundary struct {
	roots   []string // absolute, with symbolic links resolved
	refusal string   // why other files cannot be read, and the remedy
}

// passText is a remedy for every refusal.
const passText = "pass the text in program instead"

// newBoundary permits the files below some paths. Refusals refer to them by name.
func newBoundary(name string, paths ...string) boundary {
	var b boundary
	for _, path := range paths {
		b.roots = append(b.roots, resolve(path))
	}
	b.refusal = fmt.Sprintf("it is outside %s (%s); "+passText, name, strings.Join(b.roots, ", "))
	return b
}

// open opens a file or directory. A refusal does not reveal whether the file exists.
func (b boundary) open(name string) (fs.File, error) {
	path := resolve(name)
	for _, root := range b.roots {
		if path == root { // a root can be a single file
			return os.Open(path)
		}
		relative, err := filepath.Rel(root, path)
		if err != nil || !filepath.IsLocal(relative) {
			continue
		}
		// This fails without an Errno if a link leaves the root: one that dangles, or has just changed.
		file, err := os.OpenInRoot(root, relative)
		if _, system := errors.AsType[syscall.Errno](err); err == nil || system {
			return file, err
		}
	}
	// The loader looks for a bundled spec in the working directory first, which may be outside. If a
	// copy is there, the refusal stands, because the bundled text could have another verdict.
	if _, bundled := protocols.Text(name); bundled {
		if _, err := os.Lstat(name); err != nil {
			return nil, fs.ErrNotExist
		}
	}
	return nil, errors.New(b.refusal)
}

// resolve makes a path absolute, and resolves the symbolic links in the part of it that exists.
func resolve(path string) string {
	if !filepath.IsAbs(path) {
		// The links of the working directory come first, because they decide what ".." means.
		if dir, err := os.Getwd(); err == nil {
			path = filepath.Join(resolve(dir), path)
		}
	}
	path = filepath.Clean(path)
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(resolve(parent), filepath.Base(path))
	}
	return path
}
