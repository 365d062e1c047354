package steps

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"molly/internal/output/internal/viewer"
)

type object = map[string]any

// itfState converts a node state to an ITF expression by way of its JSON form.
func itfState(state any) (any, error) {
	text, err := json.Marshal(state)
	if err != nil {
		return nil, err
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	var value any
	if err := decoder.Decode(&value); err != nil {
		return nil, err
	}
	return itfValue(value), nil
}

// itfValue converts decoded JSON in place. ITF has neither null nor fractions, so null becomes
// the variant None, as in Quint's option type, and a floating-point number becomes a string.
func itfValue(value any) any {
	switch v := value.(type) {
	case nil:
		return object{"tag": "None", "value": viewer.Tuple(nil)}
	case json.Number:
		if strings.ContainsAny(v.String(), ".eE") {
			return v.String()
		}
		return viewer.Integer(v.String())
	case []any:
		for i := range v {
			v[i] = itfValue(v[i])
		}
	case object:
		keys := slices.Sorted(maps.Keys(v))
		pairs := make([][2]any, len(keys))
		for i, key := range keys {
			v[key] = itfValue(v[key])
			pairs[i] = [2]any{key, v[key]}
		}
		if slices.ContainsFunc(keys, reserved) {
			return object{"#map": pairs}
		}
	}
	return value
}

// reserved reports whether a name cannot be a record field: "#" starts ITF's own keys,
// "tag" marks a variant, and Quint discards fields that start with "__".
func reserved(name string) bool {
	return name == "tag" || strings.HasPrefix(name, "#") || strings.HasPrefix(name, "__")
}

// itfVars returns the variable names: "event", then one for each node.
func itfVars(nodes []string) []string {
	vars := []string{"event"}
	for _, node := range nodes {
		name := node
		for reserved(name) || slices.Contains(vars, name) || (name != node && slices.Contains(nodes, name)) {
			name = "node_" + name
		}
		vars = append(vars, name)
	}
	return vars
}
