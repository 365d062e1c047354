package mcp

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// homePatterns match the usual home directories and their parents. A client may start its servers
// without $HOME, or with that of another user.
var homePatterns = []string{"/home", "/home/*", "/Users", "/Users/*", "/root"}

// workingBoundary permits the files below the working directory, unless they include a user's
// private files. Desktop clients start their servers in such a directory.
func workingBoundary() boundary {
	dir := resolve(".")
	if !holdsHome(dir) {
		return newBoundary("the server's working directory", dir)
	}
	return boundary{refusal: fmt.Sprintf("the client has no roots, and the server runs in a home or root directory (%s); "+
		"add the project as a root in the client, start the server in the project, or "+passText, dir)}
}

// holdsHome reports whether a resolved directory is the root of a file system, or is or contains a
// home directory.
func holdsHome(dir string) bool {
	matches := func(pattern string) bool {
		matched, _ := filepath.Match(pattern, dir) // the patterns are valid
		return matched
	}
	if filepath.Dir(dir) == dir || slices.ContainsFunc(homePatterns, matches) {
		return true
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return false
	}
	relative, err := filepath.Rel(dir, resolve(home))
	return err == nil && filepath.IsLocal(relative)
}
