package command

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/base/numeral"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/usage"
	"molly/internal/output/nodejson"
	"molly/internal/output/nodetext"
	"molly/internal/output/steps"
	"molly/node"
	"molly/node/trace"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/scene"
	diagram "molly/viz/steps"
)

type traceFlags struct {
	check, json bool
	states      bool
	as          string
	chart       bool
	figure      cli.FigureFlags
	content     diagram.Options
	exec        ExecPolicy
}

var needsTrace = flagvalue.Some("a trace file, such as one written by fuzz --save")

func (s *Set) traceCommand() *cobra.Command {
	var f traceFlags
	c := &cobra.Command{
		Use:   "trace FILE [TARGET]",
		Short: "Print, draw, convert or check a trace",
		Args:  needsTrace,
		RunE:  func(c *cobra.Command, args []string) error { return s.trace(c, &f, args[0], args[1:]) },
	}
	c.Flags().BoolVar(&f.check, "check", false,
		"replay the trace and report the first step that differs")
	c.Flags().BoolVar(&f.states, "states", false, "replay the trace and print how each step changes the node states")
	formats := []string{"text", "shiviz", "itf"}
	flagvalue.Among(c, &f.as, "as", "print as text, a ShiViz log or Informal Trace Format", formats, formats...)
	cli.RegisterJSON(c, &f.json)
	f.figure.Register(c)
	c.Flags().BoolVar(&f.content.Bodies, "arguments", false, "show the bodies of messages")
	c.Flags().BoolVar(&f.content.Timers, "timers", false, "mark timers that fire")
	flagvalue.Among(c, &f.chart, "style", "draw a Lamport diagram or a step chart", []string{"lamport", "steps"}, false, true)
	usage.Flags(c, "Diagram", "output", "format", "style", "timers", "title", "width", "height", "size",
		"font", "mono", "neutral", "no-legend", "outlines")
	f.exec.Register(c)
	process.TimeFlag(c)
	return c
}

func (s *Set) trace(c *cobra.Command, f *traceFlags, file string, args []string) error {
	drawsToStdout := slices.Contains(f.figure.Outputs, "-")
	if f.json && (f.as != "text" || drawsToStdout) {
		return errors.New("--json cannot be combined with --as or -o -")
	}
	if f.states && (f.as != "text" || len(f.figure.Outputs) > 0 || f.check) {
		return errors.New("--states cannot be combined with --as, --check or -o")
	}
	if s.isLive(file) {
		return s.traceLive(c, f, file, args)
	}
	tr, err := trace.ReadFile(file)
	if err != nil {
		return err
	}
	if err := s.drawTrace(c, f, func() viz.Trace { return diagram.Trace(tr, f.content) }); err != nil {
		return err
	}
	if drawsToStdout {
		f.as = "text"
	}

	var difference *trace.Difference
	var mismatch error
	var changes [][]string
	if f.check || f.as == "itf" || f.states {
		t, err := s.openRecorded(file, tr, args, f.exec)
		if err != nil {
			return err
		}
		defer t.Close()
		if f.as == "itf" {
			return s.traceFailure(file, steps.ITF(&s.Out, t.System, tr))
		}
		var doubt *node.Violation
		if f.states {
			changes, err = nodetext.StateChanges(t.System, tr)
		} else {
			doubt, err = t.checkTrace(s.Context(), tr)
		}
		mismatch = cmp.Or(s.traceFailure(file, err), undecided(doubt))
		if err != nil && !(f.json && f.check && errors.As(err, &difference)) {
			return mismatch
		}
	} else if given := s.given(args); len(given) > 0 {
		s.Complain("warning: ignoring " + strings.Join(given.Words(), " ") +
			": only --check, --states and --as itf use the target")
	}

	for i, lines := range changes {
		tr.Records[i].Notes = append(tr.Records[i].Notes, lines...)
	}
	switch {
	case f.json:
		doc := f.document(file, tr)
		for i, lines := range changes {
			if len(lines) > 0 {
				doc.Events[i].Changes = &lines
			}
		}
		if f.check {
			doc.Checked(difference)
		}
		return cmp.Or(nodejson.Encode(&s.Out, doc), mismatch)
	case f.as == "shiviz":
		return cmp.Or(steps.ShiViz(&s.Out, tr), mismatch)
	case f.check && !drawsToStdout:
		s.Printf("%s, all as recorded\n", numeral.Count(len(tr.Records), "event"))
	case len(f.figure.Outputs) == 0 && f.content.Bodies:
		return tr.TextWithBodies(&s.Out)
	case len(f.figure.Outputs) == 0:
		return tr.Text(&s.Out)
	}
	return mismatch
}

// document is the JSON form of a trace, with the bodies that --arguments requests.
func (f *traceFlags) document(file string, tr *trace.Trace) nodejson.Trace {
	doc := nodejson.NewTrace(file, tr)
	for i, r := range tr.Records {
		if f.content.Bodies && r.Body != nil {
			doc.Events[i].Body = r.Body
		}
	}
	return doc
}

// drawTrace writes the diagrams that -o requests, if any.
func (s *Set) drawTrace(c *cobra.Command, f *traceFlags, content func() viz.Trace) error {
	if len(f.figure.Outputs) == 0 {
		return nil
	}
	files, err := f.figure.Targets()
	if err != nil {
		return err
	}
	input := content()
	draw := func(style scene.Style) *scene.Scene {
		if f.chart {
			return diagram.Chart(input, f.figure.Title, style)
		}
		o := lamport.Options{Style: style, Details: f.content.Bodies, Height: f.figure.Height.Points}
		if c.Flags().Changed("title") {
			return lamport.DrawTitled(input, f.figure.Title, o)
		}
		return lamport.Draw(input, o)
	}
	style := f.figure.Style(c)
	figure := draw(style)
	s.WarnMath("--title", f.figure.Title, files)
	s.WarnTall(figure, style, f.figure.Height, func() []cli.Remedy {
		return cli.StyleRemedies(style, figure, f.figure.Height.Points, draw)
	})
	return s.WriteFigure(figure, &f.figure, files, "")
}
