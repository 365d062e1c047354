package lsp

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/sourcegraph/jsonrpc2"
)

// client stands in for an editor. It connects to a server over pipes and records the server's
// messages.
type client struct {
	t      testing.TB
	dir    string
	conn   *jsonrpc2.Conn
	server *Server
	served chan error

	mu        sync.Mutex
	changed   *sync.Cond
	texts     map[string]string // open documents, by URI
	versions  map[string]int
	published map[string]publishDiagnosticsParams
	later     map[string]publishDiagnosticsParams // including evaluation results
	refreshed int
	applied   string // the parameters of the last workspace/applyEdit
	messages  []string
	progress  []string
	registers []string
	encoding  Encoding
}

// offeredCapabilities holds the client's capabilities.
const offeredCapabilities = `{"textDocument": {
	"publishDiagnostics": {"relatedInformation": true, "tagSupport": {"valueSet": [1]}, "codeDescriptionSupport": true},
	"codeAction": {"codeActionLiteralSupport": {"codeActionKind": {"valueSet": []}}, "isPreferredSupport": true},
	"hover": {"contentFormat": ["markdown", "plaintext"]},
	"documentSymbol": {"hierarchicalDocumentSymbolSupport": true, "symbolKind": {"valueSet": []}},
	"completion": {"completionItem": {"snippetSupport": true, "documentationFormat": ["markdown"]}, "completionItemKind": {"valueSet": []}}},
	"workspace": {"applyEdit": true, "symbol": {"symbolKind": {"valueSet": []}},
	"codeLens": {"refreshSupport": true}, "didChangeWatchedFiles": {"dynamicRegistration": true}}`

// connect starts a server and an initialized client in a directory.
func connect(t testing.TB, dir, general string) *client {
	t.Helper()
	c := begin(t, dir)
	c.initialize(os.Getpid(), general)
	return c
}

// begin starts a server and a client, without the handshake.
func begin(t testing.TB, dir string) *client {
	t.Helper()
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		t.Fatal(err)
	}
	toServer, fromClient := io.Pipe()
	toClient, fromServer := io.Pipe()
	c := &client{
		t: t, dir: dir, served: make(chan error, 1), texts: map[string]string{}, versions: map[string]int{},
		published: map[string]publishDiagnosticsParams{}, later: map[string]publishDiagnosticsParams{},
		server: newServer(context.WithoutCancel(t.Context()), Options{Version: "test"}),
	}
	// No result may depend on the speed of the machine.
	c.server.hoverTimeout, c.server.verifyTimeout = time.Hour, time.Hour
	c.server.copies.root = filepath.Join(dir, ".cache")
	c.changed = sync.NewCond(&c.mu)
	go func() {
		err := c.server.serve(newStream(toServer, fromServer))
		_ = fromServer.Close()
		c.served <- err
	}()
	c.conn = jsonrpc2.NewConn(context.WithoutCancel(t.Context()), jsonrpc2.NewBufferedStream(duplex{toClient, fromClient}, jsonrpc2.VSCodeObjectCodec{}), c)
	t.Cleanup(func() { _ = c.conn.Close() })
	return c
}

// initialize performs the handshake, with optional general capabilities.
func (c *client) initialize(pid int, general string) {
	c.t.Helper()
	capabilities := offeredCapabilities
	if general != "" {
		capabilities += `, "general": ` + general
	}
	var answer struct {
		Capabilities struct {
			PositionEncoding Encoding `json:"positionEncoding"`
		} `json:"capabilities"`
	}
	c.call("initialize", map[string]any{
		"processId": pid, "rootUri": uriOf(c.dir), "capabilities": json.RawMessage(capabilities + "}"),
	}, &answer)
	c.encoding = answer.Capabilities.PositionEncoding
	c.notify("initialized", struct{}{})
}

type duplex struct {
	io.Reader
	io.WriteCloser
}

// Handle implements jsonrpc2.Handler.
func (c *client) Handle(ctx context.Context, conn *jsonrpc2.Conn, r *jsonrpc2.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.changed.Broadcast()
	params := "null"
	if r.Params != nil {
		if params = string(*r.Params); params == "null" {
			c.t.Errorf("%s has null params, which JSON-RPC forbids", r.Method)
		}
	}
	switch r.Method {
	case "textDocument/publishDiagnostics":
		var p publishDiagnosticsParams
		if err := json.Unmarshal(*r.Params, &p); err != nil {
			c.t.Error(err)
		}
		// Evaluation results arrive later, so hide them from tests that do not wait for them.
		if old, ok := c.published[p.URI]; !ok || p.Version == nil || old.Version == nil || *old.Version != *p.Version {
			c.published[p.URI] = p
		}
		c.later[p.URI] = p
	case "workspace/codeLens/refresh":
		c.refreshed++
	case "window/logMessage", "window/showMessage":
		c.messages = append(c.messages, r.Method+" "+params)
		if strings.Contains(params, "internal error") {
			c.t.Errorf("the server says %s", params)
		}
	case "window/showMessageRequest": // the user picks the first action
		var p struct{ Actions []messageAction }
		if err := json.Unmarshal(*r.Params, &p); err != nil {
			c.t.Error(err)
		}
		go func() { _ = conn.Reply(ctx, r.ID, p.Actions[0]) }()
		return
	case "workspace/applyEdit":
		c.applied = params
	case "$/progress":
		c.progress = append(c.progress, params)
	case "client/registerCapability":
		c.registers = append(c.registers, params)
	default:
		c.t.Errorf("the server sends %s %s", r.Method, params)
	}
	if !r.Notif {
		go func() { _ = conn.Reply(ctx, r.ID, nil) }()
	}
}

// until waits for a condition on the recorded messages.
func (c *client) until(what string, holds func() bool) {
	c.t.Helper()
	late := time.AfterFunc(time.Minute, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.changed.Broadcast()
	})
	defer late.Stop()
	end := time.Now().Add(time.Minute)
	c.mu.Lock()
	defer c.mu.Unlock()
	for !holds() {
		if time.Now().After(end) {
			c.t.Fatalf("the server does not say: %s; but %q", what, c.messages)
		}
		c.changed.Wait()
	}
}

func (c *client) call(method string, params, result any) {
	c.t.Helper()
	if err := c.try(method, params, result); err != nil {
		c.t.Fatalf("%s: %v", method, err)
	}
}

func (c *client) try(method string, params, result any) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.t.Context()), time.Minute)
	defer cancel()
	return c.conn.Call(ctx, method, params, result)
}

func (c *client) notify(method string, params any) {
	c.t.Helper()
	if err := c.conn.Notify(context.WithoutCancel(c.t.Context()), method, params); err != nil {
		c.t.Fatal(err)
	}
}

// uri returns the URI of a file in the client's directory.
func (c *client) uri(file string) string { return uriOf(filepath.Join(c.dir, file)) }

// open opens a document and waits for its diagnostics.
func (c *client) open(file, text string) {
	c.t.Helper()
	uri := c.uri(file)
	c.texts[uri], c.versions[uri] = text, 1
	c.mu.Lock()
	delete(c.published, uri) // in case the file was open before
	c.mu.Unlock()
	c.notify("textDocument/didOpen", map[string]any{"textDocument": map[string]any{
		"uri": uri, "languageId": "dedalus", "version": 1, "text": text,
	}})
	c.diagnosed(uri)
}

// change replaces ranges of a document and waits for its diagnostics.
func (c *client) change(file string, changes ...contentChange) {
	c.t.Helper()
	uri := c.uri(file)
	c.edit(uri, changes...)
	c.diagnosed(uri)
}

// edit replaces ranges of a document. The client computes the new text independently of the server.
func (c *client) edit(uri string, changes ...contentChange) {
	c.versions[uri]++
	version := c.versions[uri]
	for _, x := range changes {
		c.texts[uri] = spliced(c.texts[uri], x, c.encoding)
	}
	c.notify("textDocument/didChange", didChangeParams{versionedTextDocumentIdentifier{uri, &version}, changes})
}

// diagnosed waits for the diagnostics of a document's current version.
func (c *client) diagnosed(uri string) {
	c.t.Helper()
	c.until(fmt.Sprintf("diagnostics of %s, version %d", uri, c.versions[uri]), func() bool {
		p, ok := c.published[uri]
		return ok && p.Version != nil && *p.Version == c.versions[uri]
	})
}

// diagnostics returns the published diagnostics of a file.
func (c *client) diagnostics(file string) []Diagnostic {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.published[c.uri(file)].Diagnostics
}

// bye sends shutdown and exit, and waits for the server.
func (c *client) bye() {
	c.t.Helper()
	c.call("shutdown", nil, nil)
	c.notify("exit", nil)
	select {
	case err := <-c.served:
		if err != nil {
			c.t.Errorf("the server ends with %v", err)
		}
	case <-time.After(time.Minute):
		c.t.Fatal("the server does not end")
	}
}

// spliced applies a change by counting code units one at a time. It is the reference for the server's
// implementation.
func spliced(text string, x contentChange, e Encoding) string {
	if x.Range == nil {
		return x.Text
	}
	find := func(p Position) int {
		line, units := 0, 0
		for i, r := range text {
			if line == p.Line && units >= p.Character {
				return i
			}
			end := r == '\n' || (r == '\r' && !strings.HasPrefix(text[i+1:], "\n"))
			if line == p.Line && (r == '\n' || r == '\r') {
				return i
			}
			if line == p.Line {
				switch {
				case e == UTF8:
					units += len(string(r))
				case e == UTF16 && r > 0xFFFF:
					units += 2
				default:
					units++
				}
				if units > p.Character {
					return i // in the middle of a character
				}
			}
			if end {
				line++
			}
		}
		return len(text)
	}
	return text[:find(x.Range.Start)] + x.Text + text[find(x.Range.End):]
}
