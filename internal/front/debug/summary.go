package debug

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// abbreviate bounds the text that the page loads for every step.
func abbreviate(text string) string {
	if short := fmt.Sprintf("%.200s", text); short != text {
		return short + "…"
	}
	return text
}

// summarize returns the start of a message body, without a Maelstrom envelope.
func summarize(body json.RawMessage) string {
	var fields map[string]json.RawMessage
	if json.Unmarshal(body, &fields) == nil && len(fields) == 3 &&
		fields["src"] != nil && fields["dest"] != nil && fields["body"] != nil {
		body = fields["body"]
	}
	return abbreviate(unescape(string(body)))
}

// clock returns the time field of a node state, or "" if it has none.
func clock(state json.RawMessage) string {
	var fields struct{ Time json.RawMessage }
	if json.Unmarshal(state, &fields) != nil {
		return ""
	}
	return strings.Trim(string(fields.Time), `"`)
}

// relations has the tuples of a Dedalus node by relation name.
type relations map[string][][]json.RawMessage

// tuples formats each tuple without its location. It hides generated relations, whose names
// have a dot, but for the next tick it lists a keyed relation's storage under that relation.
func (r relations) tuples(next bool) map[string]bool {
	set := map[string]bool{}
	for name, rows := range r {
		if next {
			name = strings.TrimSuffix(name, ".stored")
		}
		if strings.Contains(name, ".") {
			continue
		}
		for _, row := range rows {
			text := name
			if len(row) > 1 {
				args := encode(row[1:])
				text = fmt.Sprintf("%s(%s)", name, unescape(string(args[1:len(args)-1])))
			}
			set[text] = true
		}
	}
	return set
}

// gained lists the tuples that a Dedalus tick adds to the persistent state. It omits the first
// tick, which loads the program's facts.
func gained(before, after json.RawMessage) (list []string) {
	var old, now struct {
		Time        int
		Holds, Next relations
	}
	if json.Unmarshal(before, &old) != nil || json.Unmarshal(after, &now) != nil || old.Time == 0 {
		return nil
	}
	held, kept := old.Holds.tuples(false), now.Next.tuples(true)
	for tuple := range now.Holds.tuples(false) {
		if kept[tuple] && !held[tuple] {
			list = append(list, tuple)
		}
	}
	slices.Sort(list)
	return list
}
