package command

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/explore/replay"
	"molly/internal/base/numeral"
	"molly/internal/code/conform"
	"molly/node"
	"molly/node/trace"
)

// Target is an open system under test.
type Target struct {
	Subject
	Close func()
	// Source is where the system is defined. SARIF results point there if no trace was saved.
	Source datalog.Position
	// Program is nil unless the target is a Dedalus program.
	Program *dedalus.Program

	spec *dedalus.Program // of --spec or --spec-invariants, or nil
}

// A Resolver turns arguments and flags into a target.
type Resolver interface {
	// Register adds the resolver's flags, and its argument completion, to c.
	Register(c *cobra.Command)
	Help() Help
	// Replaces reports whether the command line describes a whole target, so that only the
	// [Common] flags of a trace header apply.
	Replaces(given Settings) bool
	// Open opens a target, applies common and sets Subject.Words. Calls never overlap.
	Open(ctx context.Context, own Settings, common Common) (*Target, error)
}

// given returns the target settings on the command line. Call it before opening a target, because
// a resolver may assign recorded values to its flags.
func (s *Set) given(args []string) Settings { return Changed(s.TargetFlags()).Add("", args...) }

func (s *Set) isCommon(x Setting) bool { return s.common.Lookup(x.Flag) != nil }

// merge combines the options of a trace header with the command line, which takes precedence.
func (s *Set) merge(header []string, given Settings) (Settings, error) {
	replaced := s.resolver.Replaces(given)
	recorded, err := parseHeader(s.TargetFlags(), header, replaced)
	if replaced {
		// Without the recorded properties, a replay would pass while checking nothing.
		recorded = recorded.Filter(s.isCommon)
	}
	if given.Filter(s.isCommon).Has("spec", "spec-invariants") { // either replaces both
		recorded = recorded.Filter(func(x Setting) bool {
			return !s.isCommon(x) || (x.Flag != "spec" && x.Flag != "spec-invariants")
		})
	}
	return recorded.Override(given), err
}

const maxJobs = 1024

func (s *Set) resolve(all Settings) (*Target, error) {
	common := Common{Exhaustive: s.exhaustive}
	if _, err := all.Filter(s.isCommon).Assign(common.flags()); err != nil {
		return nil, err
	}
	own := all.Filter(func(x Setting) bool { return !s.isCommon(x) })
	t, err := s.resolver.Open(s.Context(), own, common)
	if err == nil && s.jobs > 0 {
		t.System.Jobs = int(min(s.jobs, maxJobs))
	}
	return t, err
}

// SourceError is a resolver's error with diagnostics about the target's source code.
type SourceError struct {
	Err         error
	Diagnostics dedalus.Diagnostics
}

func (e *SourceError) Error() string { return e.Err.Error() }

// open opens the only target of a command.
func (s *Set) open(all Settings) (*Target, error) {
	t, err := s.resolve(all)
	if err != nil {
		return nil, s.openFailure(err)
	}
	s.About.Source = t.Source
	return t, nil
}

// openFailure shows the diagnostics of an error in source code, and returns their summary.
func (s *Set) openFailure(err error) error {
	var found dedalus.Diagnostics
	if invalid, ok := errors.AsType[*SourceError](err); ok {
		found = invalid.Diagnostics
	} else if invalid, ok := errors.AsType[*conform.SourceError](err); ok {
		found = invalid.Diagnostics
	} else {
		return s.failure(err)
	}
	s.Show(found)
	return errors.New(numeral.Count(len(found.Errors()), "error"))
}

// openRecorded opens the target of the trace t, which was read from file.
func (s *Set) openRecorded(file string, t *trace.Trace, args []string, p ExecPolicy) (*Target, error) {
	all, err := s.merge(t.Options, s.given(args))
	if err != nil {
		return nil, fmt.Errorf("%s: invalid target in the trace header: %w", file, err)
	}
	if err := s.authorize(s.launches(all), p); err != nil {
		return nil, s.traceFailure(file, err)
	}
	return s.open(all)
}

// Opener returns a function that opens the targets of files. It asks once for all their commands.
// After a refusal, traces without commands still open.
func (s *Set) Opener(files []replay.File, p ExecPolicy) replay.Open {
	given := s.given(nil)
	if given.Has("never", "eventually", "checker") {
		s.Complain("the properties on the command line replace recorded ones of the same kind")
	}
	var launches []string
	for _, f := range files {
		if f.Trace == nil {
			continue
		}
		if all, err := s.merge(f.Trace.Options, given); err == nil {
			launches = append(launches, s.launches(all)...)
		}
	}
	slices.Sort(launches)
	refusal := s.authorize(slices.Compact(launches), p)

	return func(header []string) (*node.System, func(), error) {
		all, err := s.merge(header, given)
		if err != nil {
			return nil, nil, err
		}
		if refusal != nil && len(s.launches(all)) > 0 {
			return nil, nil, refusal
		}
		t, err := s.resolve(all)
		if err != nil {
			return nil, nil, err
		}
		return t.System, t.Close, nil
	}
}
