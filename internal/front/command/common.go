package command

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/pflag"

	"molly/internal/base/shell"
	"molly/internal/code/process"
	"molly/node"
	"molly/node/predicate"
)

// Common holds the flags that apply to every target.
//
// To add one, register it in flags, record it in Settings and give it its effect in Apply.
// If its value is a command to start, mark it with [Executes].
type Common struct {
	FIFO                         bool
	Never, Eventually, Sometimes []string // conditions of package predicate
	Checkers                     []string // commands
	Rounds                       int
	Answer                       time.Duration
	Spec, SpecInvariants         string // mappings
	SpecDefine, Waive            []string
	// Exhaustive is not a flag. The command visits every execution, so chosen bounds must be small.
	Exhaustive bool
}

var propertyFlags = []string{
	"never", "eventually", "rounds", "sometimes", "checker",
	"spec", "spec-invariants", "spec-define", "waive",
}

func (c *Common) flags() *pflag.FlagSet {
	f := &pflag.FlagSet{}
	f.BoolVar(&c.FIFO, "fifo", false, "deliver messages in FIFO order on each link")
	f.StringArrayVar(&c.Never, "never", nil,
		"report a violation if `condition` holds in any state, such as 'a.count > 3' (repeatable)")
	f.StringArrayVar(&c.Eventually, "eventually", nil,
		"require `condition` after faults heal and a fair schedule has run (repeatable)")
	f.IntVar(&c.Rounds, "rounds", node.DefaultRounds,
		"fire each timer at most `N` times in that fair schedule")
	f.StringArrayVar(&c.Sometimes, "sometimes", nil,
		"pass only if some execution reaches `condition` (repeatable)")
	f.StringArrayVar(&c.Checkers, "checker", nil,
		"run `command` as an invariant checker (repeatable; molly help nodes.md#properties)")
	f.Var((*mappingFile)(&c.Spec), "spec",
		"check each step against the spec that the mapping `file` includes (molly help conformance)")
	f.Var((*mappingFile)(&c.SpecInvariants), "spec-invariants",
		"like --spec, but only evaluate the invariants of `file` over the observed state")
	f.StringArrayVar(&c.SpecDefine, "spec-define", nil,
		"override a constant of that spec, as `NAME=VALUE` (repeatable)")
	f.StringArrayVar(&c.Waive, "waive", nil,
		"ignore a known `difference` from that spec, such as 'sends ack' (repeatable)")
	f.DurationVar(&c.Answer, "answer", node.DefaultStepLimit, "maximum `time` for one step of a node")
	Executes(f, "checker")
	return f
}

// Settings returns the flags to record in a trace header.
func (c Common) Settings() (list Settings) {
	if c.FIFO {
		list = append(list, Setting{Flag: "fifo", Value: "true", Switch: true})
	}
	if c.Rounds != 0 && c.Rounds != node.DefaultRounds {
		list = list.Add("rounds", strconv.Itoa(c.Rounds))
	}
	if c.Spec != "" {
		list = list.Add("spec", c.Spec)
	}
	if c.SpecInvariants != "" {
		list = list.Add("spec-invariants", c.SpecInvariants)
	}
	list = list.Add("spec-define", c.SpecDefine...).Add("waive", c.Waive...)
	return list.Add("never", c.Never...).Add("eventually", c.Eventually...).
		Add("sometimes", c.Sometimes...).Add("checker", c.Checkers...)
}

// Apply configures an open target. The caller closes the target, even after an error.
func (c Common) Apply(ctx context.Context, t *Target) error {
	s := t.System
	if c.Rounds < 0 || c.Answer < 0 {
		return errors.New("--rounds and --answer must not be negative")
	}
	if c.FIFO {
		s.Order = node.FIFO
	}
	if c.Rounds != node.DefaultRounds {
		s.Rounds = c.Rounds
	}
	if c.Answer != node.DefaultStepLimit && s.StepLimit >= 0 {
		s.StepLimit = c.Answer
	}
	for _, line := range c.Checkers {
		words, err := shell.Split(line)
		if err != nil {
			return fmt.Errorf("--checker %s: %w", shell.Quote(line), err)
		}
		stop, closeTarget := process.AddChecker(s, words, process.Limits{Answer: c.Answer}), t.Close
		release := context.AfterFunc(ctx, stop)
		t.Close = func() { release(); stop(); closeTarget() }
	}
	if err := c.addSpec(ctx, t); err != nil {
		return err
	}
	return errors.Join(
		predicate.NeverAll(s, c.Never),
		addConditions(s, "eventually", c.Eventually, predicate.Eventually),
		addConditions(s, "sometimes", c.Sometimes, predicate.Sometimes),
	)
}

func addConditions(
	s *node.System, flag string, texts []string, add func(*node.System, *predicate.Predicate),
) error {
	for _, text := range texts {
		p, err := predicate.Parse(text, s.Nodes)
		if err != nil {
			return fmt.Errorf("--%s: %w", flag, err)
		}
		add(s, p)
	}
	return nil
}

// registerJobs adds --jobs to a command that searches one target.
func (s *Set) registerJobs(flags *pflag.FlagSet) {
	flags.UintVarP(&s.jobs, "jobs", "j", 0,
		"run `N` executions at a time (default: one per core, or 1 for processes, which may share files)")
}
