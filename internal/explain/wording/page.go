package wording

import (
	"strings"

	"github.com/mattn/go-runewidth"

	"molly/internal/base/lazy"
)

// Emphasis is the reason for which a terminal colors a clause.
type Emphasis uint8

// The kinds of emphasis. A clause with both has the latter.
const (
	Fault Emphasis = iota + 1
	Conflict
)

// Page collects wrapped lines.
type Page struct {
	Width int
	Paint map[Emphasis]func(string) string // a missing entry leaves the text plain
	// Abbreviations, if not nil, shorten each clause before it wraps.
	Abbreviations *strings.Replacer

	text   strings.Builder
	column int
}

// narrowest is the room that a line has after its indentation, even if that exceeds the width.
const narrowest = 24

func (p *Page) String() string { return p.text.String() }

// Line adds a line of plain text.
func (p *Page) Line(text string) { p.write("", 2, Phrase{Text: text}) }

// write adds clauses after a head. It breaks a clause only if that is longer than a row.
func (p *Page) write(head string, indent int, clauses ...Phrase) {
	width := max(p.Width, indent+narrowest)
	p.column = 0
	p.put(head, 0)
	for i, c := range clauses {
		if p.Abbreviations != nil {
			c.Text = p.Abbreviations.Replace(c.Text)
		}
		if i < len(clauses)-1 {
			c.Text += ";"
		}
		pieces, start := []string{c.Text}, indent
		if i == 0 {
			start = p.column
		}
		if start+runewidth.StringWidth(c.Text) > width {
			pieces = words(c.Text)
		}
		for k, piece := range pieces {
			switch {
			case i == 0 && k == 0:
			case p.column+1+runewidth.StringWidth(piece) > width, k == 0 && len(pieces) > 1:
				p.text.WriteString("\n" + strings.Repeat(" ", indent))
				p.column = indent
			default:
				p.put(" ", 0)
			}
			p.put(piece, c.emphasis)
		}
	}
	p.text.WriteByte('\n')
}

func (p *Page) put(text string, e Emphasis) {
	text = strings.ReplaceAll(text, "\u00a0", " ") // it has kept a value with its name
	p.column += runewidth.StringWidth(text)
	if paint := p.Paint[e]; paint != nil {
		text = paint(text)
	}
	p.text.WriteString(text)
}

// word matches text up to a space that is outside strings and tuples. A negation stays with its tuple.
var word = lazy.Regexp(`(?:no )?(?:\w\((?:"(?:[^"\\]|\\.)*"|[^")])*\)|"(?:[^"\\]|\\.)*"|[^ ])+`)

func words(text string) []string { return word().FindAllString(text, -1) }
