package main

import (
	"molly"
	"molly/internal/decide"
)

// conclude verifies the spec and its fix as molly verify does, so that the figure of a goal states
// those verdicts instead of a cut.
func (f *drawFlags) conclude(t *tool, p *molly.Program, o molly.Options) (err error) {
	if err := f.against.load(t, f.sources, p); err != nil {
		return err
	}
	stored, err := f.proof.load(t, f.sources, p, o, allInvariants)
	if err != nil {
		return err
	}
	f.verified, f.conclusion, err = t.conclusionOf(p, o, stored)
	if err == nil && f.against.program != nil {
		_, f.fixConclusion, err = t.conclusionOf(f.against.program, o, nil)
	}
	return err
}

// checkProofFlag rejects --proof for a figure that states no pass.
func (f *drawFlags) checkProofFlag(p *molly.Program) error {
	switch {
	case f.proof.file == "":
	case f.counterexample:
		return usageError("--proof cannot be combined with --counterexample")
	case f.lineage.goal != anyPost && !f.lineage.isWait(p):
		return usageError("--proof requires a figure that states a verdict: --lineage post, or --lineage with a transient relation")
	}
	return nil
}

func (t *tool) conclusionOf(
	p *molly.Program, o molly.Options, stored *decide.Stored,
) (*molly.Question, *molly.Conclusion, error) {
	q, err := byVerifying(molly.ChooseOptions{Recovery: decide.BriefRecovery, Stored: stored})(t, p, o)
	if err != nil {
		return nil, nil, err
	}
	c, err := q.Conclude(t.Context())
	return q, c, err
}
