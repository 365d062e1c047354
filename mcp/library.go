package mcp

import (
	"context"
	"fmt"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly"
	"molly/docs"
	"molly/internal/base/nearest"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/protocols"
)

type protocolsInput struct {
	Name string `json:"name,omitempty" jsonschema:"a protocol to show, such as delivery/ack, or a directory to list, such as delivery; omit to list all"`
}

type docsInput struct {
	Page string `json:"page,omitempty" jsonschema:"page name; omit to list the pages"`
}

// pages returns the pages on writing specs, and the page that explains the tool prove.
func pages() []docs.Page {
	proofs, _ := docs.Find("prove")
	return append(docs.Pages(), proofs)
}

// addLibrary offers the bundled protocols and the documentation, both as tools and as resources.
func addLibrary(s *sdk.Server, w *worker) {
	add(s, w, "protocols", "Bundled protocols",
		"List complete, commented protocols with their expected verdicts, or show the text of one.",
		func(protocolsInput) float64 { return 0 }, protocolsTool)
	var names []string
	for _, p := range pages() {
		names = append(names, p.Name)
	}
	add(s, w, "docs", "Documentation",
		"Show a page of the documentation: "+strings.Join(names, ", ")+". The page \"language\" is the Dedalus reference.",
		func(docsInput) float64 { return 0 }, docsTool)

	for _, p := range pages() {
		addResource(s, sdk.Resource{URI: "molly://docs/" + p.Name, Name: p.Name, Title: p.Title, MIMEType: "text/markdown"}, p.Text)
	}
	for _, p := range protocols.All() {
		content, _ := protocols.Text(p.Name)
		addResource(s, sdk.Resource{URI: "molly://protocols/" + p.Name, Name: p.Name, Title: p.Title, MIMEType: "text/plain"}, string(content))
	}
}

func addResource(s *sdk.Server, r sdk.Resource, content string) {
	r.Size = int64(len(content))
	s.AddResource(&r, func(context.Context, *sdk.ReadResourceRequest) (*sdk.ReadResourceResult, error) {
		return &sdk.ReadResourceResult{Contents: []*sdk.ResourceContents{{URI: r.URI, MIMEType: r.MIMEType, Text: content}}}, nil
	})
}

func protocolsTool(_ context.Context, _ *progress, in protocolsInput) (answer, error) {
	if content, found := protocols.Text(in.Name); found {
		return answer{text: string(content)}, nil
	}
	var names []string
	if in.Name != "" {
		names = []string{in.Name}
	}
	list, err := molly.Protocols(names...)
	if err != nil {
		return answer{}, err
	}
	var b strings.Builder
	_ = text.Protocols(&b, text.Style{}, list) // writing to a Builder cannot fail
	return answer{text: b.String(), document: wire.NewProtocols(list)}, nil
}

func docsTool(_ context.Context, _ *progress, in docsInput) (answer, error) {
	var b strings.Builder
	var names []string
	for _, p := range pages() {
		if p.Name == in.Page {
			return answer{text: p.Text}, nil
		}
		names = append(names, p.Name)
		fmt.Fprintf(&b, "%s: %s\n", p.Name, p.Title)
	}
	if in.Page != "" {
		return answer{}, fmt.Errorf("unknown page %s%s\nAvailable pages: %s", text.Quote(in.Page), nearest.Question(nearest.Word(in.Page, names)), strings.Join(names, ", "))
	}
	return answer{text: b.String()}, nil
}
