package lsp

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/sourcegraph/jsonrpc2"

	"molly"
	"molly/hazard/solver"
	"molly/internal/base/memlimit"
	"molly/internal/decide"
	"molly/internal/front/verification"
	"molly/internal/output/text"
)

// The commands of workspace/executeCommand.
const (
	verifyCommand = "molly.verify"
	whyCommand    = "molly.why"
	whyNotCommand = "molly.whyNot"
	repairCommand = "molly.repair"
	fixCommand    = "molly.fix"
)

// target is the single argument of every command. docs/internals/language-server.md lists the
// fields that each command reads.
type target struct {
	URI      string    `json:"uri"`
	Line     *int      `json:"line,omitempty"`
	Position *Position `json:"position,omitempty"`
	Tuple    string    `json:"tuple,omitempty"`
	Faults   *string   `json:"faults,omitempty"`
	Fix      string    `json:"fix,omitempty"`
	Show     bool      `json:"show,omitempty"`
	Offer    bool      `json:"offer,omitempty"`
}

// commands maps command names to their handlers, which return text.
var commands = map[string]func(*request, target) (string, error){
	verifyCommand: (*request).verify,
	whyCommand:    (*request).why,
	whyNotCommand: (*request).whyNot,
	repairCommand: (*request).repair,
	fixCommand:    (*request).fix,
}

func commandNames() []string { return slices.Sorted(maps.Keys(commands)) }

// execute runs a command. Editors discard the result of a code lens or action, so with target.Show
// it also sends the result as a message.
func (q *request) execute(p executeCommandParams) (string, error) {
	command := commands[p.Command]
	if command == nil {
		return "", invalid("unknown command %s", p.Command)
	}
	var t target
	if len(p.Arguments) != 1 {
		return "", invalid("%s takes one argument, such as {\"uri\": \"file:///a.ded\"}", p.Command)
	}
	if err := json.Unmarshal(p.Arguments[0], &t); err != nil {
		return "", invalid("%v", err)
	}
	end := q.progress(p.WorkDoneToken, p.Command)
	ctx, stop := memlimit.Watch(q.ctx, q.options.Memory)
	defer stop()
	result, err := command(&request{q.Server, q.snapshot, ctx}, t)
	end()
	switch {
	case !t.Show:
	case err == nil:
		q.notify("window/showMessage", messageParams{messageInfo, result})
	case q.ctx.Err() == nil:
		q.notify("window/showMessage", messageParams{messageError, err.Error()})
	}
	return result, err
}

func invalid(format string, args ...any) error {
	return &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidParams, Message: fmt.Sprintf(format, args...)}
}

// progress shows a progress indicator in the client until end is called.
func (q *request) progress(token json.RawMessage, title string) (end func()) {
	if len(token) == 0 {
		return func() {}
	}
	report := func(value map[string]any) {
		q.notify("$/progress", map[string]any{"token": token, "value": value})
	}
	report(map[string]any{"kind": "begin", "title": title, "cancellable": true})
	return func() { report(map[string]any{"kind": "end"}) }
}

// Only people read the results of the language server, so a proof does not wait long for its recovery time.
var (
	forVerdict = molly.ChooseOptions{Recovery: decide.BriefRecovery}
	forRuns    = molly.ChooseOptions{Recovery: decide.BriefRecovery, Prompt: true}
)

// question returns the verification problem that a document's directive defines.
func (q *request) question(uri string) (*molly.Question, *document, error) {
	p, d, err := q.rootProgram(uri)
	if err != nil {
		return nil, nil, err
	}
	ask, err := q.choose(p, molly.Options{}, forRuns)
	if err == nil {
		err = ask.Choice.NoBounds()
	}
	return ask, d, err
}

func (q *request) choose(p *molly.Program, o molly.Options, how molly.ChooseOptions) (*molly.Question, error) {
	o.Solver = solver.CDCL // as on the command line
	ask, err := p.Choose(q.ctx, o, how)
	if err != nil {
		return nil, cmp.Or(context.Cause(q.ctx), errors.New(text.SettingError(err)))
	}
	return ask, nil
}

// rootProgram returns the program that a document belongs to.
func (q *request) rootProgram(uri string) (*molly.Program, *document, error) {
	d, err := q.document(uri)
	if err != nil {
		return nil, nil, err
	}
	roots, _ := q.programsOf(d.path)
	p := q.program(q.Server.ctx, roots[0])
	if p.loaded == nil {
		return nil, nil, errors.New("the program has errors")
	}
	return p.loaded, d, nil
}

// verify returns the output of "molly verify" or "molly prove" for the expectation on the target
// line, or else for the directive.
func (q *request) verify(t target) (string, error) {
	p, d, err := q.rootProgram(t.URI)
	if err != nil {
		return "", err
	}
	var o molly.Options
	for _, e := range q.program(q.Server.ctx, d.path).expected {
		if t.Line == nil || e.Pos.Line != d.text.row(*t.Line) {
			continue
		}
		p = variant(p, e)
		if e.Unbounded() {
			return proofReport(q.ctx, p, e)
		}
		o = o.With(e.Settings())
	}
	ask, err := q.choose(p, o, forVerdict)
	if err != nil {
		return "", err
	}
	return verdict(q.ctx, ask)
}

// verdict verifies q and formats the verdict.
func verdict(ctx context.Context, q *molly.Question) (string, error) {
	r := verification.Run(ctx, q, verification.Warnings(q), verification.Default())
	if ended := context.Cause(ctx); ended != nil {
		return "", ended
	}
	if r.Verdict == nil {
		return "", r.Err
	}
	report, _, err := r.Report(ctx, 1)
	return report, err
}
