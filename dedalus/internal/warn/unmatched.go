package warn

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
)

// UnmatchedStrings warns about premises that compare a column with a string that it never holds.
func (p *Spec) UnmatchedStrings(nodes []string) (list []report.Finding) {
	if len(nodes) == 0 {
		nodes = nil
	}
	for _, m := range p.writtenUnmatched(nodes) {
		reported := func(d report.Finding) bool { return d.Pos == m.Pos && d.Code == report.CodeMisspelled }
		if slices.ContainsFunc(p.Warnings, reported) {
			continue
		}
		name := p.Loaded.Relations[m.Relation].Name
		switch {
		case m.Wanted == EveryNode:
			list = append(list, p.warning(m.Pos, name, report.CodeMisspelled, m.Text, "to match any value, write `_`"))
		case m.Meant != "":
			list = append(list, p.warning(m.Pos, name, report.CodeMisspelled, m.Text, fmt.Sprintf("did you mean %q?", m.Meant)))
		case !m.Negated && !p.switchedOff(m, nodes): // a negated test may be a precaution
			w := p.warning(m.Pos, name, report.CodeNoMatch, m.Text, "it can hold only "+quoteSome(m.Held))
			w.Harmless = p.isOtherAnswer(m)
			list = append(list, w)
		}
	}
	for _, m := range p.Loaded.UnreadStrings(nodes) {
		name := p.Loaded.SourceName(m.Relation)
		list = append(list, p.warning(m.Pos, name, report.CodeMisspelled, m.Text, fmt.Sprintf("did you mean %q?", m.Meant)))
	}
	return list
}

// answers has the answers to a yes-or-no question. Neither is a misspelling or an earlier name of the other.
var answers = [][2]string{{"y", "n"}, {"yes", "no"}, {"true", "false"}}

// isOtherAnswer reports whether a premise handles an answer that this instance never gives. If several rules give the
// other answer, one may have been copied without a change.
func (p *Spec) isOtherAnswer(m datalog.UnmatchedString) bool {
	if len(m.Held) != 1 {
		return false
	}
	given, wanted := strings.ToLower(m.Held[0]), strings.ToLower(m.Wanted)
	writers := map[datalog.Position]bool{}
	for _, r := range p.Loaded.Rules {
		answer := datalog.HeadTerm{Term: datalog.Term{Kind: datalog.Constant, Value: datalog.String(m.Held[0])}}
		if p.Loaded.SourceName(r.Head.Relation) == p.Loaded.SourceName(m.Relation) && slices.Contains(r.Head.Args, answer) {
			writers[r.Pos] = true
		}
	}
	return len(writers) <= 1 && (slices.Contains(answers, [2]string{given, wanted}) || slices.Contains(answers, [2]string{wanted, given}))
}

// writtenUnmatched lists the unmatched strings of the selected properties and the protocol. It omits those that a
// selection adds, by comparing the first column of a rule with the names of properties.
func (p *Spec) writtenUnmatched(nodes []string) []datalog.UnmatchedString {
	found := p.Loaded.UnmatchedStrings(nodes)
	if p.Unselected == nil || found == nil {
		return found
	}
	written := p.Unselected.UnmatchedStrings(nodes)
	return slices.DeleteFunc(found, func(m datalog.UnmatchedString) bool {
		return !slices.ContainsFunc(written, func(w datalog.UnmatchedString) bool { return w.Pos == m.Pos && w.Wanted == m.Wanted })
	})
}

// UnmatchedLocations warns about an invariant that joins two relations at one node, although they exist
// on different nodes. Each premise matches by itself, so the check for vacuity accepts the rule.
func (p *Spec) UnmatchedLocations(nodes []string) (list []report.Finding) {
	d := p.Loaded
	if len(nodes) == 0 {
		return nil
	}
	placement := sync.OnceValue(func() *datalog.Placement { return d.Placement(nodes) })
	derived := map[string]bool{}
	for i := range d.Rules {
		if r := &d.Rules[i]; !r.Generated() && !r.Keeps() {
			derived[d.SourceName(r.Head.Relation)] = true
		}
	}
	for _, r := range observerRules(d, d.Never, d.Pre) {
		premises := derivedPremises(d, r, derived)
		for k, b := range premises {
			for _, a := range premises[:k] {
				atA, atB, apart := placement().Apart(a, b)
				reported := slices.ContainsFunc(list, func(w report.Finding) bool { return w.Pos == b.Pos })
				if !apart || atA == nil || atB == nil || reported {
					continue
				}
				nameA, nameB := d.Relations[a.Relation].Name, d.Relations[b.Relation].Name
				text := fmt.Sprintf("%s and %s never hold at the same node: %s can hold only at %s, and %s only at %s",
					nameA, nameB, nameA, quoteSome(atA), nameB, quoteSome(atB))
				list = append(list, p.warning(b.Pos, nameB, report.CodeNoMatch, text,
					"the first column is the location; to match any node, write `_`"))
			}
		}
	}
	return list
}

// derivedPremises returns the positive premises of a rule, except for roles and configuration. An
// invariant that reads those may state exactly that a relation stays away from their nodes.
func derivedPremises(d *datalog.Program, r *datalog.Rule, derived map[string]bool) (list []datalog.Atom) {
	for _, l := range r.Body {
		if l.Kind == datalog.Positive && derived[d.Relations[l.Atom.Relation].Name] {
			list = append(list, l.Atom)
		}
	}
	return list
}

// switchedOff reports whether another value of a named constant could make a premise match.
func (p *Spec) switchedOff(m datalog.UnmatchedString, nodes []string) bool {
	return slices.ContainsFunc(p.Constants, func(value datalog.Value) bool {
		text := value.Text()
		return value.Type() == datalog.Text &&
			(text == m.Wanted || (slices.Contains(m.Held, text) && !slices.Contains(nodes, text)))
	})
}

func quoteSome(list []string) string {
	const shown = 8
	var quoted []string
	for _, s := range list[:min(len(list), shown)] {
		quoted = append(quoted, strconv.Quote(s))
	}
	if len(list) > shown {
		quoted = append(quoted, "…")
	}
	return strings.Join(quoted, ", ")
}
