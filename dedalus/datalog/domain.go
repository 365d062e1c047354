package datalog

import (
	"context"
	"slices"

	"molly/failure"
)

// maxDomainWork bounds the number of values that the analysis of one program visits.
const maxDomainWork = 100_000_000

// briefPasses bounds the passes over the rules in one round of a brief analysis. A longer recursion
// usually counts up to maxDomain, because its end depends on negation or on whole tuples.
const briefPasses = 32

// domains over-approximates, round by round, the tuples that the options of choose and may rules
// depend on. It ignores negation and the correlation between columns other than the location.
type domains struct {
	*effort
	program  *Program
	nodes    domain
	names    []string          // of the nodes
	spec     failure.Spec      // if EOT is 0, round 1 stands for all rounds
	needed   []bool            // by relation
	tables   map[[2]int]table  // by relation and round
	counts   map[[2]int]domain // by rule and column: the values counted so far
	messages *messages         // nil unless the network is asynchronous
	brief    bool              // another analysis follows if this one fails
}

func newDomains(ctx context.Context, p *Program, nodes []string, spec failure.Spec, messageFaults int) *domains {
	d := &domains{effort: &effort{ctx: ctx}, program: p, names: nodes, spec: spec, tables: map[[2]int]table{}, counts: map[[2]int]domain{}}
	for _, n := range nodes {
		d.nodes = d.nodes.union(domainOf(String(n)))
	}
	var options []RelID
	for _, r := range p.Relations {
		if r.Choice != nil {
			id, _ := p.Lookup(r.Choice.Options)
			options = append(options, id)
		}
	}
	if spec.Async {
		d.messages = &messages{domains: d, limit: messageFaults, index: map[string]int{}}
		for _, r := range p.Rules {
			if r.Timing == Asynchronous {
				options = append(options, r.Head.Relation)
			}
		}
	}
	d.needed = p.Cone(options, func(_ *Rule, l *Literal) bool { return l.Kind == Positive })
	for _, f := range p.Facts {
		d.state(f.Relation, f.Args, f.Time)
	}
	for _, in := range p.Inputs {
		for _, t := range in.Times {
			d.state(in.Relation, in.Args, t)
		}
	}
	return d
}

func (d *domains) exhausted() bool { return d.exceeds(maxDomainWork) }

func (d *domains) unbounded() bool { return d.spec.EOT == 0 }

func (d *domains) at(r RelID, time int) table {
	if d.unbounded() {
		time = 1
	}
	key := [2]int{int(r), time}
	if d.tables[key] == nil {
		d.tables[key] = table{}
	}
	return d.tables[key]
}

func (d *domains) state(r RelID, args []Value, time int) {
	if !d.needed[r] {
		return
	}
	b := make(box, len(args))
	for i, v := range args {
		b[i] = domainOf(v)
	}
	d.at(r, time).add(b)
}

// round completes the tables of a round. Rounds must be completed in order.
func (d *domains) round(now int) {
	if d.spend(len(d.program.Rules)) || (d.messages != nil && d.messages.err != nil) {
		return // the analysis has failed
	}
	p := d.program
	d.given(now)
	d.settle(now)
	for i := range p.Rules {
		switch r := &p.Rules[i]; {
		case !d.needed[r.Head.Relation] || now >= d.spec.EOT:
		case r.Timing == Inductive:
			d.fire(r, now, now+1, now+1)
		case r.Timing == Asynchronous:
			if d.spec.Async {
				d.messages.send(r, now)
			}
			d.fire(r, now, now+1, lastArrival(d.spec, now))
		}
	}
}

// lastArrival bounds the time at which a message arrives within a run.
func lastArrival(spec failure.Spec, sent int) int {
	last := sent + 1 + spec.Delay + spec.CopyDelay()
	if spec.Async {
		last = max(last, spec.LastAsyncArrival())
	}
	return min(spec.EOT, last)
}

// settle fires the rules of a round to a fixpoint. A rule fires again only if a premise has grown.
func (d *domains) settle(now int) {
	p := d.program
	fired := make([]int, len(p.Rules))     // by rule: the step at which it last fired
	grown := make([]int, len(p.Relations)) // by relation: the step at which it last grew
	step := 0
	for pass, grew := 0, true; grew && !d.exhausted(); pass++ {
		if d.brief && pass == briefPasses {
			d.giveUp(maxDomainWork)
			return
		}
		grew = false
		for i := range p.Rules {
			r := &p.Rules[i]
			if !d.needed[r.Head.Relation] || (r.Timing != Deductive && !d.unbounded()) {
				continue
			}
			changed := func(l Literal) bool { return l.Kind == Positive && grown[l.Atom.Relation] >= fired[i] }
			if fired[i] > 0 && !slices.ContainsFunc(r.Body, changed) {
				continue
			}
			step++
			fired[i] = step
			if d.fire(r, now, now, now) {
				grown[r.Head.Relation] = step
				grew = true
			}
		}
	}
}

// given adds the tuples of a round that no rule derives.
func (d *domains) given(now int) {
	p := d.program
	for _, f := range p.Lasting {
		if f.Time <= now || d.unbounded() {
			d.state(f.Relation, f.Args, now)
		}
	}
	time, times := domainOf(Int(int64(now))), interval(1, int64(d.spec.EOT))
	if d.unbounded() {
		time, times = anyValue, anyValue
	}
	builtin := func(r RelID, b ...domain) {
		if r != NoRelation {
			d.at(r, now).add(b)
		}
	}
	builtin(p.Member, d.nodes, d.nodes)
	builtin(p.Now, d.nodes, time)
	builtin(p.Crash, d.nodes, d.nodes, times)
	builtin(p.Outage, d.nodes, d.nodes, times, times)
	if now == 1 || d.spec.Restarts > 0 {
		builtin(p.Boot, d.nodes)
		for _, r := range p.Stable { // held over during an outage
			for _, b := range d.at(r, now-1) {
				d.at(r, now).add(b)
			}
		}
	}
}

// fire adds the results of a rule to the rounds from first to last, and reports whether any is new.
func (d *domains) fire(r *Rule, now, first, last int) (grew bool) {
	all := slices.Repeat(box{anyValue}, len(r.Vars))
	if !d.narrow(r, all, now) {
		return false
	}
	cases := []box{all}
	if l := r.Location; l != nil && l.Kind == Variable && !all[l.Var].all {
		cases = nil
		for _, location := range all[l.Var].values {
			vars := slices.Clone(all)
			vars[l.Var] = domainOf(location)
			if d.narrow(r, vars, now) {
				cases = append(cases, vars)
			}
		}
	}
	for _, vars := range cases {
		head := make(box, len(r.Head.Args))
		for i, a := range r.Head.Args {
			switch a.Aggregate {
			case Count:
				head[i] = interval(1, int64(d.counted(r, i, all.term(a.Term))))
			case Sum:
				head[i] = anyValue
			default:
				head[i] = vars.term(a.Term)
			}
		}
		for t := first; t <= last; t++ {
			d.work++
			grew = d.at(r.Head.Relation, t).add(head) || grew
		}
	}
	return grew
}

// counted bounds the result of count. It includes the values of earlier rounds, because messages
// of different rounds can arrive together.
func (d *domains) counted(r *Rule, column int, values domain) int {
	key := [2]int{r.ID, column}
	d.counts[key] = d.counts[key].union(values)
	return d.counts[key].size()
}

// narrow removes values that cannot satisfy the premises from the domains of a rule's variables.
// It reports whether the rule can fire.
func (d *domains) narrow(r *Rule, vars box, now int) bool {
	possible, again := true, true
	restrict := func(t Term, op CompareOp, to domain) {
		before := vars.term(t)
		after := before.where(op, to)
		d.work += 1 + len(before.values)
		possible = possible && !after.empty()
		if t.Kind == Variable && after.size() < before.size() {
			vars[t.Var], again = after, true
		}
	}
	for again && possible && !d.exhausted() {
		again = false
		for _, l := range r.Body {
			switch l.Kind {
			case Comparison:
				restrict(l.Left, l.Op, vars.term(l.Right))
				restrict(l.Right, converse[l.Op], vars.term(l.Left))
			case Positive:
				if d.program.Relations[l.Atom.Relation].Choice != nil {
					continue // the input of a may rule, which can hold whenever the other premises do
				}
				for i, column := range d.matching(l.Atom, vars, now) {
					restrict(l.Atom.Args[i], Equal, column)
				}
			}
		}
	}
	return possible
}

var converse = [...]CompareOp{
	Equal: Equal, NotEqual: NotEqual,
	Less: Greater, LessEqual: GreaterEqual, Greater: Less, GreaterEqual: LessEqual,
}

// matching returns a box that contains the tuples that an atom can match.
func (d *domains) matching(a Atom, vars box, now int) box {
	found := make(box, len(a.Args))
	if a.At > now && !d.unbounded() {
		return found
	}
	if a.At > 0 {
		now = a.At
	}
	locations := vars.term(a.Args[0])
	for location, b := range d.at(a.Relation, now) {
		d.work++
		if b[0].all || locations.has(location) {
			for i := range found {
				found[i] = found[i].union(b[i])
				d.work += len(b[i].values)
			}
		}
	}
	return found
}

// term returns the values of a term, given the domains of the variables.
func (vars box) term(t Term) domain {
	switch t.Kind {
	case Variable:
		return vars[t.Var]
	case Constant:
		return domainOf(t.Value)
	case Expression:
		return vars.term(*t.Left).apply(t.Op, vars.term(*t.Right))
	}
	return anyValue
}
