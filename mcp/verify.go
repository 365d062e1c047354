package mcp

import (
	"context"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly"
	"molly/internal/front/process"
	"molly/internal/front/verification"
	"molly/internal/output/wire"
)

type verifyInput struct {
	searchInput
	All bool `json:"all,omitempty" jsonschema:"list all minimal counterexamples, smallest first (at most 50)"`
}

// maxListed limits the counterexamples in a list.
const maxListed = 50

// verified is the JSON of molly verify, with the counterexamples of a list, which the command line prints one
// by one.
type verified struct {
	wire.Verify
	Counterexamples []wire.ListedCounterexample `json:"counterexamples,omitempty"`
}

func addVerify(s *sdk.Server, w *worker) {
	add(s, w, "verify", "Verify a protocol",
		"Search a failure model for faults that violate the program's invariants (pre and post at the end, never at every time). "+
			"A counterexample is confirmed by a run, and comes with its faults and its cause. "+
			"The verdict certified covers only the bounds (eot, eff) that it names. Without bounds, Molly chooses them, and may find a proof for all bounds (proved). "+
			"The verdicts unknown and inconclusive are not passes, and a limit can also leave a counterexample unminimized.",
		func(in verifyInput) float64 { return in.Timeout }, verifyTool)
}

func verifyTool(ctx context.Context, tell *progress, in verifyInput) (answer, error) {
	q, warnings, err := in.question(ctx, tell, molly.ChooseOptions{})
	if err != nil {
		return answer{}, err
	}
	search := verification.Default()
	search.All = in.All
	search.Progress = tell.event
	r := verification.Run(ctx, q, warnings, search)
	if r.Verdict == nil {
		return answer{}, withDiagnostics(q, warnings, r.Err)
	}
	ctx, cancel := process.Late(ctx)
	defer cancel()
	report, document, err := r.Report(ctx, maxListed)
	out := verified{Verify: document}
	if in.All {
		for _, f := range r.Findings[:min(len(r.Findings), maxListed)] {
			out.Counterexamples = append(out.Counterexamples, wire.NewListed(q.Datalog(), f, false).Counterexample)
		}
	}
	return answer{text: rendered(r.Warnings) + report, document: out}, err
}
