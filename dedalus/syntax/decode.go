package syntax

import (
	"strings"

	"molly/internal/base/textfile"
)

// Decode converts the content of a source file to UTF-8 with LF line endings. In a UTF-8 file
// whose lines end in LF, a CR inside a string literal is part of the string.
func Decode(content string) string {
	if !strings.Contains(content, "\r") || !strings.Contains(content, "\n") || strings.Contains(content, "\x00") {
		return textfile.DecodeString(content)
	}
	var text strings.Builder
	done := 0
	s := newScanner("", content)
	for t := s.token(); !t.EOF(); t = s.token() {
		if t.Type == String && strings.Contains(t.Value, "\r") {
			text.WriteString(textfile.DecodeString(content[done:t.Pos.Offset]) + t.Value)
			done = stop(t)
		}
	}
	return text.String() + textfile.DecodeString(content[done:])
}
