package wording

import (
	"strings"

	"github.com/mattn/go-runewidth"
)

// Row adds the labels of a figure as clauses after a head, and emphasizes the first. It skips empty
// labels, and a row without any.
func (p *Page) Row(head string, emphasis Emphasis, labels ...string) {
	var clauses []Phrase
	for _, label := range labels {
		if label != "" {
			clauses = append(clauses, Phrase{Text: strings.ReplaceAll(label, "\u00a0", " ")})
		}
	}
	if clauses != nil {
		clauses[0].emphasis = emphasis
		p.write(head, runewidth.StringWidth(head)+2, clauses...)
	}
}
