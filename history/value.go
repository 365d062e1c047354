package history

import (
	"bytes"
	"encoding/json"
)

// Value is JSON with sorted keys and no white space, so that == compares values. Numbers keep
// their spelling: large integers stay exact, and 1 differs from 1.0.
type Value string

// Null is the JSON null. It also stands for a missing value.
const Null Value = "null"

// Canonical converts JSON to a Value. Empty input is Null.
func Canonical(text json.RawMessage) (Value, error) {
	if len(text) == 0 {
		return Null, nil
	}
	// Lists of integers, which can be long, need no sorting.
	if len(bytes.Trim(text, "0123456789,[]")) == 0 && json.Valid(text) {
		return Value(text), nil
	}
	var value any
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&value); err != nil {
		return "", err
	}
	sorted, err := json.Marshal(value)
	return Value(sorted), err
}
