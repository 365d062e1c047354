package lsp

import (
	"strings"
	"testing"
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
