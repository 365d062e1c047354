package trace

import (
	"bytes"
	"fmt"
	"io"
	"strings"

	"molly/internal/base/excerpt"
	"molly/node"
)

// String describes the event.
func (r Record) String() string {
	switch r.Do {
	case node.Fire:
		return fmt.Sprintf("%s: timer %s", r.Node, r.Type)
	case node.Deliver:
		return fmt.Sprintf("%s: %s from %s", r.Node, r.Type, r.From)
	case node.Drop, node.Duplicate, node.Change:
		if r.To == "" {
			return fmt.Sprintf("%v the timer %s of %s", r.Do, r.Type, r.Node)
		}
		return fmt.Sprintf("%v %s from %s to %s", r.Do, r.Type, r.From, r.To)
	case node.Cut, node.Heal:
		return fmt.Sprintf("%v %s → %s", r.Do, r.From, r.To)
	case node.Stabilize:
		return "stabilize: heal all faults and run a fair schedule"
	case node.Command:
		return fmt.Sprintf("%s: command %s %s", r.Node, r.Type, excerpt.JSON(r.Body))
	case node.Restart:
		if r.Lost {
			return r.Node + ": restart without stable storage"
		}
	}
	return fmt.Sprintf("%s: %v", r.Node, r.Do)
}

// Words describes an event, given the system's node names.
func Words(names []string, e *node.Event) string { return head(names, e).String() }

// Clocks returns the vector clocks of the events, as in Causality.
func (t *Trace) Clocks() [][]int {
	number := t.numbers()
	clocks := make([][]int, len(t.Records))
	last := make([][]int, len(t.Nodes))
	for i, r := range t.Records {
		clock := make([]int, len(t.Nodes))
		join := func(other []int) {
			for n, x := range other {
				clock[n] = max(clock[n], x)
			}
		}
		if r.Cause != nil {
			join(clocks[*r.Cause])
		}
		if n, ok := number[r.Node]; ok && r.Moves() {
			join(last[n])
			clock[n]++
			last[n] = clock
		}
		clocks[i] = clock
	}
	return clocks
}

// Moves reports whether a node takes a step in the event.
func (r Record) Moves() bool {
	switch r.Do {
	case node.Drop, node.Duplicate, node.Change, node.Cut, node.Heal, node.Stabilize:
		return false
	}
	return true
}

// Ranks returns logical times from 1: each event is as early as happens-before allows. An event in
// which no node takes a step has the rank of its cause.
func (t *Trace) Ranks() []int {
	number := t.numbers()
	ranks := make([]int, len(t.Records))
	last := make([]int, len(t.Nodes))
	now, operation := 1, 0
	for i, r := range t.Records {
		rank := 0
		if r.Cause != nil {
			rank = ranks[*r.Cause]
		}
		if n, ok := number[r.Node]; ok && r.Moves() {
			rank = max(rank, last[n]) + 1
			if len(r.Ops) > 0 { // their real-time order decides linearizability
				rank = max(rank, operation+1)
				operation = rank
			}
			last[n] = rank
			now = max(now, rank)
		} else if r.Cause == nil {
			rank = now
		}
		ranks[i] = max(1, rank)
	}
	return ranks
}

func (t *Trace) numbers() map[string]int {
	number := map[string]int{}
	for i, name := range t.Nodes {
		number[name] = i
	}
	return number
}

// Text writes the events as text, with the nodes' notes and any violations.
func (t *Trace) Text(w io.Writer) error { return t.text(w, false) }

// TextWithBodies is like [Trace.Text], but also writes the body of each delivered message,
// unless it is empty.
func (t *Trace) TextWithBodies(w io.Writer) error { return t.text(w, true) }

func (t *Trace) text(w io.Writer, bodies bool) error {
	var b bytes.Buffer
	if t.About != "" {
		fmt.Fprintln(&b, t.About)
	}
	for _, r := range t.Records {
		if empty := r.Body == nil || string(r.Body) == "{}"; bodies && r.Do == node.Deliver && !empty {
			r.Notes = append([]string{"body: " + excerpt.JSON(r.Body)}, r.Notes...)
		}
		_ = r.Text(&b) // writing to a Buffer cannot fail
	}
	_, err := w.Write(b.Bytes())
	return err
}

// Text writes the event as text, followed by its results.
func (r Record) Text(w io.Writer) error {
	var b bytes.Buffer
	fmt.Fprintf(&b, "%d  %s", r.N, r)
	if r.Skew != 0 {
		fmt.Fprintf(&b, "  (at %.6f s, clock %+.6f s)", r.At.Seconds(), r.Skew.Seconds())
	} else if r.At > 0 {
		fmt.Fprintf(&b, "  (at %.6f s)", r.At.Seconds())
	}
	b.WriteByte('\n')
	for _, op := range r.Ops {
		fmt.Fprintf(&b, "    %v\n", op)
	}
	for _, note := range r.Notes {
		fmt.Fprintf(&b, "    %s\n", note)
	}
	if r.Broken != "" && (r.Violation == nil || r.Violation.Text != r.Broken) {
		fmt.Fprintf(&b, "    down: %s\n", r.Broken)
	}
	if r.Violation != nil {
		fmt.Fprintf(&b, "    violation: %s\n", strings.ReplaceAll(r.Violation.Text, "\n", "\n    "))
	}
	_, err := w.Write(b.Bytes())
	return err
}
