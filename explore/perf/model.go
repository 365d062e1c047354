package perf

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"molly/node"
)

// Model describes the environment of a simulation. The zero value has the defaults of docs/internals/formats.md.
type Model struct {
	// Handlers are handler durations by event type: "start", "restart", "message T", "timer T" or
	// "command T". Timers override timer durations, by timer type. In both, a key may have the
	// prefix "NODE/", and "*" matches any type.
	Handlers map[string]Distribution `json:"handlers,omitempty"`
	Timers   map[string]Distribution `json:"timers,omitempty"`
	// Starts are start times by node name or "*". They override node.System.Stagger.
	Starts map[string]Distribution `json:"starts,omitempty"`
	// Links configure the network. Later entries override the fields that they set.
	Links []Link `json:"links,omitempty"`
	// Events are injected in addition to the system's setup.
	Events []External `json:"events,omitempty"`
	// Version is the version of the file format. 0 means 1.
	Version int `json:"version,omitempty"`
}

// Link configures the links that match From and To. An empty name or "*" matches every node.
type Link struct {
	From    string       `json:"from,omitempty"`
	To      string       `json:"to,omitempty"`
	Latency Distribution `json:"latency,omitempty"` // propagation delay
	Jitter  Distribution `json:"jitter,omitempty"`  // one value: the mean of the Pareto delay
	Shape   *float64     `json:"shape,omitempty"`   // of the Pareto delay; smaller is heavier-tailed
	Kbps    *float64     `json:"kbps,omitempty"`    // shared among the sender's busy links
	Loss    *float64     `json:"loss,omitempty"`    // probability that a message is dropped
}

// External is a command or fault at a virtual time.
type External struct {
	At   Distribution    `json:"at,omitempty"`
	Do   node.Kind       `json:"do"` // command, crash, restart, cut or heal
	Node string          `json:"node"`
	To   string          `json:"to,omitempty"`   // cut, heal
	Type string          `json:"type,omitempty"` // command
	Body json.RawMessage `json:"body,omitempty"` // command
}

// MarshalJSON always writes the time, which a file must have.
func (e External) MarshalJSON() ([]byte, error) {
	type fields External
	if len(e.At) == 0 {
		e.At = Distribution{0}
	}
	return json.Marshal(fields(e))
}

var (
	untrainedHandler = Distribution{time.Millisecond, 10 * time.Millisecond}
	defaultTimer     = Distribution{100 * time.Millisecond, 200 * time.Millisecond}
	defaultLink      = Link{
		Latency: Distribution{time.Millisecond}, Jitter: Distribution{500 * time.Microsecond},
		Shape: new(3.0), Kbps: new(8000.0), Loss: new(0.0),
	}
)

func matches(pattern, name string) bool { return pattern == "" || pattern == "*" || pattern == name }

func (m *Model) link(from, to string) Link {
	l := defaultLink
	for _, o := range m.Links {
		if !matches(o.From, from) || !matches(o.To, to) {
			continue
		}
		if len(o.Latency) > 0 {
			l.Latency = o.Latency
		}
		if len(o.Jitter) > 0 {
			l.Jitter = o.Jitter
		}
		l.Shape, l.Kbps, l.Loss = cmp.Or(o.Shape, l.Shape), cmp.Or(o.Kbps, l.Kbps), cmp.Or(o.Loss, l.Loss)
	}
	return l
}

// lookup returns the most specific entry for a type at a node, or nil.
func lookup(table map[string]Distribution, name, kind string) Distribution {
	if len(table) == 0 {
		return nil
	}
	for _, key := range [...]string{name + "/" + kind, name + "/*", kind, "*"} {
		if d := table[key]; len(d) > 0 {
			return d
		}
	}
	return nil
}

func (m *Model) validate(s *node.System) error {
	var problems []error
	known := func(name string) {
		if _, err := s.Index(name); name != "*" {
			problems = append(problems, err)
		}
	}
	for _, table := range []map[string]Distribution{m.Handlers, m.Timers, m.Starts} {
		for _, key := range slices.Sorted(maps.Keys(table)) {
			problems = append(problems, table[key].validate())
		}
	}
	for _, name := range slices.Sorted(maps.Keys(m.Starts)) {
		known(name)
	}
	for _, l := range m.Links {
		known(cmp.Or(l.From, "*"))
		known(cmp.Or(l.To, "*"))
		problems = append(problems, l.validate())
	}
	return cmp.Or(problems...)
}

func (l Link) validate() error {
	switch {
	case len(l.Jitter) > 1:
		return fmt.Errorf("jitter %v: expected one value, the mean", l.Jitter)
	case l.Shape != nil && !(*l.Shape > 1):
		return fmt.Errorf("shape %v: must be greater than 1", *l.Shape)
	case l.Kbps != nil && !(*l.Kbps > 0 && *l.Kbps <= 1e12):
		return fmt.Errorf("kbps %v: must be positive and at most 1e12", *l.Kbps)
	case l.Loss != nil && !(*l.Loss >= 0 && *l.Loss <= 1):
		return fmt.Errorf("loss %v: must be between 0 and 1", *l.Loss)
	}
	return cmp.Or(l.Latency.validate(), l.Jitter.validate())
}

// scheduled is an external action and the distribution of its time.
type scheduled struct {
	action node.Action
	at     Distribution
}

// schedule returns the system's setup and the model's events.
func (m *Model) schedule(s *node.System) (list []scheduled, err error) {
	for _, a := range s.Setup {
		if !a.Kind.External() || a.Kind == node.Stabilize || a.Node < 0 || a.Node >= len(s.Nodes) {
			return nil, fmt.Errorf("cannot schedule the setup action %v of node %d", a.Kind, a.Node)
		}
		at := Distribution{a.At}
		if a.Kind == node.Start {
			if d := lookup(m.Starts, "", s.Nodes[a.Node]); d != nil {
				at = d
			} else if a.Node < len(s.Stagger) {
				at = append(at, a.At+s.Stagger[a.Node])
			}
		}
		if err := at.validate(); err != nil {
			return nil, err
		}
		list = append(list, scheduled{a, at})
	}
	for i, e := range m.Events {
		a, err := e.action(s)
		if err != nil {
			return nil, fmt.Errorf("events[%d]: %w", i, err)
		}
		list = append(list, scheduled{a, e.At})
	}
	return list, nil
}

func (e External) action(s *node.System) (a node.Action, err error) {
	a = node.Action{Kind: e.Do, Type: e.Type}
	if a.Node, err = s.Index(e.Node); err != nil {
		return a, err
	}
	switch e.Do {
	case node.Crash, node.Restart:
	case node.Cut, node.Heal:
		a.To, err = s.Index(e.To)
	case node.Command:
		if e.Body != nil {
			a.Body, err = json.Marshal(e.Body) // compact, as in a trace
		}
	default:
		err = errors.New(`"do" must be command, crash, restart, cut or heal`)
	}
	return a, cmp.Or(err, e.At.validate())
}
