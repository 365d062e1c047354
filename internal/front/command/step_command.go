package command

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"molly/internal/base/atomicfile"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/node/script"
)

func (s *Set) stepCommand() *cobra.Command {
	var o Step
	c := &cobra.Command{
		Use:   "step TARGET",
		Short: "Run nodes through a scripted execution",
		RunE:  func(_ *cobra.Command, args []string) error { return s.step(o, args) },
	}
	c.Flags().StringVarP(&o.Name, "script", "s", "-",
		"read the script from `file`; - is standard input")
	c.Flags().StringVar(&o.Save, "save", "",
		"save the trace to `file`; - is standard output and moves other output to standard error")
	cli.Writes(c.Flags(), "save", atomicfile.Trace)
	c.Flags().BoolVarP(&o.Verbose, "verbose", "v", false, "print every step")
	process.TimeFlag(c)
	return c
}

func (s *Set) step(o Step, args []string) error {
	t, err := s.open(s.given(args))
	if err != nil {
		return err
	}
	defer t.Close()
	if o.Name == "-" {
		o.Name, o.Script = "<stdin>", s.Stdin
	} else {
		file, err := os.Open(o.Name)
		if err != nil {
			return fmt.Errorf("--script: %w", err)
		}
		defer file.Close()
		o.Script = file
	}
	o.Out, o.Stdout = unbuffered{s.Tool}, &s.Out
	if o.Save == "-" {
		o.Out = s.Stderr
	}
	err = t.Step(s.Context(), o)
	if errors.As(err, new(*script.ExpectError)) {
		return cli.Exit(cli.Violation, err.Error())
	}
	return s.failure(err)
}

// unbuffered writes to standard output at once, so that a script can be typed interactively.
type unbuffered struct{ *cli.Tool }

func (u unbuffered) Write(p []byte) (int, error) {
	u.Out.Write(p)
	return len(p), u.Flush()
}
