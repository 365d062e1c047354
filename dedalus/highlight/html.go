package highlight

import (
	_ "embed"
	"html"
	"strings"
)

// Style is the CSS for the output of [Text.HTML]. It follows the page's color-scheme property.
//
//go:embed style.css
var Style string

// Text is the text of a program with its spans.
type Text struct {
	Text  string
	Spans []Span
}

// HTML returns the bytes from start to end as HTML. Each span, clipped to that range, becomes an
// element such as <span class="code-relation">.
func (t Text) HTML(start, end int) string {
	var b strings.Builder
	at := start
	for _, s := range t.Spans {
		from, to := max(s.Start, at), min(s.End, end)
		if from >= to {
			continue
		}
		b.WriteString(html.EscapeString(t.Text[at:from]))
		b.WriteString(`<span class="code-` + string(s.Class) + `">`)
		b.WriteString(html.EscapeString(t.Text[from:to]))
		b.WriteString(`</span>`)
		at = to
	}
	b.WriteString(html.EscapeString(t.Text[at:end]))
	return b.String()
}
