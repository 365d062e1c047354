package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/explore/replay"
	"molly/internal/front/cli"
	"molly/internal/output/nodejson"
	"molly/internal/output/steps"
	"molly/node"
	"molly/node/trace"
	"molly/viz"
)

// LiveExtension marks the traces of molly live.
const LiveExtension = ".live"

// Live reads the traces of molly live. It is an interface so that programs built on node/host do
// not link the live backends.
type Live interface {
	// Register adds the flags for live traces to minimize or replay.
	Register(c *cobra.Command)
	Read(file string) (LiveTrace, error)
}

// LiveFlags returns the names of the flags that Live.Register adds.
func LiveFlags() []string {
	return []string{"bin", "replays", "peek", "init-timeout", "settle", "max-messages"}
}

// LiveTrace is a recorded run of programs with their own threads and clocks.
type LiveTrace interface {
	Text() string
	Diagram(bodies bool) viz.Trace
	// Playback returns nodes that repeat the recording without starting a program.
	Playback() (*node.System, *trace.Trace, error)
	// Steps returns the steps of Playback that show the violation, and the others that it depends on.
	Steps() (witnesses, related []int)
	// Commands returns the recorded command lines that Minimize and Replay start.
	Commands() ([]string, error)
	Minimize(context.Context, LiveMinimize) error
	// Replay fills in a result. With accept, it rewrites a trace that fails.
	Replay(ctx context.Context, r *replay.Result, jobs int, accept bool) error
}

// LiveMinimize has the flags of minimize that apply to a live trace.
type LiveMinimize struct {
	Output string
	JSON   bool
	Draw   *cli.DrawFlag
	Jobs   int
}

// WithLive makes the commands accept live traces.
func (s *Set) WithLive(l Live) *Set {
	s.live = l
	return s
}

func (s *Set) isLive(file string) bool {
	return s.live != nil && strings.HasSuffix(file, LiveExtension)
}

func (s *Set) registerLive(c *cobra.Command) {
	if s.live != nil {
		s.live.Register(c)
	}
}

func (s *Set) readLive(file string, given Settings) (LiveTrace, error) {
	if len(given) > 0 {
		return nil, fmt.Errorf("%s does not apply to a live trace", strings.Join(given.Words(), " "))
	}
	return s.live.Read(file)
}

func (s *Set) authorizeLive(t LiveTrace, p ExecPolicy) error {
	commands, err := t.Commands()
	if err != nil {
		return err
	}
	for i, line := range commands {
		if strings.ContainsFunc(line, func(r rune) bool { return !unicode.IsPrint(r) }) {
			commands[i] = strconv.Quote(line) // control characters could hide part of the command
		}
	}
	return s.authorize(commands, p)
}

func (s *Set) minimizeLive(f *minimizeFlags, file string, args []string) error {
	t, err := s.readLive(file, s.given(args))
	applicable := append(strings.Fields("output json draw width jobs exec no-exec timeout max-memory"), LiveFlags()...)
	f.flags.Visit(func(flag *pflag.Flag) {
		if !slices.Contains(applicable, flag.Name) {
			err = fmt.Errorf("--%s does not apply to a live trace", flag.Name)
		}
	})
	if err := cmp.Or(err, f.draw.Validate()); err != nil {
		return err
	}
	if err := s.authorizeLive(t, f.exec); err != nil {
		return err
	}
	return t.Minimize(s.Context(), LiveMinimize{f.Output, f.json, &f.draw, int(min(s.jobs, maxJobs))})
}

// openLive returns the playback of a live trace as a target.
func (s *Set) openLive(file string, args []string) (*Target, *trace.Trace, error) {
	t, err := s.readLive(file, s.given(args))
	if err != nil {
		return nil, nil, err
	}
	system, tr, err := t.Playback()
	subject := Subject{System: system, recorded: true}
	subject.witnesses, subject.related = t.Steps()
	return &Target{Subject: subject, Close: func() {}}, tr, s.traceFailure(file, err)
}

func (s *Set) traceLive(c *cobra.Command, f *traceFlags, file string, args []string) error {
	if f.check {
		return fmt.Errorf("--check does not apply to a live trace; use %s replay", s.Name)
	}
	if f.states {
		return errors.New("--states does not apply to a live trace, whose text has the published states")
	}
	t, err := s.readLive(file, s.given(args))
	if err != nil {
		return err
	}
	err = s.drawTrace(c, f, func() viz.Trace { return t.Diagram(f.content.Bodies) })
	if err != nil || slices.Contains(f.figure.Outputs, "-") {
		return err
	}
	if f.as == "text" && !f.json {
		if len(f.figure.Outputs) == 0 {
			s.Out.WriteString(t.Text())
		}
		return nil
	}
	switch system, tr, err := t.Playback(); {
	case err != nil:
		return s.traceFailure(file, err)
	case f.json:
		return nodejson.Encode(&s.Out, f.document(file, tr))
	case f.as == "itf":
		return steps.ITF(&s.Out, system, tr)
	default:
		return steps.ShiViz(&s.Out, tr)
	}
}
