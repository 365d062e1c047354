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
	f.verified, f.conclusion, err = t.conclusionOf(p, o)
	if err == nil && f.against.program != nil {
		_, f.fixConclusion, err = t.conclusionOf(f.against.program, o)
	}
	return err
}

func (t *tool) conclusionOf(p *molly.Program, o molly.Options) (*molly.Question, *molly.Conclusion, error) {
	q, err := byVerifying(molly.ChooseOptions{Recovery: decide.BriefRecovery})(t, p, o)
	if err != nil {
		return nil, nil, err
	}
	c, err := q.Conclude(t.Context())
	return q, c, err
}
