package github

import (
	"bytes"

	"molly/internal/base/lazy"
)

// annotation matches the beginning of a line of [Write].
var annotation = lazy.Regexp(`^::(error|warning|notice) (file=[^:]*,)?title=molly%3A `)

// EscapeLog keeps the runner from executing text that a job prints, such as a value of a spec or
// the log of a node. The runner takes "##[" anywhere, and "::" at the beginning of a line, for a
// command, so both get a space. The lines of [Write] remain commands.
func EscapeLog(text []byte) []byte {
	var escaped []byte
	for line := range bytes.Lines(text) {
		if bytes.HasPrefix(bytes.TrimSpace(line), []byte("::")) && !annotation().Match(line) {
			line = bytes.Replace(line, []byte("::"), []byte(": :"), 1)
		}
		escaped = append(escaped, bytes.ReplaceAll(line, []byte("##["), []byte("## ["))...)
	}
	return escaped
}
