package verify

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Separation is a pair of tuples that a node sent to another because of the same event, and that an
// asynchronous network did not deliver together. The author may have meant them as one message.
type Separation struct {
	Header, Part eval.Message // which is which is a guess

	run *eval.Run // nil unless [Separated] found the pair
}

// Separated finds a separation in a run. It returns the one that most resembles a header and its
// part.
func Separated(run *eval.Run) (s Separation, found bool) {
	if run == nil || !run.Spec.Async {
		return s, false
	}
	p := run.Program()
	// The header of a declared part stands for it.
	messages := slices.DeleteFunc(run.Messages(), func(m eval.Message) bool { return p.PartOf(m.Relation) != nil })
	for i, a := range messages {
		for _, b := range messages[i+1:] {
			if b.Sent != a.Sent {
				break
			}
			if a.From != b.From || a.To != b.To || slices.Equal(a.Arrivals, b.Arrivals) {
				continue
			}
			next := guessHeader(p, a, b)
			if (!found || next.likeness() > s.likeness()) && commonOrigin(p, a, b) {
				s, found = next, true
				s.run = run
			}
		}
	}
	return s, found
}

// likeness ranks separations. It prefers different relations, and then a part that never arrives.
func (s Separation) likeness() (rank int) {
	for _, preferred := range []bool{s.Header.Relation != s.Part.Relation, !s.Part.Arrived} {
		rank *= 2
		if preferred {
			rank++
		}
	}
	return rank
}

// guessHeader decides which of two messages that were sent together is the header. The first of
// these tests that applies decides:
//
//  1. A declared header is the header; b, if both are.
//  2. The message whose rule has fewer premises is, because a part's rule needs the header's premises
//     and one more that enumerates the elements.
//  3. The message with fewer columns is, because a part repeats the header's and adds an element.
//  4. Otherwise a is.
func guessHeader(p *datalog.Program, a, b eval.Message) Separation {
	premises := cmp.Compare(len(p.Rules[a.Rule].Body), len(p.Rules[b.Rule].Body))
	if isHeader(p, b) || (!isHeader(p, a) && cmp.Or(premises, cmp.Compare(len(a.Args), len(b.Args))) > 0) {
		return Separation{Header: b, Part: a}
	}
	return Separation{Header: a, Part: b}
}

func isHeader(p *datalog.Program, m eval.Message) bool {
	return slices.ContainsFunc(p.Parts, func(d datalog.Part) bool { return p.SourceName(d.Header) == p.SourceName(m.Relation) })
}

// Declaration returns a part declaration that joins the two tuples, or "" if the rules need other
// changes too, as when the run would violate the declaration. It shares the columns that have the same
// variable name and value.
func (s Separation) Declaration(p *datalog.Program) string {
	headerRule, partRule := &p.Rules[s.Header.Rule], &p.Rules[s.Part.Rule]
	if s.Header.Relation == s.Part.Relation || isHeader(p, s.Part) || headerRule.Aggregates() || partRule.Aggregates() {
		return ""
	}
	header, part := slices.Repeat([]string{"_"}, len(s.Header.Args)), slices.Repeat([]string{"_"}, len(s.Part.Args))
	header[0] = cmp.Or(headerRule.HeadVariable(0), "Receiver")
	part[0] = header[0]
	shared := [][2]int{{0, 0}}
	for i := 1; i < len(header); i++ {
		name := headerRule.HeadVariable(i)
		for j := 1; j < len(part) && name != "" && !slices.Contains(part, name); j++ {
			if partRule.HeadVariable(j) == name && s.Part.Args[j] == s.Header.Args[i] {
				header[i], part[j] = name, name
				shared = append(shared, [2]int{i, j})
			}
		}
	}
	if s.run != nil && !s.identifiesParts(shared) {
		return ""
	}
	return fmt.Sprintf("part %s(%s) of %s(%s);",
		p.SourceName(s.Part.Relation), strings.Join(part, ", "), p.SourceName(s.Header.Relation), strings.Join(header, ", "))
}

// identifiesParts reports whether each part of the run has exactly one header, and a resent header has
// the same parts. Each pair in shared is a column of the header and one of the part.
func (s Separation) identifiesParts(shared [][2]int) bool {
	var headers, parts []eval.Message
	for _, m := range s.run.Messages() {
		switch m.Relation {
		case s.Header.Relation:
			headers = append(headers, m)
		case s.Part.Relation:
			parts = append(parts, m)
		}
	}
	owners, contents := make([]int, len(parts)), map[string][]string{}
	for _, h := range headers {
		var enclosed []string
		for i, part := range parts {
			differs := func(columns [2]int) bool { return h.Args[columns[0]] != part.Args[columns[1]] }
			if part.From == h.From && part.Sent == h.Sent && !slices.ContainsFunc(shared, differs) {
				owners[i]++
				enclosed = append(enclosed, datalog.FormatArgs(part.Args))
			}
		}
		key := datalog.FormatTuple(h.From.String(), h.Args)
		if earlier, resent := contents[key]; resent && !slices.Equal(earlier, enclosed) {
			return false
		}
		contents[key] = enclosed
	}
	return !slices.ContainsFunc(owners, func(n int) bool { return n != 1 })
}

// SentTogether returns two messages of a run as a separation, if they can be the effects of one event.
func SentTogether(run *eval.Run, a, b eval.Message) (s Separation, found bool) {
	if a.From != b.From || !commonOrigin(run.Program(), a, b) {
		return s, false
	}
	s = guessHeader(run.Program(), a, b)
	s.run = run
	return s, true
}
