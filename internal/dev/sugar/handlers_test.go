package sugar

import (
	"slices"
	"strconv"
	"testing"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/dev/tier"
)

// This file gives the interpreter roles, queues and rules with several heads.

func (p *program) readRole(n *syntax.NodeRole) {
	for _, node := range n.Nodes {
		member := tuple{datalog.String(must(strconv.Unquote(node.Name.Value)))}
		p.roles[n.Name.Value] = union(p.roles[n.Name.Value], table{member})
	}
}

func (p *program) hasRole(node, role string) bool {
	return slices.ContainsFunc(p.roles[role], func(t tuple) bool { return t.node() == node })
}

// defaultAt returns the default of a relation at a node, or nil.
func (in *interpreter) defaultAt(r *relation, node string) tuple {
	for _, d := range r.defaults {
		if d.At == nil || in.hasRole(node, d.At.Value) {
			return append(tuple{datalog.String(node)}, in.constants(d.Values())...)
		}
	}
	return nil
}

// roleLocation returns the location of a rule whose positive premises are all roles. The generator
// calls it N.
func roleLocation(b binding) datalog.Value {
	location, _ := lookup(b, "N")
	return location
}

func (p *program) readFurtherHeads(n *syntax.Tree) {
	for _, e := range n.More {
		rule := *n
		rule.Head, rule.Delete = e.Head, e.Delete
		r := p.relation(e.Head.Name.Value)
		r.rules, p.first[&rule] = append(r.rules, &rule), n
	}
}

// firing identifies the evaluation of a rule in a round.
type firing struct {
	rule   *syntax.Tree
	sender string
	time   int
}

// follows reports whether the first head of an optional rule lets a further head fire.
func (in *interpreter) follows(rule *syntax.Tree, b binding, at string) bool {
	first := in.first[rule]
	if first == nil {
		return true
	}
	if timing(first) != "async" {
		at = ""
	}
	chosen := in.derive(in.byName[first.Head.Name.Value], first, at)
	return slices.ContainsFunc(in.head(first.Head, b), func(t tuple) bool { return slices.ContainsFunc(chosen, t.equal) })
}

// gathers reports whether a rule's receiver takes the largest or smallest tuple.
func gathers(rule *syntax.Tree) bool {
	return timing(rule) == "async" && slices.ContainsFunc(rule.Head.Args, func(c *syntax.Column) bool {
		return c.Aggregate != nil && c.Aggregate.More != nil
	})
}

func (p *program) readQueue(names []*syntax.Name) {
	var queue []*relation
	for _, n := range names {
		queue = append(queue, p.relation(n.Name.Value))
	}
	for _, r := range queue {
		r.queue, r.observer = queue, false
	}
}

// knowsSenders reports whether equal messages of different senders are different messages.
func (r *relation) knowsSenders() bool {
	return r.queue != nil && !slices.ContainsFunc(r.rules, gathers)
}

// signed appends the sender to a message that needs it, and the time if a queue keeps each copy.
func (in *interpreter) signed(r *relation, t tuple, from string) tuple {
	if !r.knowsSenders() {
		return t
	}
	time := 0
	if in.spec.Reliable {
		time = in.time
	}
	return append(slices.Clip(t), datalog.String(from), datalog.Int(int64(time)))
}

func (r *relation) unsigned(t tuple) tuple {
	if r.knowsSenders() {
		return t[:len(t)-2]
	}
	return t
}

// eligible returns the indexes of the waiting messages that the order of FIFO links lets a node take.
func (in *interpreter) eligible(waiting []message) (indexes []int) {
	envelope := func(m message) tuple { return m.tuple[len(in.byName[m.relation].unsigned(m.tuple)):] }
	for i, m := range waiting {
		precedes := func(other message) bool {
			a, b := envelope(other), envelope(m)
			return len(a) > 0 && len(b) > 0 && a[0] == b[0] && a[1].Number() < b[1].Number()
		}
		if !in.spec.FIFO || !slices.ContainsFunc(waiting, precedes) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// arrivals returns the messages and events of a relation that reach running nodes now.
func (in *interpreter) arrivals(r *relation, events table) table {
	tuples := in.deliver(r.name, union(events, in.fromPool(r.name), in.partsFromPool(r)))
	if i := slices.IndexFunc(r.rules, gathers); i >= 0 {
		return in.aggregate(r.rules[i].Head, tuples)
	}
	return tuples
}

// handled returns the messages and events of a relation that nodes handle now.
func (in *interpreter) handled(r *relation, events table) table {
	if r.queue == nil {
		return in.arrivals(r, events)
	}
	at := slot{"handled " + r.name, in.time}
	if _, known := in.arriving[at]; !known {
		in.dequeue(r.queue)
	}
	return in.arriving[at]
}

// dequeue lets each running node take one message from a queue.
func (in *interpreter) dequeue(queue []*relation) {
	waiting := map[string][]message{}
	for _, r := range queue {
		in.arriving[slot{"handled " + r.name, in.time}] = nil
		for _, t := range union(in.arriving[slot{"waiting " + r.name, in.time}], in.arrivals(r, nil)).where(in.isUp) {
			waiting[t.node()] = append(waiting[t.node()], message{relation: r.name, tuple: t})
		}
	}
	for _, n := range nodes {
		taken := -1
		if len(waiting[n]) > 0 && !in.isPaused(n) {
			eligible := in.eligible(waiting[n])
			taken = eligible[in.decide(len(eligible))]
		}
		for i, m := range waiting[n] {
			at := slot{"waiting " + m.relation, in.time + 1}
			if i == taken {
				at = slot{"handled " + m.relation, in.time}
				m.tuple = in.byName[m.relation].unsigned(m.tuple)
			}
			in.arriving[at] = union(in.arriving[at], table{m.tuple})
		}
	}
}

// Random programs have short queues, because their inputs must be enumerable.
func TestLongQueue(t *testing.T) {
	tier.Slow(t, "enumerates many runs")
	k := newTask(t, nil, `// molly: nodes=a,b eot=4 eff=4 crashes=1 restarts=1 crashable=b crash-until=2 loss=no
		queue put, get, stop;
		start("a", 1)@1; start("a", 2)@1;
		put("b", X)@async, get("b")@async, stop("b", 0, 0)@async :- start(N, X);`)
	k.lower()
	orders := map[string]bool{}
	for run := range k.traces(nil, k.options.Spec) {
		orders[run.String()] = true
	}
	if len(orders) != 4*3*2 {
		t.Errorf("%d orders in three rounds of four messages", len(orders))
	}
	for _, faults := range k.faults() {
		k.sameBehaviors(faults, k.inputs())
	}
}
