package debug

import (
	"encoding/json"
	"strings"
	"unicode"

	"molly/internal/base/lazy"
	"molly/internal/base/logtail"
)

// escape matches one escape sequence of JSON. A surrogate pair counts as one.
var escape = lazy.Regexp(`(?i)\\ud[89ab][0-9a-f]{2}\\u[0-9a-f]{4}|\\u[0-9a-f]{4}|\\.`)

// unescape replaces the JSON escapes of visible characters by those characters. Encoders write them
// for < and >, or for everything outside ASCII.
func unescape(text string) string {
	return escape().ReplaceAllStringFunc(text, func(sequence string) string {
		var character string
		if json.Unmarshal([]byte(`"`+sequence+`"`), &character) != nil {
			return sequence
		}
		r := []rune(character)[0]
		if !unicode.IsPrint(r) || r == '"' || r == '\\' || r == unicode.ReplacementChar {
			return sequence
		}
		return character
	})
}

// headline shortens a failure that is followed by a process's log to its first line and the line
// that names the exception, or else the last line.
func headline(text string) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if len(lines) <= 2 {
		return text
	}
	log := lines[1:]
	for i := range log {
		log[i] = strings.TrimPrefix(log[i], "  ")
	}
	at := logtail.TraceStart(log)
	if at < 0 {
		at = len(log) - 1
	}
	return lines[0] + " … " + log[at]
}
