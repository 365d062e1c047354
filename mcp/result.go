package mcp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly"
	"molly/dedalus"
	"molly/export/text"
	"molly/export/wire"
	"molly/verify"
)

// encodeTimeout limits the time to encode a result as JSON.
const encodeTimeout = 10 * time.Second

// result converts an answer to a tool result, enforcing the size limit.
func (a answer) result(ctx context.Context) (*sdk.CallToolResult, any, error) {
	r := &sdk.CallToolResult{Content: []sdk.Content{&sdk.TextContent{Text: a.text}}}
	if len(a.text) > maxResultSize {
		return nil, nil, tooLarge(len(a.text))
	}
	if a.document == nil {
		return r, nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, encodeTimeout)
	defer cancel()
	var b strings.Builder
	if err := wire.EncodeUntil(ctx, &b, a.document); err != nil {
		return nil, nil, userError(err)
	}
	if b.Len() > maxResultSize {
		return nil, nil, tooLarge(b.Len())
	}
	r.StructuredContent = json.RawMessage(b.String())
	return r, nil, nil
}

func tooLarge(bytes int) error {
	return fmt.Errorf("the result is too large: %d kB\nSelect fewer relations or tuples, or reduce eot", bytes/1000)
}

// programError is an evaluation error together with the program's diagnostics.
type programError struct {
	found dedalus.Diagnostics
	err   error
}

func (e *programError) Error() string {
	return rendered(e.found) + e.err.Error()
}

// userError rewrites an error as a message for the client.
func userError(err error) error {
	if load, ok := errors.AsType[*molly.LoadError](err); ok {
		return errors.New(rendered(load.Diagnostics))
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return errors.New("timed out before there was a result\nReduce eot or the number of nodes, or increase timeout (in seconds)")
	}
	return errors.New(text.SettingError(err))
}

// withDiagnostics adds the source position and the program's warnings to a *verify.ProgramError. It
// returns other errors unchanged.
func withDiagnostics(q *molly.Question, warnings dedalus.Diagnostics, err error) error {
	if overflow, ok := errors.AsType[*verify.ProgramError](err); ok {
		return &programError{append(warnings, text.Overflow(q.Program.Program, overflow)), errors.New("the program has no result under " + q.Spec.String())}
	}
	return err
}

// rendered formats diagnostics as text, followed by a blank line if there are any.
func rendered(list dedalus.Diagnostics) string {
	var b strings.Builder
	_ = list.Render(&b) // writing to a Builder cannot fail
	if b.Len() > 0 {
		b.WriteString("\n")
	}
	return b.String()
}
