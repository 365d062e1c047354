// Package format lists the diagram output formats with their names, file extensions and limits.
package format

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"molly/internal/base/latex"
	"molly/viz/dot"
	"molly/viz/internal/glyph"
	"molly/viz/pdf"
	"molly/viz/png"
	"molly/viz/scene"
	"molly/viz/svg"
	"molly/viz/tikz"
)

// Format is a diagram file format.
type Format struct {
	Name    string
	Endings []string // file extensions, each with its dot
	write   func(*scene.Scene) ([]byte, error)
}

// All lists the formats.
func All() []Format {
	whole := func(write func(*scene.Scene) []byte) func(*scene.Scene) ([]byte, error) {
		return func(s *scene.Scene) ([]byte, error) { return write(s), nil }
	}
	return []Format{
		{"svg", []string{".svg"}, whole(svg.Write)},
		{"pdf", []string{".pdf"}, pdf.Write},
		{"png", []string{".png"}, png.Write},
		{"dot", []string{".dot", ".gv"}, whole(dot.Write)},
		{"tikz", []string{".tikz", ".tex"}, whole(tikz.Write)},
	}
}

// Names lists the names of the formats.
func Names() []string {
	var list []string
	for _, f := range All() {
		list = append(list, f.Name)
	}
	return list
}

// endings lists the file extensions of all formats.
func endings() []string {
	var list []string
	for _, f := range All() {
		list = append(list, f.Endings...)
	}
	return list
}

// ByName finds a format by its name.
func ByName(name string) (f Format, found bool) {
	return find(func(f Format) bool { return f.Name == name })
}

// byPath finds a file's format by its extension, ignoring case.
func byPath(path string) (f Format, found bool) {
	extension := strings.ToLower(filepath.Ext(path))
	return find(func(f Format) bool { return slices.Contains(f.Endings, extension) })
}

func find(is func(Format) bool) (f Format, found bool) {
	all := All()
	i := slices.IndexFunc(all, is)
	if i < 0 {
		return Format{}, false
	}
	return all[i], true
}

// Write encodes a scene. The output is deterministic.
func (f Format) Write(s *scene.Scene) ([]byte, error) { return f.write(s) }

// readableText is the minimum height of legible text, in pixels.
const readableText = 6

// TooLarge returns a warning if the format has to shrink the scene or makes its text illegible, and
// otherwise "".
func (f Format) TooLarge(s *scene.Scene) string {
	switch f.Name {
	case "pdf", "tikz":
		const largest = min(pdf.Largest, tikz.Largest)
		if within := s.Within(largest); within.W < s.W {
			return fmt.Sprintf("the format allows at most %d per side, so the figure was scaled down to %.1f-point text", int(largest), within.SmallestText())
		}
	case "png":
		text := s.SmallestText()
		if pixels := text * png.Scale(s); text > 0 && pixels < readableText {
			return fmt.Sprintf("the text is %.1f pixels high, too small to read", pixels)
		}
	}
	return ""
}

// Lacks returns the characters of a scene that the format shows as boxes, because it uses the
// bundled fonts. Converting text to outlines has that effect in every format. For TikZ text, they
// are the characters that pdfLaTeX shows as codes.
func (f Format) Lacks(s *scene.Scene, outlines bool) string {
	if f.Name == "tikz" && !outlines {
		return latex.Lacks(string(tikz.Write(s)))
	}
	if f.Name == "dot" || (!outlines && f.Name != "png" && f.Name != "pdf") {
		return ""
	}
	var missing []rune
	for _, it := range s.Items {
		for _, shape := range it.Shapes {
			text, _ := shape.(scene.Text)
			for _, r := range text.String {
				drawn := glyph.Strokes(r) != nil
				if r > unicode.MaxASCII && !drawn && !s.Face.Has(r, text.Bold) && !slices.Contains(missing, r) {
					missing = append(missing, r)
				}
			}
		}
	}
	return string(missing)
}
