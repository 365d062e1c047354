package molly

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"molly/internal/base/textfile"
	"molly/internal/legacy"
	"molly/internal/output/text"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// Certify creates a certificate for a verdict from Verify: the first counterexample, or a proof for
// a certified program. CheckCertificate checks it.
//
// It fails with a *certify.SizeError if the direct encoding is too large, a *verify.InternalError
// if that encoding disagrees with the search, or the context's error.
func (q *Question) Certify(ctx context.Context, v *Verdict) (*certify.Certificate, error) {
	if v.Kind == verify.Certified && !v.HasBounds() && q.Choice != nil {
		return nil, errors.New("the verdict has no bounds: use the certificate of Choice.WholeProof")
	}
	w, err := q.search(ctx)
	if v.Kind == verify.Certified {
		w, err = q.searchAll(ctx)
	}
	if err != nil {
		return nil, err
	}
	return w.Certificate(ctx, q.Program.Program, v)
}

// maxCertificateSize is the size limit for certificate files, in bytes.
const maxCertificateSize = 4 << 30

// ReadCertificate reads and parses a certificate file.
func ReadCertificate(name string) (*certify.Certificate, error) {
	info, err := os.Stat(name)
	if err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file", text.Quote(name))
	}
	file, err := textfile.ReadFileRaw(name, maxCertificateSize)
	if err != nil {
		return nil, err
	}
	c, err := certify.Parse(file)
	switch {
	case errors.Is(err, certify.ErrNoCertificate):
		return nil, fmt.Errorf("%s is not a certificate: %w", text.Quote(name), err)
	case err != nil:
		return nil, fmt.Errorf("%s cannot be read as a certificate: %w", text.Quote(name), err)
	}
	return c, nil
}

// CheckCertificate checks a certificate against a program, using only the reference evaluator and a
// proof checker. If lrat is not nil, it receives the proof of a certified program in LRAT format.
// It returns a *certify.InvalidError if the certificate is invalid, or valid only under the semantics
// of an earlier release. A certificate for selected invariants is valid only for a program with that selection.
func CheckCertificate(ctx context.Context, p *Program, c *certify.Certificate, lrat io.Writer) error {
	read, err := legacy.CheckCertificate(ctx, p.Program, c, lrat)
	if err == nil && read.Outdated() {
		return &certify.InvalidError{Text: legacy.Advice("verify")}
	}
	return err
}

// CertificateAnswers checks that a certificate, assumed valid, covers the failure model in o. Nil
// options default to the certificate's values. A proof may cover more faults than o allows, with
// the same EOT and nodes. A counterexample's faults must be admissible under o.
//
// It fails with a *certify.InvalidError if the model is not covered, with a *certify.SizeError, or
// if the options are invalid.
func (p *Program) CertificateAnswers(c *certify.Certificate, o Options) error {
	o = o.With(p.ExpandRoles(o.Settings()))
	q := c.Question
	given := o.Settings()
	given.Apply(&q.Spec)
	if o.Nodes != nil {
		q.Nodes = o.Nodes
	}
	q.Outcomes = certify.AllOutcomes
	if o.Outcomes == verify.FailureFree {
		q.Outcomes = certify.FailureFree
	}
	same := c.Question.Spec
	same.EOT = q.Spec.EOT // a different EOT is never covered, so it needs no validation
	if q.Spec != same {
		if err := cmp.Or(q.Spec.Validate(len(q.Nodes)), q.Spec.CheckNames(q.Nodes)); err != nil {
			return err
		}
	}
	return c.AnswersFor(p.Datalog(), &q)
}
