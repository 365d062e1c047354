package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/legacy"
	"molly/internal/output/text"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// proofFlag holds --proof, a certificate that replaces the search of draw, report or tolerance.
type proofFlag struct{ file string }

// proofUse is the part of a problem that a certificate must cover to be of use to a command.
type proofUse int

const (
	allInvariants proofUse = iota
	atLeastSafety          // under open bounds, the never invariants suffice
	ownRow                 // likewise, and EOT is always open
)

func (f *proofFlag) register(c *cobra.Command) {
	c.Flags().Var(f, "proof", "check the certificate in `FILE`, and use it instead of searching")
	if err := c.MarkFlagFilename("proof", "cert"); err != nil {
		panic(err)
	}
}

func (f *proofFlag) String() string { return f.file }
func (f *proofFlag) Type() string   { return "file" }

// Set rejects the values with which a certificate would be ignored.
func (f *proofFlag) Set(name string) error {
	switch {
	case name == "":
		return errors.New("expected the name of a file")
	case f.file != "" && f.file != name:
		return errors.New("only one certificate can be given")
	}
	f.file = name
	return nil
}

// isIn reports whether the file is in a directory, which may be "".
func (f *proofFlag) isIn(dir string) bool {
	outer, missing := os.Stat(dir)
	path, err := filepath.EvalSymlinks(f.file)
	if f.file == "" || missing != nil || err != nil {
		return false
	}
	for path, err = filepath.Abs(path); err == nil && path != filepath.Dir(path); {
		path = filepath.Dir(path)
		if info, err := os.Stat(path); err == nil && os.SameFile(info, outer) {
			return true
		}
	}
	return false
}

// load checks the certificate as check-certificate does, and that it covers the problem. It returns nil without the flag.
func (f *proofFlag) load(t *tool, s sources, p *molly.Program, o molly.Options, use proofUse) (*decide.Stored, error) {
	if f.file == "" {
		return nil, nil
	}
	file, err := readStored(f.file)
	if err != nil {
		return nil, usageError("--proof: %v", err)
	}
	problem, err := proofProblem(p, o, use)
	if err != nil {
		return nil, usageError("%s", text.SettingError(err))
	}
	whole, err := withAllProperties(t, s, p)
	if err != nil {
		return nil, err
	}
	stored, err := chooseProof(file, p, problem, use)
	if err != nil {
		return nil, f.refuse(err)
	}
	// The comparison of the problems is far cheaper than the check, but a wrong program explains more.
	uncovered := covers(stored, problem, use)
	if uncovered != nil && isFor(stored, whole) {
		return nil, f.refuse(uncovered)
	}
	if err := checkStoredProof(t, stored, whole); err != nil {
		return nil, f.refuse(err)
	}
	if uncovered != nil {
		return nil, f.refuse(uncovered)
	}
	var once sync.Once
	stored.Unexercised = func(why error) {
		once.Do(func() { t.Complain(fmt.Sprintf("note: --proof needs a search too: %v", why)) })
	}
	return stored, nil
}

// refuse returns the usage error for a certificate that the command cannot use, unless a limit has ended its check.
func (f *proofFlag) refuse(why error) error {
	if process.IsBound(why) || isError[*verify.InternalError](why) {
		return why
	}
	if invalid, is := errors.AsType[*certify.InvalidError](why); is {
		return usageError("--proof %s: %s", quote(f.file), invalid.Text)
	}
	return usageError("--proof %s: %v", quote(f.file), why)
}

// proofProblem returns the problem that the certificate must answer.
func proofProblem(p *molly.Program, o molly.Options, use proofUse) (decide.Problem, error) {
	problem, err := decide.Open(p.Program, o.Settings())
	if err != nil {
		return decide.Problem{}, err
	}
	if problem == nil {
		given, err := p.UnlistedSetting(o.Settings())
		if err != nil {
			return decide.Problem{}, err
		}
		problem = &decide.Problem{Program: p.Datalog(), Spec: given.Spec, Nodes: given.Nodes}
	}
	problem.Outcomes = o.Outcomes
	if use == ownRow {
		problem.OpenEOT, problem.OpenEFF = true, problem.OpenEFF || problem.Spec.EFF > 1
	}
	return *problem, nil
}

// withAllProperties returns a program without the selection of --invariant. A certificate can be for more.
func withAllProperties(t *tool, s sources, p *molly.Program) (*molly.Program, error) {
	if len(s.invariants) == 0 {
		return p, nil
	}
	if slices.Contains(p.Files, "-") {
		return nil, usageError("--proof with --invariant cannot read the spec from standard input")
	}
	s.invariants = nil
	return t.load(s, p.Files)
}

// chooseProof returns the unchecked certificate of a file for a problem.
func chooseProof(file storedCertificate, p *molly.Program, problem decide.Problem, use proofUse) (*decide.Stored, error) {
	switch {
	case file.proof != nil:
		return &decide.Stored{Proof: file.proof}, nil
	case file.bounded != nil && file.bounded.Verdict != certify.Certified:
		return nil, errors.New("the certificate has a counterexample, not a proof")
	case file.bounded != nil:
		return &decide.Stored{Bounded: file.bounded}, nil
	}
	proofs, err := file.table.For(p, problem.Nodes)
	if err != nil {
		return nil, err
	}
	// They differ in their delay or skew. If none covers the problem, the widest explains why.
	var stored *decide.Stored
	for _, proof := range proofs {
		stored = &decide.Stored{Proof: proof}
		if covers(stored, problem, use) == nil {
			break
		}
	}
	return stored, nil
}

// covers returns why a certificate is of no use for a problem, or nil.
func covers(stored *decide.Stored, problem decide.Problem, use proofUse) error {
	err := stored.Covers(problem)
	never := decide.NeverNames(problem.Program)
	isOpen := problem.OpenEOT || problem.OpenEFF
	if err == nil || use == allInvariants || never == nil || !isOpen {
		return err
	}
	problem.Program, _ = problem.Program.Select(never...) // the names are its own
	if stored.Covers(problem) == nil {
		return nil
	}
	return err
}

// isFor reports whether a certificate names a program with all its properties.
func isFor(stored *decide.Stored, p *molly.Program) bool {
	identity := certify.Identity(p.Program)
	if stored.Proof != nil {
		return stored.Proof.Program == identity
	}
	return stored.Bounded.Program == identity
}

// checkStoredProof checks a certificate against a program, and sets its CheckWork.
func checkStoredProof(t *tool, stored *decide.Stored, p *molly.Program) (err error) {
	line := terminal.NewProgress(t.Stderr, 0)
	defer line.End()
	line.Say("checking the certificate")
	ctx := meter.Counting(t.Context(), &stored.CheckWork)
	var read legacy.Reading
	command := "prove"
	if stored.Proof != nil {
		read, err = checkSelected(ctx, p, stored.Proof)
	} else {
		command = "verify"
		read, err = checkSelectedBounded(ctx, p, stored.Bounded, nil)
	}
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err == nil && read.Outdated():
		return errors.New(legacy.Advice(command))
	}
	return err
}
