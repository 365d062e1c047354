package simulator

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"molly/internal/code/live"
	"molly/node"
	"molly/node/predicate"
)

// propertyDevice receives the reports of package molly/sim and of the Antithesis SDK.
const propertyDevice = "/dev/molly"

// A report is a line of the device. Assertions have the format of the Antithesis SDK.
type report struct {
	Assertion *struct {
		Type      string `json:"assert_type"`
		Message   string
		Hit       bool // false if the report only declares the assertion
		MustHit   bool `json:"must_hit"`
		Condition bool
		Details   json.RawMessage
		Location  struct {
			File string
			Line int `json:"begin_line"`
		}
	} `json:"antithesis_assert"`
	State map[string]json.RawMessage `json:"molly_state"`
}

// properties checks the assertions of the programs, and conditions on their published state.
type properties struct {
	backend   *backend
	satisfied map[string]bool // by name of assertion
	// checksInvariant reports that an assertion that could have failed was evaluated.
	checksInvariant bool

	nodes      []*published
	world      *node.World // presents nodes to the conditions
	conditions []*predicate.Cache
}

// published is a node that only has a state.
type published struct {
	node.Node
	fields map[string]json.RawMessage
}

func (p *published) Start(json.RawMessage) node.Effect { return node.Effect{} }
func (p *published) Restart(bool) node.Effect          { return node.Effect{} }
func (p *published) State() any                        { return p.fields }

func newProperties(b *backend) (*properties, error) {
	p := &properties{backend: b, satisfied: map[string]bool{}}
	for range b.members {
		p.nodes = append(p.nodes, &published{fields: map[string]json.RawMessage{}})
	}
	p.world = node.NewWorld(&node.System{Nodes: b.config.Names(), New: func(i int) node.Node { return p.nodes[i] }})
	for _, text := range b.config.Never {
		condition, err := predicate.Parse(text, b.config.Names())
		if err != nil {
			return nil, err
		}
		p.conditions = append(p.conditions, condition.NewCache())
	}
	return p, nil
}

// setRunning follows the start and end of a node's servers, which erases its published state.
func (p *properties) setRunning(i int, running bool) {
	status, action := p.world.Status(i), node.Action{Kind: node.Crash, Node: i}
	switch {
	case running == (status == node.Up):
		return
	case status == node.Down:
		action.Kind = node.Restart
	case running:
		action.Kind = node.Start
	}
	_, _ = p.world.Do(action) // the status allows it
	clear(p.nodes[i].fields)
	p.evaluate(i)
}

func (p *properties) read(line live.Output) {
	var r report
	if json.Unmarshal(line.Data, &r) != nil {
		return
	}
	if len(r.State) > 0 {
		maps.Copy(p.nodes[line.Node].fields, r.State)
		state, _ := json.Marshal(p.nodes[line.Node].fields)
		p.backend.record(live.Event{Kind: live.State, Node: p.backend.config.Name(line.Node), Body: state})
		p.evaluate(line.Node)
	}
	a := r.Assertion
	if a == nil || !a.Hit {
		return
	}
	p.checksInvariant = p.checksInvariant || a.Type == "always"
	violated := (a.Type == "always" && !a.Condition) || (a.Type == "reachability" && !a.MustHit)
	p.satisfied[a.Message] = p.satisfied[a.Message] || a.Condition
	if violated {
		text := fmt.Sprintf("%q is violated at %s (%s:%d)", a.Message, p.backend.config.Name(line.Node),
			path.Base(a.Location.File), a.Location.Line)
		if details := string(a.Details); !slices.Contains([]string{"", "null", "{}"}, details) {
			text += fmt.Sprintf("\n  details: %.500s", details)
		}
		p.violate(&live.Violation{Kind: "assertion", Text: text, Property: a.Message})
	}
}

func (p *properties) evaluate(changed int) {
	for i, condition := range p.conditions {
		if !condition.Eval(p.world, changed) {
			continue
		}
		var text strings.Builder
		text.WriteString(p.backend.config.Never[i] + " holds")
		for n, name := range p.backend.config.Names() {
			if state := p.world.VisibleState(n); state != nil {
				text.WriteString(fmt.Sprintf("\n  %s: %.200s", name, state))
			}
		}
		p.violate(&live.Violation{Kind: "never", Text: text.String(), Property: p.backend.config.Never[i]})
	}
}

func (p *properties) violate(v *live.Violation) {
	if p.backend.trace.Violation == nil {
		p.backend.trace.Violation = v
	}
}

// finish stores what the run has evaluated, so that a search can reject a vacuous pass.
func (p *properties) finish() {
	coverage := node.NewCoverage()
	for _, condition := range p.conditions {
		condition.Cover(coverage)
	}
	problem := func(name string) func() string {
		return func() string { return fmt.Sprintf("no run satisfied the assertion %q", name) }
	}
	declared := map[string]bool{}
	for _, program := range p.backend.programs {
		if program.Manifest != nil {
			for _, name := range program.Manifest.Assertions {
				declared[name] = true
				coverage.Require("assertion "+name, p.satisfied[name], problem(name))
			}
		}
	}
	for name, satisfied := range p.satisfied {
		if !declared[name] { // the user may have no say in the assertions of a dependency
			coverage.Expect("assertion "+name, satisfied, problem(name))
		}
	}
	check, traffic := coverage.Expect, len(p.backend.hosts) == 1 || p.backend.trace.Stats.Messages > 0
	if !p.backend.standalone && (traffic || slices.ContainsFunc(p.backend.trace.Inputs, live.Input.AffectsNetwork)) {
		check = coverage.Require
	}
	check("traffic", traffic, func() string {
		return "the servers never sent each other a packet: check the addresses of their peers, or use --nodes 1"
	})
	coverage.Checked = p.checksInvariant || len(p.conditions) > 0
	p.backend.trace.Stats.Coverage, p.backend.trace.Stats.Assertions = coverage, p.satisfied
}
