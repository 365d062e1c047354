package nodetext

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"molly/node"
	"molly/node/predicate"
	"molly/node/trace"
)

// StateChanges replays a trace, and describes how each event changes the states of the nodes. The
// error is that of trace.Replay.
func StateChanges(s *node.System, t *trace.Trace) ([][]string, error) {
	changes, states := make([][]string, len(t.Records)), make([]any, len(t.Nodes))
	w, err := trace.Follow(s, t, func(w *node.World, e *node.Event) {
		n := min(e.Index, len(changes)-1) // a fair suffix may extend past the last record
		for i, name := range t.Nodes {
			state := predicate.Value(w.VisibleState(i))
			changes[n] = append(changes[n], differences(name, states[i], state)...)
			states[i] = state
		}
	})
	if w != nil {
		w.Close()
	}
	return changes, err
}

// absent stands for a field or an element that does not exist.
type absent struct{}

// differences lists the innermost parts in which two JSON values differ.
func differences(path string, old, now any) (lines []string) {
	oldFields, wasObject := old.(map[string]any)
	fields, isObject := now.(map[string]any)
	oldList, wasList := old.([]any)
	list, isList := now.([]any)
	switch {
	case reflect.DeepEqual(old, now):
	case wasObject && isObject:
		names := slices.Concat(slices.Collect(maps.Keys(oldFields)), slices.Collect(maps.Keys(fields)))
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			lines = append(lines, differences(path+"."+name, field(oldFields, name), field(fields, name))...)
		}
	case wasList && isList && len(list) >= len(oldList):
		for i, element := range list {
			var previous any = absent{}
			if i < len(oldList) {
				previous = oldList[i]
			}
			lines = append(lines, differences(fmt.Sprintf("%s[%d]", path, i), previous, element)...)
		}
	case now == absent{}:
		return []string{path + " is removed"}
	case old == absent{} || old == nil:
		return []string{path + " = " + encode(now)}
	default:
		return []string{fmt.Sprintf("%s = %s (was %s)", path, encode(now), encode(old))}
	}
	return lines
}

func field(object map[string]any, name string) any {
	if value, ok := object[name]; ok {
		return value
	}
	return absent{}
}

func encode(value any) string {
	text, _ := json.Marshal(value) // it has been decoded from JSON
	return string(text)
}
