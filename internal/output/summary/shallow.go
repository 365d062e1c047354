package summary

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
)

// unfired is a group of rules that cannot fire in the same searches.
type unfired struct {
	rules  []string
	runs   string // in which they cannot fire
	search string // that has those runs
}

// unfiredRules groups the rules that cannot fire under the chosen bounds. If safety is checked further
// than those, each group names its search.
func unfiredRules(a *decide.Answer) []unfired {
	if a.OutOfReach == nil || a.WholeProof() != nil {
		return nil
	}
	coverage := a.Coverage()
	everywhere := unfired{runs: "such short runs", search: "the exact search"}
	if coverage.SafetyFurther {
		everywhere = unfired{runs: "any finished search", search: "any finished search"}
	}
	progress := unfired{search: "the search for progress"}
	progress.runs = fmt.Sprintf("%s (%s)", progress.search, roundsAndFaults(a.Largest().Spec))
	for _, r := range a.OutOfReach {
		group := &everywhere
		if slices.Contains(coverage.OnlyInProgress, r) {
			group = &progress
		}
		group.rules = append(group.rules, nameOfRule(a.Asked.Program, r))
	}
	return slices.DeleteFunc([]unfired{everywhere, progress}, func(g unfired) bool { return g.rules == nil })
}

func nameOfRule(p *datalog.Program, r *datalog.Rule) string {
	return fmt.Sprintf("%s (%s)", p.SourceName(r.Head.Relation), r.Pos.Short())
}

// shallow records the rules that cannot fire under the chosen bounds.
func (s *Summary) shallow(a *decide.Answer) {
	for _, text := range shallowStatements(a) {
		s.Add(ShallowRow, "%s", text)
	}
	for _, g := range unfiredRules(a) {
		s.Add(DetailsRow, "These rules cannot fire in %s: %s", g.search, strings.Join(g.rules, ", "))
	}
}

// Shallow counts the rules that cannot fire under the chosen bounds, or returns "".
func Shallow(a *decide.Answer) string { return strings.Join(shallowStatements(a), "; ") }

func shallowStatements(a *decide.Answer) (list []string) {
	unfinished := a.Coverage().Unfinished
	noun := "rule"
	for _, g := range unfiredRules(a) {
		count := numeral.Count(len(g.rules), noun)
		if unfinished != nil {
			count = "at least " + count
		}
		examples := ": " + strings.Join(g.rules, ", ")
		if len(g.rules) > 2 {
			examples = ", such as " + g.rules[0]
		}
		list = append(list, fmt.Sprintf("%s cannot fire in %s%s", count, g.runs, examples))
		noun = "more rule"
	}
	if list == nil && unfinished != nil {
		list = append(list, "the search for rules that cannot fire did not finish: "+decide.DescribeLimit(unfinished))
	}
	return list
}

// AddDeadRules records the rules that are proved to fire in no run that a proof covers.
func (s *Summary) AddDeadRules(rules []*datalog.Rule) {
	var names []string
	for _, r := range rules {
		names = append(names, nameOfRule(s.subject.Program, r))
	}
	if names != nil {
		s.Add(NoteRow, "%s cannot fire in any covered run: %s", numeral.Count(len(names), "rule"), strings.Join(names, ", "))
	}
}
