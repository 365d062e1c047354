package main

import (
	"slices"

	"github.com/spf13/cobra"

	"molly/internal/front/flagvalue"
	"molly/internal/output/itf"
	"molly/internal/output/shiviz"
	"molly/internal/output/text"
	"molly/internal/output/wire"
)

// runFormat is an output format of run.
type runFormat struct {
	name        string
	unsupported []string // flags that it rejects, because it exports the whole run
	print       func(*execution) error
}

var runFormats = []runFormat{
	{"text", nil, (*execution).printText},
	{"json", nil, (*execution).printJSON},
	{"shiviz", []string{"relation", "at", "changes"}, (*execution).printShiViz},
	{"itf", []string{"at", "changes"}, (*execution).printITF},
}

// register adds --format.
func (f *runFormat) register(c *cobra.Command) {
	var names []string
	for _, known := range runFormats {
		names = append(names, known.name)
	}
	flagvalue.Among(c, f, "format",
		"output format; shiviz is a ShiViz log, itf the Informal Trace Format of Apalache and Quint", names, runFormats...)
}

// chooseFormat reconciles --format with --json, and rejects flags that the format does not support.
func (f *runFlags) chooseFormat(c *cobra.Command) error {
	changed := c.Flags().Changed
	if f.sources.json {
		if changed("format") && f.format.name != "json" {
			return usageError("--json cannot be combined with --format %s", f.format.name)
		}
		f.format = runFormat{name: "json", print: (*execution).printJSON}
	}
	if i := slices.IndexFunc(f.format.unsupported, changed); i >= 0 {
		return usageError("--%s cannot be combined with --format %s, which exports the whole run", f.format.unsupported[i], f.format.name)
	}
	return nil
}

func (x *execution) printText() error {
	x.session.Show(x.session.warnings)
	return text.Run(x.session.Context(), &x.session.Out, x.session.style, x.session.Subject(), x.Judged, x.view)
}

// printJSON includes the warnings in the document instead of printing them.
func (x *execution) printJSON() error {
	out, err := wire.NewRun(x.session.Context(), x.session.Datalog(), x.session.Nodes, x.Judged, x.view)
	if err != nil {
		return err
	}
	out.Warnings = wire.Diagnostics(x.session.warnings)
	return wire.EncodeUntil(x.session.Context(), &x.session.Out, out)
}

func (x *execution) printShiViz() error {
	x.session.Show(x.session.warnings)
	notes := shiviz.Violations(x.session.Datalog(), x.session.Nodes, x.Violated)
	return shiviz.Write(x.session.Context(), &x.session.Out, x.session.Datalog(), x.session.Nodes, x.Run, notes)
}

func (x *execution) printITF() error {
	s := x.session
	s.Show(s.warnings)
	trace, err := itf.New(s.Context(), s.Datalog(), x.Run, x.view.Relations, s.Program.Name(), len(x.Violated) > 0)
	if err != nil {
		return err
	}
	return wire.EncodeUntil(s.Context(), &s.Out, trace)
}
