package lsp

import (
	"net/url"
	"path/filepath"
	"strings"

	"molly/internal/base/fileuri"
)

// pathOf returns the canonical path that identifies the file at a URI. A document that is not a
// file, such as an unsaved buffer, gets a made-up path.
func pathOf(uri string) string {
	path, ok := fileuri.Path(uri)
	if !ok {
		return realPath(strings.Map(func(r rune) rune {
			if r == '/' || r == '\\' || r == 0 {
				return '_'
			}
			return r
		}, uri))
	}
	return realPath(path)
}

// realPath makes a path absolute and, if the file exists, resolves symbolic links.
func realPath(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		path = abs
	}
	if real, err := filepath.EvalSymlinks(path); err == nil {
		path = real
	}
	return path
}

// uriOf returns the file URI for a path.
func uriOf(path string) string {
	slashed := filepath.ToSlash(path)
	if unc, ok := strings.CutPrefix(slashed, "//"); ok {
		host, rest, _ := strings.Cut(unc, "/")
		return (&url.URL{Scheme: "file", Host: host, Path: "/" + rest}).String()
	}
	if !strings.HasPrefix(slashed, "/") {
		slashed = "/" + slashed
	}
	return (&url.URL{Scheme: "file", Path: slashed}).String()
}
