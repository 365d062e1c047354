// Package conform checks that running code refines a Dedalus spec: each step of a node must be one
// that its spec node can take. docs/internals/conformance.md describes the algorithm.
//
// Package mapping turns the code's JSON into tuples, and package machine runs a spec node. After each
// event, a search looks for spec steps that explain it (search.go). If it finds none, the mismatch is
// a violation only once it is confirmed (confirm.go). The properties are evaluated on the run that the
// explanations form (monitor.go).
package conform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
	"molly/node"
	"molly/protocols"
)

// Options describe a check against a spec.
type Options struct {
	// File has the observe rules, and includes the spec.
	File string
	// InvariantsOnly skips the comparison of steps.
	InvariantsOnly bool
	// Define overrides constants and roles, as in "K=3" and "role server=a,b".
	Define []string
	// Waive has the fingerprints of differences to ignore, such as "sends promise".
	Waive []string
}

// SourceError reports mistakes in a mapping or its spec.
type SourceError struct{ Diagnostics dedalus.Diagnostics }

func (e *SourceError) Error() string {
	var b strings.Builder
	_ = e.Diagnostics.Render(&b) // writes to a Builder cannot fail
	return strings.TrimSuffix(b.String(), "\n")
}

// searchTime extends the time limit of a step, which includes its check. It is far more than the
// search limits allow.
const searchTime = time.Minute

// Add makes a system check its executions against a spec.
func Add(ctx context.Context, s *node.System, o Options) error {
	p, err := Load(ctx, o)
	if err != nil {
		return err
	}
	return AddLoaded(s, p, o)
}

// AddLoaded is Add for the result of Load.
func AddLoaded(s *node.System, p *dedalus.Program, o Options) error {
	c, err := newChecker(p, s.Nodes, o)
	if err != nil {
		return err
	}
	s.AddOracle(func() node.Oracle { return &oracle{checker: c} })
	s.Commute = nil // the states between two steps of a node now matter
	if s.StepLimit >= 0 {
		s.StepLimit = cmp.Or(s.StepLimit, node.DefaultStepLimit) + searchTime
	}
	return nil
}

// Load reads a mapping and its spec.
func Load(ctx context.Context, o Options) (*dedalus.Program, error) {
	l := dedalus.Loader{
		Context: ctx, Library: protocols.Library(), Constants: map[string]string{}, Roles: map[string][]string{},
	}
	for _, text := range o.Define {
		if text, isRole := strings.CutPrefix(text, dedalus.RolePrefix); isRole {
			role, err := dedalus.ParseRole(text)
			if err != nil {
				return nil, fmt.Errorf("invalid role %q: %w", text, err)
			}
			l.Roles[role.Name] = role.Nodes
			continue
		}
		name, value, ok := strings.Cut(text, "=")
		if !ok || name == "" {
			return nil, fmt.Errorf("invalid definition %q: write NAME=VALUE, such as K=5", text)
		}
		l.Constants[name] = value
	}
	p, found := l.Load(o.File)
	if p == nil {
		return nil, cmp.Or[error](context.Cause(ctx), &SourceError{mapping.Clarify(found.Errors())})
	}
	return p, nil
}

// checker holds what the executions of a system share.
type checker struct {
	Options
	source *dedalus.Program
	spec   *machine.Spec
	rules  []*mapping.Rule
	kinds  []machine.Kind // by rule
	names  []string       // of the code's nodes
	// specNode has for each node of the code its index in spec.Nodes, or -1.
	specNode []int
	mapped   machine.Mapping
	// mayHave and mayLack mark the observed relations in which that difference is waived.
	mayHave, mayLack []bool
	maySend          []bool // by relation
	loose            []bool // either of the first two

	// For the coverage and for messages.
	fixed                 *node.Coverage
	clauseNames, ruleKeys []string
	files                 map[string]*syntax.File

	shared sync.Map // see worker.verdicts
	mu     sync.Mutex
	idle   []*worker
}

func newChecker(p *dedalus.Program, names []string, o Options) (*checker, error) {
	c := &checker{Options: o, source: p, names: names}
	var problems dedalus.Diagnostics
	c.rules, problems = mapping.Compile(p, nil)
	if problems != nil {
		return nil, &SourceError{problems}
	}
	if c.rules == nil {
		return nil, fmt.Errorf("%s has no observe rules: add --draft-mapping to the fuzz command to print a draft", o.File)
	}
	nodes, err := specNodes(p, names)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		c.specNode = append(c.specNode, slices.Index(nodes, name))
	}
	if err := c.classify(); err != nil {
		return nil, err
	}
	c.spec, err = machine.Compile(p.Datalog(), nodes, c.mapped)
	if form, ok := errors.AsType[*machine.UnsupportedError](err); ok {
		return nil, c.problem(form.Pos, form.Message, form.Hint+", or use --spec-invariants")
	}
	if err := c.waive(); err != nil {
		return nil, err
	}
	c.fixed, c.clauseNames = c.fixedCoverage(), clauseNames(c.spec)
	for _, r := range c.rules {
		c.ruleKeys = append(c.ruleKeys, "observe "+r.Pos.String())
	}
	c.files = map[string]*syntax.File{}
	for _, s := range p.Sources() {
		c.files[s.Name] = syntax.Parse(s.Name, s.Text)
	}
	return c, c.checksSomething()
}

func (c *checker) problem(at datalog.Position, message, hint string) error {
	return &SourceError{dedalus.Diagnostics{mapping.Problem(c.source, at, message, hint)}}
}

// specNodes returns the nodes of a directive, or else of the roles, or else of the code.
func specNodes(p *dedalus.Program, names []string) (nodes []string, err error) {
	nodes = slices.Clone(p.Settings().Nodes)
	unknown := func(name string) bool { return !slices.Contains(names, name) }
	for _, r := range p.Roles() {
		if i := slices.IndexFunc(r.Nodes, unknown); i >= 0 {
			return nil, fmt.Errorf("role %s has the node %q, but the code's nodes are %s: "+
				"add `// molly: role=%s=NODE,NODE` to the mapping",
				r.Name, r.Nodes[i], strings.Join(names, ", "), r.Name)
		}
		nodes = append(nodes, r.Nodes...)
	}
	if i := slices.IndexFunc(nodes, unknown); i >= 0 {
		return nil, fmt.Errorf("%s: the directive has the node %q, but the code's nodes are %s",
			p.Settings().Pos, nodes[i], strings.Join(names, ", "))
	}
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return len(nodes) > 0 && !slices.Contains(nodes, name)
	}), nil
}

// kindOf returns the meaning of a rule. A relation that is both received and stored, such as a
// persistent acknowledgement, is state if the rule reads the code's state. Steps need their inputs,
// however, and the code's state is a common source of those.
func (c *checker) kindOf(r *mapping.Rule) machine.Kind {
	p := c.source.Datalog()
	kind := machine.KindOf(p, r.Relation)
	stored := r.Source == mapping.State && isStored(p, p.SourceName(r.Relation))
	if stored && (kind == machine.MessageKind || c.InvariantsOnly) {
		return machine.StateKind
	}
	return kind
}

// classify finds the meaning of each rule, and sets c.mapped.
func (c *checker) classify() error {
	p := c.source.Datalog()
	if c.InvariantsOnly {
		c.rules = slices.DeleteFunc(c.rules, func(r *mapping.Rule) bool { return c.kindOf(r) != machine.StateKind })
	}
	c.mapped.Steps = !c.InvariantsOnly
	// If a difference in state is waived, an explanation no longer has the code's state.
	c.mapped.Explained = c.mapped.Steps && !slices.ContainsFunc(c.Waive, func(name string) bool {
		return strings.HasPrefix(name, has+" ") || strings.HasPrefix(name, lacks+" ")
	})
	for _, r := range c.rules {
		kind, name := c.kindOf(r), p.Relations[r.Relation].Name
		c.kinds = append(c.kinds, kind)
		switch {
		case r.Source == mapping.Clock:
			c.mapped.Clock = true
		case kind == machine.StateKind && r.Source != mapping.State:
			return c.problem(r.Pos, fmt.Sprintf("%s is state, so it cannot come from %v", name, r.Source),
				"read code.state; a message needs an @async rule in the spec, and an input needs may")
		case kind == machine.MessageKind && r.Source == mapping.State:
			return c.problem(r.Pos, name+" is a message that the spec does not store, so it cannot come from code.state",
				"read code.message")
		case !p.Defined(r.Relation).IsValid() && kind == machine.StateKind && !c.InvariantsOnly:
			return c.problem(r.Pos, "no rule of the spec derives "+name,
				"use --spec-invariants to check only invariants")
		case kind == machine.StateKind && !slices.Contains(c.mapped.State, r.Relation):
			c.mapped.State = append(c.mapped.State, r.Relation)
		case kind != machine.StateKind && !c.receives(r.Relation):
			c.mapped.Received = append(c.mapped.Received, r.Relation)
		}
	}
	return nil
}

// receives reports whether the mapping observes a relation as a message or an input.
func (c *checker) receives(id datalog.RelID) bool { return slices.Contains(c.mapped.Received, id) }

// waive checks the names of the waivers.
func (c *checker) waive() error {
	p, n := c.spec.Program, len(c.spec.Observed)
	c.mayHave, c.mayLack, c.maySend = make([]bool, n), make([]bool, n), make([]bool, len(p.Relations))
	var names []string
	waived := func(name string) bool {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
		return slices.Contains(c.Waive, name)
	}
	for _, l := range c.spec.Histories {
		waived(l.Name)
	}
	for i, id := range c.spec.Observed {
		c.mayHave[i], c.mayLack[i] = waived(fingerprint(has, p, id)), waived(fingerprint(lacks, p, id))
		c.loose = append(c.loose, c.mayHave[i] || c.mayLack[i])
	}
	for i, r := range c.rules {
		if c.kinds[i] == machine.MessageKind {
			c.maySend[r.Relation] = waived(fingerprint(sends, p, r.Relation))
		}
	}
	for _, q := range c.spec.Properties() {
		waived(q.Name)
	}
	for _, q := range c.spec.Unevaluated {
		waived(q.Name)
	}
	for _, name := range c.Waive {
		if !slices.Contains(names, name) {
			return fmt.Errorf("cannot waive %q: no difference has that name%s", name, nearest.Hint(name, names))
		}
	}
	return nil
}

// checksSomething rejects a check that cannot fail.
func (c *checker) checksSomething() error {
	if slices.ContainsFunc(c.spec.Properties(), func(q machine.Property) bool { return !q.Claim && c.enforces(q) }) {
		return nil
	}
	if c.InvariantsOnly {
		for _, q := range c.spec.Unevaluated {
			if !q.Claim && c.enforces(q.Property) {
				return c.problem(q.Pos, q.Name+" depends on "+q.Reads+", which is not observed state", c.remedy(q))
			}
		}
		if l := c.spec.Histories; l != nil {
			return c.problem(l[0].Pos, l[0].Name+" is not evaluated on code", "let the nodes report their operations instead")
		}
		return fmt.Errorf("%s has no never rule to evaluate", c.File)
	}
	for i, r := range c.rules {
		if c.kinds[i] == machine.MessageKind && r.Source == mapping.Message && !c.maySend[r.Relation] {
			return nil
		}
	}
	if slices.Contains(c.mayHave, false) || slices.Contains(c.mayLack, false) {
		return nil
	}
	return fmt.Errorf("%s checks nothing: observe a state relation or a message, and do not waive it", c.File)
}

// remedy returns the change that lets a property be evaluated.
func (c *checker) remedy(q machine.Unevaluated) string {
	p := c.spec.Program
	id, named := p.Lookup(q.Reads)
	switch {
	case named && (id == p.Now || q.Reads == p.LocalTime):
		return "add `" + mapping.ClockRule(p) + "`"
	case !named || p.BuiltIn(id) || p.Relations[id].Ghost:
		return "restate the property over the state of the nodes"
	}
	switch kind := machine.KindOf(p, id); {
	case kind == machine.StateKind, isStored(p, q.Reads) && (kind == machine.MessageKind || c.InvariantsOnly):
		return "observe " + q.Reads + " from code.state"
	case !c.mapped.Explained:
		return "use --spec without has or lacks waivers, so that a ghost can record " + q.Reads
	case !c.receives(id):
		return "observe " + q.Reads + ", so that a ghost can record it"
	}
	return "record " + q.Reads + " in a ghost, without negating it"
}

func (c *checker) enforces(q machine.Property) bool { return !slices.Contains(c.Waive, q.Name) }
