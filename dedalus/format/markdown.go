package format

import (
	"strings"

	"molly/dedalus"
	"molly/internal/base/textfile"
)

// markdown formats the code blocks fenced as dedalus, and leaves everything else unchanged,
// including blocks with a longer tag such as "dedalus wrong". The error is an *Error with positions
// in the whole text.
func markdown(name, text string) (string, error) {
	if strings.Contains(text, "\x00") || !strings.Contains(text, "\n") { // UTF-16, or CR line endings
		text = textfile.DecodeString(text)
	}
	var b strings.Builder
	var found dedalus.Diagnostics
	lines := strings.SplitAfter(text, "\n")
	for i := 0; i < len(lines); i++ {
		b.WriteString(lines[i])
		indent, fence, ok := opens(lines[i])
		if !ok {
			continue
		}
		end := i + 1
		for end < len(lines) && !closes(lines[end], fence) {
			end++
		}
		if end == len(lines) {
			continue // an unterminated block
		}
		out, err := block(name, lines[i+1:end], i+1, indent)
		if err != nil {
			found = append(found, err.Diagnostics...)
			continue
		}
		b.WriteString(out)
		i = end - 1
	}
	if len(found) > 0 {
		return "", &Error{found}
	}
	return b.String(), nil
}

// opens reports whether a line opens a dedalus block, and returns its indentation and fence.
func opens(line string) (indent, fence string, ok bool) {
	line = strings.TrimPrefix(line, "\uFEFF")
	text := strings.TrimLeft(line, " ")
	info := strings.TrimLeft(text, "`")
	indent, fence = line[:len(line)-len(text)], text[:len(text)-len(info)]
	return indent, fence, len(fence) >= 3 && strings.TrimSpace(info) == "dedalus"
}

// closes reports whether a line ends a block that a fence has begun.
func closes(line, fence string) bool {
	text := strings.TrimSpace(line)
	return len(text) >= len(fence) && strings.Trim(text, "`") == ""
}

// block formats the lines of a block; before is the number of lines above it.
func block(name string, lines []string, before int, indent string) (string, *Error) {
	var inner strings.Builder
	for _, l := range lines {
		inner.WriteString(strings.TrimPrefix(l, indent))
	}
	out, err := source(name, inner.String())
	if err != nil {
		for i := range err.Diagnostics {
			d := &err.Diagnostics[i]
			d.Pos.Line += before
			d.Pos.Column += len(indent)
			d.Line = indent + d.Line
		}
		return "", err
	}
	if indent == "" {
		return out, nil
	}
	var b strings.Builder
	for _, l := range strings.SplitAfter(out, "\n") {
		if strings.TrimSpace(l) != "" {
			b.WriteString(indent)
		}
		b.WriteString(l)
	}
	return b.String(), nil
}
