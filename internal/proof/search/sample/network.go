package sample

import (
	"slices"

	"molly/internal/proof/trusted/sentset"
)

// network selects the messages that each node receives. It prefers those that it has not offered
// yet, because most old ones have no effect.
type network struct {
	sampler *Sampler
	random  *Random
	nodes   int
	routes  []route          // by tuple
	queued  []*sentset.Input // the receipts of consumed and counted messages

	inboxes []inbox // by node and lane
	cuts    []Lanes // by sender and receiver
	// The holders can keep back all messages of one step, until their run has come to rest.
	holders Lanes
	holding []Lanes // by sender, in the current step
	held    [Width][]heldMessage

	timeline timeline
}

// route describes a tuple as a message.
type route struct {
	stays    bool // it can be received any number of times
	fleeting bool // it is consumed at once or ages, so it changes even if the run is at rest
	from, to uint8
	input    int32  // the circuit's node for its receipt
	queue    uint64 // a bit for its queue, or 0
	relation uint64 // a bit for its relation
}

type inbox struct {
	all, fresh []letter
	// For a phase: the chance of an old message in 512, and the senders and relations that are ignored.
	nostalgia uint64
	cut, deaf uint64
}

type heldMessage struct {
	letter
	batch int32
}

func (n *network) prepare(s *Sampler) {
	n.sampler, n.random, n.nodes = s, &s.Random, len(s.model.Nodes)
	n.routes, n.queued = make([]route, len(s.System.Latches)), nil
	for i := range n.routes {
		n.routes[i].fleeting = s.model.Universe[i].Kind == sentset.Due
	}
	for i, in := range s.System.Inputs {
		if in.Kind != sentset.Receives {
			continue
		}
		r := &n.routes[in.Message]
		if s.model.Universe[in.Message].Kind != sentset.Sent {
			r.fleeting, n.queued = false, append(n.queued, &s.System.Inputs[i])
			continue
		}
		*r = route{
			stays: true, from: uint8(s.System.Latches[in.Message].Owner), to: uint8(in.Node),
			input: int32(in.Lit.Node()), queue: 1 << in.Queue &^ 1, relation: 1 << (in.Relation % 64),
		}
	}
	for i := range n.routes {
		n.routes[i].fleeting = n.routes[i].fleeting || changesWithTime(s.model, s.model.Universe[i])
	}
	n.timeline.prepare(s.model, n.routes)
	if n.inboxes == nil {
		n.inboxes = make([]inbox, n.nodes*Width)
		n.cuts, n.holding = make([]Lanes, n.nodes*n.nodes), make([]Lanes, n.nodes)
	}
}

func (n *network) inboxOf(tuple uint16, lane int) *inbox {
	return &n.inboxes[int(n.routes[tuple].to)*Width+lane]
}

func (n *network) start() {
	for i := range n.inboxes {
		box := &n.inboxes[i]
		box.all, box.fresh = box.all[:0], box.fresh[:0]
	}
	clear(n.timeline.ticks[:])
	n.holders = n.random.OneIn(4).Not()
	for lane := range Width {
		n.held[lane] = n.held[lane][:0]
		var muted uint64 // the senders whose old messages are held
		if n.holders.has(lane) && n.random.Below(2) == 0 {
			muted = n.random.next()
		}
		for _, tuple := range n.sampler.runs[lane].last.State {
			switch r := &n.routes[tuple]; {
			case !r.stays:
			case muted>>r.from&1 == 1:
				n.held[lane] = append(n.held[lane], heldMessage{letter{tuple: tuple}, int32(r.from)})
			default:
				box := n.inboxOf(tuple, lane)
				box.all = append(box.all, letter{tuple: tuple})
			}
		}
	}
}

// partition gives each run no cut links, some random ones, or an isolated node.
func (n *network) partition() {
	r := n.random
	clear(n.cuts)
	for lane := range Width {
		shape, isolated := r.Below(5), r.Below(n.nodes)
		deaf := r.bits(4) * uint64(r.Below(2))
		for node := range n.nodes {
			box := &n.inboxes[node*Width+lane]
			box.nostalgia, box.deaf = 16<<r.Below(4), deaf*uint64(min(r.Below(4), 1))
			switch {
			case shape == 0:
				box.cut = 0
			case shape <= 2:
				box.cut = r.bits(4 * shape)
			case node == isolated:
				box.cut = ^(1 << node)
			default:
				box.cut = 1 << isolated
			}
			for from := 0; n.sampler.System.Joint && from < n.nodes; from++ {
				if box.cut>>from&1 == 1 {
					n.cuts[from*n.nodes+node].Add(lane)
				}
			}
		}
	}
}

// holdOrRelease decides whose next messages are held, and releases one batch in some runs.
func (n *network) holdOrRelease(releasing Lanes, opening bool) {
	for node := range n.holding {
		n.holding[node] = n.holders.And(n.random.OneIn(8))
		if opening {
			n.holding[node] = n.holders.And(n.random.OneIn(4).Not())
		}
	}
	for lane := range releasing.all() {
		if len(n.held[lane]) == 0 {
			continue
		}
		batch := Pick(n.random, n.held[lane]).batch
		n.held[lane] = slices.DeleteFunc(n.held[lane], func(m heldMessage) bool {
			if m.batch == batch {
				n.inboxOf(m.tuple, lane).add(m.letter)
			}
			return m.batch == batch
		})
	}
}

func (box *inbox) add(l letter) {
	box.all, box.fresh = append(box.all, l), append(box.fresh, l)
}

// post takes a message that some runs have just sent for the first time.
func (n *network) post(tuple uint16, lanes Lanes, step int) {
	from := int(n.routes[tuple].from)
	for lane := range lanes.And(n.holding[from]).all() {
		batch := int32((step+1)*n.nodes + from)
		n.held[lane] = append(n.held[lane], heldMessage{letter{tuple, n.timeline.ticks[lane]}, batch})
	}
	for lane := range lanes.And(n.holding[from].Not()).all() {
		n.inboxOf(tuple, lane).add(letter{tuple, n.timeline.ticks[lane]})
	}
}

// deliver lets a node receive one message in most runs, and each further one in half of those.
func (n *network) deliver(node int, lanes Lanes) {
	const maxBatch = 6
	var queues [Width]uint64 // that have a message already
	values := n.sampler.simulator.values
	lanes = lanes.And(n.random.OneIn(16).Not())
	for range maxBatch {
		for lane := range lanes.all() {
			box := &n.inboxes[node*Width+lane]
			message, index := box.pick(n.random.next())
			if message == nil {
				continue
			}
			tuple := n.timeline.current(*message, lane)
			if n.routes[tuple].queue&queues[lane] != 0 {
				continue
			}
			if last := len(box.fresh) - 1; index >= 0 {
				box.fresh[index] = box.fresh[last]
				box.fresh = box.fresh[:last]
			}
			if r := &n.routes[tuple]; box.cut>>r.from&1 == 0 && box.deaf&r.relation == 0 {
				queues[lane] |= r.queue
				values[r.input].Add(lane)
			}
		}
		lanes = lanes.And(n.random.OneIn(2))
	}
}

// pick returns a message or nil, and its index among the fresh ones or -1.
func (box *inbox) pick(random uint64) (message *letter, index int) {
	const recent = 6
	below := func(n int) int { return int(random >> 32 * uint64(n) >> 32) }
	switch size := len(box.all); {
	case len(box.fresh) > 0 && random%512 >= box.nostalgia:
		index = below(len(box.fresh))
		return &box.fresh[index], index
	case size == 0 || random>>9%4 == 0:
		return nil, -1
	case random>>11%2 == 0:
		return &box.all[size-1-below(min(size, recent))], -1
	default:
		return &box.all[below(size)], -1
	}
}
