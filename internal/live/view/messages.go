package view

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/live"
	"molly/internal/live/workload"
)

const maxListed = 12

// Messages describes the deliveries and drops before the last witness, with their bodies. If there
// are many, it selects those that are likeliest to explain the violation.
func Messages(t *live.Trace) (lines []string) {
	if t.Config.Cluster != "" { // packets have no readable bodies
		return nil
	}
	var all []int
	for i, e := range t.Events[:t.LastWitness()+1] {
		if e.Kind == live.Deliver || e.Kind == live.Drop {
			all = append(all, i)
		}
	}
	for _, i := range selectMessages(t, all) {
		e := t.Events[i]
		text := describe(e, t.Events[e.Ref], nil, t.Config)
		lines = append(lines, seconds(e.At)+"  "+strings.Map(printable, text))
	}
	if len(lines) < len(all) {
		lines = append(lines, fmt.Sprintf("… and %d more, which molly trace lists", len(all)-len(lines)))
	}
	return lines
}

// selectMessages returns at most maxListed of the indices of deliveries and drops, in order.
func selectMessages(t *live.Trace, all []int) (selected []int) {
	if len(all) <= maxListed {
		return all
	}
	final := slices.IndexFunc(t.Events, func(e live.Event) bool { return e.Kind == live.Final })
	// The final reads only observe a failure to converge, and repeat their calls in each round.
	observing := final >= 0 && t.Violation != nil && t.Violation.Transient
	var amongNodes, calls []int
	for _, i := range all {
		if request := requestOf(t, i); !slices.Contains(live.Services, t.Events[request].To) {
			amongNodes = append(amongNodes, i)
		} else if !observing || request < final {
			calls = append(calls, i)
		}
	}
	amongNodes = representatives(t, amongNodes)
	byPriority := slices.Concat(lastStaleCall(t, all), race(t, calls), amongNodes, calls)
	for _, i := range byPriority {
		if len(selected) < maxListed && !slices.Contains(selected, i) {
			selected = append(selected, i)
		}
	}
	if selected == nil {
		return all[len(all)-maxListed:]
	}
	slices.Sort(selected)
	return selected
}

func filter(indices []int, wanted func(int) bool) []int {
	return slices.DeleteFunc(slices.Clone(indices), func(i int) bool { return !wanted(i) })
}

// requestOf returns the Send event of a message, or that of its request if it is a service's answer.
func requestOf(t *live.Trace, message int) int {
	send := t.Events[message].Ref
	if request, ok := t.Request(send); ok {
		return request
	}
	return send
}

// lastStaleCall returns the last stale answer and its request.
func lastStaleCall(t *live.Trace, messages []int) []int {
	for _, answer := range slices.Backward(messages) {
		if t.Events[t.Events[answer].Ref].Stale {
			return filter(messages, func(i int) bool { return requestOf(t, i) == requestOf(t, answer) })
		}
	}
	return nil
}

// representatives prefers the messages that carry the values of operations. Of too many, it keeps
// the first of each type and fate on each link.
func representatives(t *live.Trace, messages []int) (first []int) {
	carriers := filter(messages, func(i int) bool {
		return len(workload.Taints(t.Events[t.Events[i].Ref].Body)) > 0
	})
	if len(carriers) > 0 {
		messages = carriers
	}
	if len(messages) <= maxListed {
		return messages
	}
	type class struct{ kind, from, to, messageType string }
	seen := map[class]bool{}
	for _, i := range messages {
		send := t.Events[t.Events[i].Ref]
		if c := (class{t.Events[i].Kind, send.Node, send.To, send.Text}); !seen[c] {
			seen[c] = true
			first = append(first, i)
		}
	}
	return first
}
