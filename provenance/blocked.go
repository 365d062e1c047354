package provenance

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// blocked adds a firing that occurs in some admissible scenario but not in this run.
func (b *builder) blocked(parent NodeID, firing eval.FiringID, head []datalog.Value) {
	f := b.space.Firing(firing)
	rule := b.program.Rule(f.Rule)
	vars := bindingOf(&b.space.Lineage, f)
	node := ofRule(Blocked, f.Rule, f.Time, vars)
	node.Possible = true
	id := b.child(parent, node)
	premise := 0
	for i := range rule.Body {
		l := &rule.Body[i]
		switch l.Kind {
		case datalog.Positive:
			if p := f.Premises[premise]; !b.value.Holds(b.space.Lit(p)) {
				b.link(id, b.missing(b.space.Relation(p), b.space.Time(p), b.space.Args(p), false))
			}
			premise++
		case datalog.Negative:
			b.addBlockers(id, &l.Atom, f.Time, vars)
		}
	}
	if len(b.graph.Nodes[id].Children) == 0 {
		b.addOutage(id, rule, vars, head[0], f.Time, f.Then)
	}
	if rule.Timing == datalog.Asynchronous {
		b.delivery(id, rule, vars, b.space.Sender(firing), head[0], f.Then)
	}
}

// addBlockers links the facts of the run that make a negated atom fail.
func (b *builder) addBlockers(id NodeID, a *datalog.Atom, now int, vars []datalog.Value) {
	if a.At > now {
		return
	}
	for _, f := range b.find(atomAt(a, vars, now)) {
		b.link(id, b.holds(f))
	}
}

func (b *builder) isNode(v datalog.Value) bool {
	return v.Type() == datalog.Text && b.nodes[v.Text()]
}

// actualAggregate finds the tuple that an aggregate rule derives in the run for the group of args.
func (b *builder) actualAggregate(rule *datalog.Rule, time int, args []datalog.Value) (eval.FactID, bool) {
	group := groupOf(rule, args)
	for _, f := range b.matching(b.run.Lineage, rule.Head.Relation, headTime(rule, time), group) {
		for r := range b.run.RowsOf(f) {
			if r.Rule == rule.ID && r.Time == time {
				return f, true
			}
		}
	}
	return 0, false
}

// groupOf returns args with wildcards in the rule's aggregate columns.
func groupOf(rule *datalog.Rule, args []datalog.Value) []datalog.Value {
	group := slices.Clone(args)
	for i, t := range rule.Head.Args {
		if t.Aggregate != datalog.NoAggregate {
			group[i] = datalog.Value{}
		}
	}
	return group
}

// headTime returns the time at which a rule's head holds.
func headTime(rule *datalog.Rule, time int) int {
	if rule.Timing == datalog.Deductive {
		return time
	}
	return time + 1
}

// payload is [builder.message] without the envelope of a queue.
func (b *builder) payload(rule *datalog.Rule, vars []datalog.Value) []datalog.Value {
	return b.program.Payload(rule.Head.Relation, b.message(rule, vars))
}

// message returns the tuple that a rule sends. An aggregate column holds this message's
// contribution.
func (b *builder) message(rule *datalog.Rule, vars []datalog.Value) []datalog.Value {
	args := make([]datalog.Value, len(rule.Head.Args))
	for i, t := range rule.Head.Args {
		if v, ok := eval.Compute(t.Term, vars); ok {
			args[i] = v
		}
	}
	return args
}
