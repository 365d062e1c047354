package fuzz

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"slices"

	"molly/node"
	"molly/node/predicate"
)

// unit represents weight 1. Weights are scaled to integers so that their sums are the same on every
// machine.
const unit = 1e9

// maxWeight bounds a weight, so that sums of many do not overflow.
const maxWeight = 1e6

// maxEvents bounds the length of a run, whose events are all kept in memory.
const maxEvents = 100_000_000

// scaled converts a weight to units, never rounding a positive weight to 0.
func scaled(weight float64) uint64 {
	if weight <= 0 {
		return 0
	}
	return max(1, uint64(math.Round(min(weight, maxWeight)*unit)))
}

// compiled is a plan resolved against a system for fast lookup.
type compiled struct {
	plan   *Plan
	system *node.System

	timer                                  uint64
	timers                                 map[string]uint64
	drop, duplicate, crash, restart, pause uint64
	cut, heal, partition, reunite, command uint64
	commands                               []command
	names                                  [][]byte               // the node names, escaped for JSON strings
	waits                                  []*predicate.Predicate // nil: quiescence
}

// command is a Command resolved against a system.
type command struct {
	*Command
	weight   uint64
	nodes    []int
	variable bool // its body contains a $ variable
}

// compile checks a plan against a system. The error is a *fieldError.
func (p *Plan) compile(s *node.System) (*compiled, error) {
	if err := p.check(); err != nil {
		return nil, err
	}
	c := &compiled{
		plan: p, system: s, timer: scaled(p.Timer), timers: map[string]uint64{},
		drop: scaled(p.Drop), duplicate: scaled(p.Duplicate), crash: scaled(p.Crash), restart: scaled(p.Restart),
		cut: scaled(p.Cut), heal: scaled(p.Heal), partition: scaled(p.Partition), reunite: scaled(p.Reunite), command: scaled(p.Command),
		pause: scaled(p.Pause),
	}
	for kind, weight := range p.Timers {
		c.timers[kind] = scaled(weight)
	}
	for _, name := range s.Nodes {
		text, err := json.Marshal(name)
		if err != nil {
			return nil, err
		}
		c.names = append(c.names, text[1:len(text)-1])
	}
	for i := range p.Commands {
		x := command{Command: &p.Commands[i], weight: scaled(p.Commands[i].Weight), variable: bytes.IndexByte(p.Commands[i].Body, '$') >= 0}
		if x.weight == 0 {
			x.weight = unit
		}
		for j, name := range x.Nodes {
			n := slices.Index(s.Nodes, name)
			if n < 0 {
				return nil, &fieldError{fmt.Sprintf("commands[%d].nodes[%d]", i, j), fmt.Sprintf("unknown node %q; the nodes are %q", name, s.Nodes)}
			}
			x.nodes = append(x.nodes, n)
		}
		for n := range s.Nodes {
			if len(x.Nodes) == 0 {
				x.nodes = append(x.nodes, n)
			}
		}
		c.commands = append(c.commands, x)
	}
	for i, wait := range p.Waits {
		var condition *predicate.Predicate
		if wait.For != quiescence {
			var err error
			if condition, err = predicate.Parse(wait.For, s.Nodes); err != nil {
				return nil, &fieldError{fmt.Sprintf("waits[%d].for", i), err.Error()}
			}
		}
		c.waits = append(c.waits, condition)
	}
	return c, nil
}

// weightOf returns the weight of a timer type.
func (c *compiled) weightOf(kind string) uint64 {
	if len(c.timers) > 0 {
		if own, ok := c.timers[kind]; ok {
			return own
		}
	}
	return c.timer
}

// Check validates a plan against a system.
func (p *Plan) Check(s *node.System) error {
	_, err := p.compile(s)
	return err
}

// fieldError reports an invalid field of a plan.
type fieldError struct{ Field, Problem string }

func (e *fieldError) Error() string { return e.Field + ": " + e.Problem }

// check validates the parts of a plan that do not depend on a system.
func (p *Plan) check() error {
	for name, n := range map[string]int{"events": p.Events, "externals": p.Externals, "fair": p.Fair, "skew": p.Skew, "idle": p.Idle, "down": p.Down, "guide": p.Guide} {
		if n < 0 {
			return &fieldError{name, fmt.Sprintf("%d is negative", n)}
		}
	}
	if p.Events > maxEvents {
		return &fieldError{"events", fmt.Sprintf("%d exceeds the limit of %d events per run", p.Events, maxEvents)}
	}
	weights := map[string]float64{
		"timer": p.Timer, "drop": p.Drop, "duplicate": p.Duplicate, "crash": p.Crash, "restart": p.Restart, "cut": p.Cut, "heal": p.Heal,
		"partition": p.Partition, "reunite": p.Reunite, "command": p.Command, "pause": p.Pause,
	}
	for kind, weight := range p.Timers {
		weights["timers."+kind] = weight
	}
	for i, c := range p.Commands {
		weights[fmt.Sprintf("commands[%d].weight", i)] = c.Weight
		if c.Type == "" {
			return &fieldError{fmt.Sprintf("commands[%d].type", i), "must not be empty"}
		}
	}
	for i, wait := range p.Waits {
		if (i > 0 && wait.After < p.Waits[i-1].After) || wait.After < 0 {
			return &fieldError{fmt.Sprintf("waits[%d].after", i), "must be non-negative and in ascending order"}
		}
	}
	if p.Lose < 0 || p.Lose > 1 || p.Lose != p.Lose {
		return &fieldError{"lose", fmt.Sprintf("invalid probability %v: expected 0 to 1", p.Lose)}
	}
	switch skew := p.ClockSkewMS; {
	case !(skew >= 0 && skew <= float64(node.MaxDuration.Milliseconds())):
		return &fieldError{"clock_skew_ms", fmt.Sprintf("invalid duration %v: expected 0 to a year", skew)}
	case skew > 0 && !p.Clock:
		return &fieldError{"clock_skew_ms", `requires "clock": true`}
	case p.Pause > 0 && !p.Clock:
		return &fieldError{"pause", `requires "clock": true`}
	}
	return checkWeights(weights)
}

// checkWeights reports the first invalid weight.
func checkWeights(weights map[string]float64) error {
	var invalid []string
	for name, weight := range weights {
		if !(weight >= 0 && weight <= maxWeight) {
			invalid = append(invalid, name)
		}
	}
	if len(invalid) == 0 {
		return nil
	}
	name := slices.Min(invalid)
	return &fieldError{name, fmt.Sprintf("invalid weight %v: expected 0 to %v", weights[name], maxWeight)}
}
