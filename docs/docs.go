// Package docs embeds pages of the manual, for programs that display them.
//
// This package is low-level; docs/library.md lists the packages that most users need.
package docs

import (
	"embed"
	"io/fs"
	"slices"
	"strings"
)

//go:embed *.md
var files embed.FS

// Page is a page, such as language.
type Page struct {
	Name, Title string
	Text        string // Markdown
}

// Pages lists the pages about writing specs, sorted by name.
func Pages() []Page {
	names := []string{"coming-from", "cookbook", "failures", "language", "lint", "testing"}
	return slices.DeleteFunc(All(), func(p Page) bool { return !slices.Contains(names, p.Name) })
}

// All lists every page of the manual, sorted by file name.
func All() []Page {
	names, err := fs.Glob(files, "*.md")
	if err != nil {
		panic(err) // the pattern is right
	}
	var list []Page
	for _, name := range names {
		text, err := files.ReadFile(name)
		if err != nil {
			panic("docs: the embedded files cannot be read: " + err.Error())
		}
		title, _, _ := strings.Cut(string(text), "\n")
		list = append(list, Page{strings.TrimSuffix(name, ".md"), strings.TrimPrefix(title, "# "), string(text)})
	}
	return list
}
