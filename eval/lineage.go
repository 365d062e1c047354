package eval

import (
	"iter"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// FactID numbers the facts of a [Lineage]. A fact is a tuple of a relation at a time.
type FactID int32

// FiringID numbers the rule firings.
type FiringID int32

// none terminates index-linked lists.
const none = -1

// Lineage is the result of evaluation: every fact and every rule firing, each with the literal for
// the scenarios in which it holds. It is accessed by ID and is immutable once returned.
type Lineage struct {
	*Evaluator
	eot    int
	values *values

	tables         []table  // indexed by time, then relation; time 0 holds crash and outage
	sparse         []*table // replaces tables in a compact run
	facts          []factRecord
	firings        []firingRecord
	premises       []FactID // the premises of all firings, concatenated; see firingRecord
	groups         []groupRecord
	bindings       []FiringID // the members of all aggregate groups, concatenated; see groupRecord
	rows           []rowRecord
	aggregateHeads []valueID // the heads of aggregate rules' bindings

	baseConditions map[FactID]circuit.Lit // conditions of base facts that hold only in some scenarios
	lost           []lostRecord
	overflows      []Overflow
	exchanges      [][]circuit.Lit // by node: see Exchanges
	postponed      []*queueInputs  // by relation; nil unless some inputs of queues are omitted
}

type table struct {
	tupleSet
	number  int32 // index into Lineage.tables
	ids     []FactID
	indexes []*index // indexed like Evaluator.indexes; each is nil until first used
	longest *int     // the size of the longest table that has the same memory, or nil if it is not shared; see reuse.go
}

type factRecord struct {
	table   int32 // index into Lineage.tables
	local   int32 // the tuple's index within the table
	lit     circuit.Lit
	firings int32 // head of the list of firings that derive it
	rows    int32 // head of the list of aggregate rows that derive it
	given   bool
}

// firingRecord is one binding of a rule's body.
//
// Invariant: premises[first:first+positives] match the positive atoms, in body order. The rest, up
// to first+total, match negated atoms and may hold. An aggregate rule's binding is in no fact's
// list. Its head values are at aggregateHeads[next:], with the aggregated variable in its column,
// followed by the arrival time if the rule is asynchronous.
type firingRecord struct {
	rule  int32
	time  int32
	head  FactID // none for the binding of an aggregate rule
	lit   circuit.Lit
	next  int32 // the next firing with the same head
	first int32
	total int32
}

// groupRecord is one group of an aggregate rule. Its members are Lineage.bindings[first:end].
type groupRecord struct {
	rule, time int32
	first, end int32
}

// rowRecord is a possible result of an aggregate group: the fact head, under the condition lit.
type rowRecord struct {
	head  FactID
	group int32
	lit   circuit.Lit
	next  int32 // the next rowRecord with the same head, or none
}

// lostRecord is a message that was sent and cannot arrive.
type lostRecord struct {
	rule, time int32
	from       valueID
	args       []valueID
	sent       circuit.Lit // the condition that it is sent, if one of its ends is not a node
}

func (l *Lineage) table(relation, time int) *table {
	return l.numbered(time*len(l.program.Relations) + relation)
}

// EOT returns the end of time: the last round that was evaluated.
func (l *Lineage) EOT() int { return l.eot }

// Facts returns the number of facts, including those removed for being false in every scenario.
func (l *Lineage) Facts() int { return len(l.facts) }

// Firings returns the number of rule firings, bindings of aggregates included.
func (l *Lineage) Firings() int { return len(l.firings) }

// Relation returns the fact's relation.
func (l *Lineage) Relation(f FactID) datalog.RelID {
	return datalog.RelID(int(l.facts[f].table) % len(l.program.Relations))
}

// Time returns the time at which the fact holds; 0 for a fact of crash or outage, which holds
// at every time.
func (l *Lineage) Time(f FactID) int {
	return int(l.facts[f].table) / len(l.program.Relations)
}

// Args returns the fact's tuple.
func (l *Lineage) Args(f FactID) []datalog.Value {
	return l.decode(l.row(f))
}

// CompareArgs orders the tuples of two facts like [datalog.CompareTuples], without copying them.
func (l *Lineage) CompareArgs(f, g FactID) int {
	return slices.CompareFunc(l.row(f), l.row(g), func(a, b valueID) int { return l.values.list[a].Compare(l.values.list[b]) })
}

// Fact returns the fact's relation, tuple and time.
func (l *Lineage) Fact(f FactID) datalog.Fact {
	return datalog.Fact{Relation: l.Relation(f), Args: l.Args(f), Time: l.Time(f)}
}

func (l *Lineage) row(f FactID) []valueID {
	r := &l.facts[f]
	return l.numbered(int(r.table)).row(int(r.local))
}

func (l *Lineage) decode(row []valueID) []datalog.Value {
	args := make([]datalog.Value, len(row))
	for i, v := range row {
		args[i] = l.values.list[v]
	}
	return args
}

// Lit returns the condition under which the fact holds. It is never false, and always true in a
// Run.
func (l *Lineage) Lit(f FactID) circuit.Lit { return l.facts[f].lit }

// Given reports whether f is a program fact, an input or a built-in fact in some scenario.
// [Lineage.Stated] returns the condition under which it is.
func (l *Lineage) Given(f FactID) bool { return l.facts[f].given || l.Time(f) == 0 }

// At returns the facts of a relation at a time, in the order in which they were
// found. The caller must not change the slice. crash and outage hold at every time.
func (l *Lineage) At(r datalog.RelID, time int) []FactID { return l.tableAt(r, time).ids }

// noTuples is the table of every time outside a run.
var noTuples table

func (l *Lineage) tableAt(r datalog.RelID, time int) *table {
	if l.timeless(r) {
		time = 0
	}
	if time < 0 || time > l.eot {
		return &noTuples
	}
	return l.table(int(r), time)
}

// timeless reports whether a relation has the same tuples at every time.
func (l *Lineage) timeless(r datalog.RelID) bool {
	return r == l.program.Crash || r == l.program.Outage
}

// Find looks up a tuple at a time.
func (l *Lineage) Find(r datalog.RelID, time int, args []datalog.Value) (FactID, bool) {
	if l.timeless(r) {
		time = 0
	}
	if time < 0 || time > l.eot || len(args) != l.program.Relations[r].Arity() {
		return none, false
	}
	row := make([]valueID, len(args))
	for i, a := range args {
		id, known := l.values.known(a)
		if !known {
			return none, false
		}
		row[i] = id
	}
	t := l.table(int(r), time)
	i := t.find(row)
	if i < 0 {
		return none, false
	}
	return t.ids[i], true
}

// Firing is a binding of all premises of a rule.
type Firing struct {
	Rule int // an argument for [datalog.Program.Rule], which also covers the implicit rules for stable relations
	Time int // when the premises held
	Then int // when the head holds; for a message, its arrival time
	// Head is the derived fact. It is negative for a binding of an aggregate rule, which derives
	// nothing by itself.
	Head FactID
	// Lit is the condition under which the firing happens.
	Lit circuit.Lit
	// Premises are the facts of the positive atoms, in body order.
	Premises []FactID
	// Absent lists facts that match a negated atom. They may hold in other scenarios, but not when
	// this firing happens. It is empty in a Run.
	Absent []FactID
}

// Firing returns a firing. The caller must not change its slices.
func (l *Lineage) Firing(id FiringID) Firing {
	r := &l.firings[id]
	all := l.premises[r.first : r.first+r.total]
	n := len(l.rules[r.rule].positives)
	return Firing{
		Rule: int(r.rule), Time: int(r.time), Then: l.headTime(id), Head: r.head, Lit: r.lit,
		Premises: all[:n:n], Absent: all[n:],
	}
}

// headTime returns the time at which a firing's head holds.
func (l *Lineage) headTime(id FiringID) int {
	f := &l.firings[id]
	rule := l.rules[f.rule]
	switch {
	case rule.Timing == datalog.Deductive:
		return int(f.time)
	case rule.Timing == datalog.Asynchronous && f.head != none:
		return l.Time(f.head)
	case rule.Timing == datalog.Asynchronous:
		return int(l.aggregateHeads[int(f.next)+len(rule.head)])
	}
	return int(f.time) + 1
}

// FiringsOf yields the firings that derive a fact.
func (l *Lineage) FiringsOf(f FactID) iter.Seq[FiringID] {
	return func(yield func(FiringID) bool) {
		for i := l.facts[f].firings; i != none; i = l.firings[i].next {
			if !yield(FiringID(i)) {
				return
			}
		}
	}
}

// Row is a fact that an aggregate rule derives from a group of bindings.
type Row struct {
	Rule     int
	Time     int // when the bindings held; for an @async rule, the round before the messages arrive
	Head     FactID
	Lit      circuit.Lit // the condition under which the group has this value
	Bindings []FiringID  // all bindings of the group that may happen
}

// RowsOf yields the derivations of a fact by aggregate rules.
func (l *Lineage) RowsOf(f FactID) iter.Seq[Row] {
	return func(yield func(Row) bool) {
		for i := l.facts[f].rows; i != none; i = l.rows[i].next {
			r := &l.rows[i]
			g := &l.groups[r.group]
			if !yield(Row{
				Rule: int(g.rule), Time: int(g.time), Head: r.head, Lit: r.lit,
				Bindings: l.bindings[g.first:g.end:g.end],
			}) {
				return
			}
		}
	}
}

// Sender returns the sender of an asynchronous firing, which is its rule's location.
func (l *Lineage) Sender(id FiringID) datalog.Value {
	r := l.rules[l.firings[id].rule]
	if r.location.kind == datalog.Constant {
		return l.values.list[r.location.value]
	}
	f := l.Firing(id)
	for i, literal := range r.positives {
		a := &r.Body[literal].Atom
		if a.Args[0].Kind == datalog.Variable && int(a.Args[0].Var) == r.location.slot {
			return l.values.list[l.row(f.Premises[i])[0]]
		}
	}
	return datalog.Value{}
}

// Exchanges returns the conditions under which a message between a node and another node arrives.
// In a symbolic evaluation, they can be unsatisfiable. The caller must not change them.
func (l *Lineage) Exchanges(node string) []circuit.Lit {
	return l.exchanges[slices.Index(l.nodes, node)]
}

// Silent returns the nodes that have no [Lineage.Exchanges].
func (l *Lineage) Silent() []string {
	var silent []string
	for i, exchanges := range l.exchanges {
		if len(exchanges) == 0 {
			silent = append(silent, l.nodes[i])
		}
	}
	return silent
}

// Skips reports whether Options.SkipObservers or BuildOptions.Project skipped tuples of a relation at a time, so
// that their absence there means nothing.
func (l *Lineage) Skips(r datalog.RelID, time int) bool {
	return (l.options.SkipObservers && time < l.eot && l.endOnly[r]) || l.isPostponed(int(r))
}
