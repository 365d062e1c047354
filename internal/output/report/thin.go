package report

import (
	"fmt"

	"molly/viz"
)

// crowded is the number of messages above which a diagram omits the irrelevant ones.
const crowded = 300

// thinned drops the irrelevant messages of a crowded trace, and notes that in the title. In a
// comparison with beside, it also keeps the messages that are relevant there or that only t has, so
// that the differences are preserved.
func thinned(t viz.Trace, beside *viz.Trace) viz.Trace {
	if len(t.Messages) <= crowded && (beside == nil || len(beside.Messages) <= crowded) {
		return t
	}
	keep := map[viz.Message]bool{}
	matters := func(list []viz.Message) {
		for _, m := range list {
			if !m.Faint {
				keep[key(m)] = true
			}
		}
	}
	matters(t.Messages)
	both := map[viz.Message]bool{}
	if beside != nil {
		matters(beside.Messages)
		for _, m := range beside.Messages {
			both[key(m)] = true
		}
	}
	var kept []viz.Message
	for _, m := range t.Messages {
		if keep[key(m)] || (beside != nil && !both[key(m)]) {
			kept = append(kept, m)
		}
	}
	if len(kept) < len(t.Messages) {
		t.Title += fmt.Sprintf("\n(%d of %d messages, filtered by relevance)", len(kept), len(t.Messages))
	}
	t.Messages = kept
	return t
}

// key returns a message without its presentation attributes.
func key(m viz.Message) viz.Message {
	m.Faint, m.Cause = false, ""
	return m
}
