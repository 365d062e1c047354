package liveview

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"molly/history"
	"molly/internal/code/live"
)

// maxResult is the number of characters from which a result is abbreviated.
const maxResult = 60

// result formats a completion. A long result keeps the key of the trace's violation.
func result(t *live.Trace, e live.Event) string {
	if e.ReplyLost {
		e.ReplyLost = false
		return result(t, e) + " (reply lost)"
	}
	if e.Text != string(history.OK) || e.Body == nil {
		return e.Text
	}
	if v := t.Violation; v != nil && v.Key != "" && len(e.Body) > maxResult {
		if text, ok := partForKey(e.Body, v.Key); ok {
			return text
		}
	}
	return shorten(string(e.Body), maxResult)
}

// partForKey abbreviates an object to one member, or a transaction to its steps on one key.
func partForKey(body json.RawMessage, key string) (text string, ok bool) {
	var members map[string]json.RawMessage
	if json.Unmarshal(body, &members) == nil && members[key] != nil {
		name, _ := json.Marshal(key) // a string is always valid
		text = string(name) + ":" + abbreviate(members[key])
		if len(members) > 1 {
			text += ",…"
		}
		return "{" + text + "}", true
	}
	var steps [][]json.RawMessage
	if json.Unmarshal(body, &steps) != nil {
		return "", false
	}
	var parts []string
	for _, step := range steps {
		part := "…"
		if len(step) == 3 && string(step[1]) == key { // function, key and value
			part, ok = "["+string(step[0])+","+key+","+abbreviate(step[2])+"]", true
		}
		parts = append(parts, part)
	}
	parts = slices.CompactFunc(parts, func(a, b string) bool { return a == "…" && b == "…" })
	return "[" + strings.Join(parts, ",") + "]", ok
}

// abbreviate omits the middle of a very long value. The end of a log has its latest entries.
func abbreviate(value json.RawMessage) string {
	const kept = 120 // characters at each end
	var compact bytes.Buffer
	_ = json.Compact(&compact, value) // it is a part of valid JSON
	runes := []rune(compact.String())
	if len(runes) <= 2*kept {
		return string(runes)
	}
	return string(runes[:kept]) + "…" + string(runes[len(runes)-kept:])
}
