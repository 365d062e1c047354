package mcp

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly"
	"molly/dedalus"
	"molly/hazard/solver"
	"molly/internal/decide"
	"molly/internal/front/verification"
)

// source selects the program of a tool call.
type source struct {
	Program string   `json:"program,omitempty" jsonschema:"Dedalus source text, which can include only bundled protocols; set either program or files"`
	Files   []string `json:"files,omitempty" jsonschema:"paths of .ded files below the client's roots (without roots, the server's working directory), or names of bundled protocols, such as delivery/ack, loaded as one program; set either program or files"`
	Define  []string `json:"define,omitempty" jsonschema:"overrides of the constants of the program and its includes, as NAME=VALUE, and role overrides, such as 'role writer=w1,w2'"`

	readable boundary // set by the server, if there are files
}

// origin returns the source that an input embeds.
func (s *source) origin() *source { return s }

// inlineName is the file name of a program that is passed as text.
const inlineName = "program.ded"

// load reads and checks the program.
func (s source) load(ctx context.Context) (*molly.Program, error) {
	if err := dedalus.RejectRemoval(s.Define...); err != nil {
		return nil, err
	}
	switch {
	case s.Program != "" && len(s.Files) > 0:
		return nil, errors.New("give program or files, not both")
	case s.Program == "" && len(s.Files) == 0:
		return nil, errors.New("no program is given: set program (source text) or files (paths)")
	case slices.Contains(s.Files, "-"):
		return nil, errors.New("standard input is not available: pass the source text in program")
	case s.Program != "":
		return molly.Sources{Define: s.Define}.Parse(ctx, inlineName, s.Program)
	}
	return molly.Sources{Define: s.Define, Open: s.readable.open}.Load(ctx, s.Files...)
}

// commonInput holds the arguments of all tools that analyze a program.
type commonInput struct {
	source
	Spec       spec     `json:"spec,omitzero" jsonschema:"failure model and run length; overrides the program's directive"`
	Invariants []string `json:"invariants,omitempty" jsonschema:"check only the invariants and claims with these names"`
	Timeout    float64  `json:"timeout,omitempty" jsonschema:"time limit in seconds, after which partial results are returned; many clients abandon a call after 60"`
}

// searchInput holds the arguments of the tools that verify a program.
type searchInput struct {
	commonInput
	Effort int `json:"effort,omitempty" jsonschema:"without eot or eff, search for this many units of work, each of 1 to 2 CPU seconds (default 20); with both, it limits guided runs; raise timeout too"`
}

// question loads the program and returns the verification problem and its warnings.
func (a searchInput) question(
	ctx context.Context, tell *progress, how molly.ChooseOptions,
) (*molly.Question, dedalus.Diagnostics, error) {
	if a.Effort < 0 || a.Effort > decide.MaxEffort {
		return nil, nil, fmt.Errorf("effort %d: it must be from 1 to %d", a.Effort, decide.MaxEffort)
	}
	how.Effort = a.Effort
	how.Progress = tell.say
	return a.resolve(ctx, func(p *molly.Program, o molly.Options) (*molly.Question, error) {
		q, err := p.Choose(ctx, o, how)
		if err == nil && how.Modest {
			err = q.Choice.Uncertified()
		}
		return q, err
	})
}

// resolve is question with a function that chooses missing bounds.
func (a commonInput) resolve(
	ctx context.Context, choose func(*molly.Program, molly.Options) (*molly.Question, error),
) (*molly.Question, dedalus.Diagnostics, error) {
	p, err := a.load(ctx)
	if err != nil {
		return nil, nil, err
	}
	if p, err = p.Select(a.Invariants...); err != nil {
		return nil, nil, fmt.Errorf("invariants: %w", err)
	}
	given, err := a.Spec.settings()
	if err != nil {
		return nil, nil, err
	}
	q, err := choose(p, molly.Options{Solver: solver.CDCL}.With(given)) // the solver of the command line
	if err != nil {
		return nil, nil, err
	}
	return q, verification.Warnings(q), nil
}

// execution is like question, but also parses the faults of one execution and widens the failure
// model to admit them.
func (a commonInput) execution(ctx context.Context, faults []string, tuples ...string) (*molly.Question, dedalus.Diagnostics, molly.Scenario, error) {
	q, warnings, err := a.resolve(ctx, func(p *molly.Program, o molly.Options) (*molly.Question, error) {
		return verification.ForRun(ctx, p, o, faults, tuples...)
	})
	if err != nil {
		return nil, nil, nil, err
	}
	q, sc, err := q.Replay(faults...)
	return q, warnings, sc, err
}
