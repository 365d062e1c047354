package main

import (
	"molly"
	"molly/export/text"
	"molly/internal/decide"
	"molly/internal/front/cli"
)

// The search for a recovery time can take far longer than the proof. It gets the same work in every format, but
// a person should not have to wait for it to learn of the proof.

// announcesProof reports whether the headline of a proof may precede the search for its recovery time. The table
// of --verbose must describe one search, and the other options can still change the verdict or its form.
func (f *verifyFlags) announcesProof(format cli.Format) bool {
	isWatch := f.preview != nil
	return format == cli.Text && !isWatch && !f.verbose && !f.strict && !f.options.All
}

// announcingProof is a search that, after a quick proof, waits only briefly for the recovery time. If that does not
// suffice, it prints the headline of the proof, and then searches in full. A proof is validated only when its search
// ends, so the second search cannot continue the first.
func (f *verifyFlags) announcingProof(how molly.ChooseOptions) chooser {
	return func(t *tool, p *molly.Program, o molly.Options) (*molly.Question, error) {
		trial := how
		trial.Recovery = decide.TrialRecovery
		proved, err := f.against.loadAndVerify(f.sources, trial)(t, p, o)
		if err != nil || t.Context().Err() != nil || !decide.NeedsFullRecovery(proved.Choice) {
			return proved, err
		}
		f.headline, _ = interimReport(t, p, proved.Choice, f.options).render(text.Explained{})
		t.Out.WriteString(f.headline)
		if err := t.Flush(); err != nil {
			return nil, err
		}
		full, err := f.against.loadAndVerify(f.sources, how)(t, p, o)
		if t.Context().Err() != nil && (err != nil || !isDecided(full.Choice)) {
			return proved, nil // the interrupt came before the proof was found again
		}
		return full, err
	}
}

// isDecided reports whether an answer has a proof or a counterexample.
func isDecided(a *decide.Answer) bool {
	return decide.ProofOf(a) != nil || len(a.Verdict.Findings) > 0
}
