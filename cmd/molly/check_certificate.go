package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"molly"
	"molly/datalog"
	"molly/dedalus"
	"molly/export/text"
	"molly/export/wire"
	"molly/internal/base/atomicfile"
	"molly/internal/decide"
	"molly/internal/front/bysize"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/spec/edition"
	"molly/verify"
	"molly/verify/certify"
	"molly/verify/prove"
)

// certificateCheck holds the flags and state of check-certificate.
type certificateCheck struct {
	sources   sources
	spec      flagvalue.Setting // the failure model that the certificate must cover, if given
	outcomes  verify.Outcomes
	settle    bool // crashes need to be covered only until EFF
	asked     bool // spec or outcomes was set on the command line
	scope     certify.Scope
	cnf, lrat string // output files, or ""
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
	if err := cmp.Or(canWrite("cnf", k.cnf), canWrite("lrat", k.lrat)); err != nil {
		return err
	}
	program, err := t.load(k.sources, files)
	if err != nil {
		return err
	}
	t.Show(program.Warnings)
	p := terminal.NewProgress(t.Stderr, 0)
	p.Say("checking the certificate")
	var proof bytes.Buffer
	c, err := molly.ReadCertificate(name)
	var unbounded *prove.Certificate
	if err == nil {
		err = k.check(ctx, program, c, &proof)
	} else if errors.Is(err, certify.ErrNoCertificate) {
		if file, _ := os.ReadFile(name); bysize.IsCertificate(file) { // ReadCertificate has checked its type and size
			p.End()
			return t.checkSizes(ctx, k, program, name, file)
		}
		var other error
		if unbounded, other = k.checkUnbounded(ctx, program, name); !errors.Is(other, prove.ErrOtherFormat) {
			err = other
		}
	} else {
		p.End()
		return err // an unreadable certificate is bad input, even if its fields contradict each other
	}
	p.End()
	var invalid *certify.InvalidError
	switch {
	case errors.As(err, &invalid):
		return t.reject(k, invalid.Text)
	case err != nil:
		return err
	}
	if warning := text.LegacyScope(k.scope); warning != "" {
		t.Complain("warning: " + warning)
	}
	if k.scope.FirstEdition {
		old := edition.First(context.WithoutCancel(ctx), program.Program)
		t.Complain(edition.Warning("certificate", program.Program, old))
		program.Program = old
	}
	if unbounded != nil && unbounded.Omitted(program.Datalog()) != nil {
		t.Complain("warning: the certificate proves only some invariants of " + program.Name())
	}
	if unbounded != nil {
		theorem := decide.OfCertificate(t.Context(), program.Datalog(), unbounded)
		return t.accept(k, k.outdated("prove", false), wire.ValidProof(program.Datalog(), unbounded, theorem), func() error {
			return text.CheckedProof(&t.Out, t.style, program.Name(), program.Datalog(), unbounded, theorem)
		})
	}
	if k.scope.LegacyQueues {
		program.Program = cmp.Or(program.LegacyQueues(ctx), program.Program)
	}
	if k.scope.LegacyDefaults {
		program.Program = cmp.Or(program.LegacyDefaults(ctx), program.Program)
	}
	if k.scope.Version1 {
		program.Program = program.Version1()
		t.Complain("warning: the certificate holds only under language version 1, in which never, boot, outage, member\n" +
			"and now are ordinary relations; verify uses that version only with `// molly: language=1`")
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
		out, err = wire.ValidCertificate(program.Datalog(), c, wire.NewWritten(cnf.Name, cnf.Bytes), wire.NewWritten(lrat.Name, lrat.Bytes))
		if err != nil {
			return err
		}
	}
	return t.accept(k, k.outdated("verify", c.Verdict == certify.Counterexample), out, func() error {
		return text.Checked(&t.Out, t.style, program.Name(), program.Datalog(), c, cnf, lrat)
	})
}

// outdated returns why a valid certificate of some command does not apply to the spec as it is today, or "".
func (k *certificateCheck) outdated(command string, refutes bool) string {
	limits := k.scope
	if refutes {
		limits.FirstEdition = false // further invariants do not undo a violation
	}
	if limits == (certify.Scope{}) {
		return ""
	}
	return fmt.Sprintf("the certificate is valid only under the semantics of an earlier release; "+
		"run molly %s again to get a new one", command)
}

// accept ends the command for a valid certificate, which is inconclusive if it is outdated.
func (t *tool) accept(k *certificateCheck, outdated string, out wire.CheckCertificate, printText func() error) error {
	code := exitOK
	if outdated != "" {
		code = exitInconclusive
	}
	if k.sources.json {
		out.Inconclusive = outdated
		return cmp.Or(wire.Encode(&t.Out, out.Within(k.scope)), ended(code))
	}
	if outdated != "" {
		fmt.Fprintf(&t.Out, "%s: %s\n\nUnder those semantics:\n", t.style.Paint(text.Doubt, "inconclusive"), outdated)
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

// checkUnbounded reads and checks a certificate from prove.
func (k *certificateCheck) checkUnbounded(ctx context.Context, program *molly.Program, name string) (*prove.Certificate, error) {
	file, err := os.ReadFile(name) // ReadCertificate has checked its type and size
	if err != nil {
		return nil, err
	}
	c, err := prove.ParseCertificate(file)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read as a certificate: %w", quote(name), err)
	}
	return c, k.checkProof(ctx, program, c)
}

// checkProof checks a certificate from prove against the program and the requested failure model.
func (k *certificateCheck) checkProof(ctx context.Context, program *molly.Program, c *prove.Certificate) (err error) {
	if k.cnf != "" || k.lrat != "" {
		return usageError("--cnf and --lrat require a certificate from verify; to cross-check prove, use compile --to aiger")
	}
	k.scope, err = checkSelected(ctx, program, c)
	if err == nil && (k.settle || k.asked) {
		issued := edition.Matching(ctx, program.Program, certify.Identity, c.Program)
		err = k.checkRequest(issued.Datalog(), c, program.ExpandRoles(k.spec.Settings()))
	}
	return err
}

// checkSelected checks a certificate against the whole program, and then against the part that
// prove --invariant would have selected. That part has no claims, even if it has all invariants.
func checkSelected(ctx context.Context, program *molly.Program, c *prove.Certificate) (certify.Scope, error) {
	limits, err := c.CheckScope(ctx, program.Program)
	p := program.Datalog()
	differs := c.Omitted(p) != nil || len(p.Claims()) > 0
	if differs && isError[*certify.InvalidError](err) {
		if selected, unknown := program.Select(c.Properties...); unknown == nil {
			return c.CheckScope(ctx, selected.Program)
		}
	}
	return limits, err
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
func (k *certificateCheck) check(ctx context.Context, program *molly.Program, c *certify.Certificate, proof *bytes.Buffer) error {
	if c.Verdict != certify.Certified && (k.cnf != "" || k.lrat != "") {
		return usageError("--cnf and --lrat require a proof, but this certificate contains a counterexample; replay it with molly run")
	}
	if k.settle {
		return &certify.InvalidError{Text: fmt.Sprintf(
			"--settle requires a proof for all bounds, but the certificate is for %v", c.Spec)}
	}
	if k.asked {
		if err := program.CertificateAnswers(c, options(k.spec, verify.Options{Outcomes: k.outcomes})); err != nil {
			return err
		}
	}
	var lrat io.Writer // must be a nil interface, not a nil *bytes.Buffer, without --lrat
	if k.lrat != "" {
		lrat = proof
	}
	var err error
	k.scope, err = certify.CheckScope(ctx, program.Program, c, lrat)
	return err
}
