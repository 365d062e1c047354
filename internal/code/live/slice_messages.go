package live

import (
	"fmt"
	"slices"

	"molly/internal/code/live/workload"
)

// Messages selects at most limit messages of the slice's operations from the candidates, and returns
// them in order. A message is the index of its Send event. Each answer comes with its request.
func (s Slice) Messages(candidates []int, limit int) (selected []int) {
	exchanges := s.trace.Exchanges()
	for _, message := range s.rankMessages(candidates, exchanges) {
		missing := filter(exchanges.Of(message), func(i int) bool { return !slices.Contains(selected, i) })
		if len(selected)+len(missing) <= limit {
			selected = append(selected, missing...)
		}
		if len(selected) == limit {
			break
		}
	}
	slices.Sort(selected)
	return selected
}

// rankMessages orders the messages of the slice by how much they explain. It omits the answers of
// services, and repetitions between nodes.
func (s Slice) rankMessages(candidates []int, x Exchanges) []int {
	t, owners := s.trace, s.owners()
	var amongNodes, calls []int
	for _, i := range candidates {
		switch e := t.Events[i]; {
		case slices.Contains(Services, e.Node):
		case !slices.Contains(Services, e.To):
			amongNodes = append(amongNodes, i)
		case owners[i] != unrelated:
			calls = append(calls, i)
		}
	}
	stale := append(lostCalls(t, calls, x), lastStaleCall(t, x.answered(calls), x)...)
	// The final reads only observe a failure to converge.
	acting := filter(calls, func(i int) bool {
		return owners[i] == len(s.Operations) || t.Events[s.Operations[owners[i]]].Input != 0
	})
	if t.Violation != nil && t.Violation.Transient && len(acting) > 0 {
		calls = acting
	}
	racing := race(t, x.answered(calls), x)
	calls = onWrittenKeys(t, calls)
	slices.SortStableFunc(calls, func(a, b int) int { return owners[a] - owners[b] })
	updates := filter(calls, func(i int) bool { return isUpdate(t.Events[i]) })
	carriers, others := s.representatives(amongNodes, owners)
	return slices.Concat(t.beforeExit(candidates), stale, racing, carriers, updates, calls, others)
}

// beforeExit returns the candidates on which a node may have exited, latest first. Molly keeps
// delivering until it notices the exit, so these are the node's last few messages, and the last one of
// a few other types.
func (t *Trace) beforeExit(candidates []int) (messages []int) {
	const latest, limit = 3, 6
	v := t.Violation
	if v == nil || v.Exited == "" || t.Truncated {
		return nil
	}
	types := map[string]bool{}
	for _, e := range slices.Backward(t.Events) {
		if e.Kind != Deliver || e.Node != v.Exited || len(messages) == limit {
			continue
		}
		messageType := t.Events[e.Ref].Text
		if (len(messages) < latest || !types[messageType]) && slices.Contains(candidates, e.Ref) {
			messages = append(messages, e.Ref)
			types[messageType] = true
		}
	}
	return messages
}

// unrelated is the owner of a message whose operation is not in the slice.
const unrelated = -1

// owners returns, by Send event, the position in Operations of the operation that probably caused the
// message. It is len(Operations) if there is no such operation, as during initialization.
func (s Slice) owners() []int {
	t := s.trace
	positions := map[int]int{} // by Invoke event
	for position, op := range s.Operations {
		positions[op] = position
	}
	owners := make([]int, len(t.Events))
	invocations, finalReads := map[int]int{}, map[string]int{} // by input, and by node
	for i, cause := range t.causes() {
		switch e := t.Events[i]; {
		case e.Kind == Invoke && e.Input != 0:
			invocations[e.Input] = i
		case e.Kind == Invoke:
			finalReads[e.Node] = i
		case e.Kind == Complete && e.Input == 0:
			delete(finalReads, e.Node)
		case e.Kind == Send:
			op, caused := invocations[cause]
			if !caused {
				op, caused = finalReads[e.Node]
			}
			switch position, selected := positions[op]; {
			case !caused:
				owners[i] = len(s.Operations)
			case selected:
				owners[i] = position
			default:
				owners[i] = unrelated
			}
		}
	}
	return owners
}

// representatives keeps, for each operation, the first message of each type and fate on each link.
// The carriers have the operation's value, and the others have no value of the workload.
func (s Slice) representatives(messages, owners []int) (carriers, others []int) {
	t := s.trace
	dropped := map[int]bool{}
	for _, e := range t.Events {
		if e.Kind == Drop {
			dropped[e.Ref] = true
		}
	}
	type class struct {
		from, to, messageType string
		dropped, duplicate    bool
		taint, owner          int
	}
	seen, byTaint := map[class]bool{}, map[int][]int{}
	for _, i := range messages {
		e := t.Events[i]
		c := class{from: e.Node, to: e.To, messageType: e.Text, dropped: dropped[i], duplicate: e.Input != 0}
		taints := workload.Taints(fmt.Appendf(nil, "%s %s", e.Text, e.Body)) // a packet has them in its text
		for _, c.taint = range taints {
			if !seen[c] {
				seen[c] = true
				byTaint[c.taint] = append(byTaint[c.taint], i)
			}
		}
		c.owner = owners[i]
		if len(taints) == 0 && c.owner != unrelated && !seen[c] {
			seen[c] = true
			others = append(others, i)
		}
	}
	for _, op := range s.Operations {
		for _, taint := range workload.Taints([]byte(t.Events[op].Text)) {
			carriers = append(carriers, byTaint[taint]...)
		}
	}
	slices.SortStableFunc(others, func(a, b int) int { return owners[a] - owners[b] })
	return carriers, others
}
