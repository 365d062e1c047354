// Package docs embeds pages of the manual, for programs that display them.
package docs

import (
	"embed"
	"io/fs"
	"slices"
	"strings"
)

//go:embed *.md internals/*.md
var files embed.FS

// Notices holds the licences of the third-party software and fonts that Molly contains.
//
//go:embed notices.txt
var Notices string

// Page is a page, such as language, or a section of one.
type Page struct {
	Name, Title string
	Text        string // Markdown
}

// Pages lists the pages about writing specs, sorted by name.
func Pages() []Page {
	var list []Page
	for _, name := range []string{"coming-from", "cookbook", "failures", "language", "lint", "testing"} {
		page, _ := Find(name)
		list = append(list, page)
	}
	return list
}

// All lists every page of the manual, sorted by file name. The names of the pages about Molly's
// implementation start with "internals/".
func All() []Page {
	var list []Page
	for _, pattern := range []string{"*.md", "internals/*.md"} {
		names, err := fs.Glob(files, pattern)
		if err != nil {
			panic(err) // the pattern is valid
		}
		for _, name := range names {
			page, _ := read(strings.TrimSuffix(name, ".md"))
			list = append(list, page)
		}
	}
	slices.SortFunc(list, func(a, b Page) int { return strings.Compare(a.Name+".md", b.Name+".md") })
	return list
}

// Find returns the page or section for a topic. A topic is a page name such as "language", or a path
// such as "docs/lint.md#unread".
func Find(topic string) (Page, bool) {
	file, anchor, _ := strings.Cut(strings.TrimPrefix(topic, "docs/"), "#")
	name := strings.TrimSuffix(file, ".md")
	page, ok := read(name)
	if !ok {
		page, ok = read("internals/" + name)
	}
	if ok && anchor != "" {
		page, ok = page.section(anchor)
	}
	page.Name = name
	return page, ok
}

func read(name string) (Page, bool) {
	text, err := files.ReadFile(name + ".md")
	if err != nil {
		return Page{}, false
	}
	title, _, _ := strings.Cut(string(text), "\n")
	return Page{name, strings.TrimPrefix(title, "# "), string(text)}, true
}
