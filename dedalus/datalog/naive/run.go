package naive

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Limits that stop a diverging program: tuples read, instances held, and iterations per stratum.
const (
	maxWork      = 20_000_000
	maxInstances = 100_000
	maxRounds    = 500
)

// Run runs a program on the given nodes under a scenario. It uses only spec.EOT, spec.EFF and
// spec.FIFO, and does not check admissibility. It fails only if the run exceeds a size limit.
func Run(p *datalog.Program, nodes []string, spec failure.Spec, s failure.Scenario) (*Result, error) {
	return RunWithin(Work{MaxLooked: maxWork, MaxHolding: maxInstances}, p, nodes, spec, s)
}

// RunWithin is Run with custom limits.
func RunWithin(w Work, p *datalog.Program, nodes []string, spec failure.Spec, s failure.Scenario) (*Result, error) {
	if spec.Async && !p.Pooled() {
		return nil, errors.New("the network is asynchronous: call datalog.Program.WithPool first")
	}
	r := &run{
		program:   p,
		network:   &network{nodes: nodes, fifo: spec.FIFO, scenario: s},
		eot:       spec.EOT,
		feeds:     feeds(p),
		tuples:    map[Where][]Tuple{},
		holds:     map[string]bool{},
		written:   map[string]bool{},
		pending:   map[int][]conclusion{},
		received:  map[int]map[int]*groups{},
		firings:   map[string]Firing{},
		messages:  map[string]Message{},
		overflows: map[Overflow]bool{},
		work:      w,
	}
	r.addTimeless()
	strata := deductiveRules(p)
	for now := 1; now <= r.eot; now++ {
		r.addBaseFacts(now)
		r.addPending(now)
		r.holdOver(now)
		// In stratum order, a relation is complete before a rule negates or aggregates it.
		for _, rules := range strata {
			if err := r.settle(rules, now); err != nil {
				return nil, err
			}
		}
		// These rules derive tuples only for later rounds, so one pass in any order suffices.
		if now < r.eot {
			for i := range p.Rules {
				if p.Rules[i].Timing != datalog.Deductive {
					r.fire(&p.Rules[i], now)
				}
			}
		}
		// A rule that reached a limit has skipped instances, so the run must not be returned.
		if r.tooLarge() {
			return nil, r.errTooLarge(now)
		}
	}
	result := r.result()
	starving := p.Starving()
	result.unfair = slices.ContainsFunc(result.Tuples, func(t Tuple) bool { return t.Relation == starving && t.Time >= spec.EFF })
	return result, nil
}

// Where is a relation at a time.
type Where struct {
	Relation datalog.RelID
	Time     int
}

// run is a run in progress.
type run struct {
	program *datalog.Program
	network *network
	eot     int
	feeds   []bool // by relation: inductive or asynchronous rules depend on it

	// Invariant: tuples and holds hold the same tuples, the latter by Tuple.Key.
	tuples map[Where][]Tuple
	holds  map[string]bool
	// written marks, by Tuple.Key, the tuples on stable storage: derived by @next, or held over.
	written map[string]bool
	// Results for later times: tuples, and aggregate inputs by time and rule.
	pending  map[int][]conclusion
	received map[int]map[int]*groups

	firings   map[string]Firing  // by Firing.Key
	messages  map[string]Message // by Message.key
	overflows map[Overflow]bool
	work      Work
}

// conclusion is a tuple derived for a later time.
type conclusion struct {
	Tuple
	kept bool // derived by @next, so it is written to stable storage if its relation is stable
}

// tooLarge reports whether the run has exceeded a limit and is incomplete.
func (r *run) tooLarge() bool {
	return r.work.TooLarge() || len(r.firings) > r.work.MaxHolding
}

func (r *run) errTooLarge(now int) error {
	return fmt.Errorf("the run is too large for the reference evaluator: %d tuples at time %d", len(r.holds), now)
}

// add makes a tuple hold and reports whether that is new.
func (r *run) add(t Tuple) bool {
	k := t.Key()
	if r.holds[k] {
		return false
	}
	r.holds[k] = true
	at := Where{t.Relation, t.Time}
	r.tuples[at] = append(r.tuples[at], t)
	return true
}

// seen returns the relation and time that an atom reads. Time is -1 before the atom's absolute
// time.
func seen(p *datalog.Program, a datalog.Atom, now int) Where {
	switch {
	case a.At > now:
		return Where{a.Relation, -1}
	case timeless(p, a.Relation):
		return Where{a.Relation, 0}
	case a.At > 0:
		return Where{a.Relation, a.At}
	default:
		return Where{a.Relation, now}
	}
}

// timeless reports whether a relation is crash or outage, whose tuples hold at every time.
func timeless(p *datalog.Program, rel datalog.RelID) bool {
	return rel != datalog.NoRelation && (rel == p.Crash || rel == p.Outage)
}

// instancesOf returns a rule's instances at a time that hold, and those that overflow.
func (r *run) instancesOf(rule *datalog.Rule, now int) (holding, overflowing []Instance) {
	read := func(a datalog.Atom) []Tuple { return r.tuples[seen(r.program, a, now)] }
	present := func(a datalog.Atom, p Pattern) bool {
		for _, t := range read(a) {
			r.work.Looked++
			if p.Matches(t) {
				return true
			}
		}
		return false
	}
	all := Instances(rule, read, &r.work)
	holding = all[:0] // filtered in place
	for _, i := range all {
		if r.work.TooLarge() { // evaluating an instance also reads tuples
			break
		}
		switch i.Judge(present) {
		case Holds:
			holding = append(holding, i)
		case Overflowed:
			overflowing = append(overflowing, i)
		}
	}
	return holding, overflowing
}

// deductiveRules returns the deductive rules of each stratum.
func deductiveRules(p *datalog.Program) [][]*datalog.Rule {
	strata := make([][]*datalog.Rule, len(p.Strata))
	for i := range p.Rules {
		rule := &p.Rules[i]
		for j, s := range p.Strata {
			if rule.Timing == datalog.Deductive && slices.Contains(s.Relations, rule.Head.Relation) {
				strata[j] = append(strata[j], rule)
			}
		}
	}
	return strata
}

// settle runs the deductive rules of a stratum until none of them has a new tuple to read.
func (r *run) settle(rules []*datalog.Rule, now int) error {
	changed := true
	for round := 0; changed; round++ {
		if round == maxRounds {
			return r.errTooLarge(now)
		}
		changed = false
		for _, rule := range rules {
			if r.fire(rule, now) && isRead(rule.Head.Relation, rules) {
				changed = true
			}
			if r.tooLarge() {
				return r.errTooLarge(now)
			}
		}
	}
	return nil
}

// isRead reports whether one of the rules reads a relation.
func isRead(rel datalog.RelID, rules []*datalog.Rule) bool {
	for _, rule := range rules {
		for _, l := range rule.Body {
			if l.Kind != datalog.Comparison && l.Atom.Relation == rel {
				return true
			}
		}
	}
	return false
}

// fire derives a rule's heads and reports whether one is new in the current round.
func (r *run) fire(rule *datalog.Rule, now int) (changed bool) {
	instances, overflowing := r.instancesOf(rule, now)
	for _, i := range overflowing {
		if r.fires(i, now) {
			r.overflows[Overflow{rule.ID, now}] = true
		}
	}
	var groups groups
	for _, i := range instances {
		if !r.fires(i, now) {
			continue
		}
		args := i.Head()
		for _, then := range r.concludesAt(i, args, now) {
			f := Firing{Rule: rule.ID, Time: now, Then: then, Premises: i.Premises}
			key := f.Key()
			switch head := (Tuple{rule.Head.Relation, then, args}); {
			case !rule.Aggregates():
				f.Head = &head
				changed = r.conclude(rule, head, now) || changed
			case rule.Timing == datalog.Asynchronous:
				// The receiver aggregates the messages that arrive together; see addPending.
				r.groups(then, rule).add(rule, key, args)
			default:
				groups.add(rule, key, args)
			}
			r.firings[key] = f
		}
	}
	rows, overflows := groups.rows(rule)
	if overflows {
		r.overflows[Overflow{rule.ID, now}] = true
	}
	then := now
	if rule.Timing == datalog.Inductive {
		then++
	}
	for _, args := range rows {
		changed = r.conclude(rule, Tuple{rule.Head.Relation, then, args}, now) || changed
	}
	return changed
}

// conclude adds a tuple, now or for a later time, and reports whether it is new now.
func (r *run) conclude(rule *datalog.Rule, t Tuple, now int) bool {
	if t.Time > now {
		r.pending[t.Time] = append(r.pending[t.Time], conclusion{t, rule.Timing == datalog.Inductive})
		return false
	}
	return r.add(t)
}

// addPending adds the tuples that earlier rounds derived for this time.
func (r *run) addPending(now int) {
	for _, c := range r.pending[now] {
		r.add(c.Tuple)
		if c.kept && slices.Contains(r.program.Stable, c.Relation) {
			r.written[c.Key()] = true
		}
	}
	for i := range r.program.Rules {
		rule := &r.program.Rules[i]
		if rule.Timing != datalog.Asynchronous || !rule.Aggregates() {
			continue
		}
		rows, overflows := r.groups(now, rule).rows(rule)
		if overflows {
			r.overflows[Overflow{rule.ID, now - 1}] = true
		}
		for _, args := range rows {
			r.add(Tuple{rule.Head.Relation, now, args})
		}
	}
}

// groups returns the inputs of an aggregate whose result holds at the given time.
func (r *run) groups(then int, rule *datalog.Rule) *groups {
	if r.received[then] == nil {
		r.received[then] = map[int]*groups{}
	}
	if r.received[then][rule.ID] == nil {
		r.received[then][rule.ID] = &groups{}
	}
	return r.received[then][rule.ID]
}

// result returns the run as sorted lists.
func (r *run) result() *Result {
	out := &Result{EOT: r.eot, program: r.program, holds: r.holds}
	out.Tuples = slices.Grow(out.Tuples, len(r.holds))
	for rel := range r.program.Relations {
		for time := 0; time <= r.eot; time++ {
			list := r.tuples[Where{datalog.RelID(rel), time}]
			slices.SortFunc(list, Tuple.compare)
			out.Tuples = append(out.Tuples, list...)
		}
	}
	out.Firings = slices.AppendSeq(slices.Grow(out.Firings, len(r.firings)), maps.Values(r.firings))
	slices.SortFunc(out.Firings, Firing.Compare)
	out.Messages = slices.SortedFunc(maps.Values(r.messages), Message.compare)
	out.Overflows = slices.SortedFunc(maps.Keys(r.overflows), Overflow.compare)
	return out
}
