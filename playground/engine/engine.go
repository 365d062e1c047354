// Package engine serves the playground page. A request is a method name with JSON, and the response
// is JSON. It is independent of browsers: package playground/wasm connects them, and tests call it
// directly.
//
//	library  the bundled protocols
//	open     the text of a bundled file
//	check    a program's diagnostics, highlighting and failure model
//	lint     the diagnostics that need evaluation
//	verify   the verdict, as molly verify prints it
//	run      one execution: its diagram, its lineage, its tuples at each time
//	why      why a tuple holds in an execution, or why it does not
//
// Requests are independent: each has the whole program and its failure model. The engine caches the
// evaluation of the last one.
//
// This package is low-level; docs/library.md lists the packages that most users need.
package engine

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"runtime/debug"

	"molly"
)

// Engine answers requests, one at a time.
type Engine struct {
	asked    string // the program and the setting that question is about, as JSON
	question *molly.Question
}

// Tell takes what is to be said about a request before its answer is there.
type Tell func(Progress)

// method is what a request can ask for; it reads its parameters from JSON.
type method func(*Engine, context.Context, []byte, Tell) (any, error)

var methods = map[string]method{
	"library": with((*Engine).library),
	"open":    with((*Engine).open),
	"check":   with((*Engine).check),
	"lint":    with((*Engine).lint),
	"verify":  with((*Engine).verify),
	"run":     with((*Engine).run),
	"why":     with((*Engine).why),
}

// with makes a method of a function with parameters of its own.
func with[P, R any](f func(*Engine, context.Context, P, Tell) (R, error)) method {
	return func(e *Engine, ctx context.Context, params []byte, tell Tell) (any, error) {
		var p P
		d := json.NewDecoder(bytes.NewReader(params))
		d.DisallowUnknownFields()
		if err := d.Decode(&p); err != nil {
			return nil, fmt.Errorf("invalid parameters: %w", err)
		}
		return f(e, ctx, p, tell)
	}
}

// reply is an answer: a result, or a failure.
type reply struct {
	Result any      `json:"result,omitempty"`
	Failed *Failure `json:"failed,omitempty"`
}

// Failure says why a request has no result.
type Failure struct {
	Message string `json:"message"`
	// Findings are what is wrong with the program, where it is that.
	Findings []Finding `json:"findings,omitempty"`
}

func (f *Failure) Error() string { return f.Message }

// Call answers a request with JSON: an object with result, or with failed.
func (e *Engine) Call(ctx context.Context, name string, params []byte, tell Tell) []byte {
	var r reply
	result, err := e.call(ctx, name, params, tell)
	if err != nil {
		r.Failed = failed(err)
	} else {
		r.Result = result
	}
	answer, err := json.Marshal(r)
	if err != nil {
		panic("engine: an answer that JSON cannot hold: " + err.Error())
	}
	return answer
}

func (e *Engine) call(ctx context.Context, name string, params []byte, tell Tell) (result any, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("internal error in molly: %v\n%s", p, debug.Stack())
		}
	}()
	m, known := methods[name]
	if !known {
		return nil, fmt.Errorf("there is no method %q", name)
	}
	return m(e, ctx, params, tell)
}
