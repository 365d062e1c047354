package wire

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"reflect"

	"molly/internal/base/lazy"
	"molly/internal/output/nodejson"
)

// document lists the types that a command can print.
type document struct {
	command string
	types   []any
}

// documents lists the output types of every command.
var documents = []document{
	{"verify", []any{Verify{}, Listed{}, Sizes{}, Table{}}},
	{"prove", []any{Prove{}, Sizes{}, Table{}}},
	{"check-certificate", []any{CheckCertificate{}, CheckSizes{}, CheckTable{}}},
	{"run", []any{Run{}}},
	{"check", []any{Check{}}},
	{"lint", []any{Lint{}}},
	{"explain", []any{Explain{}}},
	{"hazard", []any{Hazard{}}},
	{"count", []any{Count{}}},
	{"tolerance", []any{Tolerance{}}},
	{"coverage", []any{SpecCoverage{}}},
	{"repair", []any{Repair{}}},
	{"sweep", []any{Sweep{}, SweepTable{}}},
	{"fuzz", []any{nodejson.Fuzz{}}},
	{"perf", []any{nodejson.Perf{}}},
	{"live", []any{nodejson.Live{}}},
	{"merge", []any{nodejson.Fuzz{}, nodejson.Perf{}, nodejson.Live{}}},
	{"minimize", []any{nodejson.Minimize{}, nodejson.Live{}}},
	{"explore", []any{nodejson.Explore{}}},
	{"test", []any{Test{}}},
	{"replay", []any{nodejson.Replay{}}},
	{"trace", []any{nodejson.Trace{}}},
	{"protocols", []any{Protocols{}}},
	{"version", []any{Version{}}},
}

// definitions is the schema of each type, by its name. A test derives it from the types and
// their comments.
//
//go:embed schema.json
var definitions []byte

// Commands lists the commands that print JSON.
func Commands() (names []string) {
	for _, d := range documents {
		names = append(names, d.command)
	}
	return names
}

// JSONSchema returns the JSON Schema (draft 2020-12) of a command's output, or of every command's
// if command is "".
func JSONSchema(command string) ([]byte, error) {
	var defs map[string]json.RawMessage
	if err := json.Unmarshal(definitions, &defs); err != nil {
		panic(err) // cannot happen: a test generates the embedded file
	}
	type reference struct {
		Ref string `json:"$ref"`
	}
	s := struct {
		Dialect string                     `json:"$schema"`
		Title   string                     `json:"title"`
		AnyOf   []reference                `json:"anyOf"`
		Defs    map[string]json.RawMessage `json:"$defs"`
	}{Dialect: "https://json-schema.org/draft/2020-12/schema", Title: "JSON output of molly", Defs: map[string]json.RawMessage{}}
	if command != "" {
		s.Title = "Output of molly " + command + " in JSON"
	}
	for _, d := range documents {
		if command != "" && d.command != command {
			continue
		}
		for _, x := range d.types {
			name := reflect.TypeOf(x).Name()
			s.AnyOf = append(s.AnyOf, reference{prefix + name})
			reach(name, defs, s.Defs)
		}
	}
	if s.AnyOf == nil {
		return nil, fmt.Errorf("%s prints no JSON", command)
	}
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	err := e.Encode(s)
	return text.Bytes(), err
}

// prefix begins a JSON Schema reference to a definition.
const prefix = "#/$defs/"

var referred = lazy.Regexp(`"#/\$defs/(\w+)"`)

// reach collects a definition and those that it refers to.
func reach(name string, from, to map[string]json.RawMessage) {
	if to[name] != nil {
		return
	}
	to[name] = from[name]
	for _, m := range referred().FindAllSubmatch(from[name], -1) {
		reach(string(m[1]), from, to)
	}
}
