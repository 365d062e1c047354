package machine

import (
	"errors"
	"slices"

	"molly/dedalus/datalog"
)

// Block is a compiled set of rules that are evaluated together.
type Block struct {
	strata   []stratum
	temporal []*rule
}

// CompileBlocks returns a machine with a block for each list of rules. A block branches over the options
// of each relation that its rules read and that has a choice point. The error is an *UnsupportedError.
func CompileBlocks(p *datalog.Program, lists ...[]*datalog.Rule) (*Machine, []*Block, error) {
	s := &Spec{Program: p, constants: values{ids: map[datalog.Value]value{}}, relations: len(p.Relations)}
	var blocks []*Block
	for _, rules := range lists {
		b, err := s.compileBlock(rules)
		if err != nil {
			return nil, nil, err
		}
		blocks = append(blocks, b)
	}
	return New(s), blocks, nil
}

func (s *Spec) compileBlock(rules []*datalog.Rule) (b *Block, err error) {
	b = &Block{}
	choices := map[datalog.RelID]*choice{}
	var deductive []*datalog.Rule
	for _, r := range withLinearRejections(s.Program, rules) {
		for _, id := range bodyRelations(r) {
			if point := s.Program.Relations[id].Choice; point != nil {
				options, _ := s.Program.Lookup(point.Options)
				choices[id] = &choice{ChoicePoint: point, options: options}
			}
		}
		if r.Timing == datalog.Deductive {
			deductive = append(deductive, r)
		} else {
			b.temporal = append(b.temporal, s.compile(r))
		}
	}
	b.strata, err = s.stratify(deductive, choices)
	return b, err
}

// withLinearRejections replaces the rules that compare all pairs of options of a choose rule. A block selects
// exactly one option of each group, so this rule is equivalent:
//
//	p.rejected(X) :- p.option(X), notin p.choice(X);
func withLinearRejections(p *datalog.Program, rules []*datalog.Rule) (list []*datalog.Rule) {
	replaced := map[datalog.RelID]bool{}
	for _, r := range rules {
		head := r.Head.Relation
		for _, l := range r.Body {
			isInput := l.Kind == datalog.Negative && p.Relations[l.Atom.Relation].Choice != nil
			if isInput && p.Relations[head].Purpose == datalog.RejectedHelper && !replaced[head] {
				linear, option := *r, datalog.Literal{Atom: l.Atom}
				option.Atom.Relation, _ = p.Lookup(p.Relations[l.Atom.Relation].Choice.Options)
				linear.Body = []datalog.Literal{option, l}
				list, replaced[head] = append(list, &linear), true
			}
		}
	}
	others := slices.DeleteFunc(slices.Clone(rules), func(r *datalog.Rule) bool { return replaced[r.Head.Relation] })
	return append(list, others...)
}

// Result is one result of a block. Each field has a set for each relation.
type Result struct {
	Now        []*Set // including the selected options
	Next, Sent []*Set // by @next and by @async rules
}

// Evaluate closes a database under the deductive rules of a block and applies its other rules, once for
// each combination of choices. It overwrites the database. A result is valid only during the call of use,
// which must not evaluate a block. An error of use ends the evaluation.
func (m *Machine) Evaluate(b *Block, db []*Set, use func(Result) error) error {
	m.kept = slices.Grow(m.kept[:0], 2*len(db))[:2*len(db)]
	next, sent := m.kept[:len(db)], m.kept[len(db):]
	count := 0
	m.branch(db, b.strata, &count, func(db database) {
		clear(m.kept)
		m.advance(b.temporal, Result{db, next, sent})
		if m.err == nil {
			m.fail(use(Result{db, next, sent}))
		}
	})
	return m.finish()
}

// advance applies @next and @async rules.
func (m *Machine) advance(rules []*rule, result Result) {
	for _, r := range rules {
		later := result.Next
		if r.Timing == datalog.Asynchronous {
			later = result.Sent
		}
		later[r.head] = m.Union(later[r.head], m.derive(r, result.Now))
	}
}

// The cost of operations, relative to copying one cell of a set.
const (
	premiseWork  = 64
	newCellWork  = 4 // it is allocated and kept
	comparedWork = 4 // for each row that is compared or skipped
	seekWork     = 32
	decodedWork  = 128 // for each row that becomes a tuple
)

// Effort measures the machine's work so far, in evaluated rules and premises. It includes the operations
// whose time grows with the size of a set.
func (m *Machine) Effort() int { return m.effort + m.setWork/premiseWork }

// ErrLongStep ends a step that has exceeded [Stepper.MaxEffort].
var ErrLongStep = errors.New("a step takes too much work")

// effortChecks is the number of premises between two calls of checkEffort. It is a power of two.
const effortChecks = 1024

func (m *Machine) checkEffort() {
	if m.lastEffort > 0 && m.Effort() > m.lastEffort {
		m.fail(ErrLongStep)
	}
}

// ID identifies a set among those of its machine. The empty set has the ID 0.
func (s *Set) ID() int32 { return int32(s.key()) }
