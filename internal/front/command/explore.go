package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"molly/explore"
	"molly/internal/base/atomicfile"
	"molly/internal/front/cli"
	"molly/node"
	"molly/node/script"
	"molly/node/trace"
)

// Explore holds the options of Subject.Explore.
type Explore struct {
	explore.Options
	Output string       // a file for the trace of a violation, or ""
	Budget int          // the event budget of the search for a shorter violation
	Tell   func(string) // receives progress messages; may be nil

	ordered, lockstep bool
	drops, duplicates int
	fires, externals  []string
	after             string
	announce          func(string)    // reports a violation while a shorter one is sought
	settle            func(*Explored) // saves a result in case that search does not stop in time
}

// Verdict is the conclusion of an exploration.
type Verdict string

// The verdicts.
const (
	Certified Verdict = "certified" // no execution within the bounds has a violation
	Violated  Verdict = "violated"
	Undecided Verdict = "undecided" // the search was incomplete and found no violation
)

// Explored is the result of Subject.Explore.
type Explored struct {
	*explore.Result
	Verdict Verdict
	Reason  string   // why the search stopped early, such as "interrupted", or ""
	Target  []string // the target's command-line arguments
	Space   *explore.Space
	Options explore.Options
	// Trace is a failing execution, and Fewest is the result of the search for a shorter one. Both
	// are nil if there is no violation.
	Trace  *trace.Trace
	Fewest *explore.Answer
	Least  bool // no shorter execution has a violation

	unsaved bool // writing the trace failed
}

// defaultBudget is the default of --budget.
const defaultBudget = 1_000_000

// Register registers the flags.
func (x *Explore) Register(f *pflag.FlagSet) {
	f.StringArrayVar(&x.fires, "fires", nil,
		"`limit` on firings per node and timer type: N, TYPE=N or NODE.TYPE=N (repeatable)")
	f.StringArrayVar(&x.externals, "do", nil,
		"allow an external `event`, such as 'crash S1', at most once at any time (repeatable)")
	f.BoolVar(&x.ordered, "ordered", false, "keep the --do events in the given order")
	f.BoolVar(&x.lockstep, "lockstep", false,
		"Dedalus: step nodes in rounds, as molly verify does, and vary only message delays")
	f.StringVar(&x.after, "after", "", "start from the end of the trace in `file`")
	f.IntVar(&x.Events, "events", 0, "limit executions to `N` events after the setup (0: unlimited)")
	f.IntVar(&x.duplicates, "duplicates", 0, "duplicate at most `N` messages")
	f.IntVar(&x.drops, "drops", 0, "drop at most `N` messages")
	f.IntVar(&x.Executions, "executions", 0, "stop after `N` executions (0: unlimited)")
	f.IntVar(&x.States, "states", explore.DefaultStates, "stop after `N` distinct states")
	f.IntVar(&x.Budget, "budget", defaultBudget,
		"spend at most `N` events on finding a shortest violation")
	f.StringVarP(&x.Output, "output", "o", "", "save the failing trace to `file`")
	cli.Writes(f, "output", atomicfile.Trace)
}

// space returns the space that the flags describe. The error names the invalid flag.
func (x *Explore) space(s Subject) (*explore.Space, error) {
	for flag, n := range map[string]int{"events": x.Events, "duplicates": x.duplicates, "drops": x.drops, "executions": x.Executions, "budget": x.Budget, "states": x.States} {
		if n < 0 {
			return nil, fmt.Errorf("--%s %d: must not be negative", flag, n)
		}
	}
	p := &explore.Space{System: s.System, Ordered: x.ordered, Lockstep: x.lockstep, Drops: x.drops, Duplicates: x.duplicates}
	for _, text := range x.externals {
		a, err := script.Outside(s.System, text)
		if err != nil {
			return nil, fmt.Errorf("--do: %w", err)
		}
		p.Externals = append(p.Externals, a)
	}
	if len(x.fires) == 0 && !s.Ends {
		p.Fires = []explore.Fires{{Node: -1, Most: 1}}
	}
	for _, text := range x.fires {
		f, err := fires(s.System, text)
		if err != nil {
			return nil, err
		}
		p.Fires = append(p.Fires, f)
	}
	return p, x.follow(p)
}

// follow makes the trace of --after the prefix of a space.
func (x *Explore) follow(p *explore.Space) error {
	if x.after == "" {
		return nil
	}
	t, err := trace.ReadFile(x.after)
	if err != nil {
		return fmt.Errorf("--after: %w", err)
	}
	w, err := trace.Replay(p.System, t)
	if err != nil {
		return fmt.Errorf("--after %s: %w", x.after, err)
	}
	w.Close()
	p.Prefix, err = t.Actions()
	return err
}

// fires parses a value of --fires.
func fires(s *node.System, text string) (explore.Fires, error) {
	f := explore.Fires{Node: -1}
	what, number, own := strings.Cut(text, "=")
	if !own {
		what, number = "", text
	}
	if name, kind, ok := strings.Cut(what, "."); ok {
		n, err := s.Index(name)
		if err != nil {
			return f, fmt.Errorf("--fires %s: %w", text, err)
		}
		f.Node, what = n, kind
	}
	limit, err := strconv.Atoi(number)
	if err != nil || limit < 0 {
		return f, fmt.Errorf("--fires %s: expected N, TYPE=N or NODE.TYPE=N, such as 2, election=1 or S1.election=1", text)
	}
	f.Type, f.Most = what, limit
	return f, nil
}

// Explore explores all executions within the bounds of the flags. If the context ends first, it
// returns the partial result and the context's error.
func (s Subject) Explore(ctx context.Context, x *Explore) (*Explored, error) {
	space, err := x.space(s)
	if err != nil {
		return nil, err
	}
	o := x.Options
	if x.Tell != nil {
		o.Progress = func(c explore.Count) {
			if c.States > 0 {
				x.Tell(fmt.Sprintf("%s, depth %d", count(c.States, "state"), c.Depth))
			} else {
				x.Tell(fmt.Sprintf("%d executions, %d events", c.Executions, c.Events))
			}
		}
	}
	r, err := explore.Explore(ctx, space, o)
	if r == nil || (err != nil && ctx.Err() == nil) {
		return nil, err
	}
	out := &Explored{Result: r, Verdict: Undecided, Target: s.Words, Space: space, Options: x.Options}
	switch {
	case len(r.Violations) > 0:
		out.Verdict = Violated
		if err := s.fewest(ctx, x, out); err != nil {
			return out, err
		}
	case r.Certified():
		out.Verdict = Certified
	case r.Complete:
		out.Reason = strings.Join(r.Coverage.Gaps(), "; ")
	case err == nil && r.States > 0:
		out.Reason = fmt.Sprintf("reached the limit of --states %d", cmp.Or(x.States, explore.DefaultStates))
	case err == nil:
		out.Reason = fmt.Sprintf("reached the limit of --executions %d", x.Executions)
	}
	if t := r.Undecided; t != nil && out.Verdict == Undecided && x.Output != "" {
		t.Options = s.Words
		if err := t.WriteFile(x.Output); err != nil {
			out.unsaved = true
			return out, fmt.Errorf("-o: %w", err)
		}
	}
	if cause := context.Cause(ctx); cause != nil && !r.Complete && !out.Least {
		out.Reason, err = ending(cause), cause
	}
	return out, err
}

// ending describes why a context ended.
func ending(cause error) string {
	switch {
	case errors.Is(cause, context.DeadlineExceeded):
		return "timed out"
	case errors.Is(cause, context.Canceled):
		return "interrupted"
	}
	return cause.Error()
}

// announceAfter is how many events the search for a shorter violation executes before the first
// violation is announced. A quicker search prints only its own result.
const announceAfter = 5000

// fewest saves the violation that was found, and then replaces it with a shorter one if possible.
// The violation stands even if that search or a write fails.
func (s Subject) fewest(ctx context.Context, x *Explore, out *Explored) error {
	found := &out.Violations[0]
	save := func(t *trace.Trace) error {
		out.Trace, t.Options, t.About = t, s.Words, "found by molly explore"
		if x.Output == "" {
			return nil
		}
		err := t.WriteFile(x.Output)
		out.unsaved = err != nil
		if err != nil {
			return fmt.Errorf("-o: %w", err)
		}
		return nil
	}
	unsaved, announce := save(found.Trace), x.announce
	g := explore.Goal{Events: len(found.Actions) - 1, Budget: x.Budget, Cache: true}
	g.Progress = func(events int, c explore.Count) {
		if announce != nil && c.Events >= announceAfter {
			announce(fmt.Sprintf("found a violation in %s, searching for a shorter one: %s",
				count(len(found.Actions), "event"), found.Violation.Summary()))
			announce = nil
		}
		if x.Tell != nil {
			x.Tell(fmt.Sprintf("searching executions of %d events: %d events executed", events, c.Events))
		}
	}
	out.Fewest = new(explore.Answer)
	if out.Shortest {
		out.Least, out.Fewest.Tried = true, g.Events
		return unsaved
	}
	if x.settle != nil {
		x.settle(out)
	}
	a, err := explore.Fewest(ctx, out.Space, g)
	g.Cache = false
	if errors.Is(err, explore.ErrNotCached) {
		a, err = explore.Fewest(ctx, out.Space, g)
	}
	if ctx.Err() != nil {
		err = nil
	}
	out.Fewest = a
	if a.Found != nil {
		unsaved = save(a.Found.Trace)
	}
	out.Least = (a.Found != nil && !a.ReadClock) || a.None(g)
	return cmp.Or(unsaved, err)
}

// exploreHint returns advice on using the saved trace, or "".
func (s *Set) exploreHint(x *Explore, r *Explored) string {
	if r.Trace == nil && r.Undecided != nil && x.Output != "" {
		return "saved " + x.Output + "\n"
	}
	if r.Trace == nil {
		return ""
	}
	return s.savedHint(x.Output, r.Trace)
}
