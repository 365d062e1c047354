package report

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"

	"molly/internal/base/lazy"
)

// mark is in the first line of a page, and identifies it.
const mark = "<!-- written by molly report -->"

// IsReport reports whether a directory with the given entries is an earlier report, which may be
// replaced.
func IsReport(folder string, names []string) bool {
	for _, n := range names {
		if !slices.Contains([]string{"index.html", "style.css", "script.js"}, n) && !holdsOnlyScripts(folder, n) {
			return false
		}
	}
	page, err := os.ReadFile(filepath.Join(folder, "index.html"))
	if err != nil {
		return false
	}
	first, _, _ := bytes.Cut(page, []byte("\n"))
	return bytes.Contains(first, []byte(mark))
}

var scriptName = lazy.Regexp(`^(data/(\d+|shared)|pictures/\d+-(run|lineage|lost|difference)(-whole)?)\.js$`)

// holdsOnlyScripts reports whether a subdirectory of a report has only the files that Writer adds.
func holdsOnlyScripts(folder, name string) bool {
	if name != "data" && name != "pictures" {
		return false
	}
	entries, err := os.ReadDir(filepath.Join(folder, name))
	return err == nil && !slices.ContainsFunc(entries, func(e os.DirEntry) bool {
		return !e.Type().IsRegular() || !scriptName().MatchString(name+"/"+e.Name())
	})
}
