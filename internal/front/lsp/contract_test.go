package lsp

import (
	"encoding/json"
	"errors"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/base/fileuri"

	"molly/internal/base/memlimit"
)

func TestUNCPaths(t *testing.T) {
	for uri, path := range map[string]string{
		"file://server/share/a%20b.ded": "//server/share/a b.ded",
		"file:///c:/a.ded":              "c:/a.ded",
	} {
		if got := fileuri.SlashPath(must(url.Parse(uri)), "windows"); got != path || uriOf(path) != uri {
			t.Errorf("%s: got path %s and URI %s", uri, got, uriOf(path))
		}
	}
}

func TestPrepareSupport(t *testing.T) {
	for supported, want := range map[string]string{"false": "true", "true": `{"prepareProvider":true}`} {
		var result struct{ Capabilities map[string]json.RawMessage }
		params := `{"capabilities":{"textDocument":{"rename":{"prepareSupport":` + supported + `}}}}`
		begin(t, t.TempDir()).call("initialize", json.RawMessage(params), &result)
		if got := string(result.Capabilities["renameProvider"]); got != want {
			t.Errorf("prepareSupport %s: got %s", supported, got)
		}
	}
}

func TestDiagnosticsInUnusualDocuments(t *testing.T) {
	c := connect(t, t.TempDir(), "")
	for name, comment := range map[string]string{
		"cr.ded": "// x\r", "crlf.ded": "// x\r\n", "large.ded": "//" + strings.Repeat("x", maxIndexed) + "\n",
	} {
		c.open(name, comment+" p(1);")
		c.diagnosed(c.uri(name))
		if got := c.diagnostics(name); len(got) != 1 || got[0].Range.Start != (Position{Line: 1, Character: 1}) {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestMemoryLimitEndsOnlyTheRequest(t *testing.T) {
	s := newServer(t.Context(), Options{Memory: 1})
	uri := uriOf(filepath.Join(t.TempDir(), "p.ded"))
	text := "// molly: eot=3000 eff=3000 crashes=1 restarts=1\np(\"a\")@1; p(N)@next :- p(N);"
	docs := map[string]*document{pathOf(uri): {uri: uri, path: pathOf(uri), text: newLines(text, UTF8)}}
	q := &request{s, newSnapshot(s.folders, docs), t.Context()}
	argument := must(json.Marshal(target{URI: uri}))
	_, err := q.execute(executeCommandParams{Command: verifyCommand, Arguments: []json.RawMessage{argument}})
	if _, exceeded := errors.AsType[*memlimit.Exceeded](err); !exceeded || s.ctx.Err() != nil {
		t.Errorf("request: %v; session: %v", err, s.ctx.Err())
	}
}
