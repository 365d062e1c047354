package cli

import (
	"slices"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/export/github"
	"molly/internal/base/numeral"
	"molly/internal/front/flagvalue"
	"molly/internal/front/render/sariflog"
)

// Format is how a result is printed.
type Format int

// The forms. JSON has the findings inside; a log of SARIF is written in the end; commands of GitHub
// take the place of findings in words.
const (
	Text Format = iota
	JSON
	SARIF
	GitHub
)

// Output is how check, lint, verify and test print what they find.
type Output struct {
	Format Format
	Werror bool
	raised int                // warnings that count as errors
	found  []sariflog.Finding // for the log
}

// RegisterOutput adds --format, --json and --werror.
func (t *Tool) RegisterOutput(c *cobra.Command, json *bool) {
	t.RegisterFormat(c, json)
	t.RegisterWerror(c)
}

// RegisterWerror adds --werror.
func (t *Tool) RegisterWerror(c *cobra.Command) {
	c.Flags().BoolVar(&t.Output.Werror, "werror", false, "treat warnings as errors (exit code 2)")
}

// RegisterFormat adds --format and --json.
func (t *Tool) RegisterFormat(c *cobra.Command, json *bool) {
	RegisterJSON(c, json)
	flagvalue.Among(c, &t.Output.Format, "format", "output format; github adds annotations for GitHub Actions (docs/ci.md)",
		[]string{"text", "json", "sarif", "github"}, Text, JSON, SARIF, GitHub)
	c.PreRunE = func(c *cobra.Command, _ []string) error {
		switch {
		case *json && c.Flags().Changed("format") && t.Output.Format != JSON:
			return Usagef("--json and --format %s are mutually exclusive", c.Flags().Lookup("format").Value)
		case *json:
			t.Output.Format = JSON
		}
		*json = t.Output.Format == JSON
		return nil
	}
}

// IsText reports whether the result is printed in words, as it comes.
func (o Output) IsText() bool { return o.Format == Text || o.Format == GitHub }

// Raise returns findings as they count: with --werror, a warning is an error.
func (t *Tool) Raise(list dedalus.Diagnostics) dedalus.Diagnostics {
	if !t.Output.Werror {
		return list
	}
	t.Output.raised += len(list.Warnings())
	return list.WarningsAsErrors()
}

// Show writes findings for people, or keeps them for the log.
func (t *Tool) Show(list dedalus.Diagnostics) { t.AddFindings(sariflog.Findings(list)...) }

// AddFindings is Show for findings that may have the steps of an execution, which only the log has.
func (t *Tool) AddFindings(list ...sariflog.Finding) {
	var plain dedalus.Diagnostics
	for i := range list {
		plain = append(plain, list[i].Diagnostic)
	}
	plain = t.Raise(plain)
	for i := range list {
		list[i].Diagnostic = plain[i]
	}
	switch t.Output.Format {
	case SARIF:
		t.Output.found = append(t.Output.found, list...)
	case GitHub:
		_ = github.Write(&t.Out, plain) // a buffer takes everything
	default:
		_ = plain.Render(t.Stderr) // there is no other place to say that this one is closed
	}
}

// finish is how a call ends, with the warnings that count as errors, and writes the log.
func (t *Tool) finish(end *Outcome) *Outcome {
	if n := t.Output.raised; n > 0 && end.Code <= Inconclusive {
		end = Exit(Usage, end.Text)
		if end.Text != "" {
			end.Text += "\n"
		}
		if n == 1 {
			end.Text += "1 warning counts as an error (--werror)"
		} else {
			end.Text += numeral.Count(n, "warning") + " count as errors (--werror)"
		}
	}
	if t.Output.Format == SARIF {
		t.Log(end)
	}
	return end
}

// Counted is the code of a call, with the warnings that count as errors.
func (t *Tool) Counted(code int) int {
	if t.Output.raised > 0 && code <= Inconclusive {
		return Usage
	}
	return code
}

// Log writes the log.
func (t *Tool) Log(end *Outcome) {
	ending := sariflog.Ending{Code: end.Code, Text: end.Text, Complete: end.Code < Inconclusive}
	if end.Code == Usage {
		ending.Complete = slices.ContainsFunc(t.Output.found, func(f sariflog.Finding) bool { return f.Severity == dedalus.Error })
	}
	_ = sariflog.Write(&t.Out, sariflog.New(t.About, t.Output.found, ending)) // a buffer takes everything
}

// RegisterJSON adds --json.
func RegisterJSON(c *cobra.Command, json *bool) {
	c.Flags().BoolVar(json, "json", false, "print the result as JSON (docs/json.md)")
}
