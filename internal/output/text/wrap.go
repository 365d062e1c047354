package text

import (
	"fmt"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"

	"molly/internal/base/lazy"
)

// screenWidth limits the lines of a verdict without a counterexample, except those with a command.
const screenWidth = 100

// wordPattern matches a word. Quoted names, bounds and short tuples count as part of one word.
var wordPattern = lazy.Regexp(`(?:"[^"]{0,60}"|⟨[^⟩]{0,80}⟩|\([^()]{0,40}\)|\S)+`)

// columns returns the width of a text on a terminal.
func columns(s string) int { return text.StringWidthWithoutEscSequences(s) }

// padded appends spaces to a text until it has the given width.
func padded(s string, width int) string { return s + strings.Repeat(" ", max(width-columns(s), 0)) }

// wrapf prints a line after a prefix, and continues it on further lines with a deeper indent.
// A command must stay on one line to be copied, so it goes into the field Command of a statement instead.
func (p *printer) wrapf(prefix, format string, args ...any) {
	rest := fmt.Sprintf(format, args...)
	hanging := padded("", columns(prefix)+2)
	for columns(prefix+rest) > screenWidth {
		end := lineEnd(rest, screenWidth-columns(prefix))
		if end == len(rest) {
			break
		}
		p.printf("%s%s\n", prefix, rest[:end])
		prefix, rest = hanging, strings.TrimLeft(rest[end:], " ")
	}
	p.printf("%s%s\n", prefix, rest)
}

// lineEnd returns the length of the first line of a text. It prefers the end of a clause, so that
// a search for a phrase still finds it.
func lineEnd(s string, width int) int {
	end, strongest := len(s), 0
	for i, word := range wordPattern().FindAllStringIndex(s, -1) {
		before, after := s[:word[1]], s[word[1]:]
		if i > 0 && columns(before) > width {
			break
		}
		strength := 0
		if columns(before) >= width/3 {
			strength = breakStrength(before, after)
		}
		if strength >= strongest {
			end, strongest = word[1], strength
		}
	}
	return end
}

// breakStrength ranks a line break between two texts.
func breakStrength(before, after string) int {
	last := before[len(before)-1]
	switch {
	case last == ',' && strings.HasPrefix(after, " but "):
		return 4
	case last == ';', last == '.':
		return 3
	case last == ':', strings.HasPrefix(after, " under "):
		return 2
	case last == ',':
		return 1
	}
	return 0
}
