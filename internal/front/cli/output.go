package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/export/github"
	"molly/internal/base/numeral"
	"molly/internal/front/flagvalue"
	"molly/internal/output/sariflog"
)

// Format is an output format.
type Format int

// The output formats. JSON embeds the diagnostics, SARIF collects them in a log that is written at
// the end, and GitHub prints them as workflow commands.
const (
	Text Format = iota
	JSON
	SARIF
	GitHub
	LaTeX // only of a table
)

var formatNames = []string{Text: "text", JSON: "json", SARIF: "sarif", GitHub: "github", LaTeX: "latex"}

// Output holds the output options and state of check, lint, verify and test.
type Output struct {
	Format Format
	Werror bool
	Fold   bool               // text has only the first of many warnings of one kind
	raised int                // warnings that count as errors
	found  []sariflog.Finding // for the log

	previewed dedalus.Diagnostics // see [Tool.Preview]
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
	t.RegisterFormats(c, json, Text, JSON, SARIF, GitHub)
}

// RegisterFormats is [Tool.RegisterFormat] for other formats. The first is the default.
func (t *Tool) RegisterFormats(c *cobra.Command, json *bool, formats ...Format) {
	RegisterJSON(c, json)
	var usage strings.Builder
	usage.WriteString("output format")
	var names []string
	for _, format := range formats {
		names = append(names, formatNames[format])
		switch format {
		case GitHub:
			usage.WriteString("; github adds annotations for GitHub Actions (docs/ci.md)")
		case LaTeX:
			usage.WriteString("; latex is for the table of a range")
		}
	}
	flagvalue.Among(c, &t.Output.Format, "format", usage.String(), names, formats...)
	c.PreRunE = func(c *cobra.Command, args []string) error {
		if len(args) > 0 {
			t.Concerning(args[0])
		}
		switch {
		case *json && c.Flags().Changed("format") && t.Output.Format != JSON:
			return Usagef("--json and --format %s are mutually exclusive", c.Flags().Lookup("format").Value)
		case *json:
			t.Output.Format = JSON
		}
		*json = t.Output.Format == JSON
		if t.Output.Format == GitHub {
			t.EscapeWith(github.EscapeLog)
		}
		return nil
	}
}

// Concerning names the file at which SARIF locates the next findings that have no position.
func (t *Tool) Concerning(file string) {
	if t.About.Shipped != nil && t.About.Shipped(file+".ded") {
		file += ".ded"
	}
	t.About.Source = datalog.Position{File: file, Line: 1, Column: 1}
}

// IsText reports whether results are printed incrementally as text.
func (o Output) IsText() bool { return o.Format == Text || o.Format == GitHub }

// Raise applies --werror to diagnostics.
func (t *Tool) Raise(list dedalus.Diagnostics) dedalus.Diagnostics {
	if !t.Output.Werror {
		return list
	}
	t.Output.raised += len(list.Warnings())
	return list.WarningsAsErrors()
}

// Show prints diagnostics, or collects them for the SARIF log.
func (t *Tool) Show(list dedalus.Diagnostics) { t.AddFindings(sariflog.Findings(list)...) }

// AddFindings is Show for findings that may have execution steps, which only SARIF includes.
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
		for _, f := range list {
			t.Output.found = append(t.Output.found, sariflog.Within(t.About.Source, f))
		}
	case GitHub:
		_ = github.Write(&t.Out, plain) // writing to a Buffer cannot fail
	default:
		t.render(plain)
	}
}

// finish applies --werror to the outcome and writes the SARIF log.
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

// Counted applies --werror to an exit code.
func (t *Tool) Counted(code int) int {
	if t.Output.raised > 0 && code <= Inconclusive {
		return Usage
	}
	return code
}

// Log writes the SARIF log.
func (t *Tool) Log(end *Outcome) {
	ending := sariflog.Ending{Code: end.Code, Text: end.Text, Complete: end.Code < Inconclusive}
	if end.Code == Usage {
		ending.Complete = slices.ContainsFunc(t.Output.found, func(f sariflog.Finding) bool { return f.Severity == dedalus.Error })
	}
	_ = sariflog.Write(&t.Out, sariflog.New(t.About, t.Output.found, ending)) // writing to a Buffer cannot fail
}

// RegisterJSON adds --json.
func RegisterJSON(c *cobra.Command, json *bool) {
	c.Flags().BoolVar(json, "json", false, "print the result as JSON (docs/json.md)")
}
