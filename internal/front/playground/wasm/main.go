//go:build js && wasm

// Wasm runs the playground's engine in a web worker or in Node.js. It exports one JavaScript
// function:
//
//	molly(method, parameters, tell, done)
//
// The parameters are JSON. tell receives progress reports and done receives the response of package
// engine, both as JSON. Once the function is defined, the program calls mollyStarted.
package main

import (
	"context"
	"encoding/json"
	"syscall/js"

	"molly/internal/front/playground/engine"
)

// request is one call from JavaScript.
type request struct {
	method     string
	params     []byte
	tell, done js.Value
}

func main() {
	requests := make(chan request, 64) // buffered, so that JavaScript does not block
	js.Global().Set("molly", js.FuncOf(func(_ js.Value, args []js.Value) any {
		requests <- request{args[0].String(), []byte(args[1].String()), args[2], args[3]}
		return nil
	}))
	js.Global().Call("mollyStarted")
	var e engine.Engine
	for r := range requests {
		answer := e.Call(context.Background(), r.method, r.params, func(p engine.Progress) {
			if text, err := json.Marshal(p); err == nil {
				r.tell.Invoke(string(text))
			}
		})
		r.done.Invoke(string(answer))
	}
}
