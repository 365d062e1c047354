package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/atomicfile"
	"molly/internal/base/latex"
	"molly/internal/base/lazy"
	"molly/internal/base/nearest"
	"molly/internal/base/setting"
	"molly/internal/base/shell"
	"molly/viz/format"
)

// A comment such as "// figure race: --counterexample -o race.pdf" stores flags of draw.
var figureComment = lazy.Regexp(`^\s*figure\s+([\w.-]+)\s*:\s*(-.*)$`)

// A comment that starts like a stored figure and has a flag is probably meant as one.
var nearFigureComment = lazy.Regexp(`(?i)^[\s/]*(molly:?\s*)?fig(ures?|\.)?\b.*[\s:]([-–—]{2}\pL|[–—]\pL{2}|[-–—]o\s)`)

// storedLine is one such comment. Lines with the same figure name are concatenated.
type storedLine struct {
	pos    datalog.Position
	source string // the whole line
	flags  string
}

// quotedOrSpace matches the parts of a line that a shell takes literally, and all kinds of spaces.
var quotedOrSpace = lazy.Regexp(`'[^']*'|"(?:\\.|[^"\\])*"|\\.|\pZ`)

// plainSpaces replaces the unquoted no-break spaces, and similar ones, which pasted text can have.
func plainSpaces(line string) string {
	return quotedOrSpace().ReplaceAllStringFunc(line, func(match string) string {
		if strings.TrimSpace(match) == "" {
			return " "
		}
		return match
	})
}

// drawStored draws the figures that --figure names.
func (t *tool) drawStored(c *cobra.Command, f *drawFlags, files []string) error {
	if slices.Contains(files, "-") {
		return usageError("--figure cannot read the spec from standard input")
	}
	program, err := t.load(f.sources, files)
	if err != nil {
		return err
	}
	names, lines := t.storedFigures(c.Context(), program)
	switch {
	case names == nil:
		return usageError("--figure: %s stores no figure; add a comment such as\n"+
			"// figure race: --counterexample --width 84mm -o race.pdf", program.Name())
	case lines[f.stored] != nil:
		names = []string{f.stored}
	case f.stored != "all":
		return usageError("--figure: unknown figure %q%s", f.stored, nearest.Hint(f.stored, names))
	case len(names) > 1 && f.figure.Outputs != nil:
		return usageError("-o cannot be combined with --figure all, because each figure needs its own file")
	}
	for _, name := range names {
		if err := t.drawFigure(c, lines[name], f.figure.Outputs != nil, files); err != nil {
			t.Complain(fmt.Sprintf("%v: cannot draw figure %s", lines[name][0].pos, name))
			return err
		}
	}
	return nil
}

// storedFigures reads the figure comments of the files on the command line, and warns about
// malformed ones. The names are in order of appearance.
func (t *tool) storedFigures(ctx context.Context, program *molly.Program) (names []string, lines map[string][]storedLine) {
	lines = map[string][]storedLine{}
	for _, source := range program.Sources() {
		if !source.Named {
			continue
		}
		for _, comment := range dedalus.Comments(ctx, source.Name, source.Text) {
			comment.Text = plainSpaces(comment.Text)
			if m := figureComment().FindStringSubmatch(comment.Text); m != nil {
				if lines[m[1]] == nil {
					names = append(names, m[1])
				}
				lines[m[1]] = append(lines[m[1]], storedLine{comment.Pos, comment.Line, m[2]})
			} else if nearFigureComment().MatchString(comment.Text) {
				warning := dedalus.Warned("figure-comment", "this comment is ignored: %s", figureMistake(comment.Text))
				warning.Pos, warning.Line = comment.Pos, comment.Line
				t.Show(dedalus.Diagnostics{warning})
			}
		}
	}
	return names, lines
}

func figureMistake(comment string) string {
	if figureComment().MatchString(strings.NewReplacer("–", "-", "—", "-").Replace(comment)) {
		return "its first flag starts with a typographic dash instead of a hyphen"
	}
	return "a stored figure has the form // figure NAME: FLAGS"
}

// drawFigure draws with the stored flags and those of the command line, which take precedence.
func (t *tool) drawFigure(outer *cobra.Command, lines []storedLine, redirected bool, files []string) error {
	c, f := t.newDrawCommand()
	c.SetContext(outer.Context())
	c.Flags().SetNormalizeFunc(normalizeFlag)
	f.storedAt = &lines[0]
	store := func(flag *pflag.Flag, value string) error {
		if slices.Contains([]string{"figure", "timeout", "max-memory"}, flag.Name) {
			return fmt.Errorf("--%s cannot be stored; pass it on the command line", flag.Name)
		}
		// The help text is the one place that marks the flags whose values add up.
		if outer.Flags().Changed(flag.Name) && !strings.Contains(flag.Usage, "repeatable") {
			return nil
		}
		if flag.Name == "fold" && value == "0" { // earlier releases accepted this form of --full
			return c.Flags().Set("full", "true")
		}
		return c.Flags().Set(flag.Name, value)
	}
	var unsafe error // applies only to TikZ, which is not known to be a target yet
	for _, line := range lines {
		words, err := shell.Split(line.flags)
		if err == nil {
			err = c.Flags().ParseAll(bareTwice(append([]string{"draw"}, words...))[1:], store)
		}
		if err == nil {
			err = checkStored(c, f)
		}
		if err == nil && !redirected {
			err = checkReplaced(f.figure.Outputs)
		}
		if problem := checkCommands(f.labels()); unsafe == nil && problem != nil {
			unsafe = usageError("%v: %v", line.pos, problem)
		}
		if err != nil {
			return usageError("%v: %v", line.pos, err)
		}
	}
	if redirected {
		f.figure.Outputs = nil
	}
	storedDefinitions := f.sources.define
	f.sources.define = nil
	if err := c.Flags().Parse(t.args); err != nil {
		return usageError("%v", err)
	}
	f.sources.define = setting.Redefine(storedDefinitions, f.sources.define...)
	targets, err := f.figure.Targets()
	if err != nil {
		return err
	}
	if unsafe != nil && slices.ContainsFunc(targets, func(to format.Target) bool { return to.Format.Name == "tikz" }) {
		return unsafe
	}
	for _, path := range f.figure.Outputs { // PrepareOutputs has seen only those of the command line
		if path == "-" {
			continue
		}
		if err := atomicfile.Writable(path); err != nil {
			return usageError("-o %s: %v", quote(path), err)
		}
	}
	return t.draw(c, f, files)
}

// warnStale warns if a stored figure looks like a counterexample, but its run has no violation.
// Inputs alone also drive ordinary runs, so they count only if a constant is overridden.
func (f *drawFlags) warnStale(e *session, x *molly.Execution) {
	if f.storedAt == nil || len(x.Violated) > 0 || f.lineage.goal != "" || len(x.Scenario) == 0 {
		return
	}
	redefined := slices.ContainsFunc(e.Program.Constants(), func(k dedalus.Constant) bool { return k.Given })
	if x.Scenario.Size() == 0 && !redefined {
		return
	}
	warning := dedalus.Warned("stale-figure", "the run of this stored figure has no violation")
	warning.Pos, warning.Line = f.storedAt.pos, f.storedAt.source
	warning.Hint = "if it should have one, replace its faults and inputs with those that molly verify prints"
	e.warnings = append(e.warnings, e.Program.Unignored(dedalus.Diagnostics{warning})...)
}

func checkStored(c *cobra.Command, f *drawFlags) error {
	if c.Flags().NArg() > 0 {
		return fmt.Errorf("unexpected argument %q; quote values that contain spaces", c.Flags().Arg(0))
	}
	for _, path := range f.figure.Outputs {
		if !filepath.IsLocal(path) { // a downloaded spec must not overwrite arbitrary files
			return fmt.Errorf("-o %s: a stored path must be inside the working directory", path)
		}
	}
	return nil
}

// checkReplaced keeps a downloaded spec from replacing the user's files, also through symbolic links.
func checkReplaced(paths []string) error {
	root, err := os.OpenRoot(".")
	if err != nil {
		return err
	}
	defer root.Close()
	for _, path := range paths {
		info, err := root.Lstat(path)
		switch {
		case path == "-" || errors.Is(err, fs.ErrNotExist):
			continue
		case err != nil:
			return fmt.Errorf("-o %s: a stored path must be inside the working directory: %w", path, errors.Unwrap(err))
		case info.Mode().IsRegular():
			if content, err := root.ReadFile(path); err == nil && format.IsFigure(content) {
				continue
			}
		}
		return fmt.Errorf("-o %s: the file exists and is not a figure that Molly wrote; "+
			"remove it or choose another name", path)
	}
	return nil
}

// checkCommands keeps a downloaded spec from running LaTeX commands in the user's document.
func checkCommands(labels []label) error {
	for _, l := range labels {
		// --pair splits the title first, which can change what is math.
		for _, text := range append(strings.SplitN(l.text, "|", 2), l.text) {
			parts, _ := latex.Split(text) // a malformed label is never math
			for _, p := range parts {
				if command := latex.Unsafe(p.Text); p.Math && command != "" {
					return fmt.Errorf("%s: a stored label may use only standard math commands, not %s; "+
						"pass the label on the command line", l.option, command)
				}
			}
		}
	}
	return nil
}
