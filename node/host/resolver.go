package host

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/dedalus/datalog"
	"molly/internal/front/command"
)

// resolver opens a program's only target.
type resolver struct {
	target   Target
	flags    pflag.FlagSet // bound to the program's variables
	assigned bool          // the flags hold values from a trace header
}

func (r *resolver) Register(c *cobra.Command) {
	if r.target.Flags != nil {
		own := flag.NewFlagSet(r.target.Name, flag.ContinueOnError)
		r.target.Flags(own)
		r.flags.AddGoFlagSet(own)
	}
	c.Flags().AddFlagSet(&r.flags)
}

func (r *resolver) Help() command.Help { return command.Help{Program: r.target.Name} }

// Replaces treats the program's flags as a unit, like the TARGET argument of molly. Existing
// command lines rely on --fifo and --never resetting them too.
func (r *resolver) Replaces(given command.Settings) bool {
	own := func(x command.Setting) bool { return r.flags.Lookup(x.Flag) != nil }
	return slices.ContainsFunc(given, own) || given.Has("fifo", "never")
}

func (r *resolver) Open(ctx context.Context, own command.Settings, common command.Common) (*command.Target, error) {
	for _, x := range own {
		if x.Flag == "" {
			return nil, fmt.Errorf("unexpected target %q: %s runs only its own system", x.Value, r.target.Name)
		}
	}
	// Parsing the command line has already assigned the other settings.
	if err := r.assign(own.Filter(func(x command.Setting) bool { return x.Recorded })); err != nil {
		return nil, err
	}
	system, err := r.target.System()
	if err != nil {
		return nil, err
	}
	t := &command.Target{
		System: system, Commands: r.target.Commands, Plan: r.target.Plan,
		Close:  func() {},
		Source: r.source(),
	}
	all := slices.Concat(own, common.Settings())
	slices.SortStableFunc(all, func(a, b command.Setting) int { return cmp.Compare(a.Flag, b.Flag) })
	for _, x := range all {
		t.Words = append(t.Words, "--"+x.Flag+"="+x.Value)
	}
	if err := common.Apply(ctx, t); err != nil {
		t.Close()
		return nil, err
	}
	return t, nil
}

// assign undoes the flags of the previous trace and sets those of the next.
func (r *resolver) assign(recorded command.Settings) (err error) {
	r.flags.VisitAll(func(f *pflag.Flag) {
		if !r.assigned || !f.Changed {
			return
		}
		if list, ok := f.Value.(pflag.SliceValue); ok {
			err = errors.Join(err, list.Replace(nil))
		} else {
			err = errors.Join(err, f.Value.Set(f.DefValue))
		}
		f.Changed = false
	})
	if err != nil {
		return err
	}
	r.assigned = len(recorded) > 0
	_, err = recorded.Assign(&r.flags)
	return err
}

// source locates the Target.System function, relative to the working directory if possible.
func (r *resolver) source() datalog.Position {
	pc := reflect.ValueOf(r.target.System).Pointer()
	file, line := runtime.FuncForPC(pc).FileLine(pc)
	if dir, err := os.Getwd(); err == nil {
		if relative, err := filepath.Rel(dir, file); err == nil && filepath.IsLocal(relative) {
			file = relative
		}
	}
	return datalog.Position{File: file, Line: line, Column: 1}
}
