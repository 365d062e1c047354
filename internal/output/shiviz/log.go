// Package shiviz writes a run as a log for ShiViz (https://bestchai.bitbucket.io/shiviz/): the
// events of each node, with vector clocks. Each round of a node is one event, preceded by a start
// event.
package shiviz

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/output/internal/viewer"
	"molly/verify"
	"molly/viz/view"
)

// Parser is the regular expression with which ShiViz reads the log.
const Parser = viewer.ShiVizParser

// Note is a text to attach to a node's event at a time.
type Note struct {
	Node string
	Time int
	Text string
}

// Violations returns a note for each violation of p, at the node that the tuple belongs to or else
// at the first node.
func Violations(p *datalog.Program, nodes []string, violated []verify.Violation) []Note {
	var notes []Note
	for _, v := range violated {
		first := v.Written()[0]
		node, _, ok := view.About(nodes, first.Args)
		if !ok {
			node = nodes[0]
		}
		notes = append(notes, Note{Node: node, Time: first.Time, Text: "violated: " + v.Describe(p)})
	}
	return notes
}

// Write writes a run of p: the parser expression, an empty line instead of an execution delimiter,
// and the events. If ctx ends, it writes nothing.
func Write(ctx context.Context, w io.Writer, p *datalog.Program, nodes []string, run *eval.Run, notes []Note) error {
	l := &log{program: p, nodes: nodes, run: run, notes: notes, clocks: map[string]clock{}, sent: map[nodeTime]clock{}}
	l.out.Nodes = nodes
	for _, n := range nodes {
		l.clocks[n] = clock{}
		l.event(n, 0, "start")
	}
	sent, arriving := map[nodeTime][]eval.Message{}, map[nodeTime][]eval.Message{}
	for _, m := range run.Messages() {
		if l.isNode(m.From) {
			k := nodeTime{m.From.Text(), m.Sent}
			sent[k] = append(sent[k], m)
		}
		for _, d := range run.Deliveries(m) {
			if d.Arrived() {
				k := nodeTime{m.To.Text(), d.Time}
				arriving[k] = append(arriving[k], m)
			}
		}
	}
	for t := 1; t <= run.EOT(); t++ {
		for _, n := range nodes {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			l.step(n, t, arriving[nodeTime{n, t}], sent[nodeTime{n, t}])
		}
	}
	return l.out.Write(w)
}

type nodeTime struct {
	node string
	time int
}

// clock is a vector clock.
type clock map[string]int

// log is a log under construction.
type log struct {
	program *datalog.Program
	nodes   []string
	run     *eval.Run
	notes   []Note
	clocks  map[string]clock   // of each node
	sent    map[nodeTime]clock // the clock of each past event, for the messages that it sent
	out     viewer.ShiVizLog
}

// step adds a node's event for a round, unless the node is idle.
func (l *log) step(node string, time int, arriving, sent []eval.Message) {
	var words []string
	if at, crashes := l.run.Scenario.CrashTime(node); crashes && at == time {
		words = append(words, "crash")
	}
	for _, f := range l.run.Scenario {
		switch {
		case f.Kind == failure.Outage && f.Node == node && f.Time == time:
			words = append(words, "down")
		case f.Kind == failure.Outage && f.Node == node && f.Until == time:
			words = append(words, "back")
		case f.Kind == failure.Pause && f.Node == node && f.Until == time:
			words = append(words, "resume")
		case f.Kind.OfInput() && !f.Kind.OfTuple() && f.Node == node && f.Time == time:
			words = append(words, f.Kind.Flag()+" "+f.Flag())
		case f.Kind.OfTuple() && !f.Kind.OfMessage() && f.Time == time && l.at(f) == node:
			words = append(words, f.Kind.Flag()+" "+f.Node)
		}
	}
	for _, m := range arriving {
		words = append(words, fmt.Sprintf("receive %s from %s", l.tuple(m), l.location(m.From)))
		for n, c := range l.sent[nodeTime{m.From.Text(), m.Sent}] {
			l.clocks[node][n] = max(l.clocks[node][n], c)
		}
	}
	for _, m := range sent {
		text := fmt.Sprintf("send %s to %s", l.tuple(m), l.location(m.To))
		if fate := fate(l.run.Deliveries(m)); fate != "" {
			text += " (" + fate + ")"
		}
		words = append(words, text)
	}
	for _, n := range l.notes {
		if n.Node == node && n.Time == time {
			words = append(words, n.Text)
		}
	}
	if words != nil {
		l.event(node, time, fmt.Sprintf("%d: %s", time, strings.Join(words, "; ")))
	}
}

// fate describes the deliveries of a message, or returns "" if it arrives normally.
func fate(list []failure.Delivery) string {
	var words []string
	for _, d := range list {
		word := ""
		switch {
		case d.Lost:
			word = "lost"
		case d.AfterEnd:
			word = "after the end"
		case d.Late > 0 || d.Copy:
			word = fmt.Sprintf("arrives at %d", d.Time)
		}
		if d.Copy {
			word = "twice: " + word
		}
		if word != "" {
			words = append(words, word)
		}
	}
	return strings.Join(words, ", ")
}

// at returns the node of an input, or the first node if it has none.
func (l *log) at(f failure.Fault) string {
	in, _ := l.program.InputOf(f)
	if node, _, ok := view.About(l.nodes, in.Args); ok {
		return node
	}
	return l.nodes[0]
}

// event adds an event and advances its node's clock.
func (l *log) event(node string, time int, text string) {
	c := l.clocks[node]
	c[node]++
	l.sent[nodeTime{node, time}] = maps.Clone(c)
	l.out.Event(node, text, func(i int) int { return c[l.nodes[i]] })
}

func (l *log) tuple(m eval.Message) string {
	return datalog.FormatTuple(l.program.SourceName(m.Relation), m.Args)
}

// location formats a node as its name, and any other location as a Dedalus value.
func (l *log) location(v datalog.Value) string {
	if l.isNode(v) {
		return v.Text()
	}
	return v.String()
}

func (l *log) isNode(v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(l.nodes, v.Text())
}
