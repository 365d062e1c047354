package docs_test

import (
	"cmp"
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	fenced      = regexp.MustCompile("(?s)```.*?```")
	link        = regexp.MustCompile(`\]\(([^)#:]*)(?:#([^)]*))?\)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.*)$`)
	explicit    = regexp.MustCompile(`<a id="([^"]*)">`)
	punctuation = regexp.MustCompile(`[^\pL\pN _-]`)
)

var root = flag.String("root", "..", "check the links under this directory, such as an unpacked release")

// markdownFiles lists the Markdown files under the root, except for templates and dependencies.
func markdownFiles(t *testing.T) (files []string) {
	err := filepath.WalkDir(*root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case slices.Contains([]string{".git", "node_modules", "prose"}, d.Name()) && d.IsDir():
			return filepath.SkipDir
		case filepath.Ext(path) == ".md":
			files = append(files, path)
		}
		return nil
	})
	if err != nil || len(files) < 20 {
		t.Fatalf("found %d pages: %v", len(files), err)
	}
	return files
}

// Relative links resolve, including their fragments.
func TestLinks(t *testing.T) {
	anchors := map[string][]string{} // by page
	hasAnchor := func(page, anchor string) bool {
		if anchors[page] == nil {
			anchors[page] = anchorsOf(prose(t, page))
		}
		return slices.Contains(anchors[page], anchor)
	}
	for _, page := range markdownFiles(t) {
		for _, m := range link.FindAllStringSubmatch(prose(t, page), -1) {
			target := filepath.Join(filepath.Dir(page), cmp.Or(m[1], filepath.Base(page)))
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: broken link: %v", page, err)
			} else if m[2] != "" && !hasAnchor(target, m[2]) {
				t.Errorf("%s: %s has no anchor #%s", page, target, m[2])
			}
		}
	}
}

func TestIndexListsEveryPage(t *testing.T) {
	index := prose(t, "README.md")
	for _, page := range append(glob(t, "*.md"), glob(t, "internals/*.md")...) {
		if page != "README.md" && !strings.Contains(index, "]("+page+")") {
			t.Errorf("docs/README.md does not link to %s", page)
		}
	}
}

func glob(t *testing.T, pattern string) []string {
	t.Helper()
	names, err := filepath.Glob(pattern)
	if err != nil || len(names) == 0 {
		t.Fatalf("no files match %s: %v", pattern, err)
	}
	return names
}

// prose returns a page without its code blocks.
func prose(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	return fenced.ReplaceAllString(string(text), "")
}

// anchorsOf lists the explicit anchors of a page and those that GitHub derives from its headings.
func anchorsOf(text string) (anchors []string) {
	for _, m := range heading.FindAllStringSubmatch(text, -1) {
		title := punctuation.ReplaceAllString(strings.ToLower(m[1]), "")
		anchors = append(anchors, strings.ReplaceAll(title, " ", "-"))
	}
	for _, m := range explicit.FindAllStringSubmatch(text, -1) {
		anchors = append(anchors, m[1])
	}
	return anchors
}
