package mcp

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly"
	"molly/dedalus"
	"molly/internal/front/proving"
	"molly/internal/front/verification"
	"molly/internal/output/text"
	"molly/verify"
	"molly/verify/prove"
)

type proveInput struct {
	commonInput
	Settle    bool     `json:"settle,omitempty" jsonschema:"allow crashes only until EFF instead of until EOT; proofs of progress often need it"`
	Caps      []string `json:"caps,omitempty" jsonschema:"cover only the runs in which a counter stays at most N, each as RELATION=N, such as term=3"`
	MaxValues int      `json:"max_values,omitempty" jsonschema:"give up on a counter that takes more than this many values"`
}

func addProve(s *sdk.Server, w *worker) {
	add(s, w, "prove", "Prove a protocol for runs of any length",
		"Decide the program's invariants for every run length (eot) and every time at which message faults stop (eff). "+
			"The nodes, constants, caps and the rest of the failure model stay fixed. "+
			"The verdict is proved, counterexample, unknown if the state may be infinite or a limit was exceeded, or inconclusive if a warning can hide a violation. "+
			"A proof that the result calls inconclusive is not a pass. A proof names its scope and any recovery time, "+
			"whose search can take the whole time limit. If a counter grows without bound, set caps. See the page \"prove\".",
		func(in proveInput) float64 { return in.Timeout }, proveTool)
}

// options returns the options that the program does not determine.
func (in proveInput) options() (prove.Options, error) {
	o := prove.Options{Settle: in.Settle, MaxValues: cmp.Or(in.MaxValues, prove.DefaultMaxValues)}
	if in.MaxValues < 0 {
		return o, fmt.Errorf("max_values %d: it must be at least 1", in.MaxValues)
	}
	for _, limit := range in.Caps {
		if err := o.Caps.Set(limit); err != nil {
			return o, fmt.Errorf("caps: %w", err)
		}
	}
	return o, nil
}

// unusedBounds warns about bounds in the arguments, because a proof covers all bounds.
func (in proveInput) unusedBounds() dedalus.Diagnostics {
	if in.Spec["eot"] == nil && in.Spec["eff"] == nil {
		return nil
	}
	const message = "eot and eff have no effect here: they are for bounded searches such as verify"
	return dedalus.Diagnostics{dedalus.Warned("unused-flag", message)}
}

func proveTool(ctx context.Context, tell *progress, in proveInput) (answer, error) {
	start := time.Now()
	o, err := in.options()
	if err != nil {
		return answer{}, err
	}
	q, _, err := in.resolve(ctx, func(p *molly.Program, o molly.Options) (*molly.Question, error) {
		return p.Choose(ctx, proving.AnyBounds(o), molly.ChooseOptions{})
	})
	if err != nil {
		return answer{}, err
	}
	o = proving.Options(q, o)
	o.SearchLonger = true // every call has a timeout
	o.Progress = tell.proof
	a := &proving.Attempt{Question: q, Warnings: proving.Warnings(q, in.unusedBounds())}
	search := func(ctx context.Context, o verify.Options) (*verify.Verdict, error) {
		o.Progress = tell.event
		r := verification.Run(ctx, a.Question, a.Warnings, o)
		return r.Verdict, r.Err
	}
	if err = a.Run(ctx, o); err == nil && a.Proof.Verdict == prove.Counterexample {
		err = a.Minimize(ctx, search, false)
	}
	if err != nil {
		return answer{}, withDiagnostics(a.Question, a.Warnings, err)
	}
	a.Proof.Elapsed = time.Since(start)

	var b strings.Builder
	b.WriteString(rendered(a.Warnings))
	err = text.Prove(&b, text.Style{}, a.Question.Subject(), a.Proof)
	return answer{text: b.String(), document: a.Document()}, err
}
