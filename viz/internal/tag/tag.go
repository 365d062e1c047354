// Package tag traces an author's edits through the layout of a figure. A tag is a character without width
// in the text of an edit. It reaches the scene only if the layout that wins draws that text.
package tag

import (
	"slices"
	"strings"

	"molly/viz/scene"
)

// Table holds the tags of one figure.
type Table struct {
	texts []string   // by tag
	edits [][]string // by tag
}

// For returns the tag of an edit that draws a text. Equal texts share a tag, because a layout merges equal labels.
func (t *Table) For(edit, text string) string {
	i := slices.Index(t.texts, text)
	if i < 0 {
		i, t.texts, t.edits = len(t.texts), append(t.texts, text), append(t.edits, nil)
	}
	t.edits[i] = append(t.edits[i], edit)
	return string(scene.FirstTag + rune(i))
}

// Resolve removes the tags from a scene and sets Scene.Edits.
func (t *Table) Resolve(s *scene.Scene) *scene.Scene {
	if len(t.texts) == 0 {
		return s
	}
	for _, sentence := range s.Caption {
		s.Edits = append(s.Edits, t.editsIn(sentence.Text)...)
	}
	for _, it := range s.Items {
		for _, shape := range it.Shapes {
			// A heading or a legend can name a node or a relation that has no step in the figure.
			if text, ok := shape.(scene.Text); ok && it.Class != "title" && it.Class != "key" {
				s.Edits = append(s.Edits, t.editsIn(text.String)...)
			}
		}
		if it.Node != nil {
			it.Node.ID = t.untagged(it.Node.ID)
		}
		if it.Edge != nil {
			it.Edge.From, it.Edge.To = t.untagged(it.Edge.From), t.untagged(it.Edge.To)
		}
	}
	slices.Sort(s.Edits)
	s.Edits = slices.Compact(s.Edits)
	s.Rewrite(t.untagged)
	return s
}

func (t *Table) has(r rune) bool { return r >= scene.FirstTag && int(r-scene.FirstTag) < len(t.texts) }

func (t *Table) editsIn(text string) (edits []string) {
	for _, r := range text {
		if t.has(r) {
			edits = append(edits, t.edits[r-scene.FirstTag]...)
		}
	}
	return edits
}

func (t *Table) untagged(text string) string {
	return strings.Map(func(r rune) rune {
		if t.has(r) {
			return -1
		}
		return r
	}, text)
}
