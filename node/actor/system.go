package actor

import (
	"encoding/json"
	"reflect"
	"slices"
	"sync"
	"time"

	"molly/history"
	"molly/node"
)

// Config describes a system of actors.
type Config struct {
	Name  string   // the protocol's name
	Nodes []string // unique node names
	// New makes the actor of a node, which must be a pointer to a struct. Each call for a node must
	// allocate a new actor with the same initial state.
	New func(name string) Actor
	// Messages and Commands list one value of each message and command type. The Go type name
	// identifies the message.
	Messages, Commands []any
	Order              node.Order
	// Content, if set, returns each node's start argument, which is encoded as JSON.
	Content func(name string) any
	// Setup lists external events to apply after all nodes have started.
	Setup []node.Action
	// Oracle, if set, creates the invariant checker for one execution.
	Oracle func() node.Oracle
	// Mask returns a fingerprint that identifies a message across executions, omitting fields that
	// vary, such as Raft terms and counters. By default the whole message is compared.
	Mask func(message any) string
	// Model specifies the operations of Context.Invoke. The default is history.Register.
	Model *history.Model
	// Goal and Stagger configure timed simulations; see node.System.
	Goal    *node.Goal
	Stagger []time.Duration
}

// system is a Config with lookup tables.
type system struct {
	config             Config
	number             map[string]int
	messages, commands registry
	blueprints         []func() *blueprint // by node: lazily inspects its actor type
}

// System builds a node.System from actors. It panics if the Config is invalid.
func System(c Config) *node.System {
	s := &system{config: c, number: map[string]int{}, messages: newRegistry(c.Messages), commands: newRegistry(c.Commands)}
	out := &node.System{
		Name: c.Name, Nodes: c.Nodes, Order: c.Order, Oracle: c.Oracle, Model: c.Model,
		Goal: c.Goal, Stagger: c.Stagger,
		New:    func(i int) node.Node { return newActor(s, i) },
		Decode: func(kind string, text json.RawMessage) (any, error) { return s.decodeEdited(kind, text) },
	}
	for i, name := range c.Nodes {
		if _, twice := s.number[name]; twice {
			panic("two nodes are called " + name)
		}
		s.number[name] = i
		s.blueprints = append(s.blueprints, sync.OnceValue(func() *blueprint {
			return inspect(func() Actor { return c.New(name) })
		}))
		start := node.Action{Kind: node.Start, Node: i}
		if c.Content != nil {
			start.Body = Body(c.Content(name))
		}
		out.Setup = append(out.Setup, start)
	}
	out.Setup = append(out.Setup, c.Setup...)
	return out
}

// decodeEdited decodes a message that the user wrote. Empty text gives the zero message.
func (s *system) decodeEdited(name string, text json.RawMessage) (any, error) {
	k, err := s.messages.named(name)
	if err != nil {
		return nil, err
	}
	if _, err := k.decode(text); err != nil {
		return nil, err
	}
	if len(text) == 0 {
		text = json.RawMessage("null")
	}
	return &body{kind: k, text: text, mask: s.config.Mask}, nil
}

// Body encodes a value as the JSON body of an action. It panics if encoding fails.
func Body(value any) json.RawMessage {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}

// Command returns the action that sends a command, whose type is in Config.Commands, to a node.
func Command(s *node.System, name string, command any) node.Action {
	i := slices.Index(s.Nodes, name)
	if i < 0 {
		panic("there is no node " + name)
	}
	return node.Action{Kind: node.Command, Node: i, Type: reflect.TypeOf(command).Name(), Body: Body(command)}
}
