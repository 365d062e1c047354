package circuit

import "molly/failure"

// Network expresses message delivery and node status as functions of the faults that a
// specification allows. It agrees with the methods of failure.Scenario on every admissible
// scenario.
//
// Delays use an order encoding: a lateness variable means "at least d rounds late", an omission
// means "infinitely late", and a duplicate's variable means "at least d rounds after the original".
// A message's variables thus form an implication chain, and a lost message has no duplicate. A SAT
// query must assert these constraints ([Network.Demands]).
type Network struct {
	circuit   *Circuit
	spec      failure.Spec
	crashedBy map[string][]Lit   // caches, by node and time, "crashed at or before that time"
	down      map[downAt]Lit     // caches Down
	held      map[heldUp]Lit     // caches holdsUp
	lossy     map[[2]string]bool // caches whether each link is in spec.Lossy
}

type downAt struct {
	node string
	time int
}

type heldUp struct {
	from, to     string
	time, rounds int
}

// NewNetwork returns a network that builds its functions in c.
func NewNetwork(c *Circuit, spec failure.Spec) *Network {
	return &Network{
		circuit: c, spec: spec, crashedBy: map[string][]Lit{},
		down: map[downAt]Lit{}, held: map[heldUp]Lit{}, lossy: map[[2]string]bool{},
	}
}

// mayFail reports whether the failure model allows a message to be lost, delayed or duplicated.
func (n *Network) mayFail(from, to string, time int) bool {
	if from == to || time < 1 || time >= n.spec.EFF {
		return false
	}
	link := [2]string{from, to}
	lossy, known := n.lossy[link]
	if !known {
		lossy = n.spec.Lossy.Has(from, to)
		n.lossy[link] = lossy
	}
	return lossy
}

// Lost returns the condition that a message sent at a time is lost. from and to must be nodes.
func (n *Network) Lost(from, to string, time int) Lit {
	if from == to {
		return False
	}
	by, begun := n.crashedBy[from]
	if !begun {
		by = []Lit{False}
	}
	for t := len(by); t <= time; t++ {
		by = append(by, n.circuit.Or(by[t-1], n.Crash(from, t)))
	}
	n.crashedBy[from] = by
	return n.circuit.Or(n.omitted(from, to, time), by[time])
}

// Crashed returns, for each node that has sent a message, the function "it crashed before or at the
// time of its latest message".
func (n *Network) Crashed(nodes []string) (lits []Lit) {
	for _, node := range nodes {
		if by := n.crashedBy[node]; by != nil {
			lits = append(lits, by[len(by)-1])
		}
	}
	return lits
}

// omitted returns the condition that an omission drops a message.
func (n *Network) omitted(from, to string, time int) Lit {
	if n.spec.NoLoss || !n.mayFail(from, to, time) {
		return False
	}
	return n.circuit.Var(failure.Omit(from, to, time))
}

// late returns the condition that a message is itself delayed by at least rounds, or omitted.
func (n *Network) late(from, to string, time, rounds int) Lit {
	switch {
	case rounds <= 0:
		return True
	case rounds > n.spec.Delay:
		return n.omitted(from, to, time)
	case !n.mayFail(from, to, time):
		return False
	}
	return n.circuit.Var(failure.LateBy(from, to, time, rounds))
}

// heldUp returns the condition that a message, unless lost, arrives at least rounds late: through
// its own delay or, on FIFO links, that of an earlier message that is not lost.
func (n *Network) heldUp(from, to string, time, rounds int) Lit {
	switch {
	case rounds <= 0:
		return True
	case rounds > n.spec.Delay:
		return False
	case !n.spec.FIFO:
		return n.late(from, to, time, rounds)
	}
	return n.circuit.Or(n.late(from, to, time, rounds), n.holdsUp(from, to, time-1, rounds+1))
}

// holdsUp returns the condition that some message sent on a link at or before time is not lost and
// arrives at time+1+rounds or later. A node that is down sends nothing.
func (n *Network) holdsUp(from, to string, time, rounds int) Lit {
	if time < 1 || rounds > n.spec.Delay {
		return False
	}
	key := heldUp{from, to, time, rounds}
	l, known := n.held[key]
	if !known {
		own := n.circuit.And(n.late(from, to, time, rounds), n.Lost(from, to, time).Not(), n.Down(from, time).Not())
		l = n.circuit.Or(own, n.holdsUp(from, to, time-1, rounds+1))
		n.held[key] = l
	}
	return l
}

// LastArrival returns the latest arrival time of a message sent at a time.
func (n *Network) LastArrival(time int) int { return time + 1 + n.spec.Delay + n.spec.CopyDelay() }

// Arrives returns the condition that a message, or its duplicate, is received at time at. A node
// that is down receives nothing. from and to must be nodes.
func (n *Network) Arrives(from, to string, sent, at int) Lit {
	if from == to {
		if at != sent+1 {
			return False
		}
		return n.Down(to, at).Not()
	}
	rounds := at - sent - 1
	if rounds < 0 || rounds > n.spec.Delay+n.spec.CopyDelay() {
		return False
	}
	if n.spec.CopyDelay() == 0 {
		return n.circuit.And(n.first(from, to, sent, rounds), n.Down(to, at).Not())
	}
	ways := []Lit{n.first(from, to, sent, rounds)}
	for d := 1; d <= min(rounds, n.spec.CopyDelay()); d++ {
		ways = append(ways, n.circuit.And(n.first(from, to, sent, rounds-d), n.copied(from, to, sent, d)))
	}
	return n.circuit.And(n.circuit.Or(ways...), n.Down(to, at).Not())
}

// first returns the condition that the original message arrives exactly rounds late.
func (n *Network) first(from, to string, time, rounds int) Lit {
	return n.circuit.And(
		n.Lost(from, to, time).Not(),
		n.heldUp(from, to, time, rounds),
		n.heldUp(from, to, time, rounds+1).Not(),
	)
}

// copied returns the condition that a duplicate arrives exactly rounds after the original.
func (n *Network) copied(from, to string, time, rounds int) Lit {
	if !n.mayFail(from, to, time) {
		return False
	}
	l := n.circuit.Var(failure.TwiceBy(from, to, time, rounds))
	if rounds == n.spec.CopyDelay() {
		return l
	}
	return n.circuit.And(l, n.circuit.Var(failure.TwiceBy(from, to, time, rounds+1)).Not())
}

// Crash returns the condition that a node crashes at exactly this time.
func (n *Network) Crash(node string, time int) Lit {
	if n.spec.Crashes == 0 || time < 1 || time > n.spec.LastCrash() || !n.spec.Crashable.Has(node) {
		return False
	}
	return n.circuit.Var(failure.CrashAt(node, time))
}

// Outage returns the condition that a node goes down at from and restarts at until.
func (n *Network) Outage(node string, from, until int) Lit {
	switch {
	case n.spec.Restarts == 0, from < 1, until <= from, until > n.spec.EFF, from > n.spec.LastCrash(), !n.spec.Crashable.Has(node):
		return False
	}
	return n.circuit.Var(failure.OutageOf(node, from, until))
}

// Down returns the condition that a node is down at a time.
func (n *Network) Down(node string, time int) Lit {
	if n.spec.Restarts == 0 || time >= n.spec.EFF {
		return False
	}
	key := downAt{node, time}
	l, known := n.down[key]
	if !known {
		var ways []Lit
		for from := 1; from <= time; from++ {
			for until := time + 1; until <= n.spec.EFF; until++ {
				ways = append(ways, n.Outage(node, from, until))
			}
		}
		l = n.circuit.Or(ways...)
		n.down[key] = l
	}
	return l
}

// Boots returns the condition that a node starts at a time: at time 1 unless it is down, or at the
// end of an outage.
func (n *Network) Boots(node string, time int) Lit {
	if time == 1 {
		return n.Down(node, 1).Not()
	}
	if n.spec.Restarts == 0 || time > n.spec.EFF {
		return False
	}
	var ways []Lit
	for from := 1; from < time; from++ {
		ways = append(ways, n.Outage(node, from, time))
	}
	return n.circuit.Or(ways...)
}

// Chosen returns the condition that an optional input occurs at a time.
func (n *Network) Chosen(tuple string, number, time int) Lit {
	return n.circuit.Var(failure.Choose(tuple, number, time))
}

// Occurs returns the condition that an input or a declared fault occurs.
func (n *Network) Occurs(f failure.Fault) Lit {
	if f.Kind.IsFault() && !n.spec.InBounds(f) {
		return False
	}
	return n.circuit.Var(f)
}
