package lsp

import (
	"net/url"
	"path/filepath"
	"runtime"
	"strings"
)

// pathOf returns the canonical path that identifies the file at a URI. A document that is not a
// file, such as an unsaved buffer, gets a made-up path.
func pathOf(uri string) string {
	u, err := url.Parse(uri)
	if err != nil || u.Scheme != "file" {
		return realPath(strings.Map(func(r rune) rune {
			if r == '/' || r == '\\' || r == 0 {
				return '_'
			}
			return r
		}, uri))
	}
	return realPath(filepath.FromSlash(slashPath(u, runtime.GOOS)))
}

// slashPath returns the path of a file URI on an operating system, as //host/share/… if it is remote.
func slashPath(u *url.URL, goos string) string {
	switch {
	case u.Host != "" && !strings.EqualFold(u.Host, "localhost"):
		return "//" + u.Host + u.Path
	case goos == "windows" && !strings.HasPrefix(u.Path, "//"):
		return strings.TrimPrefix(u.Path, "/")
	}
	return u.Path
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
