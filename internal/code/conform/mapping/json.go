package mapping

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

// kind is the type of a JSON value.
type kind uint8

const (
	null kind = iota // also a missing value
	boolean
	integer
	fraction // a number that is not a 64-bit integer
	text
	key // a string that is the key of an object, and can therefore stand for an integer
	list
	object
)

func (k kind) String() string {
	return [...]string{"null", "a Boolean", "an integer", "a number that is not a 64-bit integer",
		"a string", "a string", "a list", "an object"}[k]
}

// Value is a JSON value. The zero Value is null.
type Value struct {
	kind   kind
	number int64   // of an integer; 1 for true
	text   string  // of a string or a fraction
	name   string  // its key, if it is in an object
	items  []Value // of a list or an object
}

// String returns a JSON string.
func String(s string) Value { return Value{kind: text, text: s} }

// Parse reads valid JSON, or the empty string as null. The result shares memory with the text.
func Parse(source string) Value { return new(Parser).Parse(source) }

// Parser reuses memory. Most states of a run are new, and encoding/json would take most of the time
// of an event.
type Parser struct {
	rest  string
	stack []Value // the items of the unfinished lists and objects
	done  []Value // those of the finished ones
}

// Parse is like the function, but its result is valid only until the next call.
func (p *Parser) Parse(source string) Value {
	p.rest, p.done = source, p.done[:0]
	return p.value()
}

// skip returns the first byte of the next value or closing bracket, or 0.
func (p *Parser) skip() byte {
	for ; p.rest != ""; p.rest = p.rest[1:] {
		if c := p.rest[0]; c > ' ' && c != ',' && c != ':' {
			return c
		}
	}
	return 0
}

func (p *Parser) value() Value {
	switch p.skip() {
	case '"':
		return String(p.string())
	case '[':
		return p.items(list)
	case '{':
		return p.items(object)
	}
	n := 0
	for n < len(p.rest) && p.rest[n] > ' ' && p.rest[n] != ',' && p.rest[n] != ']' && p.rest[n] != '}' {
		n++
	}
	word := p.rest[:n]
	p.rest = p.rest[n:]
	switch word {
	case "", "null":
		return Value{}
	case "true":
		return Value{kind: boolean, number: 1}
	case "false":
		return Value{kind: boolean}
	}
	if n, err := strconv.ParseInt(strings.TrimSuffix(word, ".0"), 10, 64); err == nil {
		return Value{kind: integer, number: n}
	}
	return Value{kind: fraction, text: word}
}

func (p *Parser) items(k kind) Value {
	p.rest = p.rest[1:]
	first := len(p.stack)
	for c := p.skip(); c != ']' && c != '}' && c != 0; c = p.skip() {
		name := ""
		if k == object {
			name = p.string()
		}
		item := p.value()
		item.name = name
		p.stack = append(p.stack, item)
	}
	p.rest = p.rest[min(1, len(p.rest)):]
	start := len(p.done)
	p.done = append(p.done, p.stack[first:]...)
	v := Value{kind: k, items: p.done[start:]}
	p.stack = p.stack[:first]
	return v
}

func (p *Parser) string() (s string) {
	end, escaped := 1, false
	for ; end < len(p.rest) && p.rest[end] != '"'; end++ {
		if p.rest[end] == '\\' {
			end, escaped = end+1, true
		}
	}
	quoted := p.rest[:min(end+1, len(p.rest))]
	p.rest = p.rest[len(quoted):]
	if escaped {
		return unquote(quoted)
	}
	return strings.TrimSuffix(quoted[1:], `"`)
}

func unquote(quoted string) (s string) {
	_ = json.Unmarshal([]byte(quoted), &s) // the JSON is valid
	return s
}

func (v *Value) field(name string) *Value {
	for i := range v.items {
		if v.kind == object && v.items[i].name == name {
			return &v.items[i]
		}
	}
	return nil
}

// asInteger returns an integer, or the key of an object that spells one.
func (v *Value) asInteger() (int64, bool) {
	if v.kind == key {
		n, err := strconv.ParseInt(v.text, 10, 64)
		return n, err == nil
	}
	return v.number, v.kind == integer
}

// Paths yields the path and the type of each value in v that is neither null nor a container. It
// writes the index of a list as [I], and keys that are in names, such as those of nodes, as [K].
func (v *Value) Paths(prefix string, names []string, yield func(path, kind string)) {
	if v.kind != null && v.kind < list {
		_, noun, _ := strings.Cut(v.kind.String(), " ")
		yield(prefix, strings.Fields(noun)[0])
	}
	for _, item := range v.items {
		step := "." + item.name
		switch {
		case v.kind == list:
			step = freshIndex(prefix, "I")
		case slices.Contains(names, item.name) || strings.Trim(item.name, "0123456789") == "":
			step = freshIndex(prefix, "K")
		case strings.ContainsAny(item.name, " -.:/"):
			step = "[" + strconv.Quote(item.name) + "]"
		}
		item.Paths(prefix+step, names, yield)
	}
}

// freshIndex returns an index whose variable is not yet in a path: [I], then [I2], and so on.
func freshIndex(path, variable string) string {
	if n := strings.Count(path, "["+variable); n > 0 {
		variable += strconv.Itoa(n + 1)
	}
	return "[" + variable + "]"
}
