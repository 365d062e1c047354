package legacy

import (
	"cmp"
	"context"
	"io"
	"slices"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/proof/trusted/certify"
)

// File has the fields of a certificate that select its meanings.
type File struct {
	// An old certificate from verify has a CertificateVersion, and an old one from prove has a ProofVersion.
	// Both are 0 for the current formats, to which no earlier meaning applies.
	CertificateVersion, ProofVersion int

	Program string // its identity
	Spec    failure.Spec
	Inboxes bool
	Refutes bool // it has a counterexample
}

// Reading is the problem that a certificate is about.
type Reading struct {
	Problem
	Meanings []*Meaning // the earlier meanings in the problem
	refutes  bool
}

// Check calls check with each reading that the file can have, until one is not invalid. The readings with
// fewer earlier meanings precede those that extend them. If all are invalid, the error is that of the first.
func (f File) Check(ctx context.Context, p *dedalus.Program, check func(Reading) error) (Reading, error) {
	readings := f.readings(ctx, p)
	var rejection error
	for _, r := range readings {
		err := check(r)
		if _, invalid := err.(*certify.InvalidError); !invalid {
			return r, err
		}
		rejection = cmp.Or(rejection, err)
	}
	return readings[0], cmp.Or(context.Cause(ctx), rejection) // an ended context can hide a reading
}

func (f File) readings(ctx context.Context, p *dedalus.Program) []Reading {
	first := Reading{Problem: Problem{p, f.Spec}, refutes: f.Refutes}
	if f.CertificateVersion > 0 || f.ProofVersion > 0 {
		first.Program = Matching(ctx, p, certify.Identity, f.Program)
	}
	if first.Program != p || IsArchived(p) {
		first.Meanings = []*Meaning{archivedSpec}
	}
	list := []Reading{first}
	for _, m := range meanings {
		if !f.canHave(m) {
			continue
		}
		for i, r := range list {
			r.Problem, r.Meanings = m.rewrite(ctx, r.Problem), append(slices.Clip(r.Meanings), m)
			switch {
			case r.Program == nil:
			case m.stated != nil:
				list[i] = r
			default:
				list = append(list, r)
			}
		}
	}
	return list
}

func (f File) canHave(m *Meaning) bool {
	oldCertificate := 0 < f.CertificateVersion && f.CertificateVersion <= m.certificate
	oldProof := 0 < f.ProofVersion && f.ProofVersion <= m.proof
	return (oldCertificate || oldProof) && (m.stated == nil || m.stated(f))
}

// Outdated reports whether a valid certificate proves nothing about the program as it is today.
func (r Reading) Outdated() bool {
	// The further invariants of a bundled spec do not undo a violation.
	return slices.ContainsFunc(r.Meanings, func(m *Meaning) bool { return m != archivedSpec || !r.refutes })
}

// Warnings describes each earlier meaning.
func (r Reading) Warnings() (list []string) {
	for _, m := range r.Meanings {
		if m == archivedSpec {
			list = append(list, ArchiveWarning("certificate", r.Program))
		} else {
			list = append(list, "the certificate covers "+m.covers)
		}
	}
	return list
}

// Advice is the message about an outdated certificate of a command.
func Advice(command string) string {
	return "the certificate is valid only under the semantics of an earlier release; " +
		"run molly " + command + " again to get a new one"
}

// CheckCertificate is like [certify.Check], but also accepts a file of an earlier release that is valid only
// under that release's semantics. The caller must test [Reading.Outdated].
func CheckCertificate(ctx context.Context, p *dedalus.Program, c *certify.Certificate, lrat io.Writer) (Reading, error) {
	attempt := *c
	hasDigest := c.OldVersion == 1 || c.OldVersion == 2
	if hasDigest && slices.Contains(Digests(p), c.Program) {
		attempt.Program = certify.Identity(p)
	}
	f := File{
		CertificateVersion: c.OldVersion, Program: attempt.Program, Spec: c.Spec, Inboxes: c.Inboxes,
		Refutes: c.Verdict == certify.Counterexample,
	}
	return f.Check(ctx, p, func(r Reading) error {
		if c.OldVersion > 0 && attempt.Program != certify.Identity(r.Program) {
			if err := explainMismatch(p, hasDigest); err != nil {
				return err
			}
		}
		attempt.Spec = r.Spec
		return certify.Check(ctx, r.Program, &attempt, lrat)
	})
}

// explainMismatch returns an error if an old certificate can name another program although no clause has changed.
func explainMismatch(p *dedalus.Program, hasDigest bool) error {
	var cause string
	switch {
	case slices.ContainsFunc(p.Sources(), hasConfinedConstant):
		cause = "from a release in which a constant replaced a variable of the bundled spec"
	case hasDigest && !p.Sources()[0].Library:
		cause = "the source text (including comments, for this certificate version) has changed since it was issued"
	default:
		return nil
	}
	return &certify.InvalidError{Text: "the certificate is for another program, or " + cause + "; reissue it with verify --certificate"}
}
