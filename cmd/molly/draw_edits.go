package main

import (
	"context"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/lazy"
	"molly/internal/front/flagvalue"
	"molly/viz/scene"
	"molly/viz/view"
)

// editFlags are an author's changes to a figure.
type editFlags struct {
	view.Edits
	renames, notes, lines []string
}

func (f *editFlags) register(c *cobra.Command) {
	flags := c.Flags()
	flags.StringSliceVar(&f.Hide, "hide", nil, "leave out this `relation`, or its steps as in --mark; '*' hides all that are not kept (repeatable)")
	flags.StringSliceVar(&f.Keep, "keep", nil, "draw the messages and state changes of this `relation`, or its steps as in --mark (repeatable)")
	flags.StringSliceVar(&f.Mark, "mark", nil, "add and emphasize `steps`: [NODE:]RELATION[@ROUND[..ROUND]], such as vote@3 (repeatable)")
	flags.BoolVar(&f.Number, "number", false, "number the steps of a counterexample, or only the marked ones")
	flags.StringArrayVar(&f.renames, "rename", nil, "label a node, relation or value: `NAME=LABEL`, such as 'a=$p_1$' or 'ask=Vote(term {2})' (repeatable)")
	flags.StringArrayVar(&f.lines, "line", nil, "replace the line violation, goal, cut, initially, columns or fix: `NAME=TEXT`; NAME= removes it, and redundancy= the labels of quorums (repeatable)")
	flags.StringSliceVar(&f.Order, "order", nil, "put these `nodes` first, from left to right")
	flags.StringArrayVar(&f.notes, "note", nil, "annotate an event: `NODE@TIME=TEXT`, such as 'b@3=votes again' (repeatable)")
	for _, name := range []string{"hide", "keep", "mark", "rename", "order", "note", "line"} {
		flagvalue.Complete(c, name)
	}
}

var noteSyntax = lazy.Regexp(`(?s)^(.+?)@(\d{1,9})=(.*\S.*)$`)

// resolve parses the flags and checks their names against the program.
func (f *editFlags) resolve(e *session) error {
	f.Labels = map[string]string{}
	for _, text := range f.renames {
		name, label, _ := strings.Cut(text, "=")
		if strings.TrimSpace(label) == "" {
			return usageError("--rename %q: expected NAME=LABEL, such as 'a=$p_1$' in single quotes", text)
		}
		if unquoted, err := strconv.Unquote(name); err == nil {
			name = unquoted
		}
		f.Labels[name] = label
	}
	for _, text := range f.notes {
		m := noteSyntax().FindStringSubmatch(text)
		if m == nil {
			return usageError("--note %q: expected NODE@TIME=TEXT, such as 'b@3=votes again'", text)
		}
		time, _ := strconv.Atoi(m[2])
		f.Notes = append(f.Notes, view.Note{Node: m[1], Time: time, Text: m[3]})
	}
	f.Lines = map[string]string{}
	for _, line := range f.lines {
		name, text, ok := strings.Cut(line, "=")
		if !ok {
			return usageError("--line %q: expected NAME=TEXT, such as 'violation=Two leaders', or NAME= to remove the line", line)
		}
		f.Lines[strings.ToLower(name)] = strings.TrimSpace(text)
	}
	f.Order = e.Program.Nodes(f.Order)
	if err := f.Check(e.Datalog(), e.Nodes, e.Spec.EOT); err != nil {
		return usageError("--%v", err)
	}
	return nil
}

// warnUnapplied warns about the edits that a figure does not show.
func (f *editFlags) warnUnapplied(ctx context.Context, e *session, sc failure.Scenario, figure *scene.Scene) error {
	x, err := e.Run(ctx, sc)
	if err != nil {
		return err
	}
	_, warnings := e.StoredLabels(ctx)
	e.warnings = append(e.warnings, warnings...)
	for _, text := range f.Unapplied(x.Run, figure) {
		e.warnings = append(e.warnings, dedalus.Warned("unused-flag", "--%s", text))
	}
	return nil
}

// label is an author's text, which may contain math.
type label struct{ option, text string }

func (f *drawFlags) labels() []label {
	list := []label{{"--title", f.figure.Title}}
	for _, text := range f.edits.renames {
		_, text, _ = strings.Cut(text, "=")
		list = append(list, label{"--rename", text})
	}
	for _, text := range f.edits.lines {
		_, text, _ = strings.Cut(text, "=")
		list = append(list, label{"--line", text})
	}
	for _, text := range f.edits.notes {
		if m := noteSyntax().FindStringSubmatch(text); m != nil {
			list = append(list, label{"--note", m[3]})
		}
	}
	return list
}
