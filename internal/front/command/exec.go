package command

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"unicode"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/base/shell"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/front/usage"
)

const execHelp = `A trace records its target; target flags on the command line take precedence. If the trace names
commands to start or an address to listen on, they are printed first. They start only with --exec,
or if you confirm them on a terminal; otherwise the exit code is 2.`

const executesAnnotation = "command.executes"

// Executes marks target flags that start a command or open a socket. Values for them that come
// from a trace header are subject to the [ExecPolicy].
func Executes(flags *pflag.FlagSet, names ...string) {
	for _, name := range names {
		if err := flags.SetAnnotation(name, executesAnnotation, []string{"true"}); err != nil {
			panic(err)
		}
	}
}

// ExecPolicy decides whether the commands in a stored file may start. The zero value asks on a
// terminal, and refuses otherwise.
type ExecPolicy struct{ allow, deny bool }

// Register adds --exec and --no-exec.
func (p *ExecPolicy) Register(c *cobra.Command) {
	c.Flags().BoolVar(&p.allow, "exec", false, "start the commands that a trace names without asking")
	c.Flags().BoolVar(&p.deny, "no-exec", false,
		"refuse the commands that a trace names without asking; overrides --exec")
	usage.Flags(c, "Commands in traces", "exec", "no-exec")
}

// launches formats the recorded settings that start a command or open a socket.
func (s *Set) launches(all Settings) (list []string) {
	for _, x := range all {
		f := s.TargetFlags().Lookup(x.Flag)
		if !x.Recorded || f == nil || f.Annotations[executesAnnotation] == nil {
			continue
		}
		value := shell.Quote(x.Value)
		if strings.ContainsFunc(value, func(r rune) bool { return !unicode.IsPrint(r) }) {
			value = strconv.Quote(x.Value) // control characters could hide part of the command
		}
		list = append(list, "--"+x.Flag+" "+value)
	}
	return list
}

// debugHint returns the command that debugs a trace that was just saved with these header options.
// The user has already run the trace's commands, so the hint includes the consent.
func (s *Set) debugHint(file string, options []string) string {
	hint := s.Name + " debug --open " + shell.Quote(file)
	if recorded, err := s.merge(options, nil); err == nil && len(s.launches(recorded)) > 0 {
		hint += " --exec"
	}
	return hint
}

// authorize prints the launches and returns an error unless they may start. Every command that
// takes a target from a stored file asks it first.
func (s *Set) authorize(launches []string, p ExecPolicy) error {
	if len(launches) == 0 {
		return nil
	}
	s.Complain("the recorded target runs these commands:\n  " + strings.Join(launches, "\n  "))
	switch {
	case p.deny:
		return errors.New("--no-exec forbids starting the recorded commands")
	case p.allow:
		return nil
	case !s.interactive():
		return errors.New("the recorded commands were not started; pass --exec if you trust them")
	}
	fmt.Fprint(s.Stderr, "Continue? [y/N] ")
	answer, err := bufio.NewReader(s.Stdin).ReadString('\n')
	if err != nil {
		fmt.Fprintln(s.Stderr)
	} else if a := strings.ToLower(strings.TrimSpace(answer)); a == "y" || a == "yes" {
		return nil
	}
	return errors.New("the recorded commands were not confirmed; answer y or pass --exec")
}

// interactive reports whether the user can see a question and answer it.
func (s *Set) interactive() bool {
	in := s.Stdin
	if wrapped, ok := in.(process.PatientReader); ok {
		in = wrapped.Reader
	}
	file, ok := in.(*os.File)
	return ok && terminal.Is(file) && terminal.Is(s.Stderr)
}
