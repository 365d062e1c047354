package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"molly/internal/base/atomicfile"
	"molly/internal/decide"
	"molly/internal/front/cli"
	"molly/internal/front/terminal"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
	"molly/verify/prove"
)

// certificate holds the --certificate flag and the outcome of writing the file.
type certificate struct {
	file    string // "" if the flag is not set
	bytes   int
	partial bool // it has only the never invariants
	// selected has the invariants of a bounded certificate that --invariant has restricted.
	selected []string
	// further has the proofs by which the result covers late messages. The file lacks them.
	further []prove.NetworkProof
	err     error // why no certificate was written
	// unwritable means that err is from the file system, and not a limit of the result.
	unwritable bool
}

// register adds --certificate.
func (c *certificate) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&c.file, "certificate", "", "write a certificate of the verdict to `FILE`, for molly check-certificate")
	cli.Writes(cmd.Flags(), "certificate", atomicfile.Certificate)
}

// write generates and writes the certificate of a verdict. It records errors in c.err, and returns
// only an internal error, which invalidates the verdict.
func (c *certificate) write(ctx context.Context, e *session, r text.Search) error {
	if c.file == "" {
		return nil
	}
	if r.Kind == verify.Unknown {
		c.err = errors.New("there is no verdict")
		return nil
	}
	if c.withhold(e, r.Grade() == verify.GradeInconclusive) {
		return nil
	}
	if proof := r.Choice.WholeProof(); proof != nil {
		c.save(proof.Certificate(e.Source().Program).Bytes())
		c.further = proof.Network.Proofs
		return nil
	}
	p := terminal.NewProgress(e.Stderr, 0)
	p.Say("generating the certificate")
	say := func(status string) { p.Say("generating the certificate; " + status) }
	made, err := e.Certify(verify.WithCertificateStatus(ctx, say), r.Verdict)
	p.End()
	if isError[*verify.InternalError](err) {
		return err
	}
	c.err = err
	if err == nil {
		c.save(made.Bytes())
		if made.Verdict == certify.Certified {
			c.selected = made.Selected
		}
	}
	return nil
}

// writeProof writes the certificate of a proof or, if only they are proved, of its never invariants.
func (c *certificate) writeProof(e *session, r *prove.Result) {
	source, names := e.Source(), r.ProvedInvariants()
	c.further = r.Network.Proofs
	switch {
	case c.file == "":
	case r.OnlySafety != nil && len(names) == len(decide.NeverNames(e.Datalog())):
		if safety, err := source.Select(names...); err == nil && !c.withhold(e, r.Doubts != nil) {
			c.save(r.OnlySafety.Certificate(safety.Program).Bytes())
			c.partial = true
		}
	case r.Verdict != prove.Proved:
		c.err = errors.New("there is no verdict")
	case !c.withhold(e, !r.Grade().Passes()):
		c.save(r.Certificate(source.Program).Bytes())
	}
}

// save writes the file. After an error, the verdict is still printed.
func (c *certificate) save(file []byte) {
	c.bytes, c.err = len(file), atomicfile.Write(c.file, atomicfile.Certificate, file)
	c.unwritable = c.err != nil
}

// ended is like the function ended, but reports a failed write, which not every format prints.
func (c *certificate) ended(code int) error {
	if c.unwritable && code == exitUsage {
		return usageError("--certificate: %v", c.err)
	}
	return ended(code)
}

// withhold reports whether a certificate would overstate the result, and records why.
func (c *certificate) withhold(e *session, inconclusive bool) bool {
	if inconclusive {
		c.err = errors.New("the result is inconclusive")
	} else if e.Datalog().OnlyClaims() {
		c.err = errors.New(verify.NoInvariant)
	}
	return c.err != nil
}

// json returns the outcome for the JSON output, or nil without --certificate.
func (c *certificate) json() *wire.Written {
	if c.file != "" && c.err != nil {
		return &wire.Written{File: c.file, Reason: text.NoCertificate(c.err)}
	}
	written := wire.NewWritten(c.file, c.bytes)
	if written != nil {
		written.OnlyPunctual = c.further != nil
	}
	return written
}

// print prints the outcome, and the parts of the result that the file lacks. It prints nothing without --certificate.
func (c *certificate) print(t *tool, subject text.Subject) error {
	if c.file == "" {
		return nil
	}
	err := text.Certificate(&t.Out, t.style, subject, text.File{Name: c.file, Bytes: c.bytes}, c.err)
	if c.err == nil && c.partial {
		fmt.Fprintln(&t.Out, "It covers only the never invariants.")
	}
	if c.err == nil && c.selected != nil {
		fmt.Fprintln(&t.Out, "It covers only the selected invariants.")
	}
	if c.err == nil && c.further != nil {
		network := "--async"
		if c.further[0].Spec.Reliable {
			network += "=reliable"
		}
		fmt.Fprintf(&t.Out, "It covers only messages that take one round; to certify any delay, add %s.\n", network)
	}
	return err
}

// checkClaims rejects a certificate for a selected claim.
func (c *certificate) checkClaims(e *session) error {
	if claims := e.Datalog().Claims(); c.file != "" && len(e.Program.Selected()) > 0 && len(claims) > 0 {
		return usageError("--certificate covers no sometimes claim: remove --invariant %s", quote(claims[0].Name))
	}
	return nil
}
