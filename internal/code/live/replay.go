package live

import (
	"context"
	"math"
	"slices"
	"time"
)

// A replayer holds expected messages until their turn. Unexpected messages pass.
type replayer struct {
	mask
	script   Script
	position int
	patience time.Duration
	expected map[string][]int // by key: the unmatched message steps, in send order
	held     map[int]*message // by step
	observed map[string]int   // by key: other internal events that no step has consumed
	answers  map[int]int      // by Ref of a request to a service: the step of the answer
	stored   map[string]bool  // the store keys of the steps
	wasted   time.Duration    // waiting for absent events after they were due
	// abandoned marks a replay that no longer holds or awaits messages. It only injects the inputs.
	abandoned bool
}

// A schedule maps the clock of an ordered replay back to that of its script.
type schedule struct {
	lag  time.Duration // behind the script, at the latest step that has occurred
	next time.Duration // the time of the current step
}

func (s schedule) at(now time.Duration) time.Duration { return min(now-s.lag, s.next) }

// pacing has the times of the latest step at a node.
type pacing struct{ recorded, actual time.Duration }

// A replay keeps the gaps between these bounds. Sleeping would stretch shorter ones.
const minGap, maxGap = 100 * time.Microsecond, 20 * time.Millisecond

func newReplayer(c Config, inputs []Input, script Script) *replayer {
	p := &replayer{
		mask: newMask(c, inputs), script: script, patience: 5 * c.Epsilon,
		expected: map[string][]int{}, held: map[int]*message{}, observed: map[string]int{},
		answers: map[int]int{}, stored: map[string]bool{},
	}
	for i, s := range script {
		switch {
		case s.isAnswer():
			p.answers[s.request] = i
		case s.isMessage():
			p.expected[s.key] = append(p.expected[s.key], i)
			p.stored[s.storeKey] = true
		}
	}
	for _, steps := range p.expected {
		slices.SortFunc(steps, func(a, b int) int { return script[a].Ref - script[b].Ref })
	}
	return p
}

// follow executes the first n steps of a script and returns those that occurred.
func (r *run) follow(script Script, n int) Script {
	p := newReplayer(r.Config, r.trace.Inputs, script)
	r.serialize(r.Epsilon / 2)
	r.replay, r.schedule = p, &schedule{}
	r.trace.scheduled = make([]time.Duration, len(r.trace.Events))
	defer func() { r.replay, r.schedule.next = nil, math.MaxInt64 }()

	occurred := Script{}
	previous := map[string]pacing{} // by node
	for i, s := range script[:n] {
		p.position, r.schedule.next = i, s.At
		began, due := r.now(), s.At+r.schedule.lag
		if !r.awaitStep(s, due) {
			r.skipStep(max(0, r.now()-max(began, due)))
			continue
		}
		if s.isInput() || s.isMessage() {
			// No step is early, so that the program's timers keep their place. A late replay must not
			// catch up in a burst either, or handlers that ran one after the other would race.
			last := previous[s.Node]
			if gap := s.At - last.recorded; gap >= minGap {
				r.sleepUntil(max(s.At, last.actual+min(gap, maxGap)))
			}
			previous[s.Node] = pacing{s.At, r.now()}
		}
		occurred = append(occurred, s)
		r.schedule.lag = max(0, r.now()-s.At)
		p.position++
		switch {
		case r.stopped():
		case s.Kind == End:
			r.endFault(p.inputs[s.Input])
		case s.isInput():
			r.inject(p.inputs[s.Input])
		case s.isMessage():
			r.route(p.held[i], func(f *Input) bool { return f.ID == s.Input })
			delete(p.held, i)
		default:
			p.observed[s.key]--
		}
	}
	return occurred
}

func (r *run) serialize(patience time.Duration) {
	if s, ok := r.backend.(Serializer); ok && r.Processes() {
		s.Serialize(patience)
	}
}

// fullWaits is the initial budget for absent events, in units of Config.Epsilon.
const fullWaits = 10

// skipStep accounts for an absent event. If the script no longer describes the run, holding messages
// would only starve the clients, so the replay abandons the order.
func (r *run) skipStep(waited time.Duration) {
	p := r.replay
	p.wasted += waited
	r.trace.Stats.Absent++
	mostlyAbsent := r.trace.Stats.Absent > p.position/2
	if mostlyAbsent && p.wasted > fullWaits*r.Epsilon && !r.Exact() {
		p.abandoned = true
		r.serialize(0)
	}
}

// awaitStep waits for the current step's event, which is due at a time.
func (r *run) awaitStep(s step, due time.Duration) bool {
	p := r.replay
	switch {
	case s.isInput():
		return true
	case s.isAnswer(): // a service answers at once
		return p.held[p.position] != nil
	case s.isMessage():
		return r.await(due+r.tolerance(s), func() bool { return p.held[p.position] != nil })
	}
	return r.await(due+r.tolerance(s), func() bool { return p.observed[s.key] > 0 })
}

// tolerance returns how long to wait for a late event. A replay that has diverged may lack hundreds,
// so the waits share a budget, which grows with the length of the script.
func (r *run) tolerance(s step) time.Duration {
	p := r.replay
	diverged := r.trace.Stats.Absent > 0 && !r.Exact() // virtual time costs nothing
	switch {
	case s.Kind == Ready, s.Kind == Complete && !diverged: // slow, but rarely absent
		return p.patience
	case !diverged:
		return r.Epsilon
	case p.abandoned:
		return 0
	}
	budget := fullWaits*r.Epsilon + s.At - p.wasted
	return min(r.Epsilon, max(0, budget/fullWaits))
}

// hold reports whether a message matches a future step, which then routes it.
func (p *replayer) hold(m *message, send Event, now time.Duration) bool {
	if p == nil || p.abandoned {
		return false
	}
	var i int
	var matched bool
	if m.request != nil {
		i, matched = p.answers[m.request.recorded]
	} else {
		i, matched = p.match(send, now)
	}
	if !matched || i < p.position {
		return false
	}
	p.held[i], m.recorded = m, p.script[i].Ref
	return true
}

// match consumes the first future step that a node's message is equivalent to.
func (p *replayer) match(send Event, now time.Duration) (index int, ok bool) {
	key, storeKey := p.key(send), send.StoreKey()
	p.observed[key]++
	for len(p.expected[key]) > 0 && p.expected[key][0] < p.position {
		p.expected[key] = p.expected[key][1:]
	}
	// A program may generate store keys, which then differ between runs.
	generated := !p.stored[storeKey]
	steps := p.expected[key]
	for n, i := range steps {
		s := p.script[i]
		if !s.tainted && s.sent > now+p.patience {
			break // one heartbeat resembles another: this step is for a later one
		}
		if i >= p.position && (generated || s.storeKey == storeKey) {
			copy(steps[1:], steps[:n]) // the front is short
			p.expected[key] = steps[1:]
			return i, true
		}
	}
	return 0, false
}

func (p *replayer) observe(e Event) {
	if p != nil && (e.Kind == Complete || e.Kind == Log || e.Kind == Ready) {
		p.observed[p.key(e)]++
	}
}

// Peek is the PEEK procedure of STS. For each input it finds out which of the internal events up
// to the next input still occur, and removes the others from the script. Rerunning the prefix
// replaces the paper's checkpoints. Peek also returns the number of runs.
func Peek(ctx context.Context, open Opener, c Config, inputs []Input, script Script) (Script, int, error) {
	confirmed, runs := Script{}, 0
	for i, s := range script {
		confirmed = append(confirmed, s)
		if s.isInput() || (i+1 < len(script) && !script[i+1].isInput()) {
			continue
		}
		r, err := start(ctx, open, c, inputs)
		if err != nil {
			return nil, runs, err
		}
		// Messages that were delivered after later inputs must still be held.
		confirmed = r.follow(slices.Concat(confirmed, script[i+1:]), len(confirmed))
		r.backend.Close()
		runs++
		if r.err != nil {
			return nil, runs, r.err
		}
	}
	return confirmed, runs, nil
}
