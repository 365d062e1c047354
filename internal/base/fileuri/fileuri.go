// Package fileuri reads the file URIs that editors and assistants send.
package fileuri

import (
	"net/url"
	"path/filepath"
	"runtime"
	"strings"
)

// Path returns the path that a URI names, or false if it is not a file URI.
func Path(uri string) (string, bool) {
	u, err := url.Parse(uri)
	if err != nil || u.Scheme != "file" {
		return "", false
	}
	return filepath.FromSlash(SlashPath(u, runtime.GOOS)), true
}

// SlashPath returns the path of a file URI on an operating system, as //host/share/… if it is remote.
func SlashPath(u *url.URL, goos string) string {
	switch {
	case u.Host != "" && !strings.EqualFold(u.Host, "localhost"):
		return "//" + u.Host + u.Path
	case goos == "windows" && !strings.HasPrefix(u.Path, "//"):
		return strings.TrimPrefix(u.Path, "/")
	}
	return u.Path
}
