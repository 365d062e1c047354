// Package target resolves command-line arguments to a system of nodes: a Dedalus program, a
// built-in sample, or processes.
package target

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"slices"
	"strings"

	"molly"
	"molly/dedalus/datalog"
	"molly/explore/fuzz"
	"molly/internal/base/nearest"
	"molly/internal/base/shell"
	"molly/internal/code/dedalus"
	"molly/internal/code/process"
	"molly/internal/decide/doubt"
	"molly/internal/front/command"
	"molly/internal/front/debug"
	"molly/internal/legacy"
	"molly/node"
)

// Options selects and configures a target.
type Options struct {
	command.Common
	Include, Define []string // of a Dedalus program
	EOT             *int     // Dedalus: each node's last step; nil uses the directive or chooses one, and 0 means no limit
	Nodes           []string // names, or for raft and the overlays a count, such as 5
	Members         int      // raft: the size of the initial configuration; 0 means all
	Bugs            []string // of a sample
	Processes       []string // NAME=COMMAND, with its arguments
	Listen          string   // an address at which processes register
	AllowExit       bool
	Stdin           io.Reader
	Tell            func(string) // receives notes, such as a chosen EOT or a wait for processes

	edition int // of a bundled spec; 0 is the current one
}

// Open opens a target. If a Dedalus program is invalid, the error is a *molly.LoadError.
func Open(ctx context.Context, args []string, o Options) (*command.Target, error) {
	t, err := open(ctx, args, &o)
	if err != nil {
		return nil, err
	}
	if t.Program == nil && cmp.Or(o.Spec, o.SpecInvariants) != "" { // -D and --role can only mean the spec
		o.SpecDefine, o.Define = slices.Concat(o.SpecDefine, o.Define), nil
	}
	t.Words = o.Words(args)
	t.Source = datalog.Position{File: cmp.Or(o.source(args), t.System.Name), Line: 1, Column: 1}
	if err := o.Apply(ctx, t); err != nil {
		t.Close()
		return nil, err
	}
	return t, nil
}

// open sets o.EOT if it chooses one, so that a saved trace replays with the same one.
func open(ctx context.Context, args []string, o *Options) (*command.Target, error) {
	limits := process.Limits{Answer: o.Answer, AllowExit: o.AllowExit}
	switch {
	case len(o.Processes) > 0 || o.Listen != "":
		if len(args) > 0 || (len(o.Processes) > 0 && o.Listen != "") {
			return nil, errors.New("name one target: a program, a sample, --process or --listen")
		}
		if o.Listen != "" {
			return listen(ctx, *o, limits)
		}
		return processes(ctx, *o, limits)
	case len(args) == 0:
		return nil, fmt.Errorf("name a target: a Dedalus file or protocol, one of %s, --process NAME=COMMAND or --listen ADDRESS", strings.Join(sampleNames(), ", "))
	}
	if len(args) == 1 {
		if s, ok := sample(args[0]); ok {
			return s.open(*o)
		}
	}
	if len(o.Bugs) > 0 || o.Members > 0 {
		return nil, errors.New("--bug and --members apply only to samples, not to Dedalus programs")
	}
	return program(ctx, args, o)
}

func program(ctx context.Context, files []string, o *Options) (*command.Target, error) {
	sources := molly.Sources{Include: o.Include, Define: o.Define, Stdin: o.Stdin}
	load := sources.Load
	if o.edition == 1 {
		load = sources.LoadForOldFile
	}
	p, err := load(ctx, files...)
	if err != nil {
		suggestSample(err, files[0])
		return nil, err
	}
	if err := o.selectEdition(ctx, p); err != nil {
		return nil, err
	}
	chosen := cmp.Or(o.EOT, p.Settings().EOT) == nil
	if chosen {
		steps, err := chooseSteps(ctx, p, o)
		if err != nil {
			return nil, err
		}
		o.EOT = &steps
		if o.Tell != nil {
			o.Tell(fmt.Sprintf("chose --eot %d, the number of steps that each node takes", steps))
		}
	}
	options := molly.Options{EOT: o.EOT, EFF: new(int), Nodes: o.Nodes} // the scheduler, not the failure model, decides what is lost
	unbounded := o.EOT != nil && *o.EOT == 0
	if unbounded {
		options.EOT = new(1)
	}
	setting, err := p.UnlistedSetting(options.Settings())
	if err != nil {
		return nil, err
	}
	until := setting.Spec.EOT
	if unbounded {
		until = 0
	}
	s, err := dedalus.System(p.Name(), p.Datalog(), setting.Nodes, dedalus.Options{
		Until: until, Unchecked: doubt.OfSteps(p.Program, setting.Nodes, until).Describe(),
	})
	if err != nil {
		return nil, err
	}
	t := Program(s, p)
	t.Ends = !unbounded
	t.Plan = programPlan(p, until, chosen)
	return &command.Target{Subject: t, Close: func() {}, Program: p.Program}, nil
}

// selectEdition replaces a bundled spec by the edition that a trace has recorded. A later one has more
// ghost state, and can report another violation first.
func (o *Options) selectEdition(ctx context.Context, p *molly.Program) error {
	switch {
	case legacy.IsArchived(p.Program): // the program loads only with that edition
	case !legacy.NamesRevised(p.Program):
		o.edition = 0
		return nil
	case o.edition != 1:
		o.edition = legacy.CurrentEdition
		return nil
	default:
		old := legacy.Archived(ctx, p.Program)
		if old == nil {
			return cmp.Or(context.Cause(ctx), errors.New(
				"the trace is for the bundled spec of release 0.10.0, which lacks a constant or relation: record it again"))
		}
		p.Program = old
	}
	if o.Tell != nil {
		o.Tell("warning: " + legacy.ArchiveWarning("trace", p.Program))
	}
	return nil
}

// suggestSample adds the samples as a hint to a missing-file error, if the name has no directory
// and the error has no hint yet.
func suggestSample(err error, name string) {
	var load *molly.LoadError
	if !errors.As(err, &load) || len(load.Diagnostics) != 1 || filepath.Base(name) != name {
		return
	}
	if d := &load.Diagnostics[0]; d.Code == "file" && d.Hint == "" {
		d.Hint = "the samples are " + strings.Join(sampleNames(), ", ")
		if near := nearest.Word(name, sampleNames()); near != "" {
			d.Hint = "did you mean the sample " + near + "?"
		}
	}
}

// programPlan returns the plan of a program whose last step is until, or 0 for none. Delays, clock
// skew, and the losses and crashes that its directive allows last until its EFF, or half of the steps.
// Without EFF, messages are lost only if until is chosen, because that leaves time to recover.
func programPlan(p *molly.Program, until int, chosen bool) fuzz.Plan {
	plan := fuzz.Plan{Events: 1000, Timer: 0.2, Skew: 2}
	if until == 0 {
		return plan
	}
	plan.Events, plan.Fair = 10_000, max(1, until/2)
	if own := p.Settings().EFF; own != nil && *own > 0 && *own < until {
		plan.Fair = *own
	}
	// A plan cannot restrict faults to some links, nodes or times, so such faults stay off.
	s := p.Settings()
	hasFaultyRounds := (s.EFF == nil && chosen) || (s.EFF != nil && *s.EFF > 1)
	lossy := hasFaultyRounds && !*cmp.Or(s.NoLoss, s.Reliable, new(false))
	if lossy && s.Lossy == nil && s.MaxFaults == nil {
		plan.Drop, plan.Lossy, plan.ReliableSelf = 0.1, true, true
	}
	if s.Crashes != nil && *s.Crashes > 0 && s.Crashable == nil && s.CrashUntil == nil && s.MaxFaults == nil {
		plan.Crash, plan.Down = 0.01, *s.Crashes
	}
	return plan
}

// Program returns the subject for a Dedalus program's system, with lineage and commands.
func Program(s *node.System, p *molly.Program) command.Subject {
	t := command.Subject{System: s, Explain: dedalus.Explain, Rules: dedalus.LastRules, Sources: p.Sources()}
	t.ExplainRun = func(ctx context.Context, about string) debug.Explainer { return explainerOf(ctx, p, about) }
	for _, r := range p.Datalog().Relations {
		if r.For == "" || r.Choice != nil {
			t.Commands = append(t.Commands, dedalus.CommandType(r))
		}
	}
	return t
}

func processes(ctx context.Context, o Options, limits process.Limits) (*command.Target, error) {
	var programs []process.Program
	for _, text := range o.Processes {
		name, command, ok := strings.Cut(text, "=")
		if !ok || name == "" || strings.TrimSpace(command) == "" {
			return nil, fmt.Errorf("--process %q: expected NAME=COMMAND, such as a=\"python3 node.py\"", text)
		}
		words, err := shell.Split(command)
		if err != nil {
			return nil, fmt.Errorf("--process %q: %w", text, err)
		}
		programs = append(programs, process.Program{Name: name, Command: words})
	}
	s, done, err := process.System("processes", programs, node.Any, limits)
	if err != nil {
		return nil, err
	}
	return untilDone(ctx, s, done), nil
}

func listen(ctx context.Context, o Options, limits process.Limits) (*command.Target, error) {
	if len(o.Nodes) == 0 {
		return nil, errors.New("--listen needs the names of the nodes that will register: --nodes a,b,c")
	}
	l, err := net.Listen("tcp", listenAddress(o.Listen))
	if err != nil {
		return nil, fmt.Errorf("--listen %s: %w", o.Listen, err)
	}
	if o.Tell != nil {
		o.Tell(fmt.Sprintf("waiting at %v for %s to register", l.Addr(), strings.Join(o.Nodes, ", ")))
	}
	s, done, err := process.Listen(ctx, l, o.Nodes, node.Any, limits, o.Tell)
	if err != nil {
		return nil, err
	}
	return untilDone(ctx, s, done), nil
}

// listenAddress completes PORT or :PORT with the loopback address, because whoever connects can
// register as a node.
func listenAddress(address string) string {
	if port := strings.TrimPrefix(address, ":"); !strings.ContainsAny(port, ":.") {
		return net.JoinHostPort("127.0.0.1", port)
	}
	return address
}

// untilDone returns a target whose processes are killed when a context ends, even during a step.
func untilDone(ctx context.Context, s *node.System, done func()) *command.Target {
	stop := context.AfterFunc(ctx, done)
	return &command.Target{System: s, Close: func() { stop(); done() }}
}
