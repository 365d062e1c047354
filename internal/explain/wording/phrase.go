package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
)

// Phrase is a part of the text about a [story.Moment].
type Phrase struct {
	Text     string
	Step     *story.Step   // nil for the tuples that the steps read
	Received []*story.Step // the messages whose receipt it describes
	Faults   []failure.Fault
	Claims   []story.Claim // the tuples that it states to be present or absent

	// Text begins with verb and object, if other phrases can share all of it but that object.
	verb, object string
	sender       string // of an ignored message; it follows the object
	emphasis     Emphasis

	// state is set if the phrase only reports which tuples its node has or lacks.
	state []story.Claim
}

// hasSameState reports whether two phrases report the same tuples as present and as absent.
func (p Phrase) hasSameState(other Phrase) bool {
	return slices.EqualFunc(p.state, other.state, func(a, b story.Claim) bool {
		return a.Holds == b.Holds && timeless(a.Fact) == timeless(b.Fact)
	})
}

// rest returns the text after the object.
func (p Phrase) rest() string { return p.Text[len(p.verb)+len(p.object):] }

// Join returns the texts of some phrases. Neighbors that differ only in their tuples share one.
func Join(phrases []Phrase) (texts []string) {
	for _, p := range joined(phrases, false) {
		texts = append(texts, p.Text)
	}
	return texts
}

// joined merges the neighbors that differ only in their objects. The short notation has sets.
func joined(phrases []Phrase, short bool) (list []Phrase) {
	for len(phrases) > 0 {
		first := phrases[0]
		rest, objects := first.rest(), []string{first.object}
		for _, p := range phrases[1:] {
			if !first.joins(p) {
				break
			}
			objects = append(objects, p.object)
			first.state = slices.Concat(first.state, p.state)
			first.emphasis = max(first.emphasis, p.emphasis)
		}
		if len(objects) > 1 {
			rest = strings.Replace(rest, "which has no effect", "which have no effect", 1)
		}
		phrases = phrases[len(objects):]
		if short {
			objects = asSets(objects, smallestSet)
		}
		first.object = numeral.And(objects)
		first.Text = first.verb + first.object + rest
		list = append(list, first)
	}
	return list
}

func (p Phrase) joins(next Phrase) bool {
	aboutOneTuple := strings.HasPrefix(p.rest(), ", replacing") || strings.HasPrefix(p.rest(), ", last sent")
	return p.object != "" && next.object != "" && p.verb == next.verb && p.rest() == next.rest() && !aboutOneTuple
}

// clauses shortens the phrases of a line: it counts most of a batch, and names a verb or a reason once.
func (p Prose) clauses(phrases []Phrase) []Phrase {
	list := joined(p.abridged(phrases), true)
	for i := range list {
		c := &list[i]
		if c.sender == "" || !strings.HasPrefix(c.rest(), " from "+c.sender) {
			c.verb, c.object = "", ""
			continue
		}
		c.verb += c.object + " from "
		c.object = c.sender
	}
	return joined(list, true)
}

// abridged replaces most phrases of a batch with their number.
func (p Prose) abridged(phrases []Phrase) (list []Phrase) {
	kindOf := func(phrase Phrase) string {
		s := phrase.Step
		if s == nil || phrase.object == "" {
			return ""
		}
		circumstances, _, _ := strings.Cut(phrase.rest(), " because ")
		return fmt.Sprint(batchOf(s), phrase.verb, circumstances)
	}
	kept, others := abridge(phrases, kindOf, func(phrase Phrase) bool { return phrase.Step.InDerivation() })
	for i, phrase := range kept {
		list = append(list, phrase)
		if others[i] == nil {
			continue
		}
		count := phrase
		count.object = fmt.Sprint(len(others[i]), " more")
		count.Text = phrase.verb + count.object + phrase.rest()
		if slices.ContainsFunc(others[i], func(other Phrase) bool { return !phrase.joins(other) }) {
			count = Phrase{Text: "likewise for " + count.object} // their reasons have other values
		}
		list = append(list, count)
	}
	return list
}
