package cli

import (
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/front/flagvalue"
	"molly/viz/format"
	"molly/viz/scene"
)

// DrawFlag is the --draw flag of commands that search.
type DrawFlag struct {
	paths   []string
	width   flagvalue.Length
	Height  flagvalue.Length
	targets []format.Target
}

func (f *DrawFlag) Register(c *cobra.Command, what string) {
	c.Flags().StringArrayVar(&f.paths, "draw", nil,
		"draw "+what+" to `file`; the extension selects the format (repeatable)")
	Writes(c.Flags(), "draw", format.Figure)
}

// RegisterWidth adds --width.
func (f *DrawFlag) RegisterWidth(c *cobra.Command) {
	c.Flags().Var(&f.width, "width", "fit the figure to this width, such as 84mm, 3.3in or 240pt")
	flagvalue.Complete(c, "width")
}

// RegisterSize adds --height and --width. If the command has a hidden numeric --width, a value
// without a unit still sets that.
func (f *DrawFlag) RegisterSize(c *cobra.Command) {
	c.Flags().Var(&f.Height, "height", "with --draw, "+heightUsage)
	flagvalue.Complete(c, "height")
	flag := c.Flags().Lookup("width")
	if flag == nil {
		f.RegisterWidth(c)
		return
	}
	flag.Value = numberOrLength{flag.Value, &f.width}
	flag.Usage, flag.Hidden = "with --draw, fit the figure to this `length`, such as 84mm, 3.3in or 240pt", false
}

type numberOrLength struct {
	pflag.Value
	length *flagvalue.Length
}

func (v numberOrLength) Set(text string) error {
	if _, err := strconv.ParseInt(text, 0, 64); err == nil {
		return v.Value.Set(text)
	}
	return v.length.Set(text)
}

// Style returns the style of the diagram.
func (f *DrawFlag) Style() scene.Style { return scene.Style{Width: f.width.Points} }

// Validate parses the file names.
func (f *DrawFlag) Validate() (err error) {
	if !f.Requested() && f.Height.Points > 0 {
		return Usagef("--height requires --draw")
	}
	if f.targets, err = format.Targets(f.paths, "svg"); err != nil {
		return Usagef("--draw %v", err)
	}
	return nil
}

// Write writes a figure to the requested files. smaller is as for [Tool.WriteFigure].
func (f *DrawFlag) Write(t *Tool, s *scene.Scene, smaller string) error {
	return t.WriteFigure(s, &FigureFlags{width: f.width}, f.targets, smaller)
}

// Requested reports whether the flag was given.
func (f *DrawFlag) Requested() bool { return len(f.paths) > 0 }
