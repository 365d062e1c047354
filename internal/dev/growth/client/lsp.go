package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/sourcegraph/jsonrpc2"
)

type object = map[string]any

// viaLSP opens the spec in the language server, and asks for completions or runs one of its commands.
func viaLSP(ctx context.Context, r request) (string, error) {
	path, err := filepath.Abs(file)
	if err != nil {
		return "", err
	}
	uri := "file://" + filepath.ToSlash(path)
	method := "workspace/executeCommand"
	params := object{"command": "molly." + r.name, "arguments": []object{{"uri": uri, "tuple": r.argument}}}
	if r.name == "complete" {
		method = "textDocument/completion"
		params = object{"textDocument": object{"uri": uri}, "position": object{"line": strings.Count(r.source, "\n"), "character": 0}}
	}

	server := exec.Command("molly", "lsp")
	in, inErr := server.StdinPipe()
	out, outErr := server.StdoutPipe()
	if err := errors.Join(inErr, outErr, server.Start()); err != nil {
		return "", err
	}
	stream := jsonrpc2.NewBufferedStream(struct {
		io.Reader
		io.WriteCloser
	}{out, in}, jsonrpc2.VSCodeObjectCodec{})
	ignore := jsonrpc2.HandlerWithError(func(context.Context, *jsonrpc2.Conn, *jsonrpc2.Request) (any, error) { return nil, nil })
	c := jsonrpc2.NewConn(ctx, stream, ignore)

	var answer json.RawMessage
	document := object{"uri": uri, "languageId": "dedalus", "version": 1, "text": r.source}
	err = errors.Join(
		c.Call(ctx, "initialize", object{"capabilities": object{}}, nil),
		c.Notify(ctx, "initialized", object{}),
		c.Notify(ctx, "textDocument/didOpen", object{"textDocument": document}),
		c.Call(ctx, method, params, &answer),
		c.Call(ctx, "shutdown", nil, nil),
		c.Notify(ctx, "exit", nil),
		server.Wait(),
	)
	return string(answer), err
}
