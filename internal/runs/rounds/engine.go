// Package rounds executes concrete runs quickly, from states that can be saved and resumed.
//
// A round is one step of each node, and then one step of an observer that has the ghosts and the
// properties. Steps are memoized (step.go), because a node's state and inbox recur far more often than
// the state of the whole system. An [Adversary] proposes faults and inputs as the run unfolds, and the
// engine applies and records those that the failure model admits (run.go, network.go).
//
// This is a second implementation of the semantics, and it trusts 64-bit hashes. Its callers confirm each
// violation with package eval, and TestLawOneSemantics compares the two round by round.
package rounds

import (
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/machine"
	"molly/internal/spec/clock"
	"molly/internal/spec/shortcut"
)

// Engine runs one program under one failure model. It is not safe for concurrent use.
type Engine struct {
	Program *datalog.Program
	Nodes   []string
	// Spec has the latest times of faults and inputs. A run can continue beyond its EOT without them.
	Spec failure.Spec
	// MemoBytes is the size at which the caches are emptied.
	MemoBytes int
	// MaxStepWork, unless it is 0, is the work after which a step fails with [ErrLongStep]. Callers charge
	// their work between rounds, so this bounds the work that their meter has not seen.
	MaxStepWork meter.Work

	machine        *machine.Machine
	node, observer phase
	shown          []datalog.RelID // the relations of a node that the observer reads
	options        []datalog.RelID // by input of a choice point
	pasts          []datalog.RelID // those of [withStoredPast] that nodes read
	starving       datalog.RelID
	lossy          []bool // by link
	calm           *Bag   // tells the observer that EFF has come
	schedule       schedule
	budgets        map[string]int // numbers the limits on inputs and declared faults

	memo    memo
	scratch scratch
	work    meter.Work // apart from that of the machine
}

// phase has the rules of a step.
type phase struct {
	rules   *machine.Phase
	horizon int // see [clock.Horizon]
}

// maxNodes is a limit because each round visits every link.
const maxNodes = 64

// ErrUnsupported reports too many nodes, a feature that [shortcut.GuidedRuns] refuses, or a rule of the
// protocol that spans nodes or reads crash or outage.
var ErrUnsupported = errors.New("the rounds of the program cannot be run as steps of single nodes")

// ErrLongStep reports a step that has exceeded [Engine.MaxStepWork]. It says nothing about the program.
var ErrLongStep = machine.ErrLongStep

// New prepares a program for runs that derive at least some relations, which may be NoRelation.
func New(source *datalog.Program, nodes []string, spec failure.Spec, watched ...datalog.RelID) (*Engine, error) {
	if len(nodes) > maxNodes || shortcut.GuidedRuns.Supports(source, spec) != nil {
		return nil, ErrUnsupported
	}
	p, err := source.WithScenario(nodes, spec, nil)
	if err != nil {
		return nil, err
	}
	p, calm := p.WithAnyEFF()
	spec.Inputs = p.Choices()
	p, pasts := withStoredPast(p.WithoutPartChecks())
	e := &Engine{Program: p, Nodes: nodes, Spec: spec, pasts: pasts, starving: p.Starving(), budgets: map[string]int{}}
	for _, r := range p.Relations {
		options := datalog.NoRelation
		if r.Choice != nil {
			options, _ = p.Lookup(r.Choice.Options)
		}
		e.options = append(e.options, options)
	}
	if err := e.compile(append([]datalog.RelID{e.starving}, watched...)); err != nil {
		return nil, err
	}
	for _, from := range nodes {
		for _, to := range nodes {
			e.lossy = append(e.lossy, from != to && spec.Lossy.Has(from, to))
		}
	}
	e.MemoBytes = maxMemoBytes
	e.memo = newMemo()
	e.scratch = newScratch(len(p.Relations)+1, len(nodes))
	e.calm = e.bagOf(calm)
	e.schedule.last = max(clock.LastFact(p)+1, e.node.horizon, e.observer.horizon)
	return e, nil
}

// compile divides the rules between the nodes and the observer.
func (e *Engine) compile(watched []datalog.RelID) (err error) {
	p := e.Program
	local := p.Observed()
	for id := range local {
		local[id] = !local[id]
	}
	local = e.withOptions(local, func(r *datalog.Rule) bool { return r.Timing == datalog.Deductive })
	e.pasts = slices.DeleteFunc(e.pasts, func(id datalog.RelID) bool { return !local[id] })
	for _, id := range e.pasts {
		local[id] = false
	}
	isLocal := func(r *datalog.Rule) bool {
		return local[r.Head.Relation] || (r.Timing != datalog.Deductive && !p.GhostRule(r))
	}
	shown := make([]bool, len(p.Relations))
	for _, id := range slices.Concat(watched, e.pasts) {
		if id != datalog.NoRelation {
			shown[id] = true
		}
	}
	shown = e.withOptions(shown, func(r *datalog.Rule) bool { return !isLocal(r) })
	for id := range datalog.RelID(len(shown)) {
		if shown[id] && id != p.Now {
			e.shown = append(e.shown, id)
		}
	}

	var nodeRules, observerRules []*datalog.Rule
	for _, r := range p.Rules {
		switch {
		case r.Aborts || r.Head.Relation == p.Failing(): // see [Engine.lifecycle]
		case !isLocal(&r) && !shown[r.Head.Relation]:
		case isLocal(&r):
			nodeRules = append(nodeRules, &r)
			e.node.horizon = max(e.node.horizon, clock.Horizon(p, &r))
		default:
			observerRules = append(observerRules, &r)
			e.observer.horizon = max(e.observer.horizon, clock.Horizon(p, &r))
		}
	}
	e.machine, e.node.rules, e.observer.rules, err = machine.CompilePhases(p, nodeRules, observerRules)
	if err != nil {
		return ErrUnsupported
	}
	return nil
}

// withOptions closes a set of relations under the premises of some rules, and under the options of choices.
func (e *Engine) withOptions(marked []bool, follow func(*datalog.Rule) bool) []bool {
	var roots []datalog.RelID
	for id := range datalog.RelID(len(marked)) {
		if marked[id] {
			roots = append(roots, id, e.options[id])
		}
	}
	more := e.Program.Cone(roots, func(r *datalog.Rule, _ *datalog.Literal) bool { return follow(r) })
	if slices.Equal(more, marked) {
		return marked
	}
	return e.withOptions(more, follow)
}

// The work of operations, besides that of evaluating rules.
const (
	stepWork      = 6
	missWork      = 80
	messageWork   = 1
	namingWork    = 40
	effortPerWork = 2 // see [machine.Machine.Effort]
)

// Work returns all work so far. Callers charge it.
func (e *Engine) Work() meter.Work { return e.work + meter.Work(e.machine.Effort()/effortPerWork) }

// Values counts the distinct values and limited inputs that the engine keeps for as long as it lives.
func (e *Engine) Values() int { return e.machine.Values() + len(e.budgets) }

// UsedRules counts the rules that have fired in some run.
func (e *Engine) UsedRules() int { return e.machine.UsedRules() }

// Lossy reports whether the messages from one node to another can have faults.
func (e *Engine) Lossy(from, to int) bool { return e.lossy[from*len(e.Nodes)+to] }

// nodeOf returns the index of a location. All locations that are no nodes share the index len(Nodes).
func (e *Engine) nodeOf(location datalog.Value) int {
	if i := slices.Index(e.Nodes, location.Text()); i >= 0 && location.Type() == datalog.Text {
		return i
	}
	return len(e.Nodes)
}
