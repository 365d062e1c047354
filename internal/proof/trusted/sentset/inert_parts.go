package sentset

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// This file lets a system omit the part declarations that change no run. Their parts are then ordinary messages,
// which can hold times. A recorded part cannot: two old headers have one image, which would not identify their parts.
//
// A declaration is inert if the network is not asynchronous and its header has no queue. The program then has the
// same runs without it, under every scenario, because the semantics reads a declaration in only two places:
//
//   - An asynchronous network, even a reliable one, gives a part the faults of its header, and aborts a run in which
//     a header does not identify its parts (dedalus/datalog/part.go, eval/async.go).
//   - A queue makes a part wait with its header, and aborts a run in which copies with different parts merge
//     (dedalus/datalog/queue_part.go). The envelopes of queues depend on a declaration only if its header is queued.
//
// All other faults treat a part like any other tuple, and name no message:
//
//   - An omission, a delay and a duplication apply to all tuples of one link and round, with or without FIFO order.
//   - A crash or an outage stops all messages from or to a node. A pause holds them in outboxes and inboxes, which
//     the rewriting adds for every message relation alike. Skew and lost writes concern no message.
//
// A part without a header, with two headers, or under a header that had other parts is no error in such a run: the
// tuple arrives as it was sent. So the system without the declaration contains every run, and need not forbid those
// rounds. Each declaration is judged alone, because a relation has one header at most, and a part is no header.
//
// That system does not show that the errors are absent. So its proof does not exclude the warning no-header, and
// says nothing about an asynchronous network, even if it lets every message arrive at any time. Package extent
// therefore keeps the requested network. More restarts and pauses leave a declaration inert.

// withoutInertParts returns the part declarations that can change a run under a failure model.
func withoutInertParts(p *datalog.Program, spec failure.Spec) (kept []datalog.Part) {
	for _, d := range p.Parts {
		hasHeader := func(q datalog.Queue) bool { return slices.Contains(q.Relations, d.Header) }
		if spec.Async || slices.ContainsFunc(p.Queues, hasHeader) {
			kept = append(kept, d)
		}
	}
	return kept
}
