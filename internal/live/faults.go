package live

import "slices"

func (r *run) beginFault(in *Input) {
	r.record(Event{Kind: Begin, Input: in.ID})
	r.trace.Stats.Faults++
	r.faults = append(r.faults, in)
	switch in.Fault {
	case Partition, Cut:
		r.publishCuts()
	case Pause:
		// A node that is restarting would miss the deadline of init through no fault of its own.
		if r.status[in.Node] == up {
			r.pause(in.Node, true)
		}
	case Kill, Crash:
		if r.status[in.Node] == down {
			return
		}
		r.backend.Kill(in.Node)
		r.status[in.Node] = down
		for _, c := range r.clients {
			if c.node == in.Node {
				r.resolve(c, c.lastID, nil)
			}
		}
	}
}

func (r *run) endFault(in *Input) {
	r.record(Event{Kind: End, Input: in.ID})
	r.faults = slices.DeleteFunc(r.faults, func(f *Input) bool { return f.ID == in.ID })
	switch running := r.status[in.Node] != down; {
	case in.Fault == Partition || in.Fault == Cut:
		r.publishCuts()
	case in.Fault == Pause && running:
		r.pause(in.Node, false)
	case in.Fault == Kill && !running:
		r.boot(in.Node, func() { r.configure(in.Node) })
	}
}

func (r *run) pause(node int, paused bool) {
	if err := r.backend.Pause(node, paused); err != nil {
		r.fail(node, "cannot be paused or resumed: %v", err)
	}
}

func (r *run) publishCuts() {
	network, ok := r.backend.(Network)
	if !ok {
		return
	}
	cut := make([][]bool, r.Nodes)
	for from := range cut {
		cut[from] = make([]bool, r.Nodes)
		for to := range cut {
			cut[from][to] = slices.ContainsFunc(r.faults, func(f *Input) bool { return f.cuts(from, to) })
		}
	}
	network.SetCuts(cut)
}
