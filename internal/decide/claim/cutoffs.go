package claim

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

// Cutoffs describes the crashes and inputs that a failure model leaves out because crash-until or a may
// range ends before the run does, or because an input cannot repeat. EOT 0 stands for runs of any length.
func Cutoffs(p *datalog.Program, spec failure.Spec) []string {
	list, counts := Limits(p, spec)
	for _, limit := range counts {
		list = append(list, fmt.Sprintf("more inputs of %s (%s allows each tuple %s)",
			numeral.And(limit.relations), limit.may(), limit.often()))
	}
	return list
}

// Limits returns the [Cutoffs] in time, and separately those in number.
func Limits(p *datalog.Program, spec failure.Spec) (list []string, counts []CountLimit) {
	eot := cmp.Or(spec.EOT, math.MaxInt)
	if spec.Crashes > 0 && spec.CrashUntil > 0 && spec.CrashUntil < eot {
		list = append(list, fmt.Sprintf("crashes after time %d (crash-until)", spec.CrashUntil))
	}
	var endings, limits []inputLimit
	for _, inputs := range optionalInputs(p, eot) {
		endsTogether, hasOneLimit := inputs.endsTogether(), inputs.hasOneLimit(p)
		for _, c := range inputs.clauses {
			if c.last < eot {
				endings = addLimit(endings, inputs.limitOf(c, c.last, endsTogether))
			}
			if c.limited() {
				limit := inputs.limitOf(c, c.most, hasOneLimit)
				limit.perSender = c.perSender
				limits = addLimit(limits, limit)
			}
		}
	}
	for _, end := range endings {
		list = append(list, fmt.Sprintf("later inputs of %s (%s ends at time %d)",
			numeral.And(end.relations), end.may(), end.value))
	}
	for _, limit := range limits {
		counts = append(counts, CountLimit{limit, limit.value})
	}
	return list, counts
}

// inputLimit is a last time or a number of occurrences. It applies either to some whole relations,
// or to some may clauses of one relation.
type inputLimit struct {
	value     int
	relations []string
	clauses   []string // their positions, or nil for whole relations
	perSender bool     // each node that sends a tuple has its own count
}

// addLimit adds a limit to a list that is sorted by value, and merges those that one phrase can state.
func addLimit(list []inputLimit, l inputLimit) []inputLimit {
	i := slices.IndexFunc(list, func(known inputLimit) bool {
		bothWhole := known.clauses == nil && l.clauses == nil
		sameRelation := known.clauses != nil && slices.Equal(known.relations, l.relations)
		return known.value == l.value && known.perSender == l.perSender && (bothWhole || sameRelation)
	})
	if i >= 0 {
		list[i].relations = union(list[i].relations, l.relations)
		list[i].clauses = union(list[i].clauses, l.clauses)
		return list
	}
	list = append(list, l)
	slices.SortStableFunc(list, func(a, b inputLimit) int { return cmp.Compare(a.value, b.value) })
	return list
}

func union(list, more []string) []string {
	for _, s := range more {
		if !slices.Contains(list, s) {
			list = append(list, s)
		}
	}
	return list
}

// may refers to the clauses that set the limit.
func (l inputLimit) may() string {
	if l.clauses == nil {
		return "may"
	}
	return "may at " + numeral.And(l.clauses)
}

// CountLimit is the number of times for which each tuple of some inputs can occur.
type CountLimit struct {
	inputLimit
	Times int
}

// String states the limit as a sentence without a period.
func (l CountLimit) String() string {
	relations, clauses := numeral.And(l.relations), numeral.And(l.clauses)
	switch len(l.clauses) {
	case 0:
		return fmt.Sprintf("each tuple of %s occurs at most %s", relations, l.often())
	case 1:
		return fmt.Sprintf("the may clause for %s at %s allows each of its tuples %s", relations, clauses, l.often())
	}
	return fmt.Sprintf("each may clause for %s at %s allows each of its tuples %s", relations, clauses, l.often())
}

// often returns "once" or a phrase such as "2 times".
func (l CountLimit) often() string {
	text := fmt.Sprint(l.Times, " times")
	if l.Times == 1 {
		text = "once"
	}
	if l.perSender {
		text += " per sender"
	}
	return text
}
