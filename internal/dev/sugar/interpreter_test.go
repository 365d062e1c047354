package sugar

import (
	"cmp"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/failure"
)

var nodes = []string{"a", "b"}

type tuple []datalog.Value

func (t tuple) node() string { return t[0].Text() }

func (t tuple) compare(u tuple) int { return datalog.CompareTuples(t, u) }

func (t tuple) equal(u tuple) bool { return slices.Equal(t, u) }

// table is a sorted set of tuples.
type table []tuple

func union(tables ...table) table {
	all := slices.Concat(tables...)
	slices.SortFunc(all, tuple.compare)
	return slices.CompactFunc(all, tuple.equal)
}

func (s table) where(keep func(tuple) bool) table {
	var kept table
	for _, t := range s {
		if keep(t) {
			kept = append(kept, t)
		}
	}
	return kept
}

// slot is a relation at a time.
type slot struct {
	relation string
	time     int
}

// trace holds the relations of a run.
type trace map[slot]table

func (t trace) String() string {
	var lines []string
	var line []byte
	for at, tuples := range t {
		line = append(append(strconv.AppendInt(line[:0], int64(at.time), 10), ' '), at.relation...)
		for _, args := range tuples { // they are sorted
			line = append(line, " |"...)
			for _, v := range args {
				line = append(append(line, ' '), v.Text()...)
				if v.Type() == datalog.Integer {
					line = strconv.AppendInt(line, v.Number(), 10)
				}
			}
		}
		if len(tuples) > 0 {
			lines = append(lines, string(line))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// interpreter runs a program under fixed faults. It explores choices and inputs by backtracking.
type interpreter struct {
	*program
	spec      failure.Spec
	faults    failure.Scenario
	adversary *rand.Rand // if set, adds random message faults and makes the decisions
	decisions []decision
	next      int // the index of the next decision

	// The state of one run:
	time     int
	holds    trace
	stored   trace // from @next rules and persistence
	arriving trace // messages
	uses     map[occurrence]int
	syncedAt map[slot]int     // the last round whose stored tuples are durable
	decided  map[firing]table // the tuples of may and fault rules
	pool     []message        // every message that an asynchronous network has accepted
	delayed  []passage        // by a reliable asynchronous network
	parcels                   // the messages with parts
}

type decision struct{ taken, options int }

// occurrence is the unit that the limit of a may clause counts.
type occurrence struct {
	clause        *syntax.Tree
	sender, tuple string
}

// traces returns every behavior of a program under some faults. Each is valid until the next.
func (p *program) traces(faults failure.Scenario, spec failure.Spec) iter.Seq[trace] {
	return func(yield func(trace) bool) { p.explore(faults, spec, yield) }
}

func (p *program) interpreter(faults failure.Scenario, spec failure.Spec) *interpreter {
	return &interpreter{
		program: p, spec: spec, faults: faults,
		holds: trace{}, stored: trace{}, arriving: trace{}, uses: map[occurrence]int{}, syncedAt: map[slot]int{},
		decided: map[firing]table{},
	}
}

func (p *program) explore(faults failure.Scenario, spec failure.Spec, yield func(trace) bool) {
	in := p.interpreter(faults, spec)
	for ; ; in.next = 0 {
		in.run(spec.EOT)
		if !yield(in.holds) {
			return
		}
		for {
			last := len(in.decisions) - 1
			if last < 0 {
				return
			}
			in.decisions[last].taken++
			if in.decisions[last].taken < in.decisions[last].options {
				break
			}
			in.decisions = in.decisions[:last]
		}
	}
}

// decide returns a number below options. Later runs take the other numbers.
func (in *interpreter) decide(options int) int {
	if in.adversary != nil {
		return in.adversary.IntN(options)
	}
	in.next++
	if in.next > len(in.decisions) {
		in.decisions = append(in.decisions, decision{0, options})
	}
	return in.decisions[in.next-1].taken
}

// occurs decides whether a may clause yields a tuple now.
func (in *interpreter) occurs(n *syntax.Tree, sender string, t tuple) bool {
	key, most := occurrence{n, sender, fmt.Sprint(t)}, failure.Unlimited
	if limit := cmp.Or(n.Limit, n.LastLimit); limit != nil {
		most = number(*limit)
	} else if n.Body == nil {
		most = 1
	}
	if in.uses[key] == most || in.decide(2) == 0 {
		return false
	}
	in.uses[key]++
	return true
}

func (in *interpreter) isDown(node string, time int) bool {
	_, down := in.faults.OutageAt(node, time)
	return down
}

func (in *interpreter) isUp(t tuple) bool { return !in.isDown(t.node(), in.time) }

func (in *interpreter) run(eot int) {
	clear(in.holds)
	clear(in.stored)
	clear(in.arriving)
	clear(in.uses)
	clear(in.decided)
	clear(in.syncedAt)
	in.pool, in.parcels = nil, parcels{}
	in.delayed = nil
	for in.time = 1; ; in.time++ {
		in.read("boot") // it waits during a pause even if no rule reads it now
		for _, r := range in.relations {
			in.read(r.name)
		}
		if in.time == eot {
			return
		}
		for _, r := range in.relations {
			in.store(r)
			in.send(r)
		}
		in.sendParts()
	}
}

// read returns a relation in the current round, and computes it on first use.
func (in *interpreter) read(name string) table {
	r, at := in.byName[name], slot{name, in.time}
	if members, isRole := in.roles[name]; isRole {
		return members
	}
	if r == nil {
		return in.builtin(name)
	}
	if tuples, known := in.holds[at]; known {
		return tuples
	}
	direct, events, initial := in.stated(r)
	written := union(direct, in.handled(r, events), in.initially(name, initial))
	for _, rule := range r.rules {
		if timing(rule) == "" {
			derived := in.derive(r, rule, "")
			written = union(written, derived.where(func(t tuple) bool { return r.observer || in.isUp(t) }))
		}
	}
	tuples := r.write(in.stored[at], in.aboveDefault(r, written))
	for _, n := range nodes {
		if initial := in.defaultAt(r, n); initial != nil && !in.isDown(n, in.time) && !slices.ContainsFunc(tuples, func(u tuple) bool { return u.node() == n }) {
			tuples = union(tuples, table{initial})
		}
	}
	in.holds[at] = tuples
	return tuples
}

func (in *interpreter) builtin(name string) (tuples table) {
	for _, n := range nodes {
		switch node := datalog.String(n); name {
		case "now":
			tuples = append(tuples, tuple{node, datalog.Int(int64(in.time))})
		case "localtime":
			tuples = append(tuples, localTime(n, in.time+in.clockOffset(n)))
		case "paused":
			if in.isPaused(n) {
				tuples = append(tuples, tuple{node})
			}
		case "member":
			for _, m := range nodes {
				tuples = append(tuples, tuple{node, datalog.String(m)})
			}
		case "boot":
			if in.time == 1 || in.isDown(n, in.time-1) {
				tuples = append(tuples, tuple{node})
			}
		}
	}
	if name == "boot" {
		return in.initially(name, tuples)
	}
	return tuples.where(in.isUp)
}

// stated returns the facts and inputs of the current round. A pause holds back the events.
func (in *interpreter) stated(r *relation) (tuples, events, initial table) {
	for _, f := range r.facts {
		if !covers(f.Head.Time, in.time) {
			continue
		}
		var rest tuple
		for _, column := range f.Head.Args[1:] {
			rest = append(rest, in.constants([]*syntax.Expr{column.Expr})...)
		}
		for _, n := range nodes {
			t, location := append(tuple{datalog.String(n)}, rest...), f.Head.Args[0]
			here := location.Star != nil || location.Expr.Token.Value == t[0].String() || in.hasRole(n, location.Expr.Token.Value)
			present := in.isUp(t) || (r.ghost && location.Star == nil)
			if !here || !present {
				continue
			}
			if f.May == nil && !r.ghost && (in.time == 1 || !isEvent(f.Head.Time)) {
				initial = append(initial, t)
			} else if f.May == nil && !r.ghost {
				events = append(events, t)
			}
			if (f.May == nil && (r.ghost || !isEvent(f.Head.Time))) || (f.May != nil && in.isRunning(t) && in.occurs(f, "", t)) {
				tuples = append(tuples, t)
			}
		}
	}
	return tuples, events, initial
}

// aboveDefault drops the writes to a max column that are below its default.
func (in *interpreter) aboveDefault(r *relation, written table) table {
	if r.extreme == "" {
		return written
	}
	return written.where(func(t tuple) bool {
		initial := in.defaultAt(r, t.node())
		order := t.compare(initial)
		return initial == nil || order == 0 || order > 0 == (r.extreme == "max")
	})
}

// write returns the tuples of a relation after some writes.
func (r *relation) write(old, written table) table {
	// rivals reports whether a table has a tuple with t's key that satisfies a condition.
	rivals := func(others table, t tuple, wins func(order int) bool) bool {
		return r.key != nil && slices.ContainsFunc(others, func(u tuple) bool {
			return wins(u.compare(t)) && !slices.ContainsFunc(r.key, func(i int) bool { return u[i] != t[i] })
		})
	}
	if r.extreme == "" {
		return union(written, old.where(func(t tuple) bool { return !rivals(written, t, func(int) bool { return true }) }))
	}
	all := union(old, written)
	return all.where(func(t tuple) bool {
		return !rivals(all, t, func(order int) bool { return order != 0 && order > 0 == (r.extreme == "max") })
	})
}

// store computes the tuples of a relation that carry over to the next round.
func (in *interpreter) store(r *relation) {
	var written, deleted table
	for _, rule := range r.rules {
		if timing(rule) == "next" && rule.Delete != nil {
			deleted = union(deleted, in.derive(r, rule, ""))
		} else if timing(rule) == "next" {
			written = union(written, in.derive(r, rule, ""))
		}
	}
	kept := in.read(r.name).where(func(t tuple) bool {
		if !r.ghost && !in.isUp(t) {
			return r.stable && slices.ContainsFunc(in.stored[slot{r.name, in.time}], t.equal)
		}
		if !r.ghost && !in.isRunning(t) {
			return false
		}
		return r.persistent && !slices.ContainsFunc(deleted, t.equal)
	})
	frozen := in.stored[slot{r.name, in.time}].where(func(t tuple) bool { return !r.ghost && !in.isRunning(t) })
	in.stored[slot{r.name, in.time + 1}] = union(r.write(kept, in.aboveDefault(r, written)), frozen).where(func(t tuple) bool {
		return r.stable || r.ghost || !in.isDown(t.node(), in.time+1)
	})
	if r.syncedBy != "" {
		in.loseWrites(r)
	}
}

// send fires the @async rules of a relation.
func (in *interpreter) send(r *relation) {
	for _, from := range nodes {
		var sent table
		for _, rule := range r.rules {
			if timing(rule) == "async" {
				sent = union(sent, in.derive(r, rule, from))
			}
		}
		for i, m := range sent { // before a pause can hold it back
			sent[i] = in.signed(r, m, from)
		}
		for _, signed := range in.leaving(r.name, from, sent) {
			m := r.unsigned(signed)
			in.unpacked = append(in.unpacked, message{r.name, from, m})
			if r.part != nil && in.spec.Async {
				continue
			}
			time, arrives := in.arrival(message{r.name, from, m})
			if !arrives {
				continue
			}
			at := slot{r.name, time}
			in.arriving[at] = append(in.arriving[at], signed)
		}
	}
}
