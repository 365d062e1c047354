package lsp

import (
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/front/verification"
)

// While a slow verification runs, its lens has the result of the previous counterexample.
func TestLensHasAPreliminaryResult(t *testing.T) {
	dir := t.TempDir()
	c := connect(t, dir, "")
	fixed := slow(t, dir)
	_, rules, _ := strings.Cut(fixed, "\n")
	c.open("slow.ded", "// molly: eot=2 eff=0 crashes=0 nodes=a,b,c\n"+rules+"\nnever(\"planted\") :- now(_, 1);")
	c.awaitTitle("slow.ded", "✗ counterexample")
	c.change("slow.ded", contentChange{nil, fixed})
	c.awaitTitle("slow.ded", "verifying … (preliminary: the previous counterexample no longer violates an invariant)")
	c.bye()
}

func TestOnlyOpenDocumentsKeepTheirHistory(t *testing.T) {
	dir := t.TempDir()
	edited, closed := filepath.Join(dir, "edited.ded"), filepath.Join(dir, "closed.ded")
	v := newVerifier(newServer(t.Context(), Options{}))
	v.histories[edited], v.histories[closed] = &verification.History{}, &verification.History{}
	v.consider(newSnapshot(v.server.folders, map[string]*document{
		edited: {uri: uriOf(edited), path: edited, text: newLines("unfinished(N) :-", UTF8)},
	}))
	if _, found := v.next(); found {
		t.Fatal("a document with a syntax error has a job")
	}
	if v.histories[edited] == nil || v.histories[closed] != nil {
		t.Errorf("got the histories %v, want only that of %s", v.histories, edited)
	}
}

// awaitTitle waits until the title of the first lens begins with some text.
func (c *client) awaitTitle(file, want string) {
	for {
		c.mu.Lock()
		seen := c.refreshed
		c.mu.Unlock()
		var lenses []codeLens
		c.call("textDocument/codeLens", documentParams{textDocumentIdentifier{c.uri(file)}}, &lenses)
		if strings.HasPrefix(lenses[0].Command.Title, want) {
			return
		}
		c.until("the title "+want, func() bool { return c.refreshed > seen })
	}
}
