package datalog

import (
	"fmt"
	"slices"

	"molly/failure"
)

// Relation describes a relation of a program.
type Relation struct {
	Name  string
	Types []Type // one per column
	// Columns has the names from the relation's `relation` declaration, including that of the location.
	// It is nil if there is no such declaration, and for helpers.
	Columns []string

	Ghost  bool  // history for invariants, which faults do not affect
	Claims bool  // its tuples satisfy reachability claims: see [Program.Claims]
	Key    []int // the key columns of a keyed relation
	// Extreme is Max or Min if the other columns of a keyed relation keep their largest or smallest values.
	Extreme Aggregate
	// SyncedBy names the one-column relation that makes changes to this stable relation durable. If
	// it is empty, every change is durable at once.
	SyncedBy string
	// For names the source relation that a generated helper relation serves; otherwise it is empty.
	For     string
	Purpose Purpose      // of a helper relation
	Choice  *ChoicePoint // set if the relation's inputs resolve a choose rule or a may rule
	Queue   int          // for the waiting messages of a queue and for its inputs: its number, from 1
	Abort   *Abort       // set if each tuple of a helper is an error, other than one of a part declaration
	// Envelope is the number of columns that a queue has appended to the tuples of a helper, beginning
	// with their sender. See [Program.Payload].
	Envelope int
}

// Arity returns the relation's number of columns.
func (r Relation) Arity() int { return len(r.Types) }

// Stratum is a set of relations that are mutually recursive within a round, or a single relation.
type Stratum struct {
	Relations []RelID
	Recursive bool // some relation here depends on one of this stratum
}

// Input is an optional fact, as declared by `may p("a")@2..6;`. An execution has it at one of the
// given times, or not at all.
type Input struct {
	Relation RelID
	Args     []Value
	Times    []int    // sorted, at least one
	Pos      Position // the source clause
	Repeats  int      // as in [failure.Choice]
	// Open marks a window without an end. [Program.WithChoices] extends Times to EOT.
	Open bool
	// Fault is set if the input is a fault, as in [failure.Choice]. Faults with the same
	// [Program.Budget] share their limit.
	Fault failure.Fault
}

// Program is a checked program.
//
// Invariants: rules and facts match the arity of their relations. Strata holds every relation once,
// after those that it depends on within a round. Pre and Post are both set or both NoRelation. No
// two inputs are the same tuple.
type Program struct {
	Relations []Relation
	Facts     []Fact
	Lasting   []Fact  // each holds from its Time on, to the end of the run
	Inputs    []Input // optional facts
	Rules     []Rule
	Strata    []Stratum
	Parts     []Part // messages that travel inside others
	Queues    []Queue
	// Transients are the relations that are declared transient. Each has a tuple in Pre and Post.
	Transients []Transient
	// Linearizables are the linearizable declarations. Each has a tuple in Never.
	Linearizables []Linearizable
	// Roles has the first declared role of each node that has one, for figures.
	Roles map[string]string
	// AcceptedDoubts has the codes of the doubts that the user has accepted without a comment, for claims.
	AcceptedDoubts []string
	// Without is the guard that the user has removed from the source, or nil.
	Without *RemovedGuard
	// ComparedConstants has the named constants in each comparison of the source, as NAME=VALUE,
	// for reports. The key is [Literal.Pos].
	ComparedConstants map[Position][]string

	// Crash is the built-in relation crash(Observer, Node, Time), or NoRelation if the program does
	// not read it. No rule or fact defines it.
	Crash RelID
	// Boot, Outage, Member and Now are likewise the built-ins boot(Node), outage(Observer, Node,
	// From, Until), member(Node, Other) and now(Node, Time). If a program defines member or now
	// itself, they are ordinary relations.
	Boot, Outage, Member, Now RelID
	// Paused and LocalTime name the relations that stand for the built-ins paused(Node) and
	// localtime(Node, Time), or are empty. [Program.WithFaults] defines them by rules.
	Paused, LocalTime string
	// Pre and Post are the invariant's relations.
	Pre, Post RelID
	// Never is the invariant's relation that must be empty at every time, or NoRelation.
	Never RelID
	// Stable are the relations whose tuples survive an outage, sorted.
	Stable []RelID
	// Persistent lists the relations with a rule p(X1,…,Xk)@next :- p(X1,…,Xk). The default
	// invariant checks them if there is no Pre, Post or Never.
	Persistent []RelID

	choicesAdded bool // by WithChoices
	unlisted     bool // see Unlisted
	coarse       bool // see WithCoarseChoices
	refined      bool // see RefinedChoices
	choicesFor   choicesFor
	rewritten    rewritten // by WithFaults
}

// NewProgram returns an empty program.
func NewProgram() *Program {
	return &Program{
		Crash: NoRelation, Boot: NoRelation, Outage: NoRelation, Member: NoRelation, Now: NoRelation,
		Pre: NoRelation, Post: NoRelation, Never: NoRelation,
	}
}

// Lookup finds a relation by name.
func (p *Program) Lookup(name string) (RelID, bool) {
	for i, r := range p.Relations {
		if r.Name == name {
			return RelID(i), true
		}
	}
	return NoRelation, false
}

// Rule returns a rule by ID. The program's rules are followed by one implicit rule per stable
// relation, p(X1,…,Xk)@next :- p(X1,…,Xk), which applies while a node is down.
func (p *Program) Rule(id int) *Rule {
	if id < len(p.Rules) {
		return &p.Rules[id]
	}
	relation := p.Stable[id-len(p.Rules)]
	r := &Rule{ID: id, Timing: Inductive, Head: Head{Relation: relation}}
	atom := Atom{Relation: relation}
	for i := range p.Relations[relation].Types {
		x := Term{Kind: Variable, Var: VarID(i)}
		r.Vars = append(r.Vars, fmt.Sprintf("X%d", i+1))
		r.Head.Args = append(r.Head.Args, HeadTerm{Term: x})
		atom.Args = append(atom.Args, x)
	}
	r.Body = []Literal{{Kind: Positive, Atom: atom}}
	r.Location = &atom.Args[0]
	if p.Relations[relation].For != "" {
		r.Source = p.SourceName(relation) + " survives an outage"
	}
	return r
}

// HasInvariant reports whether the program states pre and post, itself or through a transient relation.
func (p *Program) HasInvariant() bool { return p.Pre != NoRelation }

// JudgesPersistence reports whether the default invariant on persistent relations applies, because
// the program has no pre, post or never.
func (p *Program) JudgesPersistence() bool { return p.Pre == NoRelation && p.Never == NoRelation }

// BuiltIn reports whether the language defines the relation.
func (p *Program) BuiltIn(r RelID) bool {
	return r != NoRelation && (r == p.Crash || r == p.Boot || r == p.Outage || r == p.Member || r == p.Now ||
		(p.Paused != "" && p.Relations[r].Name == p.Paused && !p.rewritten.pauses))
}

// Places returns the default node list: the distinct strings in the first column of Facts, Lasting
// and Inputs, in that order.
func (p *Program) Places() []string {
	var places []string
	seen := map[string]bool{}
	add := func(args []Value) {
		if len(args) == 0 || args[0].Type() != Text {
			return
		}
		if name := args[0].Text(); !seen[name] {
			seen[name] = true
			places = append(places, name)
		}
	}
	for _, f := range p.Facts {
		add(f.Args)
	}
	for _, f := range p.Lasting {
		add(f.Args)
	}
	for _, in := range p.Inputs {
		if p.Relations[in.Relation].Choice == nil && !in.Fault.Kind.IsDeclared() {
			add(in.Args)
		}
	}
	return places
}

// Choices returns the program's inputs for a failure.Spec, or nil if there are none. If the program is
// [Program.Unlisted], they record the faults that they may lack.
func (p *Program) Choices() *failure.Inputs {
	list := make([]failure.Choice, len(p.Inputs))
	for i, in := range p.Inputs {
		list[i] = p.choice(in)
	}
	return failure.NewInputs(list).WithUnlisted(p.unlistedFaults())
}

// InputFault returns the occurrence of Inputs[i] at a time, as it appears in scenarios.
func (p *Program) InputFault(i, time int) failure.Fault { return p.choice(p.Inputs[i]).At(i, time) }

// InputOf returns the input that f is an occurrence of. It reports false for other faults.
func (p *Program) InputOf(f failure.Fault) (in Input, ok bool) {
	if f.Kind == failure.Input && f.D >= 1 && f.D <= len(p.Inputs) {
		return p.Inputs[f.D-1], true
	}
	if i := slices.IndexFunc(p.Inputs, func(in Input) bool { return in.Fault == f.At(0) }); i >= 0 {
		return p.Inputs[i], true
	}
	return Input{}, false
}

func (p *Program) choice(in Input) failure.Choice {
	return failure.Choice{
		Tuple: p.InputName(in), Times: in.Times, Repeats: in.Repeats,
		Fault: in.Fault, Budget: p.Budget(in),
	}
}

// Budget names the limit that an input counts toward if it is a fault.
func (p *Program) Budget(in Input) string {
	name := p.Relations[in.Relation].Name
	if in.Fault.Unsent {
		return p.Relations[p.rewritten.begins].Name
	} else if in.Fault.Kind == failure.Offset {
		return FormatTuple(name, in.Args[:1])
	}
	return name
}
