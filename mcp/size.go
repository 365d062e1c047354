package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/base/numeral"
	"molly/internal/output/wire"
)

// maxResultSize limits the text and the JSON of a result, each, in bytes.
const maxResultSize = 200_000

// noteSize is the part of maxResultSize that is reserved for the notes on a result's size.
const noteSize = 1000

// result converts the answer of a tool to its result. The size limit never makes that an error: it
// shortens the text and omits the JSON, each with a note. JSON is not shortened, because a part of
// a document would violate its schema.
func (a answer) result(ctx context.Context, tool string) *sdk.CallToolResult {
	r, text := &sdk.CallToolResult{}, a.text
	if !a.verbatim {
		text = shortened(text, a.narrowing)
	}
	if a.document != nil {
		if document, err := encode(ctx, a.document); err == nil {
			r.StructuredContent = document
		} else {
			text += fmt.Sprintf("\nnote: the structured content is omitted: %v\n", err)
			text += fmt.Sprintf("  hint: molly %s --json prints it\n", tool)
		}
	}
	r.Content = []sdk.Content{&sdk.TextContent{Text: text}}
	return r
}

// encode returns a document as JSON, or why a result cannot hold it.
func encode(ctx context.Context, document any) (json.RawMessage, error) {
	var b strings.Builder
	if err := wire.EncodeUntil(ctx, &b, document); err != nil {
		return nil, fmt.Errorf("encoding it failed: %w", err)
	}
	if b.Len() > maxResultSize {
		return nil, fmt.Errorf("its %d kB exceed the limit of %d kB", (b.Len()+999)/1000, maxResultSize/1000)
	}
	return json.RawMessage(b.String()), nil
}

// shortened replaces the middle of a long text by a note, with a hint if there is one. It keeps both
// ends, because verify prints its verdict first, and run prints it last.
func shortened(text, hint string) string {
	const kept = maxResultSize - noteSize
	if len(text) <= kept {
		return text
	}
	head, tail := text[:kept/2], text[len(text)-kept/2:]
	if i := strings.LastIndexByte(head, '\n'); i >= 0 {
		head = head[:i]
	}
	if _, rest, _ := strings.Cut(tail, "\n"); rest != "" {
		tail = rest
	}
	omitted := text[len(head) : len(text)-len(tail)]
	lines := max(1, strings.Count(omitted, "\n")-1)
	note := fmt.Sprintf("\n\nnote: %s omitted here, because a result is limited to %d kB\n",
		numeral.Count(lines, "line"), maxResultSize/1000)
	if hint != "" {
		note += "  hint: " + hint + "\n"
	}
	return strings.ToValidUTF8(head+note+"\n"+tail, "") // a cut inside a long line can split a character
}
