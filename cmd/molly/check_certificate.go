package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/atomicfile"
	"molly/internal/decide"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/grid"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/legacy"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
	"molly/verify/prove"
)

// certificateCheck holds the flags and state of check-certificate.
type certificateCheck struct {
	sources   sources
	spec      flagvalue.Setting // the failure model that the certificate must cover, if given
	outcomes  verify.Outcomes
	settle    bool   // crashes need to be covered only until EFF
	asked     bool   // spec or outcomes was set on the command line
	cnf, lrat string // output files, or ""
	// reservation is why a valid certificate is no pass, or "".
	reservation string
}

func (t *tool) checkCertificateCommand() *cobra.Command {
	var k certificateCheck
	c := &cobra.Command{
		Use:   "check-certificate CERTIFICATE FILE…",
		Short: "Check a certificate independently of the verifier",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) < 2 {
				return usageError("%s needs a certificate and a file: a path, a name such as delivery/ack, or - for standard input\nSee: %s --help", c.Name(), c.CommandPath())
			}
			if strings.HasSuffix(args[0], ".ded") && !strings.HasSuffix(args[1], ".ded") {
				return usageError("%s takes the certificate first: %s %s %s", c.Name(), c.CommandPath(), args[len(args)-1], strings.Join(args[:len(args)-1], " "))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			if err := checkBounds(c); err != nil {
				return err
			}
			given := k.spec.Settings()
			k.asked = len(given.Words()) > 0 || c.Flags().Changed("outcomes")
			return t.checkCertificate(c.Context(), &k, args[0], args[1:])
		},
	}
	k.sources.register(c)
	k.sources.registerWithout(c)
	k.sources.registerJSON(c)
	k.spec.Register(c)
	chooseOutcomes(c, &k.outcomes)
	c.Flags().BoolVar(&k.settle, "settle", false, "accept a proof for all bounds that allows crashes only until EFF")
	process.TimeFlag(c)
	process.MemoryFlag(c)
	c.Flags().StringVar(&k.cnf, "cnf", "", "write the clauses of a certified program to `FILE`, in DIMACS")
	cli.Writes(c.Flags(), "cnf", atomicfile.CNF)
	c.Flags().StringVar(&k.lrat, "lrat", "", "write the proof of a certified program to `FILE`, in LRAT")
	cli.Writes(c.Flags(), "lrat", atomicfile.LRAT)
	c.ValidArgsFunction = func(c *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
		if len(args) == 0 {
			return []string{"cert"}, cobra.ShellCompDirectiveFilterFileExt
		}
		return flagvalue.CompleteFiles(c, args, prefix)
	}
	return c
}

func (t *tool) checkCertificate(ctx context.Context, k *certificateCheck, name string, files []string) error {
	stored, err := readStored(name)
	if err != nil {
		return err // an unreadable certificate is bad input, even if its fields contradict each other
	}
	k.sources.forOldFile = stored.isOld()
	if codes := stored.acceptedDoubts(); codes != nil {
		k.sources.define = append(k.sources.define, dedalus.AcceptPrefix+strings.Join(codes, ","))
	}
	program, err := t.load(k.sources, files)
	if err != nil {
		return err
	}
	t.Show(program.Warnings)
	if stored.bounded == nil || stored.bounded.Verdict == certify.Certified { // a counterexample stays one
		k.reservation = verify.DoubtsIn(program.Program, program.Warnings).Describe()
	}
	switch {
	case stored.table != nil:
		err = t.checkTable(ctx, k, program, stored.table)
	case stored.proof != nil:
		err = t.checkUnbounded(ctx, k, program, stored.proof)
	default:
		err = t.checkBounded(ctx, k, program, stored.bounded)
	}
	if invalid, is := errors.AsType[*certify.InvalidError](err); is {
		return t.reject(k, invalid.Text)
	}
	return err
}

// storedCertificate is the content of a certificate file. Exactly one field is set.
type storedCertificate struct {
	bounded *certify.Certificate
	proof   *prove.Certificate
	table   *grid.Certificates
}

func readStored(name string) (s storedCertificate, err error) {
	s.bounded, err = molly.ReadCertificate(name)
	if !errors.Is(err, certify.ErrNoCertificate) {
		return s, err
	}
	file, other := os.ReadFile(name) // ReadCertificate has checked its type and size
	switch {
	case other != nil:
		return s, other
	case grid.IsCertificate(file):
		s.table, other = grid.ParseCertificate(file)
	default:
		s.proof, other = prove.ParseCertificate(file)
	}
	switch {
	case errors.Is(other, prove.ErrOtherFormat):
		return s, err
	case other != nil:
		return s, fmt.Errorf("%s cannot be read as a certificate: %w", quote(name), other)
	}
	return s, nil
}

// acceptedDoubts returns the codes of the doubts despite which the file was written.
func (s storedCertificate) acceptedDoubts() (codes []string) {
	switch {
	case s.table != nil:
		for _, c := range s.table.Proofs {
			codes = append(codes, c.AcceptedDoubts...)
		}
		return codes
	case s.proof != nil:
		return s.proof.AcceptedDoubts
	}
	return s.bounded.AcceptedDoubts
}

// isOld reports whether an earlier release wrote the file.
func (s storedCertificate) isOld() bool {
	switch {
	case s.table != nil:
		return !slices.ContainsFunc(s.table.Proofs, func(c *prove.Certificate) bool { return c.OldVersion == 0 })
	case s.proof != nil:
		return s.proof.OldVersion > 0
	}
	return s.bounded.OldVersion > 0
}

// checkUnbounded is check-certificate for a certificate from prove.
func (t *tool) checkUnbounded(ctx context.Context, k *certificateCheck, program *molly.Program, c *prove.Certificate) error {
	line := terminal.NewProgress(t.Stderr, 0)
	line.Say("checking the certificate")
	read, err := k.checkProof(ctx, program, c)
	line.End()
	if err != nil {
		return err
	}
	t.warnOfMeanings(read)
	c.Spec = read.Spec
	p := read.Program.Datalog()
	if c.Omitted(p) != nil {
		t.Complain("warning: the certificate proves only some invariants of " + program.Name())
	}
	theorem := decide.OfCertificate(t.Context(), p, c, k.statesTiming(program))
	return t.accept(k, read, "prove", wire.ValidProof(p, c, theorem), func() error {
		return text.CheckedProof(&t.Out, t.style, program.Name(), p, c, theorem)
	})
}

// statesTiming reports whether the directive or a flag has chosen how late messages can be.
func (k *certificateCheck) statesTiming(program *molly.Program) bool {
	return program.WithGiven(k.spec.Settings()).StatesTiming()
}

// checkBounded is check-certificate for a certificate from verify.
func (t *tool) checkBounded(ctx context.Context, k *certificateCheck, program *molly.Program, c *certify.Certificate) error {
	line := terminal.NewProgress(t.Stderr, 0)
	line.Say("checking the certificate")
	var proof bytes.Buffer
	read, err := k.check(ctx, program, c, &proof)
	line.End()
	if err != nil {
		return err
	}
	t.warnOfMeanings(read)
	c.Spec = read.Spec
	p := read.Program.Datalog()
	var omitted []string
	if c.Verdict == certify.Certified { // a violation of one invariant is a violation of the spec
		omitted = c.Omitted(program.Datalog())
	}
	if omitted != nil {
		t.Complain("warning: the certificate covers only some invariants of " + program.Name())
	}
	cnf, lrat := text.File{Name: k.cnf, Bytes: len(c.CNF)}, text.File{Name: k.lrat, Bytes: proof.Len()}
	for _, f := range []struct {
		name    string
		kind    *atomicfile.Kind
		content []byte
	}{{k.cnf, atomicfile.CNF, []byte(c.CNF)}, {k.lrat, atomicfile.LRAT, proof.Bytes()}} {
		if f.name == "" {
			continue
		}
		if err := atomicfile.Write(f.name, f.kind, f.content); err != nil {
			return err
		}
	}
	var out wire.CheckCertificate
	if k.sources.json {
		out, err = wire.ValidCertificate(p, c, omitted, wire.NewWritten(cnf.Name, cnf.Bytes), wire.NewWritten(lrat.Name, lrat.Bytes))
		if err != nil {
			return err
		}
	}
	return t.accept(k, read, "verify", out, func() error {
		return text.Checked(&t.Out, t.style, program.Name(), p, c, omitted, cnf, lrat)
	})
}

func (t *tool) warnOfMeanings(read legacy.Reading) {
	for _, warning := range read.Warnings() {
		t.Complain("warning: " + warning)
	}
}

// accept ends the command for a valid certificate of another command. It is inconclusive if it is outdated.
func (t *tool) accept(k *certificateCheck, read legacy.Reading, command string, out wire.CheckCertificate, printText func() error) error {
	condition := "For the spec as written"
	if read.Outdated() {
		k.reservation, condition = legacy.Advice(command), "Under those semantics"
	}
	out.Inconclusive = k.reservation
	return t.conclude(k, out.Within(read), condition, printText)
}

// conclude prints the result for a valid certificate. After a reservation, its text holds under some condition.
func (t *tool) conclude(k *certificateCheck, document any, condition string, printText func() error) error {
	code := exitOK
	if k.reservation != "" {
		code = exitInconclusive
	}
	if k.sources.json {
		return cmp.Or(wire.Encode(&t.Out, document), ended(code))
	}
	if k.reservation != "" {
		fmt.Fprintf(&t.Out, "%s: %s\n\n%s:\n", t.style.Paint(text.Doubt, "inconclusive"), k.reservation, condition)
	}
	return cmp.Or(printText(), ended(code))
}

// reject ends the command for an invalid certificate.
func (t *tool) reject(k *certificateCheck, reason string) error {
	if k.sources.json {
		return cmp.Or(wire.Encode(&t.Out, wire.InvalidCertificate(reason)), ended(exitCounterexample))
	}
	return cmp.Or(text.Invalid(&t.Out, t.style, reason), ended(exitCounterexample))
}

// checkProof checks a certificate from prove against the program and the requested failure model. The
// reading has the whole program, even if the certificate is for some of its invariants.
func (k *certificateCheck) checkProof(ctx context.Context, program *molly.Program, c *prove.Certificate) (legacy.Reading, error) {
	if k.cnf != "" || k.lrat != "" {
		return legacy.Reading{}, usageError("--cnf and --lrat require a certificate from verify; to cross-check prove, use compile --to aiger")
	}
	read, err := checkSelected(ctx, program, c)
	if err != nil {
		return read, err
	}
	read.Program = legacy.Matching(context.WithoutCancel(ctx), program.Program, certify.Identity, c.Program)
	if k.settle || k.asked {
		err = k.checkRequest(read.Program.Datalog(), c, program.ExpandRoles(k.spec.Settings()))
	}
	return read, err
}

// checkSelected checks a certificate against the whole program, and then against the part that
// prove --invariant would have selected. That part has no claims, even if it has all invariants.
func checkSelected(ctx context.Context, program *molly.Program, c *prove.Certificate) (legacy.Reading, error) {
	read, err := c.CheckStored(ctx, program.Program)
	p := program.Datalog()
	differs := c.Omitted(p) != nil || len(p.Claims()) > 0
	if differs && isError[*certify.InvalidError](err) {
		if selected, unknown := program.Select(c.Properties...); unknown == nil {
			return c.CheckStored(ctx, selected.Program)
		}
	}
	return read, err
}

// checkRequest checks that a valid certificate proves the whole program under the requested model.
func (k *certificateCheck) checkRequest(p *datalog.Program, c *prove.Certificate, given dedalus.Settings) error {
	if omitted := c.Omitted(p); omitted != nil {
		return &certify.InvalidError{Text: fmt.Sprintf(
			"the certificate omits the invariant %q; reissue it for all invariants", omitted[0])}
	}
	widened, asked := *c, c.Spec
	given.Apply(&asked)
	if err := asked.CheckNames(c.Nodes); err != nil && given.Nodes == nil {
		return err // a misspelled node or role does not make the certificate invalid
	}
	if c.Abstraction != nil {
		extent := (&prove.Result{Options: c.Options(), Invariant: &c.Invariant}).Extent(p)
		if extent.Covers(p, asked) { // the nodes and the caps remain to be compared
			widened.Spec, widened.Settle = asked, extent.Settle
		}
	}
	if k.settle {
		return widened.CoversSettled(given, k.outcomes)
	}
	return widened.Covers(given, k.outcomes)
}

// check validates a certificate against the program and the requested failure model. With --lrat,
// it writes the proof to proof.
func (k *certificateCheck) check(ctx context.Context, program *molly.Program, c *certify.Certificate, proof *bytes.Buffer) (none legacy.Reading, _ error) {
	if c.Verdict != certify.Certified && (k.cnf != "" || k.lrat != "") {
		return none, usageError("--cnf and --lrat require a proof, but this certificate contains a counterexample; replay it with molly run")
	}
	if k.settle {
		return none, &certify.InvalidError{Text: fmt.Sprintf(
			"--settle requires a proof for all bounds, but the certificate is for %v", c.Spec)}
	}
	if k.asked {
		if err := program.CertificateAnswers(c, options(k.spec, verify.Options{Outcomes: k.outcomes})); err != nil {
			return none, err
		}
	}
	var lrat io.Writer // must be a nil interface, not a nil *bytes.Buffer, without --lrat
	if k.lrat != "" {
		lrat = proof
	}
	return checkSelectedBounded(ctx, program, c, lrat)
}

// checkSelectedBounded checks a certificate from verify against the part of the program that it is about.
func checkSelectedBounded(ctx context.Context, program *molly.Program, c *certify.Certificate, lrat io.Writer) (legacy.Reading, error) {
	selected, err := c.Select(program.Program)
	if err != nil {
		return legacy.Reading{}, err
	}
	return legacy.CheckCertificate(ctx, selected, c, lrat)
}
