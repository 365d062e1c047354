package fuzz

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/internal/base/excerpt"
	"molly/internal/base/jsonfile"
	"molly/internal/base/textfile"
)

// fileError reports an error at a position in a plan file.
type fileError struct {
	Line, Column int // from 1; the column in bytes
	Text         string
	Problem      string
}

func (e *fileError) Error() string {
	text := strings.TrimLeft(e.Text, " \t")
	before := text[:min(len(text), max(0, e.Column-1-len(e.Text)+len(text)))]
	return fmt.Sprintf("%d:%d: %.400s\n%s", e.Line, e.Column, e.Problem, excerpt.Caret(text, utf8.RuneCountInString(before)+1))
}

// Read parses a JSON plan. Missing fields are zero.
func Read(file []byte) (Plan, error) {
	file = textfile.Decode(file)
	r := reader{text: file, in: json.NewDecoder(bytes.NewReader(file)), fields: map[string]int64{}}
	if problem := (jsonfile.Rules{Version: 1}).Check(file); problem != nil {
		return Plan{}, r.errorAt(int64(problem.Offset), problem.Text)
	}
	var p Plan
	err := r.object("", reflect.ValueOf(&p).Elem())
	if err == nil && len(bytes.TrimSpace(file[r.in.InputOffset():])) > 0 {
		err = r.errorAt(r.here(), "unexpected text after the plan")
	}
	var field *fieldError
	if err == nil && errors.As(p.check(), &field) {
		err = r.errorAt(r.fields[field.Field], field.Field+": "+field.Problem)
	}
	if err != nil {
		return Plan{}, err
	}
	return p, nil
}

// reader decodes a struct field by field, to record the position of each.
type reader struct {
	text   []byte
	in     *json.Decoder
	fields map[string]int64 // the offset of each value, by field path
}

// here returns the offset of the next token.
func (r *reader) here() int64 {
	at := r.in.InputOffset()
	for at < int64(len(r.text)) && strings.IndexByte(" \t\r\n,:", r.text[at]) >= 0 {
		at++
	}
	return at
}

// errorAt returns an error at a file offset.
func (r *reader) errorAt(at int64, problem string) error {
	at = min(at, int64(len(r.text)))
	before := r.text[:at]
	begin := bytes.LastIndexByte(before, '\n') + 1
	line, _, _ := bytes.Cut(r.text[begin:], []byte("\n"))
	return &fileError{bytes.Count(before, []byte("\n")) + 1, int(at) - begin + 1, strings.ToValidUTF8(strings.TrimRight(string(line), "\r"), "?"), problem}
}

// failed converts a decoder error in the value that starts at an offset.
func (r *reader) failed(at int64, err error) error {
	var syntax *json.SyntaxError
	var kind *json.UnmarshalTypeError
	switch {
	case errors.As(err, &syntax) && syntax.Error() != "unexpected end of JSON input": // that error has no type of its own
		return r.errorAt(max(0, r.in.InputOffset(), syntax.Offset-1), "invalid JSON: "+syntax.Error())
	case errors.As(err, &kind):
		return r.errorAt(at, fmt.Sprintf("unexpected %s: expected %s", kind.Value, nameOf(kind.Type)))
	}
	return r.errorAt(int64(len(bytes.TrimRight(r.text, " \t\r\n"))), "unexpected end of file")
}

// nameOf describes the JSON type that a field expects.
func nameOf(t reflect.Type) string {
	switch t.Kind() {
	case reflect.String:
		return "a string"
	case reflect.Float64:
		return "a number"
	case reflect.Bool:
		return "true or false"
	case reflect.Int:
		return "an integer"
	case reflect.Slice:
		return "a list"
	}
	return "an object"
}

// open reads the token that begins an object or a list.
func (r *reader) open(want json.Delim, what string) error {
	at := r.here()
	token, err := r.in.Token()
	if err != nil {
		return r.failed(at, err)
	}
	if token != want {
		return r.errorAt(at, what+" is expected")
	}
	return nil
}

// object reads an object into a struct.
func (r *reader) object(path string, into reflect.Value) error {
	if err := r.open('{', "an object {…}"); err != nil {
		return err
	}
	names := fieldNames(into.Type())
	for r.in.More() {
		at := r.here()
		key, err := r.in.Token()
		if err != nil {
			return r.failed(at, err)
		}
		i := slices.Index(names, key.(string))
		if i < 0 {
			return r.errorAt(at, fmt.Sprintf("unknown field %q; the fields are %s", key, strings.Join(names, ", ")))
		}
		if err := r.value(path+names[i], into.Field(i)); err != nil {
			return err
		}
	}
	return r.close()
}

// value reads the value of a field.
func (r *reader) value(path string, into reflect.Value) error {
	at := r.here()
	if _, twice := r.fields[path]; twice {
		return r.errorAt(at, path+" is set twice")
	}
	r.fields[path] = at
	if into.Kind() == reflect.Slice && into.Type().Elem().Kind() == reflect.Struct {
		return r.list(path, into)
	}
	if err := r.in.Decode(into.Addr().Interface()); err != nil {
		return r.failed(at, err)
	}
	return nil
}

// list reads a list of structs.
func (r *reader) list(path string, into reflect.Value) error {
	if err := r.open('[', "a list […]"); err != nil {
		return err
	}
	for n := 0; r.in.More(); n++ {
		one := reflect.New(into.Type().Elem()).Elem()
		if err := r.object(fmt.Sprintf("%s[%d].", path, n), one); err != nil {
			return err
		}
		into.Set(reflect.Append(into, one))
	}
	return r.close()
}

// close reads the token that ends an object or a list.
func (r *reader) close() error {
	at := r.here()
	if _, err := r.in.Token(); err != nil {
		return r.failed(at, err)
	}
	return nil
}

// fieldNames are the names of a struct's fields in JSON.
func fieldNames(t reflect.Type) []string {
	var names []string
	for f := range t.Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		names = append(names, name)
	}
	return names
}
