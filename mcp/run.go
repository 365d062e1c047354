package mcp

import (
	"context"
	"fmt"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/front/process"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/provenance"
)

type runInput struct {
	commonInput
	FaultList []string `json:"faults,omitempty" jsonschema:"the faults of the run, each as one of omit=FROM:TO:TIME, crash=NODE@TIME, late=FROM:TO:TIME:ROUNDS, twice=FROM:TO:TIME:ROUNDS, outage=NODE@FROM..UNTIL, pause=NODE@FROM..UNTIL, clock=NODE@TIME:+1, lost-write=TUPLE@TIME, fault=TUPLE@TIME, input=TUPLE@TIME. Without any it is the failure-free run"`
	Relations []string `json:"relations,omitempty" jsonschema:"show only these relations"`
}

func addRun(s *sdk.Server, w *worker) {
	add(s, w, "run", "Run a protocol once",
		"Run one execution with the given faults. Shows the tuples at each time, all messages, and whether the invariant holds.",
		func(in runInput) float64 { return in.Timeout }, runTool)
}

func runTool(ctx context.Context, _ *progress, in runInput) (answer, error) {
	q, warnings, sc, err := in.execution(ctx, in.FaultList)
	if err != nil {
		return answer{}, err
	}
	view, err := q.View(in.Relations...)
	if err != nil {
		return answer{}, err
	}
	x, err := q.Run(ctx, sc)
	if err != nil {
		return answer{}, withDiagnostics(q, warnings, err)
	}
	warnings = text.Warned(warnings, q.Program.Program, q.Setting, x.Warnings())
	var b strings.Builder
	b.WriteString(rendered(warnings))
	if err := text.Run(ctx, &b, text.Style{}, q.Subject(), x, view); err != nil {
		return answer{}, err
	}
	out, err := wire.NewRun(ctx, q.Datalog(), q.Nodes, x, view)
	if err != nil {
		return answer{}, err
	}
	out.Warnings = wire.Diagnostics(warnings)
	return answer{text: b.String(), document: out, narrowing: "select fewer relations, or reduce eot"}, nil
}

type explainInput struct {
	commonInput
	FaultList []string `json:"faults,omitempty" jsonschema:"faults to inject, in the syntax of the run tool"`
	Tuples    []string `json:"tuples,omitempty" jsonschema:"tuples to explain, such as log(\"b\", _)@4; the time defaults to EOT. Omit to explain the violation"`
	Full      bool     `json:"full,omitempty" jsonschema:"show all derivations and failing premises instead of one"`
}

func addExplain(s *sdk.Server, w *worker) {
	add(s, w, "explain", "Explain a tuple",
		"Explain why tuples do or do not hold in a run: the rules that fired, their premises, and the faults that affected messages. "+
			"By default, explains the invariant violation.",
		func(in explainInput) float64 { return in.Timeout }, explainTool)
}

// maxDepth limits the depth of an explanation.
const maxDepth = 100

func explainTool(ctx context.Context, _ *progress, in explainInput) (answer, error) {
	q, warnings, sc, err := in.execution(ctx, in.FaultList, in.Tuples...)
	if err != nil {
		return answer{}, err
	}
	var goals []provenance.Goal
	for _, tuple := range in.Tuples {
		goal, err := q.Goal(tuple)
		if err != nil {
			return answer{}, fmt.Errorf("tuple %s: %w", tuple, err)
		}
		goals = append(goals, goal)
	}
	x, err := q.Run(ctx, sc)
	if err != nil {
		return answer{}, withDiagnostics(q, warnings, err)
	}
	warnings = text.Warned(warnings, q.Program.Program, q.Setting, x.Warnings())
	graph, err := q.Explain(ctx, sc, goals...)
	note := ""
	if cause := context.Cause(ctx); err != nil && process.IsBound(cause) {
		late, cancel := process.Late(ctx)
		defer cancel()
		graph, err = q.ExplainKnown(late, sc, goals...)
		ctx, note = late, "\n"+cause.Error()+": this explanation is based on this run only.\n"
	}
	if err != nil {
		return answer{}, err
	}
	violated := x.Violated
	if len(goals) > 0 {
		violated = nil
	}
	var b strings.Builder
	b.WriteString(rendered(warnings))
	if err := text.Explanation(&b, q.Subject(), graph, violated, in.Full, provenance.TextOptions{Depth: maxDepth}); err != nil {
		return answer{}, err
	}
	b.WriteString(note)
	out := wire.NewExplain(q.Spec, q.Nodes, sc, graph)
	out.Warnings = wire.Diagnostics(warnings)
	return answer{text: b.String(), document: out, narrowing: "name fewer or earlier tuples, and omit full"}, nil
}
