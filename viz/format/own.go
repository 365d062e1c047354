package format

import (
	"bytes"

	"molly/internal/base/atomicfile"
	"molly/internal/base/lazy"
)

// These match the start of the text formats.
var header = lazy.Regexp(`^(` +
	`<svg xmlns="http://www.w3.org/2000/svg" width="[\d.]+pt" height="[\d.]+pt" viewBox="[\d. ]+" role="img" font-family="Liberation |` +
	`digraph molly_figure \{|` +
	`digraph +\{\s+bb="[\d.,]+";label="";splines="true";|` + // earlier releases
	`% Needs \\usepackage\{tikz\}; characters beyond Latin|` + // earlier releases
	`% Needs \\usepackage\{tikz\}.*\s+\\providecommand\\molly)`)

// Figure is the kind of output of all formats.
var Figure = atomicfile.Satisfying("a figure", IsFigure)

// IsFigure reports whether the content of a file is a figure that Molly wrote, in any format.
func IsFigure(content []byte) bool {
	switch {
	case bytes.HasPrefix(content, []byte("%PDF-")):
		return bytes.Contains(content, []byte("/Producer (molly)"))
	case bytes.HasPrefix(content, []byte("\x89PNG")):
		return bytes.Contains(content[:min(len(content), 64)], []byte("tEXtSoftware\x00molly"))
	}
	return header().Match(content)
}
