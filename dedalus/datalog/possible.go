package datalog

import (
	"context"
	"errors"
	"slices"

	"molly/failure"
)

// maxPossibleWork bounds the tuples that the analysis of whole tuples visits in one program.
const maxPossibleWork = 40_000_000

// possibilities evaluates a program in three-valued logic. It finds the tuples that may hold in some
// admissible run, and among them some that are sure to hold in all. Sure tuples make negation and
// aggregates useful: a program without faults and inputs has exactly the tuples of its one run.
type possibilities struct {
	*effort
	program *Program
	spec    failure.Spec
	nodes   map[Value]bool
	names   []string // of the nodes
	needed  []bool   // by relation: an option or a message depends on it
	plans   [][]*plan
	strata  []Stratum
	read    map[int]bool // the rounds that premises with an absolute time read

	now      int
	tables   map[int][]*tupleTable // by round and relation; round 0 has crash and outage
	groups   map[pendingKey]*groups
	stated   map[int][]Fact // the facts of each round
	inputs   map[int][]Fact
	messages *messages       // nil unless the network is asynchronous
	covered  map[sending]int // the last round in which a delayed arrival is recorded
	values   interner
}

// sending identifies a message by its rule and its encoded tuple.
type sending struct {
	rule  *plan
	tuple string
}

// pendingKey identifies the bindings from which a rule computes its aggregates for a round.
type pendingKey struct{ rule, time int }

func newPossibilities(ctx context.Context, p *Program, nodes []string, spec failure.Spec) *possibilities {
	x := &possibilities{
		effort: &effort{ctx: ctx}, program: p, spec: spec, names: nodes, nodes: map[Value]bool{}, read: map[int]bool{0: true},
		tables: map[int][]*tupleTable{}, groups: map[pendingKey]*groups{}, covered: map[sending]int{},
		stated: map[int][]Fact{}, inputs: map[int][]Fact{}, values: interner{},
	}
	for _, n := range nodes {
		x.nodes[String(n)] = true
	}
	extra := x.choiceDependencies()
	var roots []RelID
	for _, d := range extra {
		roots = append(roots, d.Head, d.Body)
	}
	if spec.Async {
		x.messages = &messages{domains: &domains{effort: x.effort, program: p, names: nodes, spec: spec}, index: map[string]int{}}
		for _, r := range p.Rules {
			if r.Timing == Asynchronous {
				roots = append(roots, r.Head.Relation)
			}
		}
	}
	x.needed = p.Cone(roots, nil)
	var cycles []*CycleError
	if x.strata, cycles = Stratify(len(p.Relations), append(p.Dependencies(), extra...)); cycles != nil {
		x.giveUp(maxPossibleWork) // options that depend on the absence of their own inputs
	}
	x.plans = make([][]*plan, len(p.Relations))
	guards := newGuards(p)
	for i := range p.Rules {
		if r := &p.Rules[i]; x.needed[r.Head.Relation] && !r.Aborts {
			x.plans[r.Head.Relation] = append(x.plans[r.Head.Relation], newPlan(guards.added(*r)))
			for _, l := range r.Body {
				x.read[l.Atom.At] = true
			}
		}
	}
	for _, f := range p.Facts {
		x.stated[f.Time] = append(x.stated[f.Time], f)
	}
	for _, in := range p.Inputs {
		for _, t := range in.Times {
			x.inputs[t] = append(x.inputs[t], Fact{Relation: in.Relation, Args: in.Args})
		}
	}
	x.giveFailures()
	return x
}

func (x *possibilities) exhausted() bool { return x.exceeds(maxPossibleWork) }

func (x *possibilities) messageFaults() ([]Input, error) {
	if x.exhausted() || (x.messages != nil && x.messages.faults > maxMessageFaults) {
		list, _ := x.messages.inputs()
		return list, errors.New("too many possible tuples")
	}
	return x.messages.inputs()
}

func (x *possibilities) at(r RelID, time int) *tupleTable {
	if r == x.program.Crash || r == x.program.Outage {
		time = 0
	}
	if x.tables[time] == nil {
		x.tables[time] = make([]*tupleTable, len(x.program.Relations))
	}
	if x.tables[time][r] == nil {
		x.tables[time][r] = &tupleTable{values: x.values}
	}
	return x.tables[time][r]
}

// storeCost is the work of storing a tuple, relative to visiting one. It also limits the memory.
const storeCost = 10

// add records a tuple, and reports whether that changes the table.
func (x *possibilities) add(r RelID, time int, args []Value, sure bool) bool {
	if !x.needed[r] || x.exhausted() {
		return false
	}
	changed := x.at(r, time).add(args, sure && !x.mayBeDown(args[0], time))
	if changed {
		x.work += storeCost
	}
	return changed
}

func (x *possibilities) mayFail(node Value) bool {
	return x.spec.Crashes > 0 && x.nodes[node] && x.spec.Crashable.Has(node.Text())
}

func (x *possibilities) mayBeDown(node Value, time int) bool {
	return x.spec.Restarts > 0 && time < x.spec.EFF && x.mayFail(node)
}

func (x *possibilities) round(now int) {
	if !x.read[now-1] {
		delete(x.tables, now-1)
	}
	x.now = now
	x.work += len(x.program.Relations)
	if x.exhausted() {
		return
	}
	x.give()
	for _, s := range x.strata {
		for x.derive(s) && s.Recursive {
		}
	}
	if now < x.spec.EOT {
		x.advance()
	}
}

// give adds the tuples of a round that no rule derives.
func (x *possibilities) give() {
	p, now := x.program, x.now
	for _, f := range x.stated[now] {
		x.add(f.Relation, now, f.Args, true)
	}
	for _, f := range p.Lasting {
		if f.Time <= now {
			x.add(f.Relation, now, f.Args, true)
		}
	}
	for _, f := range x.inputs[now] {
		x.add(f.Relation, now, f.Args, false)
	}
	for _, name := range x.names {
		node := String(name)
		if x.needs(p.Now) {
			x.add(p.Now, now, []Value{node, Int(int64(now))}, true)
		}
		if x.needs(p.Boot) && (now == 1 || x.mayBeDown(node, now-1)) {
			x.add(p.Boot, now, []Value{node}, now == 1)
		}
		for i := 0; x.needs(p.Member) && i < len(x.names); i++ {
			x.add(p.Member, now, []Value{node, String(x.names[i])}, true)
		}
	}
}

func (x *possibilities) needs(builtin RelID) bool { return builtin != NoRelation && x.needed[builtin] }

// giveFailures adds the tuples of crash and outage.
func (x *possibilities) giveFailures() {
	p := x.program
	observe := func(r RelID, failure ...Value) {
		for _, observer := range x.names {
			x.add(r, 0, append([]Value{String(observer)}, failure...), false)
		}
	}
	for _, name := range x.names {
		node := String(name)
		for from := 1; from <= x.spec.EOT && x.mayFail(node) && !x.exhausted(); from++ {
			if x.needs(p.Crash) {
				observe(p.Crash, node, Int(int64(from)))
			}
			for until := from + 1; x.needs(p.Outage) && x.mayBeDown(node, until-1); until++ {
				observe(p.Outage, node, Int(int64(from)), Int(int64(until)))
			}
		}
	}
}

// derive fires the deductive rules of a stratum once, and reports whether that changed a table.
func (x *possibilities) derive(s Stratum) (changed bool) {
	for _, id := range s.Relations {
		if x.program.Relations[id].Choice != nil {
			options, _ := x.alternatives(id, x.now, maxChoices)
			for _, args := range options {
				changed = x.add(id, x.now, args, false) || changed
			}
		}
		waitsAlone := x.uncontested(id)
		for _, r := range x.plans[id] {
			if r.rule.Timing == Deductive {
				x.join(r, func(from Value, head []Value, sure bool) {
					if !waitsAlone(head[0]) {
						changed = x.conclude(r, x.now, head, sure && !x.mayBeDown(from, x.now)) || changed
					}
				})
			}
			changed = x.aggregate(r) || changed
		}
	}
	return changed
}

// advance fires the @next and @async rules.
func (x *possibilities) advance() {
	now := x.now
	for _, r := range slices.Concat(x.plans...) {
		if r.rule.Timing == Deductive {
			continue
		}
		x.join(r, func(from Value, head []Value, sure bool) {
			sure = sure && !x.mayBeDown(from, now)
			if r.rule.Timing == Inductive {
				x.conclude(r, now+1, head, sure)
			} else {
				x.send(r, from, head, sure)
			}
		})
	}
	for _, r := range x.program.Stable {
		for _, args := range x.at(r, now).rows {
			if x.mayBeDown(args[0], now) {
				x.add(r, now+1, args, false)
			}
		}
	}
}

func (x *possibilities) send(r *plan, from Value, head []Value, sure bool) {
	p, spec, to := x.program, x.spec, head[0]
	if !x.nodes[from] || !x.nodes[to] {
		return
	}
	// On a FIFO link, a delay before EFF also holds up later messages.
	disturbed := from != to && x.now < spec.EFF+spec.Delay && spec.EFF > 1 && spec.Lossy.Has(from.Text(), to.Text())
	punctual := !disturbed || (spec.NoLoss && spec.Delay == 0 && !spec.Async)
	x.conclude(r, x.now+1, head, sure && punctual && (from == to || !x.mayFail(from)))
	if !disturbed {
		return
	}
	x.arriveLate(r, head)
	if spec.Async && x.now < spec.EFF && p.PartOf(r.rule.Head.Relation) == nil && x.messages.faults <= maxMessageFaults {
		x.work += storeCost
		lose, arrive := p.messageHelper(r.rule, LoseHelper), p.messageHelper(r.rule, ArriveHelper)
		x.messages.add(lose, arrive, append([]Value{from}, head...), x.now)
	}
}

// arriveLate records the delayed arrivals of a message. It skips the rounds that an earlier sending
// covers, because a message that is repeated until EFF would otherwise take quadratic time.
func (x *possibilities) arriveLate(r *plan, head []Value) {
	first, last := x.now+2, lastArrival(x.spec, x.now)
	if last < first {
		return
	}
	x.work += last - first + 1
	if !r.aggregates {
		key := sending{r, string(x.values.key(nil, head))}
		first = max(first, x.covered[key]+1)
		x.covered[key] = last
	}
	for time := first; time <= last; time++ {
		x.conclude(r, time, head, false)
	}
}

// conclude records the head of a firing, or its contribution to an aggregate.
func (x *possibilities) conclude(r *plan, time int, head []Value, sure bool) (changed bool) {
	if !r.aggregates {
		return x.add(r.rule.Head.Relation, time, head, sure)
	}
	key := pendingKey{r.rule.ID, time}
	if x.groups[key] == nil {
		x.groups[key] = &groups{index: map[string]int{}}
	}
	x.work += storeCost
	x.groups[key].add(r.rule, x.values, head, sure)
	return false
}

// aggregate adds the results of a rule's aggregates in this round.
func (x *possibilities) aggregate(r *plan) (changed bool) {
	key := pendingKey{r.rule.ID, x.now}
	if x.groups[key] == nil {
		return false
	}
	for _, members := range x.groups[key].list {
		x.results(r.rule, members, func(head []Value, sure bool) {
			changed = x.add(r.rule.Head.Relation, x.now, head, sure) || changed
		})
	}
	delete(x.groups, key)
	return changed
}
