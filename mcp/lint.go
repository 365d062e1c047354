package mcp

import (
	"context"
	"errors"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly"
	"molly/dedalus"
	"molly/dedalus/format"
	"molly/internal/output/text"
	"molly/internal/output/wire"
)

type lintInput struct {
	source
	Timeout float64 `json:"timeout,omitempty" jsonschema:"time limit in seconds"`
}

func addLint(s *sdk.Server, w *worker) {
	add(s, w, "lint", "Lint a protocol",
		"Report the errors and warnings in a program. Each diagnostic has a source position, a code documented on the page \"lint\", "+
			"and often a hint and suggested edits (in the JSON result). Call it after each change.",
		func(in lintInput) float64 { return in.Timeout }, lintTool)
}

type formatInput struct {
	Program string `json:"program" jsonschema:"the text of a Dedalus program"`
}

func addFormat(s *sdk.Server, w *worker) {
	add(s, w, "format", "Format a protocol",
		"Format Dedalus source as molly fmt does, preserving its meaning and comments.",
		func(formatInput) float64 { return 0 }, formatTool)
}

func formatTool(_ context.Context, _ *progress, in formatInput) (answer, error) {
	formatted, err := format.Source(inlineName, in.Program)
	return answer{text: formatted, verbatim: true}, err
}

func lintTool(ctx context.Context, _ *progress, in lintInput) (answer, error) {
	p, err := in.load(ctx)
	var wrong *molly.LoadError
	var found dedalus.Diagnostics
	switch {
	case errors.As(err, &wrong):
		found = wrong.Diagnostics
	case err != nil:
		return answer{}, err
	default:
		if found, err = p.Lint(ctx); err != nil {
			return answer{}, err
		}
	}
	var b strings.Builder
	b.WriteString(rendered(found))
	if p != nil {
		_ = text.Sound(&b, text.Style{}, p.Datalog(), len(found.Warnings())) // writing to a Builder cannot fail
	}
	return answer{text: b.String(), document: wire.NewCheck(p != nil, found)}, nil
}
