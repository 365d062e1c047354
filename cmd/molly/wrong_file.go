package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/base/shell"
	"molly/protocols"
)

// accepted describes the files that a command or flag accepts.
type accepted struct {
	name  string // completes "… needs"
	kinds []*fileKind
	// every is set if each argument must be of these kinds. Other commands skip bad files or pass
	// arguments on, so only a sole argument is checked.
	every bool
}

var (
	specInput    = accepted{"a Dedalus spec", []*fileKind{specFile}, true}
	traceInput   = accepted{name: "a trace", kinds: []*fileKind{traceFile}}
	clusterInput = accepted{name: "a cluster file", kinds: []*fileKind{clusterFile, goModule}}
)

// commandInputs lists the input of each command that takes files.
var commandInputs = []struct {
	commands string
	accepted
}{
	{"verify prove tolerance coverage repair sweep count hazard run explain draw report watch compile " +
		"playground", specInput},
	{"check lint fmt", accepted{name: specInput.name, kinds: []*fileKind{specFile, goModule, sampleName}}},
	{"test", accepted{name: "specs or traces", kinds: []*fileKind{specFile, traceFile, goModule, sampleName}}},
	{"fuzz explore perf debug step", accepted{name: "event handlers or a spec", kinds: []*fileKind{specFile, sampleName, wasmFile}}},
	{"minimize trace", traceInput},
	{"replay", accepted{name: traceInput.name, kinds: []*fileKind{traceFile, goModule, sampleName}}},
	{"merge", accepted{name: "shard files", kinds: []*fileKind{goModule, sampleName}}},
	{"check-certificate", accepted{name: "a certificate and its spec", kinds: []*fileKind{certificateFile}}},
	{"simulate", clusterInput},
	{"build", accepted{name: "Go packages", kinds: []*fileKind{goFile, goModule, sampleName, clusterFile}}},
	{"live", accepted{name: "--bin or --cluster"}},
}

// flagInputs lists the flags that take files.
var flagInputs = []struct {
	command, flag string
	accepted
}{
	{"live", "cluster", clusterInput},
	{"debug", "open", traceInput},
	{"explore", "after", traceInput},
}

// adviseOnFiles makes each command reject a file of the wrong kind by naming the right command.
func adviseOnFiles(root *cobra.Command) {
	for _, c := range root.Commands() {
		next := c.Args
		c.Args = func(c *cobra.Command, args []string) error {
			err := checkFiles(c, args)
			if err != nil && slices.ContainsFunc([]string{"json", "format", "junit"}, c.Flags().Changed) {
				// The command still runs, so that its machine-readable output reports the file.
				fmt.Fprintf(c.ErrOrStderr(), "molly: %v\n", err)
				err = nil
			}
			if err != nil || next == nil {
				return err
			}
			return next(c, args)
		}
	}
	unknown := root.Args
	root.Args = func(c *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		kind := kindOf(args[0])
		if kind == nil {
			return unknown(c, args)
		}
		return usageError("unknown command %s; it is %s\n%s", shell.Quote(args[0]), kind.name, kind.adviceFor(args[0]))
	}
}

func checkFiles(c *cobra.Command, args []string) error {
	for _, f := range flagInputs {
		if f.command == c.Name() && c.Flags().Changed(f.flag) {
			return f.check(fmt.Sprintf("%s --%s", f.command, f.flag), c.Flag(f.flag).Value.String())
		}
	}
	dash := c.ArgsLenAtDash()
	if dash >= 0 {
		args = args[:dash]
	}
	for _, in := range commandInputs {
		if slices.Contains(strings.Fields(in.commands), c.Name()) && (in.every || len(args) == 1) {
			return in.check(c.Name(), args...)
		}
	}
	return nil
}

// check returns an error for the first path that is known to be of another kind.
func (in accepted) check(command string, paths ...string) error {
	for _, path := range paths {
		kind := kindOf(path)
		if kind == nil || slices.Contains(in.kinds, kind) {
			continue
		}
		advice := kind.adviceFor(path)
		if slices.Contains(in.kinds, specFile) {
			if parsesAsDedalus(path) {
				continue
			}
			advice += namesakeAdvice(command, path)
		}
		return usageError("%s needs %s, but %s is %s\n%s", command, in.name, shell.Quote(path), kind.name, advice)
	}
	return nil
}

// namesakeAdvice lists the bundled specs that have a name, apart from their directory.
func namesakeAdvice(command, name string) string {
	var lines strings.Builder
	for _, p := range protocols.All() {
		if strings.HasSuffix(p.Name, "/"+name) {
			lines.WriteString(fmt.Sprintf("\n  molly %s %s  # %s", command, p.Name, p.Title))
		}
	}
	if lines.String() == "" {
		return ""
	}
	return "\nFor a bundled spec of that name:" + lines.String()
}
