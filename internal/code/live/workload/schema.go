package workload

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/history"
	"molly/internal/code/live/check"
)

// CheckSchema returns an error if Maelstrom's schema for the reply to a request of type f rejects a
// body that Reply accepts. Maelstrom has no schema for error replies.
func (w *Workload) CheckSchema(f string, body json.RawMessage) error {
	fields := check.Decode[map[string]json.RawMessage](history.Value(body))
	if check.Decode[string](history.Value(fields["type"])) != f+"_ok" {
		return nil
	}
	c := w.calls[f]
	allowed := []string{"type", "in_reply_to", "msg_id"}
	if c.result != "" {
		allowed = append(allowed, c.result)
	}
	var extra []string
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if !slices.Contains(allowed, name) {
			extra = append(extra, strconv.Quote(name))
		}
	}
	switch id, hasID := fields["msg_id"]; {
	case extra != nil:
		return fmt.Errorf("its schema has no field %.200s", strings.Join(extra, " or "))
	case hasID && !integer.accepts(id):
		return fmt.Errorf(`field "msg_id" is %.40s, not an integer`, id)
	case c.returns.object && string(fields[c.result]) == "null":
		return fmt.Errorf("field %q is null, not an object", c.result)
	}
	return nil
}
