package command

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/usage"
	"molly/internal/output/nodejson"
)

func (s *Set) exploreCommand() *cobra.Command {
	var x Explore
	c := &cobra.Command{
		Use:   "explore TARGET",
		Short: "Explore all bounded executions with partial-order reduction",
		RunE:  func(_ *cobra.Command, args []string) error { return s.explore(&x, args) },
	}
	x.Register(c.Flags())
	s.RegisterFormat(c, new(bool))
	process.TimeFlag(c)
	usage.Flags(c, "Bounds", "events", "fires", "do", "ordered", "drops", "duplicates", "lockstep")
	return c
}

func (s *Set) explore(x *Explore, args []string) error {
	s.exhaustive = true
	t, err := s.open(s.given(args))
	if err != nil {
		return err
	}
	defer t.Close()
	update, end := s.progress()
	x.Tell = update
	x.announce = func(text string) {
		end()
		s.Complain(text)
		x.Tell, end = s.progress()
	}
	if s.Output.IsText() {
		x.settle = func(r *Explored) {
			_ = r.Text(&s.Out) // a buffer cannot fail
			s.Settle(cli.Violation)
		}
	}
	r, err := t.Explore(s.Context(), x)
	end()
	if r == nil {
		return s.failure(err)
	}
	s.warnOfMistakes(r.Coverage)
	if r.unsaved {
		x.Output = ""
	}
	return cmp.Or(s.printExplore(x, r), s.printed(exploreOutcome(r, err)))
}

// exploreOutcome decides the exit code of explore. err is the reason for an early stop, if any.
func exploreOutcome(r *Explored, err error) error {
	switch {
	case r.Verdict == Violated && (err == nil || (process.IsBound(err) && !errors.Is(err, context.Canceled))):
		return cli.Exit(cli.Violation, "") // even if a limit stopped the search for a shorter one
	case r.Verdict == Undecided && err == nil:
		return cli.Exit(cli.Inconclusive, r.Reason)
	}
	return err
}

func (s *Set) printExplore(x *Explore, r *Explored) (err error) {
	if s.Output.Format == cli.JSON {
		doc := nodejson.NewExplore(r.Result, string(r.Verdict), r.Reason, r.Bounds(), r.Target)
		if r.Trace != nil {
			doc.Found(r.Trace, r.Fewest, r.Least, x.Output)
		}
		return nodejson.Encode(&s.Out, doc)
	}
	if s.Output.IsText() {
		err = r.Text(&s.Out)
		s.Out.WriteString(s.exploreHint(x, r))
	}
	if s.Output.Format >= cli.SARIF && r.Trace != nil {
		s.reportViolation(x.Output, r.Trace)
	}
	return err
}
