package view

import (
	"slices"

	"molly/history"
	"molly/internal/live"
)

// race finds two interleaved read-modify-write sequences among deliveries to and from services, and
// returns both reads and both updates with their answers. It prefers the last race in which the
// second update succeeded, because a failed cas is usually retried.
func race(t *live.Trace, calls []int) []int {
	type location struct{ service, key string }
	served := map[location][]int{} // the Send events of requests
	var last, lastLost []int
	for _, i := range calls {
		request := t.Events[i].Ref
		if request != requestOf(t, i) {
			continue // an answer
		}
		at := location{t.Events[request].To, t.Events[request].StoreKey()}
		if found := interleaved(t, served[at], request); found != nil {
			last = found
			if refused := i+1 < len(t.Events) && t.Events[i+1].Text == "error"; !refused {
				lastLost = found
			}
		}
		served[at] = append(served[at], request)
	}
	if lastLost != nil {
		last = lastLost
	}
	return filter(calls, func(i int) bool { return slices.Contains(last, requestOf(t, i)) })
}

// interleaved returns the four requests of a race that ends with an update, or nil. In a race, the
// earlier requests for the key have another update after the sender's last read.
func interleaved(t *live.Trace, earlier []int, update int) []int {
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

func isUpdate(request live.Event) bool {
	return request.Text == history.Write || request.Text == history.CAS
}
