package lsp

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly/protocols"
)

func TestCopiesAreReadOnlyAndRestored(t *testing.T) {
	c := &copies{root: t.TempDir()}
	path := filepath.Join(must(c.write()), "delivery", "ack.ded")
	if mode := must(os.Stat(path)).Mode(); mode&0o222 != 0 {
		t.Errorf("%s has mode %v, want it read-only", path, mode)
	}
	if err := os.Chmod(path, 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte("edited"), 0o644); err != nil {
		t.Fatal(err)
	}
	must(c.write())
	want, _ := protocols.Text("delivery/ack")
	if got := string(must(os.ReadFile(path))); got != want {
		t.Errorf("after another write, %s has %.20q, want the bundled text", path, got)
	}
}

func TestDefinitionWithoutACacheDirectory(t *testing.T) {
	c := connect(t, t.TempDir(), "")
	if err := os.WriteFile(c.server.copies.root, nil, 0o666); err != nil { // a file blocks the directory
		t.Fatal(err)
	}
	c.open("p.ded", "include \"delivery/ack\";\nacked(\"a\", \"b\", \"x\")@1;\n")
	file := documentParams{textDocumentIdentifier{c.uri("p.ded")}}
	err := c.try("textDocument/definition", positionParams{file, Position{0, 12}}, nil)
	if err == nil || !strings.Contains(err.Error(), "cannot copy the bundled specs") {
		t.Errorf("definition of the include: got %v, want an error about the copies", err)
	}
	var found []Location
	c.call("textDocument/definition", positionParams{file, Position{1, 1}}, &found)
	if len(found) != 1 || found[0].URI != c.uri("p.ded") {
		t.Errorf("definition of acked: got %v, want only the fact in p.ded", found)
	}
}
