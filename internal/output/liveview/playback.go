package liveview

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"molly/history"
	"molly/internal/code/live"
	"molly/node"
	"molly/node/trace"
)

// A recordedStep is an input of a node with the output that followed it, up to its next input.
type recordedStep struct {
	action     node.Action // without Item
	ref        int         // of a delivery or drop: the Send event
	fault      int         // the input that begins or ends
	body       json.RawMessage
	effect     node.Effect
	sends      []int // the events of effect.Send
	state      playerState
	operations []int // the Invoke events of those that begin or end in the step
}

// playerState is what can be seen of a black box.
type playerState struct {
	Time      string          `json:"time"`
	Reply     string          `json:"reply,omitempty"`
	Result    json.RawMessage `json:"result,omitempty"`
	Log       string          `json:"log,omitempty"`
	Published json.RawMessage `json:"published,omitempty"`
}

// A player is a node that repeats its recorded steps.
type player struct {
	steps []*recordedStep
	state playerState
}

func (p *player) play(kind node.Kind, body []byte) node.Effect {
	if len(p.steps) == 0 || p.steps[0].action.Kind != kind || !bytes.Equal(p.steps[0].body, body) {
		return node.Effect{Broken: errors.New("this step was not recorded: a live trace can only be browsed")}
	}
	s := p.steps[0]
	p.steps, p.state = p.steps[1:], s.state
	return s.effect
}

func (p *player) Start(json.RawMessage) node.Effect { return p.play(node.Start, nil) }
func (p *player) Fire(node.Timer) node.Effect       { return p.play(node.Fire, nil) }
func (p *player) Restart(bool) node.Effect          { return p.play(node.Restart, nil) }
func (p *player) State() any                        { return p.state }

func (p *player) Command(text string, _ json.RawMessage) node.Effect {
	return p.play(node.Command, []byte(text))
}

func (p *player) Deliver(_ int, m node.Message) node.Effect {
	return p.play(node.Deliver, m.Body.(json.RawMessage))
}

// Playback converts a trace for the debugger and the exporters. The system starts no program. An
// extra node, nemesis, shows the faults and the verdict.
func Playback(t *live.Trace) (*node.System, *trace.Trace, error) {
	names := append(places(t), "nemesis")
	all, byNode := recordedSteps(t, names)
	system := &node.System{
		Name: "live " + t.Config.Workload, Nodes: names,
		New: func(i int) node.Node { return &player{steps: byNode[i]} },
	}
	w := node.NewWorld(system)
	defer w.Close()
	items := map[int]node.ID{}
	for _, s := range all {
		a := s.action
		if a.Kind == node.Start {
			system.Setup = append(system.Setup, a)
		} else if !a.Kind.External() {
			a.Item = items[s.ref]
		}
		e, err := w.Do(a)
		if err != nil {
			return nil, nil, fmt.Errorf("inconsistent events: %w", err)
		}
		for i, item := range e.Sent {
			items[s.sends[i]] = item.ID
		}
	}
	return system, trace.Of(w, trace.Header{}), nil
}

// Steps returns the steps of Playback that belong to the witnesses, and those of the other inputs and
// the messages that the violation depends on.
func Steps(t *live.Trace) (witnesses, related []int) {
	if t.Violation == nil {
		return nil, nil
	}
	slice := selection(t)
	messages, _ := shownMessages(t, slice)
	inputs := slice.InputIDs()
	all, _ := recordedSteps(t, append(places(t), "nemesis"))
	for i, s := range all {
		hasOneOf := func(ops []int) bool {
			return slices.ContainsFunc(s.operations, func(op int) bool { return slices.Contains(ops, op) })
		}
		switch {
		case hasOneOf(t.Violation.Witnesses):
			witnesses = append(witnesses, i)
		case hasOneOf(slice.Operations), inputs[s.fault], messages[s.ref], s.effect.Violation != nil:
			related = append(related, i)
		}
	}
	return witnesses, related
}

func recordedSteps(t *live.Trace, names []string) (all []*recordedStep, byNode [][]*recordedStep) {
	for i := range names {
		s := &recordedStep{action: node.Action{Kind: node.Start, Node: i}, state: playerState{Time: seconds(0)}}
		all, byNode = append(all, s), append(byNode, []*recordedStep{s})
	}
	inputs, nemesis, now := live.ByID(t.Inputs), len(names)-1, seconds(0)
	latest := func(n int) *recordedStep { return byNode[n][len(byNode[n])-1] }
	invoked := 0                         // the number of operations so far
	invokedAt := make([]int, len(names)) // by node: that number at its latest step
	add := func(n int, s *recordedStep) {
		invokedAt[n] = invoked
		s.state = latest(n).state
		s.state.Time = now
		all, byNode[n] = append(all, s), append(byNode[n], s)
	}
	command := func(n int, text string) {
		add(n, &recordedStep{action: node.Action{Kind: node.Command, Node: n, Type: text}, body: []byte(text)})
	}
	causes := map[string]string{live.Send: "runs", live.Print: "runs", live.State: "runs", live.Note: "disk"}
	for i, e := range t.Events {
		n, ref := slices.Index(names, e.Node), t.Events[e.Ref]
		// A simulated node also acts on timers and on packets that the trace omits.
		now = seconds(e.At)
		if cause := causes[e.Kind]; cause != "" && t.Config.Simulate && latest(n).state.Time != now {
			command(n, cause)
		}
		switch e.Kind {
		case live.Invoke:
			invoked++
			command(n, e.Text)
			latest(n).operations = []int{i}
		case live.Begin, live.End, live.Final:
			command(nemesis, describe(t, e, inputs[e.Input]))
			latest(nemesis).fault = e.Input
		case live.Deliver:
			add(n, &recordedStep{action: node.Action{Kind: node.Deliver}, ref: e.Ref, body: ref.Body})
		case live.Drop:
			all = append(all, &recordedStep{action: node.Action{Kind: node.Drop}, ref: e.Ref})
		case live.Send:
			s := latest(n)
			m := node.Message{To: slices.Index(names, e.To), Type: cmp.Or(e.Text, "message"), Body: e.Body}
			s.effect.Send, s.sends = append(s.effect.Send, m), append(s.sends, i)
		case live.Complete:
			// In the node's latest step, the reply would seem to precede an operation that it overlaps, or
			// to belong to it.
			overlaps := invokedAt[n] < invoked ||
				slices.ContainsFunc(latest(n).operations, func(op int) bool { return op != e.Ref })
			if e.Input != 0 && overlaps {
				command(n, "returns")
			}
			s := latest(n)
			s.operations = append(s.operations, e.Ref)
			s.state.Reply, s.state.Result = ref.Text+" → "+result(t, e), nil
			s.effect.Notes = append(s.effect.Notes, s.state.Reply)
			if e.Text == string(history.OK) && e.Body != nil { // in full, to compare the nodes' reads
				s.state.Reply, s.state.Result = ref.Text+" → "+e.Text, e.Body
			}
		case live.State:
			latest(n).state.Published = e.Body
		case live.Log, live.Print, live.Note:
			s := latest(n)
			s.state.Log, s.effect.Notes = e.Text, append(s.effect.Notes, e.Text)
		}
	}
	if v := t.Violation; v != nil {
		command(nemesis, "check")
		latest(nemesis).effect.Violation = &node.Violation{Fingerprint: v.Kind, Text: v.Text}
	}
	return all, byNode
}
