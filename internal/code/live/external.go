package live

import (
	"math/rand/v2"
	"slices"
	"time"
)

// The kinds of faults on the links from the nodes to services and clients.
const (
	ServiceLoss  = "service-loss"  // drops some requests to services, and some of their answers
	ServiceDelay = "service-delay" // delays some of both
	ReplyLoss    = "reply-loss"    // withholds some replies from clients, but not from the checker
)

// ExternalFaults lists those kinds. Maelstrom has none of them, so a program written for it may
// rightly rely on these links, and they are only injected by name.
var ExternalFaults = []string{ServiceLoss, ServiceDelay, ReplyLoss}

// ExternalFaults returns the ExternalFaults whose links exist in a configuration.
func (c Config) ExternalFaults() []string {
	switch {
	case c.OpenFlow():
		return nil
	case c.Cluster != "":
		return []string{ReplyLoss}
	}
	return ExternalFaults
}

// AffectsServices reports whether the input is a fault of the links to services.
func (in Input) AffectsServices() bool { return in.Fault == ServiceLoss || in.Fault == ServiceDelay }

func (in Input) isExternal() bool { return slices.Contains(ExternalFaults, in.Fault) }

// onServiceLink reports whether the faults of services apply to a message. They spare a node that is
// restarting, because a missed init is an error of the test and not a violation.
func (r *run) onServiceLink(m *message) bool {
	return min(m.from, m.to) < 0 && r.status[max(m.from, m.to)] == up
}

// maxServiceDelay exceeds the usual timeout of a second. Most messages stay fast, or a program would
// rarely get past the read that precedes its update.
const maxServiceDelay = 2 * time.Second

// serviceDelay returns the time by which ServiceDelay holds up a message.
func (r *run) serviceDelay(m *message) time.Duration {
	for _, f := range r.faults {
		if f.Fault == ServiceDelay && r.onServiceLink(m) && m.random.Float64() < FaultProbability {
			r.trace.Stats.AddEffect(f)
			return scale(maxServiceDelay, m.random.Float64())
		}
	}
	return 0
}

// releasedCalls returns the Send events on links to services that a script for some of the inputs
// must omit: those during a removed fault of these links, or all if no such fault is left. Holding
// them until their turn would do the work of the fault, which would then seem to be no cause.
func (t *Trace) releasedCalls(kept map[int]*Input) map[int]bool {
	removed, anyKept := map[int]bool{}, false
	for _, in := range t.Inputs {
		if in.AffectsServices() && kept[in.ID] == nil {
			removed[in.ID] = true
		} else if in.AffectsServices() {
			anyKept = true
		}
	}
	if len(removed) == 0 {
		return nil
	}
	released, active := map[int]bool{}, 0
	for i, e := range t.Events {
		switch {
		case e.Kind == Begin && removed[e.Input]:
			active++
		case e.Kind == End && removed[e.Input]:
			active--
		case e.Kind == Drop && removed[e.Input]:
			released[e.Ref] = true
		case e.Kind == Send && (slices.Contains(Services, e.To) || slices.Contains(Services, e.Node)):
			released[i] = active > 0 || !anyKept
		}
	}
	return released
}

// replyLoss returns the fault that will drop the reply to an operation which begins now, or nil. The
// choice depends only on the seed and the operation, so that replays and minimization keep it.
func (r *run) replyLoss(op *Input) *Input {
	i := slices.IndexFunc(r.faults, func(f *Input) bool { return f.Fault == ReplyLoss })
	if i < 0 || op.ID == 0 || rand.New(rand.NewPCG(r.Seed, uint64(op.ID))).Float64() >= FaultProbability {
		return nil
	}
	return r.faults[i]
}

// lostCalls returns the last request to a service that was lost or whose answer was, preferably an
// update that took effect. The sender's next update of that key follows, because it may be a retry.
func lostCalls(t *Trace, calls []int, x Exchanges) []int {
	dropped := map[int]bool{}
	for _, e := range t.Events {
		if e.Kind == Drop && e.Input != 0 {
			dropped[e.Ref] = true
		}
	}
	lost := filter(calls, func(i int) bool { return dropped[i] || dropped[x.answers[i]] })
	applied := filter(lost, func(i int) bool {
		return isUpdate(t.Events[i]) && !dropped[i] && t.Events[x.answers[i]].Text != "error"
	})
	if len(applied) > 0 {
		lost = applied
	}
	if len(lost) == 0 {
		return nil
	}
	last := lost[len(lost)-1]
	retries := filter(calls, func(i int) bool {
		e, first := t.Events[i], t.Events[last]
		return i > last && isUpdate(e) && e.Node == first.Node && locationOf(e) == locationOf(first)
	})
	return append([]int{last}, retries[:min(1, len(retries))]...)
}

// lastLostCall returns a node's last request to a service if a fault has dropped it or its answer, or nil.
func (t *Trace) lastLostCall(node string) *Event {
	last, lost := -1, false
	for i, e := range t.Events {
		switch {
		case e.Kind == Send && e.Node == node && slices.Contains(Services, e.To):
			last, lost = i, false
		case e.Kind == Drop && e.Input != 0:
			request, isAnswer := t.Request(e.Ref)
			lost = lost || e.Ref == last || (isAnswer && request == last)
		}
	}
	if !lost || t.Truncated {
		return nil
	}
	return &t.Events[last]
}

// answered returns the requests that have reached their service.
func (x Exchanges) answered(calls []int) []int {
	return filter(calls, func(i int) bool { return x.answers[i] != 0 })
}
