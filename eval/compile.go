package eval

import (
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/satsweep"
	"molly/failure"
	"molly/internal/base/census"
)

// DefaultMaxFacts is the default for Options.MaxFacts.
const DefaultMaxFacts = 10_000_000

// Options change how programs are evaluated; the zero value is the default.
type Options struct {
	// MaxFacts limits each of the facts, rule firings, lost messages, values and circuit nodes of
	// one evaluation. Exceeding it returns a *LimitError. 0 means DefaultMaxFacts.
	MaxFacts int
	// SkipObservers skips, before EOT, the relations that only the invariant reads. It affects
	// neither the tuples at EOT nor overflow detection.
	SkipObservers bool
	// MaxInteger emulates engines with narrower integers. A result beyond ±MaxInteger is an
	// overflow, as is a sum whose absolute values may total more. 0 means the full 64 bits.
	MaxInteger int64
	// Progress, if set, receives the size of a symbolic evaluation after each round.
	Progress func(Growth)
	// SATSweep lets [Evaluator.Space] drop facts that hold in no admissible scenario.
	SATSweep satsweep.Options
}

// Evaluator is a program compiled for a list of nodes. It is immutable and safe for concurrent use.
type Evaluator struct {
	program *datalog.Program
	nodes   []string
	options Options

	rules        []*rule // indexed by datalog.Rule.ID
	strata       []stratum
	inductive    []*rule
	async        []*rule
	stableRules  []*rule         // implicit rules that carry stable tuples through an outage
	given        map[int][]int32 // the program's facts by time, each as its relation and then its values
	lasting      []lastingFact
	inputs       map[int][]inputFact // the optional inputs, by time
	choices      *failure.Inputs     // the default for failure.Spec.Inputs
	indexes      [][][]int           // by relation: the column sets of its indexes
	endOnly      []bool              // by relation: it need not be computed before EOT
	observerOnly []bool              // by relation: no node state or message depends on it
	scratch      int                 // the largest key buffer that any plan needs
	values       *values             // the program's constants and the nodes
	nodeOf       map[valueID]int
	// Whether the program reads the built-in relations crash and outage, which show all of a run's
	// node failures from time 1 on.
	readCrash, readOutage bool
}

// rule is a compiled rule.
type rule struct {
	*datalog.Rule
	head         []expr // for an aggregate column, the aggregated variable
	location     expr
	aggregates   bool
	terminal     bool  // no other message depends on the messages that this rule sends
	positives    []int // body indices of the positive atoms
	slots        int   // the number of variables, including the temporaries that join plans add
	plan         *plan
	deltas       []delta // semi-naive plans, if the rule reads its own stratum
	overflowPlan *plan   // the plan for overflow detection; nil if the rule cannot overflow
	outage       outageInfo
	selection    *choicePoint // see selection.go; nil for most rules
	// only is the one node at which a Stepper fires a rule without positive premises. It is
	// noValue for all other rules.
	only valueID
}

// delta is a semi-naive join plan, which begins with the new facts of one premise.
type delta struct {
	plan     *plan
	relation int
	at       int // k if the premise is p(…)@k, else 0
}

// stratum is one stratum's deductive rules.
type stratum struct {
	relations []int
	recursive bool
	once      []*rule // rules that read only earlier strata
	loop      []*rule // rules that read this stratum, and so are iterated
}

// New compiles a program for the given nodes. It fails if the node list is empty or has duplicates.
func New(p *datalog.Program, nodes []string, o Options) (*Evaluator, error) {
	census.Evaluators.Add(1)
	if len(nodes) == 0 {
		return nil, fmt.Errorf("no nodes to run on")
	}
	if o.MaxFacts == 0 {
		o.MaxFacts = DefaultMaxFacts
	}
	e := &Evaluator{
		program: p, nodes: slices.Clone(nodes), options: o,
		given: map[int][]int32{}, inputs: map[int][]inputFact{}, choices: p.Choices(),
		indexes: make([][][]int, len(p.Relations)),
		values:  newValues(len(p.Facts) + len(p.Lasting)),
		nodeOf:  map[valueID]int{},
	}
	for i, n := range nodes {
		id := e.values.id(datalog.String(n))
		if _, twice := e.nodeOf[id]; twice {
			return nil, fmt.Errorf("node %q is given twice", n)
		}
		e.nodeOf[id] = i
	}
	e.compileFacts(p)
	c := &compiler{e}
	c.compile()
	return e, nil
}

// Program returns the program that e runs.
func (e *Evaluator) Program() *datalog.Program { return e.program }

// Nodes returns the nodes that e runs on. The caller must not change them.
func (e *Evaluator) Nodes() []string { return e.nodes }

type compiler struct{ *Evaluator }

func (c *compiler) compile() {
	c.observerOnly = c.program.Observed()
	stratumOf := make([]int, len(c.program.Relations))
	for i, s := range c.program.Strata {
		st := stratum{recursive: s.Recursive}
		for _, r := range s.Relations {
			stratumOf[r] = i
			st.relations = append(st.relations, int(r))
		}
		c.strata = append(c.strata, st)
	}
	for i := range c.program.Rules {
		r := c.rule(&c.program.Rules[i])
		c.rules = append(c.rules, r)
		switch r.Timing {
		case datalog.Inductive:
			c.inductive = append(c.inductive, r)
		case datalog.Asynchronous:
			c.async = append(c.async, r)
		default:
			st := &c.strata[stratumOf[r.Head.Relation]]
			if c.planDeltas(r, st) {
				st.loop = append(st.loop, r)
			} else {
				st.once = append(st.once, r)
			}
		}
		r.plan = c.plan(r, -1, nil)
	}
	c.markTerminal()
	c.readCrash = c.program.Crash != datalog.NoRelation
	c.readOutage = c.program.Outage != datalog.NoRelation
	c.endOnly = c.endOnlyRelations()
	for i := range c.program.Stable {
		r := c.rule(c.program.Rule(len(c.program.Rules) + i))
		c.rules, c.stableRules = append(c.rules, r), append(c.stableRules, r)
	}
}

// markTerminal finds the messages that end a protocol, such as votes for learners. No other
// message depends on their delivery, so a safety proof can usually ignore it (circuit.Relaxation).
func (c *compiler) markTerminal() {
	var read []datalog.RelID
	for _, r := range c.async {
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison {
				read = append(read, l.Atom.Relation)
			}
		}
	}
	causesMessages := c.program.Cone(read, nil)
	for _, r := range c.async {
		r.terminal = !causesMessages[r.Head.Relation]
	}
}

func (c *compiler) rule(d *datalog.Rule) *rule {
	r := &rule{Rule: d, aggregates: d.Aggregates(), only: noValue}
	computes := false
	for _, a := range d.Head.Args {
		e := c.expr(a.Term)
		r.head = append(r.head, e)
		computes = computes || e.kind == datalog.Expression
	}
	if d.Location != nil && d.Location.Kind != datalog.Wildcard {
		r.location = c.expr(*d.Location)
	}
	for i, l := range d.Body {
		if l.Kind == datalog.Positive {
			r.positives = append(r.positives, i)
		}
		for _, a := range l.Atom.Args {
			computes = computes || a.Kind == datalog.Expression
		}
		computes = computes || l.Left.Kind == datalog.Expression || l.Right.Kind == datalog.Expression
	}
	if computes {
		r.overflowPlan = c.overflowPlan(r)
	}
	r.outage, r.selection = c.outageInfo(r), c.selectionOf(r)
	return r
}

// planDeltas builds the semi-naive plans of a rule, one per premise in its own stratum, and reports
// whether there are any.
func (c *compiler) planDeltas(r *rule, st *stratum) bool {
	var own []int
	for _, i := range r.positives {
		if slices.Contains(st.relations, int(r.Body[i].Atom.Relation)) {
			own = append(own, i)
		}
	}
	for d, literal := range own {
		windows := map[int]window{}
		for i, other := range own {
			windows[other] = knownFacts
			if i < d {
				windows[other] = oldFacts
			}
		}
		windows[literal] = newFacts
		r.deltas = append(r.deltas, delta{
			plan: c.plan(r, literal, windows), relation: int(r.Body[literal].Atom.Relation), at: r.Body[literal].Atom.At,
		})
	}
	return len(own) > 0
}

// indexFor returns the number of the relation's index on the given columns.
func (c *compiler) indexFor(relation int, columns []int) int {
	same := func(have []int) bool { return slices.Equal(have, columns) }
	if i := slices.IndexFunc(c.indexes[relation], same); i >= 0 {
		return i
	}
	c.indexes[relation] = append(c.indexes[relation], columns)
	return len(c.indexes[relation]) - 1
}

// endOnlyRelations marks the relations that need not be computed before EOT. A relation is needed
// earlier if an @next or @async rule, a premise p@k, a rule that may overflow, a safety invariant
// or a reachability claim depends on it.
func (c *compiler) endOnlyRelations() []bool {
	needed := make([]bool, len(c.program.Relations))
	deductive := make([][]*rule, len(needed)) // by head
	for _, r := range c.rules {
		if r.Timing == datalog.Deductive {
			deductive[r.Head.Relation] = append(deductive[r.Head.Relation], r)
		}
	}
	var need func(relation datalog.RelID)
	needBody := func(r *rule) {
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison {
				need(l.Atom.Relation)
			}
		}
	}
	need = func(relation datalog.RelID) {
		if needed[relation] {
			return
		}
		needed[relation] = true
		for _, r := range deductive[relation] {
			needBody(r)
		}
	}
	for _, r := range c.rules {
		if r.Timing != datalog.Deductive {
			needBody(r)
		}
		if r.mayOverflow() || r.Aborts {
			need(r.Head.Relation)
		}
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison && l.Atom.At > 0 {
				need(l.Atom.Relation)
			}
		}
	}
	if c.program.Never != datalog.NoRelation {
		need(c.program.Never)
	}
	if claims := c.program.Sometimes(); claims != datalog.NoRelation {
		need(claims)
	}
	observer := make([]bool, len(needed))
	for i, n := range needed {
		observer[i] = !n
	}
	return observer
}

func (r *rule) mayOverflow() bool {
	for _, a := range r.Head.Args {
		if a.Aggregate == datalog.Sum {
			return true
		}
	}
	return r.overflowPlan != nil
}

// maxTables limits the tables, one per relation and time, that an evaluation allocates at once.
const maxTables = 20_000_000

// check validates a failure model and defaults its inputs to the program's.
func (e *Evaluator) check(spec failure.Spec) (failure.Spec, error) {
	if e.program.ChoicesMissing() {
		return spec, errors.New("the program has choose rules, may rules or open input windows: call datalog.Program.WithChoices first")
	}
	if e.program.FaultsMissing(spec) {
		return spec, errors.New("the failure model has pauses, skew, lost writes or an asynchronous network: call datalog.Program.WithChoices first")
	}
	if spec.Inputs == nil {
		spec.Inputs = e.choices
	}
	if err := spec.Validate(len(e.nodes)); err != nil {
		return spec, err
	}
	if relations := max(1, len(e.program.Relations)); spec.EOT > maxTables/relations {
		return spec, fmt.Errorf("%d relations with EOT %d are too many: the limit for relations × EOT is %d", relations, spec.EOT, maxTables)
	}
	return spec, spec.CheckNames(e.nodes)
}

// checkScenario is like check, and also rejects inadmissible scenarios.
func (e *Evaluator) checkScenario(spec failure.Spec, s failure.Scenario) (failure.Spec, error) {
	spec, err := e.check(spec)
	if err != nil {
		return spec, err
	}
	return spec, s.Admissible(spec, e.nodes)
}
