package text

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/output/summary"
	"molly/internal/proof/trusted/certify"
	"molly/internal/spec/roles"
	"molly/verify"
)

// File is a file that was written.
type File struct {
	Name  string
	Bytes int
}

// Certificate prints the location of a certificate and the command that checks it. If missing is
// not nil, it prints why there is no certificate.
func Certificate(w io.Writer, style Style, s Subject, f File, missing error) error {
	p := &printer{Style: style, w: w}
	if missing != nil {
		p.printf("\n%s %s. %s was not written.\n", p.Paint(Doubt, "No certificate:"), NoCertificate(missing), f.Name)
	} else {
		p.printf("\nCertificate in %s, %s. To check it: %s\n", f.Name, numeral.Count(f.Bytes, "byte"), s.CheckCommand(f.Name))
	}
	return p.err
}

// NoCertificate describes the error that prevented a certificate.
func NoCertificate(err error) string {
	switch {
	case errors.Is(err, context.Canceled):
		return "interrupted"
	case errors.Is(err, context.DeadlineExceeded):
		return "timed out"
	}
	return err.Error()
}

// Checked prints that a certificate is valid and what it proves, with the transient relations of source
// unless that is nil. It also prints the clause and proof files, if they have names.
// omitted names the invariants that a pass does not cover.
func Checked(
	w io.Writer, style Style, program string, source *datalog.Program, c *certify.Certificate, omitted []string, clauses, proof File,
) error {
	var transients []datalog.Transient
	if source != nil {
		transients = source.Transients
	}
	p := &printer{Style: style, w: w}
	if omitted != nil {
		p.printf("%s only for %s: ", p.Paint(Doubt, "valid"), quotedList(c.Selected))
	} else {
		p.printf("%s: ", p.Paint(Good, "valid"))
	}
	if c.Verdict == certify.Counterexample {
		p.printf("%s violates its invariant under %v in this execution\n", program, roles.WithRanges(c.Spec))
		p.printf("  faults: %s\n", listed(c.Faults))
		if len(c.Inputs) > 0 {
			p.printf("  inputs: %s\n", listed(c.Inputs))
		}
		lacks, never := c.Broken()
		for _, t := range transients {
			post := fmt.Sprintf("post(%q", source.Relations[t.Relation].Name)
			if i := slices.IndexFunc(lacks, func(tuple string) bool { return strings.HasPrefix(tuple, post) }); i >= 0 {
				lacks = slices.Delete(lacks, i, i+1)
				p.printf("  violated: %s\n", source.FormatTransient(&t))
			}
		}
		if len(lacks) > 0 {
			p.printf("  missing: %s\n", listed(lacks))
		}
		if len(never) > 0 {
			p.printf("  forbidden: %s\n", listed(never))
		}
	} else if omitted != nil {
		p.printf("no admissible faults violate the selected invariants of %s under %v\n", program, roles.WithRanges(c.Spec))
		p.printf("  %s %s\n", p.Paint(Doubt, "Not certified:"), quotedList(omitted))
		p.acceptedDoubts(source)
	} else {
		p.printf("no admissible faults violate the invariant of %s under %v\n", program, roles.WithRanges(c.Spec))
		p.acceptedDoubts(source)
	}
	switch {
	case c.Verdict == certify.Counterexample:
	case transients != nil:
		p.printf("  %s\n", verify.DescribeJudged(source, c.Spec.EOT))
	case c.Invariant == certify.Never:
		p.printf("  checked: never is empty at every time\n")
	case c.Invariant == certify.PrePostNever:
		p.printf("  checked: never at every time; pre and post at time %d only\n", c.Spec.EOT)
	}
	if c.Verdict != certify.Counterexample {
		p.printf("  not checked: vacuity and sometimes claims\n")
	}
	p.printf("  nodes: %s\n", failure.QuoteNodes(roles.Ranges(c.Nodes)))
	if len(c.Constants) > 0 {
		p.printf("  constants: %s\n", listed(c.Constants))
	}
	if c.Outcomes == certify.FailureFree {
		p.printf("  required: only tuples that are in post in the failure-free run\n")
	}
	if c.Vacuous {
		p.printf("  %s the failure-free run is vacuous; the certificate "+
			"does not record whether runs with faults are too\n", p.Paint(Doubt, "note:"))
	}
	if c.Verdict != certify.Counterexample && source != nil {
		p.certifiedScope(summary.LimitsOf(source, c.Spec, c.Nodes))
	}
	if clauses.Name != "" {
		p.printf("Clauses in %s, %s.\n", clauses.Name, numeral.Count(clauses.Bytes, "byte"))
	}
	if proof.Name != "" {
		p.printf("Proof in %s, %s.\n", proof.Name, numeral.Count(proof.Bytes, "byte"))
	}
	return p.err
}

// certifiedScope prints the scope of a certificate among its other fields.
func (p *printer) certifiedScope(s summary.Scope) {
	rows := s.Rows(summary.ModelRow, summary.FaultsRow, summary.InputsRow, summary.AssumedRow, summary.ExcludedRow)
	for _, row := range append(rows, s.Rows(summary.NoteRow, summary.DetailsRow)...) {
		field := strings.ToLower(string(row.Topic)) + ": "
		if row.Topic == summary.DetailsRow {
			field = ""
		}
		for _, statement := range row.Statements {
			p.wrapf("  ", "%s%s", field, statement.Text)
		}
	}
}

// Invalid writes that a certificate is not valid, and why.
func Invalid(w io.Writer, style Style, why string) error {
	_, err := fmt.Fprintf(w, "%s: %s\n", style.Paint(Bad, "invalid"), why)
	return err
}

func listed(list []string) string {
	if len(list) == 0 {
		return "none"
	}
	return strings.Join(list, ", ")
}
