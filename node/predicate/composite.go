package predicate

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"maps"
	"slices"
)

// A composite is a JSON object or list that is decoded on demand, one level at a time. A condition
// is evaluated after each event, and usually reads little of a state that may keep growing.
type composite struct {
	text    jsontext.Value
	members any // nil until it is opened
}

// open returns the map or slice of a composite, and any other value itself.
func open(v any) any {
	c, ok := v.(*composite)
	if !ok {
		return v
	}
	if c.members == nil {
		c.members = decodeLevel(c.text)
	}
	return c.members
}

// decodeLevel is like decode, but leaves nested objects and lists as composites that share the text.
func decodeLevel(text []byte) any {
	d := jsontext.NewDecoder(bytes.NewBuffer(text), json.DefaultOptionsV1())
	kind := d.PeekKind()
	if kind != '{' && kind != '[' {
		return decode(text)
	}
	_, _ = d.ReadToken() // PeekKind has seen it
	var values []any
	for d.PeekKind() != '}' && d.PeekKind() != ']' {
		value, err := d.ReadValue()
		if err != nil {
			return nil
		}
		end := int(d.InputOffset())
		values = append(values, member(text[end-len(value):end]))
	}
	if kind == '[' {
		return values
	}
	fields := make(map[string]any, len(values)/2)
	for i := 1; i < len(values); i += 2 {
		fields[values[i-1].(string)] = values[i]
	}
	return fields
}

// member converts valid JSON.
func member(text jsontext.Value) any {
	switch text.Kind() {
	case '{', '[':
		return &composite{text: text}
	case '"':
		unquoted, _ := jsontext.AppendUnquote(nil, text) // it replaces invalid UTF-8, as decode does
		return string(unquoted)
	case '0':
		return json.Number(text)
	case 't', 'f':
		return text.Kind() == 't'
	}
	return nil
}

// equal compares two values, whatever the order of their fields.
func equal(a, b any) bool {
	x, okX := a.(*composite)
	y, okY := b.(*composite)
	switch {
	case !okX || !okY:
		return a == b
	case bytes.Equal(x.text, y.text):
		return true
	case x.text.Kind() != y.text.Kind():
		return false
	case x.text.Kind() == '[':
		return slices.EqualFunc(open(x).([]any), open(y).([]any), equal)
	}
	return maps.EqualFunc(open(x).(map[string]any), open(y).(map[string]any), equal)
}
