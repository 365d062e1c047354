package theorem

import (
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
)

func splitCaps(caps string) []string {
	return strings.FieldsFunc(caps, func(c rune) bool { return c == ',' || c == ' ' })
}

// firstExcess returns the first time at which a run exceeds caps such as term=3,seq=2, or EOT+1.
//
// A cap limits only the columns that count. The JSON does not name them, so this limits every
// integer of the relation. That can only leave a covered run unchecked.
func (r *run) firstExcess(caps string) int {
	first := r.EOT() + 1
	for _, text := range splitCaps(caps) {
		name, number, _ := strings.Cut(text, "=")
		limit, err := strconv.ParseInt(number, 10, 64)
		relation, found := r.Program().Lookup(name)
		if err != nil || !found { // such as in-flight, which is no relation
			return 1
		}
		first = min(first, r.firstAbove(relation, limit))
	}
	return first
}

// firstAbove returns the first time at which a larger value holds in a relation, or is on its way there.
func (r *run) firstAbove(relation datalog.RelID, limit int64) int {
	exceeds := func(args []datalog.Value) bool {
		return slices.ContainsFunc(args, func(v datalog.Value) bool {
			return v.Type() == datalog.Integer && v.Number() > limit
		})
	}
	first := 1
	for first <= r.EOT() && !slices.ContainsFunc(r.tuples(relation, first), exceeds) {
		first++
	}
	if !r.isMessage(relation) {
		return first
	}
	// A message counts as soon as its rule fires, but a run lists it only when it leaves a paused node.
	for _, pause := range r.Scenario.Of(failure.Pause) {
		first = min(first, pause.Time)
	}
	for _, m := range r.Messages() {
		if r.Program().Delivered(m.Relation) == relation && exceeds(m.Args) {
			first = min(first, m.Sent+1)
		}
	}
	return first
}

func (r *run) isMessage(relation datalog.RelID) bool {
	p := r.Program()
	return slices.ContainsFunc(p.Rules, func(rule datalog.Rule) bool {
		return rule.Timing == datalog.Asynchronous && p.Delivered(rule.Head.Relation) == relation
	})
}
