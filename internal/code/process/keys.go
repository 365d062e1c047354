package process

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/internal/base/nearest"
)

// responseKeys lists the keys of a response, and of the elements of its lists.
var responseKeys = map[string][]string{
	"response": {"msgtype", "state", "messages", "timeouts", "cleared", "notes", "ops"},
	"messages": {"to", "type", "body"},
	"timeouts": {"type", "body"},
	"ops":      {"type", "id", "f", "key", "value"},

	"Oddity reply": {"send-messages", "set-timeouts", "cleared-timeouts", "state-updates", "states"},
}

// timingKeys are optional and affect only timed simulations, so a near miss is only a warning.
var timingKeys = map[string][]string{
	"messages": {"size_bytes", "queue_bytes"},
	"timeouts": {"after_ms", "jitter_ms", "reset"},
}

// synonyms are plausible guesses that edit distance does not find.
var synonyms = map[string]string{
	"timers": "timeouts", "timer": "timeouts", "set-timeouts": "timeouts", "set": "timeouts",
	"send": "messages", "sends": "messages", "msgs": "messages", "send-messages": "messages",
	"cancel": "cleared", "cancelled": "cleared", "canceled": "cleared", "cleared-timeouts": "cleared",
	"history": "ops", "operations": "ops", "state-updates": "state",
	"dest": "to", "dst": "to", "payload": "body", "data": "body", "result": "value", "op": "f",
}

// oddityKeys maps our keys to those of an Oddity reply.
var oddityKeys = map[string]string{
	"messages": "send-messages", "timeouts": "set-timeouts", "cleared": "cleared-timeouts",
}

// keyError reports a key that was probably meant to be another. It is a mistake in the test
// setup, not a bug in the protocol under test.
type keyError struct{ object, key, meant string }

func (e *keyError) Error() string {
	return fmt.Sprintf("unknown key %q in %s; did you mean %q?", e.key, e.object, e.meant)
}

// checkKeys rejects misspelt keys, whose content would be lost. Other unknown keys are allowed
// and cause a warning.
func checkKeys(name string, text json.RawMessage) (warnings []string, err error) {
	var object map[string]json.RawMessage
	_ = json.Unmarshal(text, &object) // the caller reports malformed responses
	known := responseKeys[name]
	for _, key := range slices.Sorted(maps.Keys(object)) {
		lower := strings.ToLower(key) // encoding/json ignores case
		if !slices.Contains(known, lower) && !slices.Contains(timingKeys[name], lower) {
			meant := intendedKey(lower, object[key], known)
			if name == "Oddity reply" && !slices.Contains(known, meant) {
				meant = oddityKeys[lower]
			}
			if slices.Contains(known, meant) && object[meant] == nil {
				return nil, &keyError{name, key, meant}
			}
			warnings = append(warnings, fmt.Sprintf("unknown key %q in %s is ignored", key, name))
			continue
		}
		var elements []json.RawMessage
		if responseKeys[lower] == nil || json.Unmarshal(object[key], &elements) != nil {
			continue
		}
		for _, element := range elements {
			more, err := checkKeys(lower, element)
			if err != nil {
				return nil, err
			}
			warnings = append(warnings, more...)
		}
	}
	return warnings, nil
}

// intendedKey guesses from its name or from the shape of its value what a key stands for.
func intendedKey(key string, value json.RawMessage, known []string) string {
	if meant := cmp.Or(synonyms[strings.ReplaceAll(key, "_", "-")], nearest.Word(key, known)); meant != "" {
		return meant
	}
	var list []struct{ To, Type, F string }
	switch {
	case json.Unmarshal(value, &list) != nil || len(list) == 0 || list[0].Type == "":
		return ""
	case list[0].To != "":
		return "messages"
	case list[0].F != "":
		return "ops"
	}
	return "timeouts"
}
