package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/spec/obstacle"
	"molly/internal/spec/shortcut"
)

// MaxRefinements limits the iterations of [Model.Build]. A timer needs one for each of its values.
const MaxRefinements = 2 * MaxTime

// Options select the runs of a system, and the reductions that keep its state finite.
type Options struct {
	Spec  failure.Spec // EOT and EFF are ignored
	Nodes []string
	// FailureFree restricts pre and post to the outcomes of the failure-free run.
	FailureFree bool
	// Settle allows crashes only until EFF instead of until EOT.
	Settle bool
	// Caps has the largest counter value that each named relation may store or send.
	Caps     map[string]int64
	MaxFacts int // per round, as in eval.Options

	EarliestEnd   int  // pre and post are checked only from this time on
	PastCrashes   bool // see past_crashes.go
	RelativeTimes bool // see deadline.go
	CapsUntilEFF  bool // see cap_end.go
	Rankings      []Ranking
	// OnlyCaps means that the model only serves another abstraction. It has no timers or counters, and cannot be built.
	OnlyCaps bool
}

// Model holds the analysis of a program and the current domains of its timers and counters. Each
// widening of a domain builds a new transition system from it.
type Model struct {
	pastCrash datalog.RelID // see WithPastCrashes

	Options
	Source     *datalog.Program // with its faults; Program also has the rules of an asynchronous network
	Program    *datalog.Program
	calmTuple  datalog.Fact // see [datalog.Program.WithAnyEFF]
	transition *eval.Transition
	early      map[datalog.RelID]bool // relations that matter before EOT
	LastNamed  int                    // the largest constant time in the program or the failure model

	Phases        []Phase
	Timers        []*Timer
	Counters      []*Counter
	Ranked        []*Ranks
	Relevant      []bool // with ranks: by relation, whether it is stored
	Old           *OldTuples
	CappedColumns map[Column]int64
	HeldCaps      []Column // the capped columns that are overwritable
	Capacity      int      // of each channel; see stamps.go
	Listed        []string // the variables of the certificate that is being checked

	Misdirects bool // in the latest system, a message may have an end that is not a node

	Variables []Variable
	Labels    map[string]string  // by name, for the variables without a tuple whose name is not readable
	Subjects  map[string]Subject // by name, for the variables without a tuple that mention nodes
	Optional  []datalog.Input    // the `may` facts, and the options of choose rules found so far
	offered   map[string]bool    // the request names of those options
	// Inputs keep their indexes, so that a trace of one system runs on the next.
	AllInputs  []Input
	InputIndex map[string]int
}

// Variable is a bit of state that can become true.
type Variable struct {
	Name  string
	Tuple *eval.Conditional // nil for bits that track the clock, the faults and the properties
	twin  bool              // the tuple belongs to the failure-free run
	Latch int               // variables that are always equal share a latch
}

// Input is a free bit of a round.
type Input struct {
	Name string
	Kind InputKind
}

// InputKind selects the distribution of an input in random runs.
type InputKind uint8

// The kinds of inputs.
const (
	EffInput InputKind = iota
	LinkInput
	NodeInput
	FreeInput
	GapInput // see [System.spread]
)

// New analyzes a program. The error is an *obstacle.Obstacle if the program has no finite model.
func New(p *datalog.Program, o Options) (*Model, error) {
	spec := o.Spec
	spec.EOT, spec.EFF = 1, 0
	if err := spec.Validate(len(o.Nodes)); err != nil {
		return nil, err
	}
	if err := spec.CheckNames(o.Nodes); err != nil {
		return nil, err
	}
	spec.EOT = 0
	source, err := p.WithFaults(o.Nodes, spec)
	if err != nil {
		return nil, err
	}
	p, calm := source.WithPool(spec).WithAnyEFF()
	p, phases := withPhases(p)
	pastCrash := datalog.NoRelation
	if o.PastCrashes {
		p, pastCrash = WithPastCrashes(p)
	}
	m := &Model{
		calmTuple: calm, Phases: phases, pastCrash: pastCrash,
		Options: o, Source: source, Program: p, early: readBeforeEnd(p, p.Never, p.Sometimes()),
		CappedColumns: map[Column]int64{}, InputIndex: map[string]int{}, Labels: map[string]string{},
		Capacity: 1, offered: map[string]bool{}, Subjects: map[string]Subject{},
	}
	m.Optional = slices.DeleteFunc(slices.Clone(p.Inputs), m.IsChoice)
	m.RelativeTimes = o.RelativeTimes && p.Now != datalog.NoRelation
	if err := m.resolveRanks(); err != nil {
		return nil, err
	}
	if m.transition, err = eval.NewTransition(withDirectChoices(m.Program), o.Nodes, o.MaxFacts); err != nil {
		return nil, err
	}
	if err := m.classify(); err != nil {
		return nil, err
	}
	return m, m.checkSupported()
}

func (m *Model) checkSupported() error {
	if err := shortcut.Circuit.Supports(m.Source, m.Spec); err != nil {
		return err
	}
	p := m.Program
	m.LastNamed = max(m.Spec.CrashUntil, 1)
	for _, facts := range [][]datalog.Fact{p.Facts, p.Lasting} {
		for _, f := range facts {
			m.LastNamed = max(m.LastNamed, f.Time)
		}
	}
	for _, in := range m.Optional {
		m.LastNamed = max(m.LastNamed, in.Times[0])
		if !in.Open {
			m.LastNamed = max(m.LastNamed, in.Times[len(in.Times)-1])
		}
	}
	for _, r := range p.Rules {
		if r.Timing == datalog.Asynchronous && r.Aggregates() && (m.Spec.Delay > 0 || m.Spec.Twice) {
			return obstacle.DelayedAggregate.At(r.Pos)
		}
		for _, l := range r.Body {
			m.LastNamed = max(m.LastNamed, l.Atom.At)
		}
	}
	if n := max(m.LastNamed, m.Spec.Delay, m.Spec.MaxFaults); n > MaxTime {
		return &obstacle.Obstacle{Kind: obstacle.LargeConstant, Count: int64(n), Limit: MaxTime}
	}
	if m.NeedsTwin() && len(m.Caps) > 0 {
		return obstacle.CappedTwin.New()
	}
	return m.checkReliable()
}

// ReadsEarly reports whether the tuples of a relation matter before EOT.
func (m *Model) ReadsEarly(id datalog.RelID) bool { return m.early[id] }

// IsChoice reports whether a rule offers an input, unlike a may fact.
func (m *Model) IsChoice(in datalog.Input) bool {
	return m.Program.Relations[in.Relation].Choice != nil
}

// NeedsTwin reports whether the invariant refers to the failure-free run, which is then evaluated
// in lockstep with the faulty execution.
func (m *Model) NeedsTwin() bool {
	return m.Program.JudgesPersistence() || (m.Program.HasInvariant() && m.FailureFree)
}
