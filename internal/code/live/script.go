package live

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/history"
	"molly/internal/base/lazy"
	"molly/internal/code/live/workload"
)

// Script is the order in which a replay injects inputs and awaits internal events. It is the
// order of the event loop, and therefore extends happens-before.
type Script []step

type step struct {
	Event
	key     string        // of an internal event: equal for functionally equivalent events
	sent    time.Duration // of a message
	tainted bool          // the key identifies operations

	storeKey string // of a request to a service
	request  int    // of a service's answer: the Ref of the request, which identifies the answer
}

func (s step) isInput() bool   { return s.Kind == Invoke || s.Kind == Begin || s.Kind == End }
func (s step) isMessage() bool { return s.Kind == Deliver || s.Kind == Drop }
func (s step) isAnswer() bool  { return s.request != 0 }

// A mask reduces events to the parts that are stable across runs.
type mask struct {
	inputs map[int]*Input
	fields []string
}

func newMask(c Config, inputs []Input) mask {
	if c.OpenFlow() {
		return mask{ByID(inputs), append([]string{"match"}, c.Unmask...)}
	}
	return mask{ByID(inputs), c.Unmask}
}

// taints returns the inputs whose values occur in a message.
func (m mask) taints(send Event) []int {
	return slices.DeleteFunc(workload.Taints(send.Body), func(id int) bool { return m.inputs[id] == nil })
}

var number = lazy.Regexp(`0x[0-9a-fA-F]+|[0-9]+`)

func (m mask) key(e Event) string {
	switch e.Kind {
	case Complete:
		return fmt.Sprintln(e.Kind, e.Input)
	case Log, Ready:
		return fmt.Sprintln(e.Kind, e.Node, number().ReplaceAllString(e.Text, "#"))
	}
	var key strings.Builder
	key.WriteString(fmt.Sprintln(e.Node, e.To, e.Text, e.Input, m.taints(e)))
	var body map[string]json.RawMessage
	if len(m.fields) > 0 && json.Unmarshal(e.Body, &body) == nil {
		for _, field := range m.fields {
			key.WriteString(" " + string(canonical(body[field])))
		}
	}
	return key.String()
}

// Script returns the recorded order for a subset of the inputs. It omits the internal events that
// the other inputs appear to have caused, so that a replay does not wait for them.
func (t *Trace) Script(inputs []Input) Script {
	all, kept := mask{inputs: ByID(t.Inputs)}, newMask(t.Config, inputs)
	removed := func(id int) bool { return id != 0 && kept.inputs[id] == nil }
	causes, released := t.causes(), t.releasedCalls(kept.inputs)
	script := Script{}
	scripted := map[int]bool{} // the messages of the script, by Ref
	first := slices.IndexFunc(t.Events, func(e Event) bool { return e.Kind == Ready })
	for i := first + 1; i < len(t.Events) && t.Events[i].Kind != Final; i++ {
		s := step{Event: t.Events[i]}
		keep := !removed(causes[i])
		switch s.Kind {
		case Invoke, Begin, End:
			keep = kept.inputs[s.Input] != nil
		case Complete:
			answered := s.Text != string(history.Unknown) || s.ReplyLost
			s.key, keep = kept.key(s.Event), !removed(s.Input) && answered
		case Log, Ready:
			s.key = kept.key(s.Event)
		case Print, State, Note:
			continue
		case Send:
			s.Ref = i
			fallthrough
		case Deliver, Drop:
			send := t.Events[s.Ref]
			s.key, s.sent, s.tainted = kept.key(send), send.At, len(kept.taints(send)) > 0
			keep = s.Ref > first && !removed(send.Input) &&
				(s.tainted || (keep && (causes[i] != 0 || len(all.taints(send)) == 0)))
			s.storeKey = send.StoreKey()
			if request, ok := t.Request(s.Ref); ok {
				s.request, keep = request, s.isMessage() && scripted[request]
			}
			keep = keep && !released[s.Ref]
			scripted[s.Ref] = keep
		}
		if keep {
			script = append(script, s)
		}
	}
	return endActiveFaults(script, inputs)
}

// UnstretchedScript is Script without the delays that an ordered replay has added to its own script.
// They would otherwise add up over replays of replays.
func (t *Trace) UnstretchedScript(inputs []Input) Script {
	unstretched := *t
	unstretched.Events = slices.Clone(t.Events)
	for i, at := range t.scheduled {
		unstretched.Events[i].At = at
	}
	return unstretched.Script(inputs)
}

// Stretch returns how far an ordered replay has fallen behind its script, at most.
func (t *Trace) Stretch() (longest time.Duration) {
	for i, at := range t.scheduled {
		longest = max(longest, t.Events[i].At-at)
	}
	return longest
}

// endActiveFaults ends the faults that were still active when the recorded run stopped early.
func endActiveFaults(script Script, inputs []Input) Script {
	active := map[int]bool{}
	for _, s := range script {
		if s.Kind == Begin || s.Kind == End {
			active[s.Input] = s.Kind == Begin
		}
	}
	for _, in := range inputs {
		if active[in.ID] && in.Fault != Crash {
			script = append(script, step{At: in.Until, Kind: End, Input: in.ID})
		}
	}
	return script
}

// causes guesses the input behind each event: a reply inherits it from its request, and other
// output from the last event at its node. A wrong guess only costs a replay time or control.
func (t *Trace) causes() []int {
	causes, inputs := make([]int, len(t.Events)), ByID(t.Inputs)
	latest, restarted := map[string]int{}, map[string]int{} // by node
	requests := map[[2]string]int{}                         // by sender and msg_id
	for i, e := range t.Events {
		switch e.Kind {
		case Invoke:
			latest[e.Node] = e.Input
		case End:
			if in := inputs[e.Input]; in.Fault == Kill {
				name := t.Config.Name(in.Node)
				latest[name], restarted[name] = in.ID, in.ID
			}
		case Ready:
			causes[i] = restarted[e.Node]
		case Log:
			causes[i] = latest[e.Node]
		case Send:
			h := ParseHead(e.Body)
			causes[i] = latest[e.Node]
			if h.InReplyTo != nil {
				causes[i] = cmp.Or(requests[[2]string{e.To, fmt.Sprint(*h.InReplyTo)}], causes[i])
			}
			requests[[2]string{e.Node, string(h.ID)}] = causes[i]
		case Drop:
			causes[i] = causes[e.Ref]
		case Deliver:
			causes[i], latest[e.Node] = causes[e.Ref], causes[e.Ref]
		}
	}
	return causes
}
