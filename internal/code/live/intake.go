package live

import "fmt"

// intake is the evidence that a node has handled input in the current round of final reads.
type intake struct {
	consumed int64 // bytes, when the round began
	replied  bool  // to any request, which shows progress even if the node buffers its input
	late     bool  // the node has completed an operation after its client had given up
}

func (r *run) resetIntake() {
	for node := range r.intake {
		r.intake[node] = intake{consumed: r.consumed(node)}
	}
}

func (r *run) consumed(node int) int64 {
	if meter, ok := r.backend.(InputMeter); ok {
		return meter.Consumed(node)
	}
	return 0
}

// explainSilence describes a node that has not answered its final read, as a predicate. idle reports
// that load has been excluded.
func (r *run) explainSilence(node int, idle bool) string {
	if call := r.trace.lastLostCall(r.names[node]); call != nil {
		return fmt.Sprintf("does not reply, and may still wait for %s to answer %.200s\nhint: %s dropped that "+
			"request or its answer; a call needs a timeout to survive this fault", call.To, call.Body, ServiceLoss)
	}
	reading := r.intake[node].replied || r.consumed(node) > r.intake[node].consumed
	switch {
	case !reading || !r.Processes(): // in a cluster, the reader is only the client
	case idle:
		return "reads its input, but is idle and does not reply"
	default:
		return "is still reading its input, so it is overloaded or its handler does not reply\n" +
			"hint: if it is overloaded, " + r.adviseOnLoad()
	}
	return "is stuck or has stopped reading its input"
}
