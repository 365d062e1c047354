package view

import (
	"encoding/json"
	"slices"

	"molly/internal/base/numeral"
	"molly/internal/live"
)

// Excerpt is Inputs for a report. Of a long run, it has the faults before the violation and the
// operations that lead to its witnesses.
func Excerpt(t *live.Trace) (excerpt []string) {
	const maxInputs = 20
	inputs, lines := timeline(t)
	if len(lines) <= maxInputs {
		return lines
	}
	occurred, leading, key := t.Occurred(), live.ByID(t.Leading()), witnessKey(t)
	otherKey := func(in live.Input) bool { return in.Op != nil && key != nil && !slices.Equal(in.Op.Key, key) }
	shown := leadingOperations(t, slices.DeleteFunc(slices.Clone(inputs), func(in live.Input) bool {
		return in.Op == nil || leading[in.ID] == nil || otherKey(in)
	}))
	omitted, unrelated, later, unused := 0, 0, 0, 0
	summarize := func() {
		if omitted > 0 {
			excerpt = append(excerpt, "… "+numeral.Count(omitted, "operation"))
		}
		omitted = 0
	}
	for i, in := range inputs {
		switch {
		case !occurred[in.ID]:
			unused++
		case leading[in.ID] == nil:
			later++
		case otherKey(in):
			unrelated++
		case in.Op != nil && !shown[in.ID]:
			omitted++
		default:
			summarize()
			excerpt = append(excerpt, lines[i])
		}
	}
	summarize()
	if unrelated > 0 {
		excerpt = append(excerpt, "… and "+numeral.Count(unrelated, "operation")+" on other keys")
	}
	if later > 0 {
		excerpt = append(excerpt, "… and "+numeral.Count(later, "input")+" after the last witness")
	}
	if unused > 0 {
		excerpt = append(excerpt, "… and "+numeral.Count(unused, "input")+" that did not occur")
	}
	return excerpt
}

// witnessKey returns the key of a register that the violation is about, or nil. Other keys are
// independent of it.
func witnessKey(t *live.Trace) json.RawMessage {
	if t.Violation == nil || t.Config.Workload != "lin-kv" {
		return nil
	}
	for _, in := range t.Inputs {
		if in.Op != nil && slices.Contains(t.Violation.Inputs, in.ID) {
			return in.Op.Key
		}
	}
	return nil
}

// leadingOperations returns the IDs of the last witnesses among operations in the order of time, and
// of the operations just before the last witness. Without a witness, it returns the last operations.
func leadingOperations(t *live.Trace, ops []live.Input) map[int]bool {
	const limit = 10
	var witnesses []live.Input
	end := len(ops)
	for i, in := range ops {
		if t.Violation != nil && slices.Contains(t.Violation.Inputs, in.ID) {
			witnesses, end = append(witnesses, in), i+1
		}
	}
	ids := map[int]bool{}
	for _, list := range [][]live.Input{witnesses, ops[:end]} {
		for _, in := range list[max(0, len(list)-limit):] {
			ids[in.ID] = true
		}
	}
	return ids
}
