package cli

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/internal/base/latex"
	"molly/internal/base/shell"
	"molly/internal/front/flagvalue"
	"molly/viz/format"
	"molly/viz/scene"
)

// FigureFlags holds the flags for a diagram's style and output files.
type FigureFlags struct {
	Outputs []string
	format  string
	style   scene.Style
	width   flagvalue.Length
	Height  flagvalue.Length
	Title   string
	letters bool // convert text to outlines
}

func (f *FigureFlags) Register(c *cobra.Command) {
	flags := c.Flags()
	flags.StringArrayVarP(&f.Outputs, "output", "o", nil,
		"write the figure to `file`; the extension selects the format: "+strings.Join(format.Names(), ", ")+"; - is standard output (repeatable)")
	Writes(flags, "output", format.Figure)
	flags.StringVar(&f.format, "format", "", "figure format for -o -")
	flagvalue.Choose(c, &f.style.Family, "font", "font family", scene.ParseFamily, "sans", "serif", "mono")
	flags.Float64Var(&f.style.Size, "size", scene.DefaultSize,
		"font size in `points`; if not set, --width or --height may reduce it to 7")
	flags.Var(&f.width, "width", "fit the figure to this width, such as 84mm, 3.3in or 240pt")
	flags.Var(&f.Height, "height", heightUsage)
	flags.BoolVar(&f.style.Mono, "mono", false, "draw in grayscale")
	flags.BoolVar(&f.style.NoLegend, "no-legend", false, "omit the legend")
	flags.BoolVar(&f.style.Neutral, "neutral", false,
		"omit English labels and use only names from the program")
	flags.BoolVar(&f.letters, "outlines", false,
		"convert text to outlines, which need no fonts but are not searchable")
	flags.Lookup("outlines").Hidden = true // it is easily mistaken for --style outline
	flags.StringVar(&f.Title, "title", "", "replace the generated title")
	flagvalue.Complete(c, "format", format.Names()...)
	for _, flag := range []string{"size", "width", "height", "title"} {
		flagvalue.Complete(c, flag)
	}
}

// Style returns the style of the diagram. With --width or --height but not --size, the layout
// chooses the font size.
func (f *FigureFlags) Style(c *cobra.Command) scene.Style {
	style := f.style
	style.Width = f.width.Points
	if (style.Width > 0 || f.Height.Points > 0) && !c.Flags().Changed("size") {
		style.Size = 0
	}
	return style
}

// Targets validates the output flags before anything is drawn.
func (f *FigureFlags) Targets() ([]format.Target, error) {
	if len(f.Outputs) == 0 {
		return nil, Usagef("no output file: use -o out.svg, or -o - --format svg")
	}
	if s := f.style.Size; !(s >= 1 && s <= 100) {
		return nil, Usagef("--size %v: must be between 1 and 100 points", s)
	}
	if f.format != "" && !slices.Contains(f.Outputs, "-") {
		return nil, Usagef("--format requires -o -; for files, the extension selects the format")
	}
	if _, err := latex.Split(f.Title); err != nil {
		return nil, Usagef("--title: %s: %v", f.Title, err)
	}
	list, err := format.Targets(f.Outputs, f.format)
	if err != nil {
		return nil, Usagef("-o %v", err)
	}
	return list, nil
}

// printResolution is the pixels per inch of a figure with --width.
const printResolution = 300

// WriteFigure writes a diagram to all its targets. If it is too large for --width or for a format,
// the message includes smaller, an optional hint on how to shrink it.
func (t *Tool) WriteFigure(s *scene.Scene, f *FigureFlags, targets []format.Target, smaller string) error {
	if w := f.width.Points; w > 0 && s.W > w+0.01 {
		text, ways := s.SmallestText(), "increase the width"
		if size := math.Floor(text*w/s.W*10) / 10; size >= 3 { // still legible on a screen
			ways += fmt.Sprintf(", or use --size %.1f", size)
		}
		if smaller != "" {
			ways += "; " + smaller
		}
		return Usagef("--width %s: at font size %.3g the figure needs %.0fmm: %s", f.width.String(), text, math.Ceil(s.W*25.4/72), ways)
	}
	if f.width.Points > 0 {
		s.Resolution = printResolution
	}
	if err := t.writeTargets(s, targets, f.letters); err != nil {
		return Usagef("%v", err)
	}
	t.printCaption(s.Caption, targets)
	for _, to := range targets {
		if missing := to.Format.Lacks(s, f.letters); to.Format.Name == "tikz" && !f.letters {
			t.warnOfLaTeX(shell.Quote(to.Path), missing)
		} else if missing != "" {
			t.Show(dedalus.Diagnostics{dedalus.Warned("missing-glyph",
				"%s: the bundled fonts lack %.20q, so the figure shows character codes instead; SVG text uses the viewer's fonts",
				shell.Quote(to.Path), missing)})
		}
		if problem := to.Format.TooLarge(s); problem != "" {
			t.Show(dedalus.Diagnostics{dedalus.Warned("large-picture", "%s: the figure measures %.0f by %.0f points: %s; %s", shell.Quote(to.Path), s.W, s.H, problem, strings.TrimPrefix(smaller+", and SVG has no such limit", ", "))})
		}
	}
	return nil
}

// printCaption prints the caption of a figure, on standard error if the figure takes standard output.
func (t *Tool) printCaption(c scene.Caption, targets []format.Target) {
	if len(c) == 0 {
		return
	}
	out, name := io.Writer(&t.Out), shell.Quote(targets[0].Path)
	if slices.ContainsFunc(targets, func(to format.Target) bool { return to.Path == "-" }) {
		out, name = t.Stderr, "the figure"
	}
	fmt.Fprintf(out, "Caption of %s: %s\n", name, strings.ReplaceAll(c.String(), "\u00a0", " "))
}

// writeTargets writes a scene, with its text as outlines if requested. Graphviz always needs the text.
func (t *Tool) writeTargets(s *scene.Scene, targets []format.Target, outlines bool) error {
	if !outlines {
		return format.Write(s, targets, &t.Out)
	}
	var graphs, pictures []format.Target
	for _, to := range targets {
		if to.Format.Name == "dot" {
			graphs = append(graphs, to)
		} else {
			pictures = append(pictures, to)
		}
	}
	if err := format.Write(s.Outlined(), pictures, &t.Out); err != nil {
		return err
	}
	return format.Write(s, graphs, &t.Out)
}

// PrintLaTeX prints the LaTeX source that write produces, and warns of characters that pdfLaTeX lacks.
func (t *Tool) PrintLaTeX(write func(io.Writer) error) error {
	var source strings.Builder
	if err := write(&source); err != nil {
		return err
	}
	t.Printf("%s", source.String())
	t.warnOfLaTeX("--format latex", latex.Lacks(source.String()))
	return nil
}

func (t *Tool) warnOfLaTeX(output, missing string) {
	if missing != "" {
		t.Show(dedalus.Diagnostics{dedalus.Warned("missing-glyph",
			"%s: pdfLaTeX lacks %.20q and prints character codes instead; "+
				"use LuaLaTeX or XeLaTeX with a font that has these characters", output, missing)})
	}
}

// WarnMath warns about the formulas of an option's label that some target shows as source.
func (t *Tool) WarnMath(option, label string, targets []format.Target) {
	if !slices.ContainsFunc(targets, func(to format.Target) bool { return to.Format.Name != "tikz" }) {
		return
	}
	parts, _ := latex.Split(label) // the flags were validated
	for _, p := range parts {
		if _, command := latex.Plain(p.Text); p.Math && command != "" {
			t.Show(dedalus.Diagnostics{dedalus.Warned("unsupported-math",
				"%s: only TikZ can typeset this use of %s; other formats show the source $%s$", option, command, p.Text)})
		}
	}
}
