package wording

import (
	"strings"
	"unicode/utf8"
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
		p.write(head, utf8.RuneCountInString(head)+2, clauses...)
	}
}
