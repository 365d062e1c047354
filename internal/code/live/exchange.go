package live

import "strconv"

// Exchanges relates requests and answers by their Send events.
type Exchanges struct {
	requests map[int]int // by answer
	answers  map[int]int // by request, only of services
}

// Exchanges matches each answer to the latest delivered request with its ID.
func (t *Trace) Exchanges() Exchanges {
	x := Exchanges{requests: map[int]int{}, answers: map[int]int{}}
	type call struct{ from, to, id string }
	delivered := map[call]int{}
	for i, e := range t.Events {
		switch e.Kind {
		case Deliver:
			send := t.Events[e.Ref]
			delivered[call{send.Node, send.To, string(ParseHead(send.Body).ID)}] = e.Ref
		case Send:
			if request, ok := t.Request(i); ok {
				x.requests[i], x.answers[request] = request, i
			} else if id := ParseHead(e.Body).InReplyTo; id != nil {
				if request, ok := delivered[call{e.To, e.Node, strconv.Itoa(*id)}]; ok {
					x.requests[i] = request
				}
			}
		}
	}
	return x
}

// Of returns a message with the requests that it answers, and with its answer if it calls a service.
func (x Exchanges) Of(message int) (messages []int) {
	if answer, ok := x.answers[message]; ok {
		message = answer
	}
	for ok := true; ok; message, ok = x.requests[message] {
		messages = append(messages, message)
	}
	return messages
}
