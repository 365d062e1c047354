package lsp

import "molly/internal/base/lazy"

// clientCapabilities are the optional features of the protocol that the server uses. A client gets
// only those that it declares.
type clientCapabilities struct {
	General struct {
		PositionEncodings []Encoding `json:"positionEncodings"`
	} `json:"general"`
	Workspace struct {
		ApplyEdit bool `json:"applyEdit"`
		CodeLens  struct {
			RefreshSupport bool `json:"refreshSupport"`
		} `json:"codeLens"`
		DidChangeWatchedFiles struct {
			DynamicRegistration bool `json:"dynamicRegistration"`
		} `json:"didChangeWatchedFiles"`
		Symbol struct {
			SymbolKind kindSet `json:"symbolKind"`
		} `json:"symbol"`
		WorkspaceEdit struct {
			DocumentChanges bool `json:"documentChanges"`
		} `json:"workspaceEdit"`
	} `json:"workspace"`
	TextDocument struct {
		CodeAction struct {
			LiteralSupport     *struct{} `json:"codeActionLiteralSupport"`
			IsPreferredSupport bool      `json:"isPreferredSupport"`
		} `json:"codeAction"`
		Completion struct {
			CompletionItem struct {
				SnippetSupport      bool          `json:"snippetSupport"`
				DocumentationFormat markupFormats `json:"documentationFormat"`
			} `json:"completionItem"`
			CompletionItemKind kindSet `json:"completionItemKind"`
		} `json:"completion"`
		DocumentSymbol struct {
			Hierarchical bool    `json:"hierarchicalDocumentSymbolSupport"`
			SymbolKind   kindSet `json:"symbolKind"`
		} `json:"documentSymbol"`
		Hover struct {
			ContentFormat markupFormats `json:"contentFormat"`
		} `json:"hover"`
		Rename struct {
			PrepareSupport bool `json:"prepareSupport"`
		} `json:"rename"`
		PublishDiagnostics struct {
			RelatedInformation     bool `json:"relatedInformation"`
			CodeDescriptionSupport bool `json:"codeDescriptionSupport"`
			// Clients from before the final form of LSP 3.15 send a Boolean instead of a set.
			TagSupport any `json:"tagSupport"`
		} `json:"publishDiagnostics"`
	} `json:"textDocument"`
}

// takesActionLiterals reports whether a code action may be more than a command.
func (c *clientCapabilities) takesActionLiterals() bool {
	return c.TextDocument.CodeAction.LiteralSupport != nil
}

// takesTags reports whether diagnostics may have tags.
func (c *clientCapabilities) takesTags() bool {
	support := c.TextDocument.PublishDiagnostics.TagSupport
	return support != nil && support != false
}

// kindSet lists the kinds of symbols or completions that a client knows. A client that sends a list
// also tolerates other kinds.
type kindSet struct {
	ValueSet []int `json:"valueSet"`
}

// lastOriginalKind is the last SymbolKind, and the last CompletionItemKind, that every client knows.
const lastOriginalKind = 18

// choose returns kind if the client can handle it, and otherwise the fallback.
func (s kindSet) choose(kind, fallback int) int {
	if kind > lastOriginalKind && s.ValueSet == nil {
		return fallback
	}
	return kind
}

// markupFormats lists the formats of text that a client shows, with its preferred one first.
type markupFormats []string

// The protocol's MarkupKind values.
const (
	markdownKind  = "markdown"
	plainTextKind = "plaintext"
)

// markup matches the Markdown that the server writes: a code block, a code span or a link to a line.
// One group has the text to keep.
var markup = lazy.Regexp("(?s)```dedalus\n(.*?\n)```\n|`([^`\n]*)`|" + `\[([^\]\n]*)\]\(\S*?#L\d+\)`)

// render returns Markdown in the client's preferred format, or as plain text if it names none.
func (f markupFormats) render(markdown string) markupContent {
	for _, kind := range f {
		if kind == markdownKind {
			return markupContent{markdownKind, markdown}
		}
		if kind == plainTextKind {
			break
		}
	}
	return markupContent{plainTextKind, markup().ReplaceAllString(markdown, "$1$2$3")}
}
