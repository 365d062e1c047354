package engine

import (
	"molly/dedalus/highlight"
	"molly/dedalus/syntax"
)

// Colours is the syntax highlighting of a text.
type Colours struct {
	// Spans has three numbers per highlighted span, in source order: its start and its length in
	// UTF-16 code units, and an index into Classes.
	Classes []highlight.Class `json:"classes"`
	Spans   []int             `json:"spans"`
}

// colours highlights a text.
func colours(text string) Colours {
	c := Colours{Classes: highlight.Classes(), Spans: []int{}}
	number := map[highlight.Class]int{}
	for i, class := range c.Classes {
		number[class] = i
	}
	end, at := 0, 0 // the same position in bytes and in UTF-16 code units
	for _, s := range highlight.Spans(syntax.Parse("", text)) {
		at += utf16Len(text[end:s.Start])
		length := utf16Len(text[s.Start:s.End])
		c.Spans = append(c.Spans, at, length, number[s.Class])
		end, at = s.End, at+length
	}
	return c
}
