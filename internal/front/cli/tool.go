// Package cli holds the parts of a command line that molly shares with programs built on
// node/host: exit codes, output formats and figure flags. It does not import the verifier.
package cli

import (
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"

	"molly/internal/base/atomicfile"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/output/sariflog"
)

// Tool is one invocation of a program.
type Tool struct {
	*process.Process
	Output    Output
	About     sariflog.Tool // describes the program in SARIF logs
	PanicHint string        // printed with the stack of a panic

	// outputs has the files that the flags name, or nil before they are prepared. Abandon reads it
	// while the command runs.
	outputs atomic.Pointer[[]outputFile]
}

// Colour reports whether standard output may use colours.
func (t *Tool) Colour() bool { return terminal.Dynamic(t.Stdout) && os.Getenv("NO_COLOR") == "" }

// Execute runs a command line, writes its remaining output and returns the exit code.
// classify is [Classify] or an extension of it.
func (t *Tool) Execute(root *cobra.Command, args []string, classify func(error) *Outcome) (code int) {
	defer func() {
		if p := recover(); p != nil {
			t.Complain(fmt.Sprintf("internal error: %v\n%s\n\n%s", p, t.PanicHint, debug.Stack()))
			code = Internal
		}
	}()
	if len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) {
		flagvalue.RegisterCompletions(root)
	}
	t.guardOutputs(root)
	root.SetArgs(args)
	root.SetIn(t.Stdin)
	root.SetOut(&t.Out)
	root.SetErr(t.Stderr)
	command, err := root.ExecuteContextC(t.Context())
	end := t.finish(classify(err))
	misused := end.Code == Usage
	if err := t.Flush(); process.IsClosedPipe(err) {
		end, misused = Exit(ClosedPipe, ""), false
	} else if err != nil {
		end, misused = Exit(Usage, "cannot write the result: "+err.Error()), false
	}
	if end.Text != "" {
		t.Complain(end.Text)
	}
	if misused {
		t.hintAtDetachedValue(command, args)
	}
	t.ReportStaleOutputs(command, args, end)
	return end.Code
}

// hintAtDetachedValue explains an error such as that of `--async reliable`, in which the value became an argument.
func (t *Tool) hintAtDetachedValue(c *cobra.Command, args []string) {
	for i := 1; i < len(args); i++ {
		name, isFlag := strings.CutPrefix(args[i-1], "--")
		if f := c.Flags().Lookup(name); isFlag && f != nil && f.NoOptDefVal != "" && f.Value.Set(args[i]) == nil {
			t.Complain(fmt.Sprintf("the value of --%s is optional, so it needs an equals sign: --%[1]s=%s", name, args[i]))
		}
	}
}

// Abandon ends the process while the command is still running.
func (t *Tool) Abandon(cause error) (code int) {
	ending := Classify(cause)
	if code, settled := t.Backstop.Abandon(t.Escaped(t.Stdout)); settled {
		ending.Code = code
	}
	problem, advice, _ := strings.Cut(ending.Text, "\n")
	t.Complain(problem + ", and the work in progress did not stop\n" + advice)
	for _, o := range t.staleOutputs() {
		if o.kind != atomicfile.JUnit { // it was retracted when the command began
			t.WarnStale(o.String())
		}
	}
	return ending.Code
}
