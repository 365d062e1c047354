// Package command defines the commands that run nodes. Both molly and programs built on node/host
// mount them; only the [Resolver] differs.
//
// Each NAME_command.go file declares a command, renders its result and picks its exit code. The
// methods of [Subject] call the engines. This package must not import the Dedalus verifier.
package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/front/usage"
	"molly/node"
	"molly/node/trace"
)

// Set holds the state that the commands share during one invocation.
type Set struct {
	*cli.Tool
	resolver Resolver
	live     Live // nil unless WithLive was called
	mergers  map[string]Merger

	// target has the resolver's flags and the common flags that they do not shadow.
	target *cobra.Command
	// common has only those common flags.
	common *pflag.FlagSet
	jobs   uint // 0: the default of the target

	exhaustive bool // see [Common]
}

// New returns the commands for the targets of a resolver.
func New(t *cli.Tool, r Resolver) *Set {
	s := &Set{Tool: t, resolver: r, target: &cobra.Command{}, common: &pflag.FlagSet{}}
	r.Register(s.target)
	new(Common).flags().VisitAll(func(f *pflag.Flag) {
		if s.target.Flags().Lookup(f.Name) == nil {
			s.target.Flags().AddFlag(f)
			s.common.AddFlag(f)
		}
	})
	return s
}

// TargetFlags returns the flags that select and configure the target.
func (s *Set) TargetFlags() *pflag.FlagSet { return s.target.Flags() }

// Commands returns the commands without the target flags. The caller applies the resource limits
// with Tool.Bound before it runs one.
func (s *Set) Commands() []*cobra.Command {
	var targetFlags []string
	s.TargetFlags().VisitAll(func(f *pflag.Flag) {
		if !slices.Contains(propertyFlags, f.Name) {
			targetFlags = append(targetFlags, f.Name)
		}
	})
	list := []*cobra.Command{
		s.debugCommand(), s.stepCommand(), s.traceCommand(), s.fuzzCommand(),
		s.minimizeCommand(), s.replayCommand(), s.exploreCommand(), s.perfCommand(), s.mergeCommand(),
	}
	for _, c := range list {
		process.MemoryFlag(c)
		usage.Flags(c, "Properties", propertyFlags...)
		usage.Flags(c, "Target", targetFlags...)
		usage.Flags(c, "Resource limits", "timeout", "timeout-each", "max-memory")
		s.describe(c)
	}
	return list
}

// Mount adds the commands to root, each with the target flags.
func (s *Set) Mount(root *cobra.Command) {
	for _, c := range s.Commands() {
		if c.Name() != "merge" {
			c.Flags().AddFlagSet(s.TargetFlags())
		}
		if strings.HasSuffix(c.Use, " TARGET") {
			c.ValidArgsFunction = s.target.ValidArgsFunction
		}
		if run := c.RunE; c.Name() == "fuzz" && os.Getenv("GOGC") == "" {
			c.RunE = func(c *cobra.Command, args []string) error {
				// As in host.Main. With a live heap of about 1 MB, the default collects every few runs.
				defer debug.SetGCPercent(debug.SetGCPercent(400))
				return run(c, args)
			}
		}
		root.AddCommand(c)
	}
}

// progress shows a status line until end is called. If there is no display, update is nil.
func (s *Set) progress() (update func(string), end func()) {
	p := terminal.NewProgress(s.Stderr, 0)
	if p == nil {
		return nil, func() {}
	}
	return p.Say, p.End
}

// failure prefers an interrupt or a resource limit to the error that it may have caused.
func (s *Set) failure(err error) error {
	if err == nil {
		return nil
	}
	cause := context.Cause(s.Context())
	if cause != nil && errors.As(err, new(*node.HangError)) {
		s.Complain(err.Error())
	}
	return cmp.Or(cause, err)
}

// traceFailure is failure for an error from executing the trace in file.
func (s *Set) traceFailure(file string, err error) error {
	if err == nil {
		return nil
	}
	err = fmt.Errorf("%s: %w", file, err)
	if errors.As(err, new(*trace.Difference)) {
		err = cli.Exit(cli.Violation, err.Error())
	}
	return s.failure(err)
}

// printed drops the message of an outcome if the text on standard output already has it.
func (s *Set) printed(err error) error {
	if o, ok := errors.AsType[*cli.Outcome](err); ok && s.Output.IsText() {
		return cli.Exit(o.Code, "")
	}
	return err
}
