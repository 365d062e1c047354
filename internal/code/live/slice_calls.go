package live

import (
	"slices"

	"molly/history"
)

// A location is a key of a service.
type location struct{ service, key string }

func locationOf(request Event) location { return location{request.To, request.StoreKey()} }

// onWrittenKeys removes the reads of keys that none of the calls updates, unless there is no update.
func onWrittenKeys(t *Trace, calls []int) []int {
	written := map[location]bool{}
	for _, i := range calls {
		if isUpdate(t.Events[i]) {
			written[locationOf(t.Events[i])] = true
		}
	}
	return filter(calls, func(i int) bool {
		return len(written) == 0 || t.Events[i].Text != history.Read || written[locationOf(t.Events[i])]
	})
}

// lastStaleCall returns the last request with a stale answer, and the updates of its key before and
// after it. The answer misses the former, and the latter may overwrite it.
func lastStaleCall(t *Trace, calls []int, x Exchanges) []int {
	for _, request := range slices.Backward(calls) {
		if !t.Events[x.answers[request]].Stale {
			continue
		}
		at := locationOf(t.Events[request])
		updates := filter(calls, func(i int) bool {
			return isUpdate(t.Events[i]) && locationOf(t.Events[i]) == at
		})
		next, _ := slices.BinarySearchFunc(updates, request, func(a, b int) int {
			return x.answers[a] - x.answers[b]
		})
		return append([]int{request}, updates[max(0, next-1):min(len(updates), next+1)]...)
	}
	return nil
}

// race finds two interleaved read-modify-write sequences among requests in the order of delivery, and
// returns both reads and both updates. It prefers the last race in which the second update succeeded,
// because a failed cas is usually retried.
func race(t *Trace, calls []int, x Exchanges) []int {
	served := map[location][]int{}
	var last, lastLost []int
	for _, request := range calls {
		at := locationOf(t.Events[request])
		if found := interleaved(t, served[at], request); found != nil {
			last = found
			if t.Events[x.answers[request]].Text != "error" {
				lastLost = found
			}
		}
		served[at] = append(served[at], request)
	}
	if lastLost != nil {
		return lastLost
	}
	return last
}

// interleaved returns the four requests of a race that ends with an update, or nil. In a race, the
// earlier requests for the key have another update after the sender's last read.
func interleaved(t *Trace, earlier []int, update int) []int {
	if !isUpdate(t.Events[update]) {
		return nil
	}
	requests := []int{update}
	readers := []string{t.Events[update].Node} // whose reads are still missing
	for _, i := range slices.Backward(earlier) {
		rivalFound, reader := len(requests) > 1, slices.Index(readers, t.Events[i].Node)
		switch e := t.Events[i]; {
		case isUpdate(e) && !rivalFound:
			requests, readers = append(requests, i), append(readers, e.Node)
		case isUpdate(e) || reader < 0:
		case !rivalFound:
			return nil
		case len(readers) == 1:
			return append(requests, i)
		default:
			requests, readers = append(requests, i), slices.Delete(readers, reader, reader+1)
		}
	}
	return nil
}

func isUpdate(request Event) bool {
	return request.Text == history.Write || request.Text == history.CAS
}
