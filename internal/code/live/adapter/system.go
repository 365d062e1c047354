// Package adapter presents a WebAssembly program that speaks Maelstrom's protocol as a node.System,
// so that the debugger and the searches of package explore work on code with goroutines.
package adapter

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"molly/explore/fuzz"
	"molly/history"
	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	"molly/internal/code/live/workload"
	"molly/node"
)

// System returns the program's nodes, followed by one node for all services.
func System(ctx context.Context, p *wasm.Program, c live.Config) *node.System {
	w := workload.Find(c.Workload)
	s := &node.System{
		Name: c.Workload, Nodes: append(c.Names(), "services"), Remote: true, Rounds: 20,
		New: func(i int) node.Node {
			if i == c.Nodes {
				return &serviceNode{}
			}
			return &programNode{ctx: ctx, program: p, config: c, workload: w, index: i}
		},
		Oracle: func() node.Oracle { return newChecker(c) },
		Decode: func(_ string, body json.RawMessage) (any, error) { return live.ParseEnvelope(body) },
		// The workload's checker replaces the built-in one.
		Model: &history.Model{
			Step: func(v history.Value, _ history.Operation) (history.Value, bool) { return v, true },
		},
		StepLimit: -1, // package wasm stops endless loops
	}
	for i := range s.Nodes {
		s.Setup = append(s.Setup, node.Action{Kind: node.Start, Node: i})
	}
	return s
}

// commands has the operations of each workload as templates for the fuzzer.
var commands = map[string][]string{
	"echo":       {`echo {"value":"$n"}`},
	"unique-ids": {`generate {}`},
	"broadcast":  {`broadcast {"value":"$n"}`},
	"g-set":      {`add {"value":"$n"}`},
	"g-counter":  {`add {"value":1}`},
	"pn-counter": {`add {"value":2}`, `add {"value":-1}`},
	"lin-kv": {
		`write {"key":1,"value":"$n"}`, `write {"key":1,"value":0}`, `read {"key":1}`, `read {"key":1}`,
		`cas {"key":1,"value":[0,"$n"]}`,
	},
	"kafka": {
		`send {"key":"1","value":"$n"}`, `poll {}`,
		`commit_offsets {"value":{"1":1}}`, `list_committed_offsets {"value":["1"]}`,
	},

	"txn-rw-register": transactions("w"),
	"txn-list-append": transactions("append"),
}

func transactions(write string) []string {
	const reads = `txn {"value":[["r",1,null],["r",2,null]`
	return []string{reads + `]}`, reads + `,["` + write + `",1,"$n"]]}`,
		reads + `,["` + write + `",2,"$n"]]}`}
}

// Plan returns the default plan and the types of commands. It is that of other nodes, but shorter,
// without duplicates, which Maelstrom's network never makes, and without crashes; see UsesServices.
func Plan(c live.Config) (p fuzz.Plan, types []string) {
	p = fuzz.Default()
	p.Quorum = false // clients and services count as nodes, so a majority of the nodes is no quorum
	p.Events, p.Externals, p.Command, p.ReliableSelf = 400, 24, 0.3, true
	p.Drop, p.Partition, p.Duplicate, p.Crash = 0.05, 0.01, 0, 0
	for _, template := range commands[c.Workload] {
		f, body, _ := strings.Cut(template, " ")
		p.Commands = append(p.Commands, fuzz.Command{Type: f, Body: []byte(body), Nodes: c.Names()})
		types = append(types, f)
	}
	return p, slices.Compact(types)
}

// UsesServices reports whether a program contacts a service in a short run without faults. A module
// has no disk, so no other program can keep its state across a crash.
func UsesServices(s *node.System, p fuzz.Plan) bool {
	w, err := node.Begin(s)
	if err != nil {
		return false // the command reports it
	}
	defer w.Close()
	quiet := fuzz.Plan{Timer: p.Timer, Command: p.Command, Commands: p.Commands}
	walker := fuzz.NewWalker(&quiet, w, fuzz.Random(1, 0))
	for len(w.Events()) < len(s.Setup)+20 && w.Err() == nil && walker.Step() {
	}
	return slices.ContainsFunc(w.Events(), func(e *node.Event) bool {
		return slices.ContainsFunc(e.Sent, func(it *node.Item) bool { return it.To == len(s.Nodes)-1 })
	})
}

// serviceNode answers requests to the services. Its state survives crashes.
type serviceNode struct {
	stores *live.Stores
	digest uint64
}

func (s *serviceNode) Seed(seed uint64) {
	if s.stores == nil {
		s.stores = live.NewStores(seed)
	}
}

func (s *serviceNode) Deliver(from int, m node.Message) node.Effect {
	request := m.Body.(live.Envelope)
	s.digest = node.Combine(s.digest, node.Hash(request.Line()))
	answer, _ := s.stores.Serve(request)
	return node.Effect{Send: []node.Message{wrap(from, answer)}}
}

func (*serviceNode) Command(string, json.RawMessage) node.Effect {
	return node.Effect{Rejected: errors.New("the services take no commands")}
}

func (*serviceNode) Start(json.RawMessage) node.Effect { return node.Effect{} }
func (*serviceNode) Fire(node.Timer) node.Effect       { return node.Effect{} }
func (*serviceNode) Restart(bool) node.Effect          { return node.Effect{} }
func (*serviceNode) State() any                        { return struct{}{} }
func (s *serviceNode) Digest() uint64                  { return s.digest }
