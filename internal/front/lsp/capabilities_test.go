package lsp

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// withCapabilities returns a client that has opened a program, and the server's capabilities.
func withCapabilities(t *testing.T, capabilities, text string) (*client, string) {
	c := begin(t, t.TempDir())
	if err := os.WriteFile(filepath.Join(c.dir, "p.ded"), []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	c.server.options.Docs = "https://example.com/docs/"
	var result json.RawMessage
	c.call("initialize", map[string]any{"rootUri": uriOf(c.dir), "capabilities": json.RawMessage(capabilities)}, &result)
	c.open("p.ded", text)
	return c, string(result)
}

const withWarnings = `// molly: eot=4 eff=2 crashes=0 nodes=a,b
const K = 1;
news("a", "b", K)@1;
got(M)@async :- news(N, M, _);
pre(M) :- news(_, M, _)@1;
post(M) :- got(M);
spare(M) :- got(M);
`

// actionsOnLine returns the parameters of a request for the code actions of a line.
func (c *client) actionsOnLine(line int) map[string]any {
	return map[string]any{
		"textDocument": textDocumentIdentifier{c.uri("p.ded")}, "range": Range{Position{line, 0}, Position{line, 25}},
	}
}

func TestOptionalFeaturesNeedCapabilities(t *testing.T) {
	for capabilities, declared := range map[string]bool{offeredCapabilities + "}": true, "{}": false} {
		c, handshake := withCapabilities(t, capabilities, withWarnings)
		response := func(method string, params any) string {
			var result json.RawMessage
			c.call(method, params, &result)
			if len(result) < len(`[{}]`) {
				t.Errorf("%s has the result %s", method, result)
			}
			return string(result)
		}
		document := documentParams{textDocumentIdentifier{c.uri("p.ded")}}
		published := string(must(json.Marshal(c.diagnostics("p.ded"))))
		hovered := response("textDocument/hover", positionParams{document, Position{3, 1}})
		completed := response("textDocument/completion", positionParams{document, Position{3, 21}}) +
			response("textDocument/completion", positionParams{document, Position{3, 16}})
		outline := response("textDocument/documentSymbol", document)
		actions := response("textDocument/codeAction", c.actionsOnLine(3))
		const laterKind = `"kind":(19|2\d)`
		for _, feature := range [][2]string{
			{handshake, "codeActionKinds"},
			{published, `"tags"`}, {published, `"codeDescription"`},
			{hovered, `"markdown"`}, {hovered, "`"}, {hovered, `\]\(file:`},
			{completed, `"markdown"`}, {completed, laterKind},
			{outline, `"selectionRange"`}, {outline, laterKind},
			{response("workspace/symbol", workspaceSymbolParams{}), laterKind},
			{actions, `"kind"`}, {actions, `"edit"`}, {actions, `"isPreferred"`},
		} {
			if regexp.MustCompile(feature[1]).MatchString(feature[0]) != declared {
				t.Errorf("%s must occur if and only if it is declared (%v): %s", feature[1], declared, feature[0])
			}
		}
		if strings.Contains(outline, `"location"`) == declared || strings.Contains(actions, fixCommand) {
			t.Errorf("declared: %v\n%s\n%s", declared, outline, actions)
		}
	}
}

func TestQuickFixAsCommand(t *testing.T) {
	c, _ := withCapabilities(t, `{"workspace": {"applyEdit": true}}`, withWarnings)
	var list []Command
	c.call("textDocument/codeAction", c.actionsOnLine(3), &list)
	if len(list) == 0 || list[0].Command != fixCommand {
		t.Fatalf("the actions are %+v", list)
	}
	c.call("workspace/executeCommand", list[0], nil)
	c.until("the edit", func() bool { return strings.Contains(c.applied, `got(X1)@next`) })

	c.change("p.ded", contentChange{Text: "\n" + withWarnings})
	if err := c.try("workspace/executeCommand", list[0], nil); err == nil {
		t.Error("a fix was applied to a changed document")
	}
}

func TestPreferredMarkup(t *testing.T) {
	text := codeBlock("p(\"`a`\")") + "Bound by `q(N)` in [a.ded:3](file:///a.ded#L3), [a.ded:4](file:///a.ded#L4)"
	want := markupContent{plainTextKind, "p(\"`a`\")\nBound by q(N) in a.ded:3, a.ded:4"}
	if got := (markupFormats{plainTextKind, markdownKind}).render(text); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := (markupFormats{"html", markdownKind}).render(text); got != (markupContent{markdownKind, text}) {
		t.Errorf("got %q, want the Markdown", got)
	}
}
