package main

import (
	"fmt"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"molly/datalog"
	"molly/dedalus"
	"molly/internal/base/lazy"
	"molly/internal/base/nearest"
	"molly/internal/base/shell"
)

// A comment such as "// figure race: --counterexample -o race.pdf" stores flags of draw.
var figureComment = lazy.Regexp(`^\s*figure\s+([\w.-]+)\s*:\s*(-.*)$`)

// storedLine is one such comment. Lines with the same figure name are concatenated.
type storedLine struct {
	pos   datalog.Position
	flags string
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
	var names []string
	lines := map[string][]storedLine{}
	for _, source := range program.Sources() {
		for _, comment := range dedalus.Comments(c.Context(), source.Name, source.Text) {
			if m := figureComment().FindStringSubmatch(comment.Text); m != nil && source.Named {
				if lines[m[1]] == nil {
					names = append(names, m[1])
				}
				lines[m[1]] = append(lines[m[1]], storedLine{comment.Pos, m[2]})
			}
		}
	}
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

// drawFigure draws with the stored flags, followed by those of the command line.
func (t *tool) drawFigure(outer *cobra.Command, lines []storedLine, redirected bool, files []string) error {
	c, f := t.newDrawCommand()
	c.SetContext(outer.Context())
	c.Flags().SetNormalizeFunc(normalizeFlag)
	for _, line := range lines {
		words, err := shell.Split(line.flags)
		if err == nil {
			err = c.Flags().Parse(bareTwice(append([]string{"draw"}, words...))[1:])
		}
		if err == nil {
			err = checkStored(c, f)
		}
		if err != nil {
			return usageError("%v: %v", line.pos, err)
		}
	}
	if redirected {
		f.figure.Outputs = nil
	}
	if err := c.Flags().Parse(t.args); err != nil {
		return usageError("%v", err)
	}
	return t.draw(c, f, files)
}

func checkStored(c *cobra.Command, f *drawFlags) error {
	if c.Flags().NArg() > 0 {
		return fmt.Errorf("unexpected argument %q; quote values that contain spaces", c.Flags().Arg(0))
	}
	for _, name := range []string{"figure", "timeout", "max-memory"} {
		if c.Flags().Changed(name) {
			return fmt.Errorf("--%s cannot be stored; pass it on the command line", name)
		}
	}
	for _, path := range f.figure.Outputs {
		if !filepath.IsLocal(path) { // a downloaded spec must not overwrite arbitrary files
			return fmt.Errorf("-o %s: a stored path must be inside the working directory", path)
		}
	}
	return nil
}
