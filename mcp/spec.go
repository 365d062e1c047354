package mcp

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/google/jsonschema-go/jsonschema"

	"molly/dedalus"
	"molly/internal/base/setting"
)

// spec is the failure model of a call. Its keys are those of directives, with _ for -, and reliable.
// Omitted keys come from the program's directive. The SDK has checked it against [specSchema].
type spec map[string]any

// descriptions replace the help of the flags that mention the command line, or whose arguments differ.
var descriptions = map[string]string{
	"eot":       "the last time of a run; times begin at 1; Molly chooses it if it is not set",
	"eff":       "the first time at which messages are no longer lost; 0 disables loss",
	"loss":      "false disables message loss, but not delay or duplication",
	"lossy":     "only these links lose, delay or duplicate messages, such as a->b,b->*",
	"crashable": "only these nodes crash or go down, such as a,b",
	"pauses":    "maximum number of pauses; 1073741824 means any number",
	"pausable":  "only these nodes pause, such as a,b",
	"async":     "lose, delay, reorder and duplicate single messages without bounds",
}

func specSchema() *jsonschema.Schema {
	properties := map[string]*jsonschema.Schema{
		"nodes":    {Type: "array", Items: &jsonschema.Schema{Type: "string"}, Description: "the nodes of a run"},
		"reliable": {Type: "boolean", Description: "true selects async=reliable: every message arrives exactly once, in any order"},
	}
	for _, s := range slices.Concat(setting.Bounds, setting.Wider) {
		property := &jsonschema.Schema{Type: "string", Description: cmp.Or(descriptions[s.Key], strings.ReplaceAll(s.Usage, "`", ""))}
		if s.Kind == setting.Number {
			property.Type = "integer"
		} else if s.IsSwitch() {
			property.Type = "boolean"
		}
		properties[strings.ReplaceAll(s.Key, "-", "_")] = property
	}
	none := &jsonschema.Schema{Not: &jsonschema.Schema{}}
	return &jsonschema.Schema{Type: "object", Properties: properties, AdditionalProperties: none}
}

// settings converts the arguments as if they were words of a directive.
func (s spec) settings() (given dedalus.Settings, _ error) {
	for _, key := range slices.Sorted(maps.Keys(s)) {
		switch value := s[key]; {
		case value == "":
		case key == "reliable":
			given.Reliable = new(value == true)
		case key == "nodes": // a directive cannot hold every name
			names, _ := value.([]any)
			given.Nodes = []string{}
			for _, name := range names {
				given.Nodes = append(given.Nodes, fmt.Sprint(name))
			}
		default:
			if err := given.Set(strings.ReplaceAll(key, "_", "-"), word(value)); err != nil {
				return given, fmt.Errorf("%s: %w", key, err)
			}
		}
	}
	return given, nil
}

// word formats a JSON value as in a directive.
func word(value any) string {
	switch value := value.(type) {
	case bool:
		if value {
			return "yes"
		}
		return "no"
	case float64:
		return strconv.FormatFloat(value, 'f', -1, 64)
	}
	return fmt.Sprint(value)
}
