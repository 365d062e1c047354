package mcp

import (
	"context"
	"strings"
	"time"

	"molly"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/decide"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify/coverage"
	"molly/verify/repair"
)

type repairInput struct {
	searchInput
	Speculative bool `json:"speculative,omitempty" jsonschema:"also try kinds of edits that are often certified but rarely right"`
}

func addMutations(s *sdk.Server, w *worker) {
	add(s, w, "repair", "Suggest repairs",
		"For a program with a counterexample, return up to three verified one-step edits as diffs, or report that there is none. "+
			"Changes no file. Review each suggestion: it satisfies the stated properties, but may not be the intended protocol.",
		func(in repairInput) float64 { return in.Timeout }, repairTool)
	add(s, w, "coverage", "Check that a certified protocol can fail",
		"Delete each rule and premise of a certified program in turn and verify the result. Reports invariants that no deletion violates, "+
			"premises that no invariant needs, and bounds that are too small. Call it before trusting a certified verdict.",
		func(in searchInput) float64 { return in.Timeout }, coverageTool)
}

// forMutants chooses small bounds. The result of repair has no recovery time.
var forMutants = molly.ChooseOptions{Modest: true, Recovery: decide.BriefRecovery}

func repairTool(ctx context.Context, tell *progress, in repairInput) (answer, error) {
	q, warnings, err := in.question(ctx, tell, forMutants)
	if err != nil {
		return answer{}, err
	}
	start := time.Now()
	r, err := q.Repair(ctx, repair.Options{Speculative: in.Speculative, Progress: tell.phase})
	if r == nil || (err != nil && ctx.Err() == nil) {
		return answer{}, withDiagnostics(q, warnings, err)
	}
	out := wire.NewRepair(r)
	out.AcceptedDoubts = q.Datalog().AcceptedDoubts
	out.Warnings, out.Elapsed = wire.Diagnostics(warnings), wire.Seconds(time.Since(start))
	var b strings.Builder
	err = text.Repair(&b, text.Style{}, q.Subject(), r)
	return answer{text: rendered(warnings) + b.String(), document: out}, err
}

func coverageTool(ctx context.Context, tell *progress, in searchInput) (answer, error) {
	q, warnings, err := in.question(ctx, tell, coverage.Choosing(in.Effort))
	if err != nil {
		return answer{}, err
	}
	start := time.Now()
	r, err := q.Coverage(ctx, coverage.Options{Effort: in.Effort, Progress: tell.phase})
	if r == nil || (err != nil && ctx.Err() == nil) {
		return answer{}, withDiagnostics(q, warnings, err)
	}
	out := wire.NewSpecCoverage(r)
	out.AcceptedDoubts = q.Datalog().AcceptedDoubts
	out.Warnings, out.Elapsed = wire.Diagnostics(warnings), wire.Seconds(time.Since(start))
	var b strings.Builder
	err = text.Coverage(&b, text.Style{}, q.Subject(), r, text.CoverageDetail{Brief: true})
	return answer{text: rendered(warnings) + b.String(), document: out}, err
}
