package adapter

import (
	"fmt"
	"slices"

	"molly/history"
	"molly/internal/code/live"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
	"molly/node"
)

// checker applies a workload's checker after each operation.
type checker struct {
	node.StateInvariant // events with operations are ordered anyway
	config              live.Config
	workload            *workload.Workload
	ops                 []history.Operation // before the audit

	auditing bool   // the audit checks its own operations
	stall    string // the audit's failure to make progress
}

// convergence adds the liveness goal of an eventually consistent workload.
type convergence struct{ *checker }

func newChecker(config live.Config) node.Oracle {
	c := &checker{config: config, workload: workload.Find(config.Workload)}
	if c.workload.Converges {
		return convergence{c}
	}
	return c
}

func (c *checker) Check(w *node.World, e *node.Event) *node.Violation {
	if len(e.Ops) == 0 || c.auditing {
		return nil
	}
	c.ops = c.operations(w)
	return c.judge(w, nil)
}

func (c *checker) operations(w *node.World) []history.Operation {
	ops := slices.Clone(w.Operations())
	for i := range ops {
		if c.workload.Sessions {
			ops[i].Client = fmt.Sprint(i) // each request has its own client
		}
	}
	return ops
}

// Unmet implements node.Eventual. The goals of every workload are those of Conclude.
func (*checker) Unmet(*node.World) *node.Violation { return nil }

func (c *checker) judge(w *node.World, final []history.Operation) *node.Violation {
	if c.ambiguous() {
		return nil
	}
	a, err := c.workload.Check(workload.History{Ops: c.ops, Final: final, Models: c.config.Models()})
	if err != nil {
		w.Fail(err)
	}
	if a == nil {
		return nil
	}
	return &node.Violation{Fingerprint: a.Kind, Text: a.Text}
}

// ambiguous reports whether commands repeat a value that the checker needs to be unique. The
// minimizer causes this when it shrinks numbers.
func (c *checker) ambiguous() bool {
	var values []string
	for _, op := range c.ops {
		switch {
		case op.F == "txn":
			for _, m := range check.Decode[[]check.Micro](op.Input) {
				if m.F != "r" {
					values = append(values, fmt.Sprint(m.Key, m.Values))
				}
			}
		case op.F == "send", op.F == "broadcast":
			values = append(values, string(op.Input))
		}
	}
	slices.Sort(values)
	return len(slices.Compact(values)) < len(values)
}

func (c *checker) Cover(coverage *node.Coverage) {
	updated := slices.ContainsFunc(c.ops, func(op history.Operation) bool {
		return op.Outcome == history.OK && op.F != history.Read &&
			(c.workload.Name != "kafka" || op.F == "send")
	})
	coverage.Require("update", updated || coverage.Single, func() string { return "no update succeeded" })
	coverage.Require("progress", c.stall == "", func() string { return c.stall + " after the faults end" })
	coverage.Require("unique", !c.ambiguous(), func() string { return "commands must write distinct values" })
}

// Unmet judges the latest read of each node.
func (c convergence) Unmet(w *node.World) *node.Violation {
	var final []history.Operation
	for _, name := range c.config.Names() {
		var latest history.Operation
		for _, op := range c.ops {
			if op.Client == name && op.F == history.Read {
				latest = op
			}
		}
		if latest.Outcome != history.OK {
			return &node.Violation{Fingerprint: "unanswered-read", Text: name + " does not answer a read"}
		}
		final = append(final, latest)
	}
	return c.judge(w, final)
}
