package lsp

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestRepairAction(t *testing.T) {
	const text = `// molly: eot=4 eff=2 crashes=0 nodes=a,b
persistent got;  // é
news("a", "b")@1;
got(M)@async :- news(_N, M);
pre(M) :- news(_, M)@1;
post(M) :- got(M);
`
	c := connect(t, t.TempDir(), "")
	c.open("p.ded", text)
	actions := func(line int) (list []codeAction) {
		at := Position{Line: line}
		c.call("textDocument/codeAction", map[string]any{
			"textDocument": map[string]any{"uri": c.uri("p.ded")}, "range": Range{at, at},
			"context": map[string]any{"only": []string{repairCommand}},
		}, &list)
		return list
	}
	list := actions(0)
	if len(list) != 1 || len(actions(2)) != 0 {
		t.Fatalf("the directive alone must have the action: %v", list)
	}
	var printed string
	c.call("workspace/executeCommand", map[string]any{"command": list[0].Command.Command, "arguments": list[0].Command.Arguments}, &printed)
	if !strings.Contains(printed, "+persistent got, news;") {
		t.Errorf("the command returns %s", printed)
	}
	c.until("the edit", func() bool { return c.applied != "" })
	var params struct{ Edit WorkspaceEdit }
	if err := json.Unmarshal([]byte(c.applied), &params); err != nil {
		t.Fatal(err)
	}
	edits := params.Edit.Changes[c.uri("p.ded")]
	for _, change := range params.Edit.DocumentChanges {
		edits = change.Edits
	}
	got := spliced(text, contentChange{Range: &edits[0].Range, Text: edits[0].NewText}, c.encoding)
	if want := strings.Replace(text, "got;", "got, news;", 1); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	c.bye()
}
