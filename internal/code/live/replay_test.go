package live

import (
	"fmt"
	"testing"
)

func TestServiceCallsMatchByKey(t *testing.T) {
	read := func(key string) Event {
		return Event{Kind: Send, Node: "n0", To: "lin-kv", Text: "read", Body: fmt.Appendf(nil, `{"key":%q}`, key)}
	}
	trace := &Trace{Config: Defaults(), Events: []Event{{Kind: Ready}}}
	requests := map[string]int{}
	for _, key := range []string{"a", "b", "c"} {
		i := len(trace.Events)
		requests[key] = i
		trace.Events = append(trace.Events, read(key), Event{Kind: Deliver, Node: "lin-kv", Ref: i},
			Event{Kind: Send, Node: "lin-kv", To: "n0", Text: "read_ok"}, Event{Kind: Deliver, Node: "n0", Ref: i + 2})
	}
	p := newReplayer(trace.Config, nil, trace.Script(nil))
	for _, c := range []struct{ sent, matches string }{{"c", "c"}, {"c", ""}, {"generated", "a"}, {"b", "b"}} {
		request := &message{}
		p.hold(request, read(c.sent), 0)
		if request.recorded != requests[c.matches] {
			t.Errorf("%+v: matched event %d", c, request.recorded)
		}
		answer := &message{request: request}
		held := p.hold(answer, Event{Kind: Send, Node: "lin-kv", To: "n0", Text: "error"}, 0)
		if held != (c.matches != "") || (held && answer.recorded != request.recorded+2) {
			t.Errorf("%+v: the answer matched event %d", c, answer.recorded)
		}
	}
}
