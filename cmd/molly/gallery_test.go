package main

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/volume"
)

var (
	stepCommand = regexp.MustCompile(`(?m)^molly (step .* --script (\S+) --save (\S+))$`)
	drawCommand = regexp.MustCompile(`(?m)^molly ((?:draw|trace) .* -o (docs/gallery/\S+))$`)
	image       = regexp.MustCompile(`!\[[^\]]+\]\((?:docs/|\.\./)?(gallery/[^)]+)\)`)
)

// The diagrams in docs/gallery match the output of the documented commands, and so do their captions.
func TestGallery(t *testing.T) {
	page := readPage(t, "docs/figures.md") + readPage(t, "docs/internals/gallery.md") + readPage(t, "docs/bugs.md")
	// These pages draw their own programs.
	for _, name := range []string{"README.md", "docs/tutorial.md", "docs/design.md"} {
		text, programs := readPage(t, name), t.TempDir()
		writePrograms(t, text, programs)
		page += strings.NewReplacer("molly draw ", "molly draw "+programs+"/", " -o ", " -o docs/gallery/").Replace(text)
	}
	top, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	if !*update {
		t.Chdir(t.TempDir())
		if err := os.MkdirAll("docs/gallery", 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.CopyFS("examples/bugs", os.DirFS(filepath.Join(top, "examples/bugs"))); err != nil {
			t.Fatal(err)
		}
	} else {
		t.Chdir(top)
	}
	for _, m := range stepCommand.FindAllStringSubmatch(page, -1) { // record the traces to draw
		folder := filepath.Dir(m[2])
		if err := os.CopyFS(folder, os.DirFS(filepath.Join(top, folder))); err != nil && !*update {
			t.Fatal(err)
		}
		var stdout, stderr bytes.Buffer
		if code := run(words(m[1]), nil, &stdout, &stderr); code != exitOK {
			t.Errorf("molly %s ends with %d: %s", m[1], code, stderr.String())
		}
		defer os.Remove(m[3])
	}
	prose := strings.Join(strings.Fields(strings.ReplaceAll(page, "\n> ", "\n")), " ") // a caption is a block quote
	var drawn []string
	commands := drawCommand.FindAllStringSubmatch(page, -1)
	for _, m := range commands {
		drawn = append(drawn, strings.TrimPrefix(m[2], "docs/"))
	}
	if !*update {
		commands = volume.Sample(7, commands)
	}
	for _, m := range commands {
		var stdout, stderr bytes.Buffer
		if code := run(words(m[1]), nil, &stdout, &stderr); code != exitOK {
			t.Errorf("molly %s ends with %d: %s", m[1], code, stderr.String())
			continue
		}
		_, caption, _ := strings.Cut(stdout.String(), "Caption of "+m[2]+": ")
		if !strings.Contains(prose, strings.Join(strings.Fields(caption), " ")) {
			t.Errorf("the page of %s lacks its caption: %s", m[2], caption)
		}
		got, err := os.ReadFile(m[2])
		if err != nil {
			t.Fatal(err)
		}
		want, err := os.ReadFile(filepath.Join(top, m[2]))
		if err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is not what its command draws; go test ./cmd/molly -run TestGallery -update draws it", m[2])
		}
	}
	slices.Sort(drawn)
	var shown []string
	for _, m := range image.FindAllStringSubmatch(page, -1) {
		shown = append(shown, m[1])
	}
	slices.Sort(shown)
	shown = slices.Compact(shown) // the README repeats some figures
	if !slices.Equal(drawn, shown) || len(drawn) < 10 {
		t.Errorf("the page draws %q and shows %q", drawn, shown)
	}
	files, err := filepath.Glob(filepath.Join(top, "docs/gallery/*"))
	if err != nil || len(files) != len(drawn) {
		t.Errorf("docs/gallery has %d files, the page draws %d", len(files), len(drawn))
	}
}
