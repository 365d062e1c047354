package scene

import "strings"

// Caption is the prose that belongs below a figure, but is not drawn.
type Caption []Sentence

// Sentence is a part of a caption.
type Sentence struct {
	Class    string // like that of an Item
	Text     string // without a final period
	Formulas string // like that of a Text
}

// String joins the sentences.
func (c Caption) String() string {
	var sentences []string
	for _, s := range c {
		sentences = append(sentences, s.Text+".")
	}
	return strings.Join(sentences, " ")
}

// panelCaption returns the caption of one of two joined figures. It begins with the title, so that a reader
// cannot take the verdict of one figure for that of the other.
func (s *Scene) panelCaption() Caption {
	if len(s.Caption) == 0 {
		return nil
	}
	return append(Caption{{Class: "panel", Text: s.Title}}, s.Caption...)
}
