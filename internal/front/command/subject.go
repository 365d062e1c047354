package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"

	"molly/dedalus"
	"molly/explore/fuzz"
	"molly/internal/front/cli"
	"molly/internal/front/debug"
	"molly/node"
	"molly/node/script"
	"molly/node/session"
	"molly/node/trace"
)

// Subject is a system under test, with the information that the commands need about it.
type Subject struct {
	System *node.System
	// Words are the command-line arguments that select the system, for trace headers.
	Words []string
	// Commands are the command types that the nodes accept, if known.
	Commands []string
	// Explain writes why a tuple holds or does not. It is nil if the system has no lineage.
	Explain func(w *node.World, tuple string, out io.Writer) error
	// ExplainRun is [debug.Options.ExplainRun], with the context of the debugger. It may be nil.
	ExplainRun func(ctx context.Context, about string) debug.Explainer
	// Sources are the Dedalus files that were loaded for the system or its checkers.
	Sources []dedalus.Source
	// Plan is the default fuzzing plan.
	Plan fuzz.Plan
	// Adapt completes Plan with what only running the nodes reveals. It may be nil.
	Adapt func(*fuzz.Plan)
	// Ends reports that the nodes eventually stop setting timers.
	Ends bool
	// Rules lists the rules that fired in a node's last step. It is nil if the system has no rules.
	Rules func(w *node.World, n int) (any, error)

	recorded           bool  // the nodes only play back a live trace
	witnesses, related []int // see debug.Options
}

// Debug holds the options of Subject.Debug.
type Debug struct {
	Path  *trace.Trace // a trace to open, or nil
	Until string       // a condition to search for at the start, or ""
	Port  int          // a loopback port; 0 selects a free one
	Tell  func(url string)
	// Unsavable, if set, is the reason why the debugger must not save traces.
	Unsavable error
}

// untilSteps is the search depth for Debug.Until. The page and scripts have the same default.
const untilSteps = 12

// Debug serves the debugger until the context ends, and then returns nil.
func (s Subject) Debug(ctx context.Context, d Debug) error {
	_, err := node.Watch(ctx, s.System, func(ctx context.Context, system *node.System) (any, error) {
		return nil, s.serve(ctx, system, d)
	})
	return err
}

// beginSession runs the system's setup, unless a trace will supply it.
func beginSession(system *node.System, t *trace.Trace) (*session.Session, error) {
	if t != nil {
		return session.NewEmpty(system), nil
	}
	return session.New(system)
}

func (s Subject) serve(ctx context.Context, system *node.System, d Debug) error {
	x, err := beginSession(system, d.Path)
	if err != nil {
		return err
	}
	defer x.Close()
	options := debug.Options{
		Title: s.System.Name, Header: trace.Header{Options: s.Words}, Commands: s.Commands, Explain: s.Explain, Rules: s.Rules,
		Save:     func(file string, t *trace.Trace) error { return t.WriteFile(file) },
		Recorded: s.recorded, Witnesses: s.witnesses, Related: s.related, Unsavable: d.Unsavable, Sources: s.Sources,
	}
	if s.ExplainRun != nil {
		options.ExplainRun = func(about string) debug.Explainer { return s.ExplainRun(ctx, about) }
	}
	server := debug.New(x, options)
	if d.Path != nil {
		if err := server.Open(d.Path); err != nil {
			return fmt.Errorf("cannot load the trace: %w", err)
		}
	}
	l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", d.Port))
	if err != nil {
		return fmt.Errorf("--port %d: %w", d.Port, err)
	}
	if d.Until != "" {
		if err := server.Until(d.Until, untilSteps); err != nil {
			_ = l.Close() // no client has connected
			return fmt.Errorf("--until: %w", err)
		}
	}
	if err := server.Serve(ctx, l, d.Tell); ctx.Err() == nil {
		return err
	}
	return nil
}

// Step holds the script and options of Subject.Step.
type Step struct {
	Name    string // of the script
	Script  io.Reader
	Out     io.Writer // receives the script's output
	Verbose bool
	// Save is a file for the execution, or "", or "-" for Stdout.
	Save   string
	Stdout io.Writer
}

// Step runs a script, and saves the execution even if the script fails. The error comes from
// script.Runner or from saving.
func (s Subject) Step(ctx context.Context, o Step) error {
	_, err := node.Watch(ctx, s.System, func(ctx context.Context, system *node.System) (any, error) {
		return nil, s.runScript(ctx, system, o)
	})
	return err
}

func (s Subject) runScript(ctx context.Context, system *node.System, o Step) error {
	x, err := session.New(system)
	if err != nil {
		return err
	}
	defer x.Close()
	save := func(file string, t *trace.Trace) error {
		t.Options = s.Words
		if file == "-" {
			return t.Write(o.Stdout)
		}
		return t.WriteFile(file)
	}
	r := script.Runner{Session: x, Out: o.Out, Save: save, Explain: s.Explain, Verbose: o.Verbose}
	err = r.Run(ctx, o.Name, o.Script)
	if v := cmp.Or(r.Undecided, x.World.Undecided()); err == nil {
		err = cmp.Or(unexpected(r.Unexpected()), undecided(v))
	} else if v != nil {
		err = fmt.Errorf("%w\nundecided: %s", err, v.Text)
	}
	if o.Save != "" {
		if failed := save(o.Save, x.Save(trace.Header{})); failed != nil {
			return errors.Join(err, fmt.Errorf("--save: %w", failed))
		}
	}
	return err
}

// unexpected returns the outcome for a violation that a script does not expect, or nil if v is nil.
func unexpected(v *node.Violation) error {
	if v == nil {
		return nil
	}
	return cli.Exit(cli.Violation, "unexpected violation: "+v.Text+"\nIf the script should reach it, add the line: expect violation")
}

// undecided returns the outcome for a possible violation, or nil if v is nil.
func undecided(v *node.Violation) error {
	if v == nil {
		return nil
	}
	return cli.Exit(cli.Inconclusive, "undecided: "+v.Text)
}

// Check replays a trace and returns its number of events. The error is that of trace.Replay.
func (s Subject) Check(t *trace.Trace) (events int, err error) {
	_, err = s.checkTrace(context.Background(), t)
	return len(t.Records), err
}

// checkTrace is like Check, but returns the trace's [node.World.Undecided].
func (s Subject) checkTrace(ctx context.Context, t *trace.Trace) (*node.Violation, error) {
	return node.Watch(ctx, s.System, func(_ context.Context, system *node.System) (*node.Violation, error) {
		w, err := trace.Replay(system, t)
		if w == nil {
			return nil, err
		}
		defer w.Close()
		return w.Undecided(), err
	})
}
