package live

import (
	"context"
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
}

// pacing has the times of the latest step at a node.
type pacing struct{ recorded, actual time.Duration }

// A replay keeps the gaps between these bounds. Sleeping would stretch shorter ones.
const minGap, maxGap = 100 * time.Microsecond, 20 * time.Millisecond

// follow executes the first n steps of a script and returns those that occurred.
func (r *run) follow(script Script, n int) Script {
	p := &replayer{
		mask: newMask(r.Config, r.trace.Inputs), script: script, patience: 5 * r.Epsilon,
		expected: map[string][]int{}, held: map[int]*message{}, observed: map[string]int{},
	}
	for i, s := range script {
		if s.isMessage() {
			p.expected[s.key] = append(p.expected[s.key], i)
		}
	}
	for _, steps := range p.expected {
		slices.SortFunc(steps, func(a, b int) int { return script[a].Ref - script[b].Ref })
	}
	if s, ok := r.backend.(Serializer); ok && r.Processes() {
		s.Serialize(r.Epsilon / 2)
	}
	r.replay = p
	defer func() { r.replay = nil }()

	occurred := Script{}
	var lag time.Duration           // behind the recording
	previous := map[string]pacing{} // by node
	for i, s := range script[:n] {
		p.position = i
		if !r.awaitStep(s, s.At+lag) {
			r.trace.Stats.Absent++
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
		occurred, lag = append(occurred, s), max(0, r.now()-s.At)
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

// awaitStep waits for the current step's event, which is due at a time.
func (r *run) awaitStep(s step, due time.Duration) bool {
	p := r.replay
	switch {
	case s.isInput():
		return true
	case s.isMessage():
		return r.await(due+r.tolerance(), func() bool { return p.held[p.position] != nil })
	case s.Kind == Log || s.Kind == Send:
		due += r.tolerance()
	default: // replies and restarts are rarely absent, so waiting longer is cheap
		due += p.patience
	}
	return r.await(due, func() bool { return p.observed[s.key] > 0 })
}

// tolerance returns how long to wait for a late message. It shrinks once many events were absent,
// because a candidate with half of the inputs may lack hundreds, and each wait delays the replay.
func (r *run) tolerance() time.Duration {
	const fullWaits = 10
	if absent := r.trace.Stats.Absent; absent > fullWaits && !r.Exact() {
		return r.Epsilon * fullWaits / time.Duration(absent)
	}
	return r.Epsilon
}

// hold reports whether a message matches a future step, which then routes it.
func (p *replayer) hold(m *message, send Event, now time.Duration) bool {
	if p == nil {
		return false
	}
	key := p.key(send)
	p.observed[key]++
	for len(p.expected[key]) > 0 {
		i := p.expected[key][0]
		if s := p.script[i]; !s.tainted && s.sent > now+p.patience {
			break // one heartbeat resembles another: this step is for a later one
		}
		p.expected[key] = p.expected[key][1:]
		if i >= p.position {
			p.held[i] = m
			return true
		}
	}
	return false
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
		if s.isInput() || i+1 < len(script) && !script[i+1].isInput() {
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
