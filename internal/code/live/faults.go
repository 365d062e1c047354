package live

import "slices"

func (r *run) beginFault(in *Input) {
	r.record(Event{Kind: Begin, Input: in.ID})
	r.trace.Stats.addFault(in)
	r.faults = append(r.faults, in)
	r.publishFault(in, true)
	if in.Fault == Clock || in.CutsPower() { // neither needs a running node
		r.trace.Stats.AddEffect(in)
	}
	for _, node := range in.Targets(r.Config) {
		switch {
		case in.Fault == Pause && r.status[node] == up:
			// A node that is restarting would miss the deadline of init through no fault of its own.
			r.trace.Stats.AddEffect(in)
			r.pause(node, true)
		case (in.Restarts() || in.Fault == Crash) && r.status[node] != down:
			r.trace.Stats.AddEffect(in)
			r.backend.Kill(node)
			r.status[node] = down
		}
	}
	for _, c := range r.clients {
		if r.status[c.node] == down {
			r.resolve(c, c.lastID, nil)
		}
	}
}

func (r *run) endFault(in *Input) {
	r.record(Event{Kind: End, Input: in.ID})
	r.noteDisruptions()
	r.faults = slices.DeleteFunc(r.faults, func(f *Input) bool { return f.ID == in.ID })
	r.publishFault(in, false)
	r.recovered = r.now()
	for _, node := range in.Targets(r.Config) {
		switch running := r.status[node] != down; {
		case in.Fault == Pause && running:
			r.pause(node, false)
		case in.Restarts() && !running:
			r.boot(node, func() { r.configure(node) })
		}
	}
}

func (r *run) pause(node int, paused bool) {
	if err := r.backend.Pause(node, paused); err != nil {
		r.fail(node, "cannot be paused or resumed: %v", err)
	}
}

// noteDisruptions records the effects of the active cuts on a backend's own network.
func (r *run) noteDisruptions() {
	network, ok := r.backend.(Network)
	if !ok {
		return
	}
	for _, f := range r.faults {
		if network.Disrupts(f.Cuts) {
			r.trace.Stats.AddEffect(f)
		}
	}
}

// publishFault informs a backend that has its own network.
func (r *run) publishFault(in *Input, begins bool) {
	if simulator, ok := r.backend.(Simulator); ok {
		simulator.Inject(in, begins, r.faults)
	}
	network, ok := r.backend.(Network)
	if !ok || (in.Fault != Partition && in.Fault != Cut) {
		return
	}
	cut := make([][]bool, r.Nodes)
	for from := range cut {
		cut[from] = make([]bool, r.Nodes)
		for to := range cut {
			cut[from][to] = slices.ContainsFunc(r.faults, func(f *Input) bool { return f.Cuts(from, to) })
		}
	}
	network.SetCuts(cut)
}
