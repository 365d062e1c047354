package certify

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// network describes the possible faults of messages and nodes. admissible.go and arrivals.go encode
// their effects.
type network struct {
	spec      failure.Spec
	nodes     []string
	lossy     map[link]bool // the links that can lose, delay and duplicate messages
	crashable map[string]bool

	// The literals that the encoder has defined.
	fault    map[failure.Fault]int // the fault or input occurs
	late     map[delay]int         // delayed by at least that many rounds, or lost
	crashed  map[at]int            // crashed at or before that time
	down     map[at]int
	restarts map[at]int // restarts at that time
	arrived  map[arrival]int
}

type link struct{ from, to string }

// at is a node at a time.
type at struct {
	node string
	time int
}

// delay is a delay, in rounds, of the messages sent on a link at a time.
type delay struct {
	link
	sent, rounds int
}

// arrival is an arrival time of the messages sent on a link at a time, or of their duplicates.
type arrival struct {
	link
	sent, time int
}

func newNetwork(q *Question) *network {
	n := &network{
		spec: q.Spec, nodes: q.Nodes, lossy: map[link]bool{}, crashable: map[string]bool{},
		fault: map[failure.Fault]int{}, late: map[delay]int{}, crashed: map[at]int{},
		down: map[at]int{}, restarts: map[at]int{}, arrived: map[arrival]int{},
	}
	for _, from := range q.Nodes {
		n.crashable[from] = q.Spec.Crashes > 0 && q.Spec.Crashable.Has(from)
		for _, to := range q.Nodes {
			n.lossy[link{from, to}] = from != to && q.Spec.Lossy.Has(from, to)
		}
	}
	return n
}

// links lists the lossy links, in node order.
func (n *network) links() (list []link) {
	for _, from := range n.nodes {
		for _, to := range n.nodes {
			if l := (link{from, to}); n.lossy[l] {
				list = append(list, l)
			}
		}
	}
	return list
}

// maxDelay returns the maximum delay of a message.
func (n *network) maxDelay(l link, sent int) int {
	last := n.spec.EFF - 1 // the last send time that a delay fault can have
	switch {
	case !n.lossy[l] || last < 1:
		return 0
	case sent <= last:
		return n.spec.Delay
	case n.spec.FIFO:
		// It can wait behind a message that was sent at last and has the longest delay.
		return max(0, last+n.spec.Delay-sent)
	}
	return 0
}

// maxDuplicateGap returns the maximum gap between a message and its duplicate, or 0 if it can have none.
func (n *network) maxDuplicateGap(l link, sent int) int {
	if !n.lossy[l] || !n.spec.Twice || sent >= n.spec.EFF {
		return 0
	}
	return max(n.spec.Delay, 1)
}

// arrivalVaries reports whether a message may be delayed or duplicated.
func (n *network) arrivalVaries(l link, sent int) bool {
	return n.maxDelay(l, sent) > 0 || n.maxDuplicateGap(l, sent) > 0
}

// arrivals lists a message's possible arrival times up to EOT.
func (n *network) arrivals(l link, sent int) (times []int) {
	for t := sent + 1; t <= min(n.spec.EOT, sent+1+n.maxDelay(l, sent)+n.maxDuplicateGap(l, sent)); t++ {
		times = append(times, t)
	}
	return times
}

// mayBeDown reports whether a location may be down at a time.
func (n *network) mayBeDown(node string, time int) bool {
	return n.spec.Restarts > 0 && n.crashable[node] && time >= 1 && time < n.spec.EFF
}

// mayRestart reports whether a node may restart at a time.
func (n *network) mayRestart(node string, time int) bool {
	return n.mayBeDown(node, time-1)
}

// need is a condition on the faults that a derivation requires.
type need struct {
	kind needKind
	node string
	time int
	to   string        // the receiver of the message that node sends at time
	at   int           // when the message arrives
	fact failure.Fault // the input that must occur
}

type needKind uint8

const (
	arriving needKind = iota // the message that node sends at time arrives
	up                       // node is up at the time
	written                  // node is up at time or the time before
	restarts                 // node restarts at time
	isDown                   // node is down at time
	chosen                   // the input occurs
)

// ifUp returns the condition that a location is up at a time, or nil if it always is.
func (n *network) ifUp(node string, time int) []need {
	if !n.mayBeDown(node, time) {
		return nil
	}
	return []need{{kind: up, node: node, time: time}}
}

// ifArrives returns the conditions for a message to arrive at a time, or nil if it always does.
func (n *network) ifArrives(l link, sent, time int) (needs []need) {
	mayBeOmitted := n.lossy[l] && sent < n.spec.EFF && !n.spec.NoLoss
	uncertain := mayBeOmitted || n.crashable[l.from] || n.arrivalVaries(l, sent)
	// A message to the sender itself is never lost in transit, even after a crash.
	if l.from != l.to && uncertain {
		needs = append(needs, need{kind: arriving, node: l.from, to: l.to, time: sent, at: time})
	}
	return append(needs, n.ifUp(l.to, time)...)
}

func (n *network) isNode(v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(n.nodes, v.Text())
}

// locationOf returns a tuple's first column, which names its node, or "" if that is not a string.
func locationOf(args []datalog.Value) string {
	if len(args) == 0 || args[0].Type() != datalog.Text {
		return ""
	}
	return args[0].Text()
}
