// Package engine serves the playground page. A request is a method name with JSON, and the response
// is JSON. It is independent of browsers: package internal/front/playground/wasm connects them, and tests call it
// directly.
//
//	library  the bundled protocols
//	open     the text of a bundled file
//	check    a program's diagnostics, highlighting and failure model
//	main     the file that includes the most others
//	lint     the diagnostics that need evaluation
//	verify   the verdict, as molly verify prints it
//	run      one execution: its diagram, its lineage, its tuples at each time
//	why      why a tuple holds in an execution, or why it does not
//
// Requests are independent: each has the whole program and its failure model. The engine caches the
// evaluation of the last one.
package engine

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"runtime/debug"
)

// Engine answers requests, one at a time.
type Engine struct {
	key     string // cache key of problem: the Project as JSON
	problem *problem
}

// Tell receives progress reports while a request runs.
type Tell func(Progress)

// method handles a request with JSON parameters.
type method func(*Engine, context.Context, []byte, Tell) (any, error)

var methods = map[string]method{
	"library": with((*Engine).library),
	"open":    with((*Engine).open),
	"check":   with((*Engine).check),
	"main":    with((*Engine).main),
	"lint":    with((*Engine).lint),
	"verify":  with((*Engine).verify),
	"run":     with((*Engine).run),
	"why":     with((*Engine).why),
}

// with adapts a function with typed parameters to a method.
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

// reply is the response to a request. Exactly one field is set.
type reply struct {
	Result any      `json:"result,omitempty"`
	Failed *Failure `json:"failed,omitempty"`
}

// Failure is the error of a failed request.
type Failure struct {
	Message string `json:"message"`
	// Findings are the diagnostics, if the error is in the program.
	Findings []Finding `json:"findings,omitempty"`
}

func (f *Failure) Error() string { return f.Message }

// Call handles a request and returns a JSON object with either "result" or "failed".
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
