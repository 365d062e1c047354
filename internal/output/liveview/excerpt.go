package liveview

import (
	"molly/internal/base/numeral"
	"molly/internal/code/live"
)

// Excerpt is Inputs for a report. Of a long run, it has the faults before the violation and the
// operations that lead to its witnesses.
func Excerpt(t *live.Trace) (excerpt []string) {
	if len(t.Inputs) <= shortRun {
		return Inputs(t)
	}
	describe := describer(t)
	occurred, leading := t.Occurred(), live.ByID(t.Leading())
	related, shown := t.Slice().InputIDs(), selection(t).InputIDs()
	omitted, unrelated, later, unused := 0, 0, 0, 0
	summarize := func() {
		if omitted > 0 {
			excerpt = append(excerpt, "… "+numeral.Count(omitted, "operation"))
		}
		omitted = 0
	}
	for _, in := range t.ActualInputs() {
		switch {
		case !occurred[in.ID]:
			unused++
		case leading[in.ID] == nil:
			later++
		case !related[in.ID]:
			unrelated++
		case !shown[in.ID]:
			omitted++
		default:
			summarize()
			excerpt = append(excerpt, describe(in))
		}
	}
	summarize()
	if unrelated > 0 {
		excerpt = append(excerpt, "… and "+numeral.Count(unrelated, "other operation"))
	}
	if later > 0 {
		excerpt = append(excerpt, "… and "+numeral.Count(later, "input")+" after the last witness")
	}
	if unused > 0 {
		excerpt = append(excerpt, "… and "+numeral.Count(unused, "input")+" that did not occur")
	}
	return excerpt
}
