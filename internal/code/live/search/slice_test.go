package search

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/internal/code/live"
	"molly/internal/code/live/workload"
	"molly/internal/dev/volume"
	"molly/internal/output/liveview"
)

// randomTrace returns a failure with overlapping operations, requests, answers, drops and final reads.
// The label of each event ends with its index.
func randomTrace(r *rand.Rand) *live.Trace {
	t := &live.Trace{
		Config: live.Config{Workload: "lin-kv", Nodes: 3}, Events: []live.Event{{Kind: live.Ready}},
		Violation: &live.Violation{},
	}
	var open []int // invocations and messages
	begin := func(e live.Event) {
		e.Text += fmt.Sprint(" ", len(t.Events))
		open = append(open, len(t.Events))
		t.Events = append(t.Events, e)
	}
	finish := func(ref int) {
		first := t.Events[ref]
		e := live.Event{Kind: live.Deliver, Node: first.To, Ref: ref, Input: first.Input}
		if first.Kind == live.Invoke {
			e.Kind, e.Node, e.Text = live.Complete, first.Node, fmt.Sprint(len(t.Events))
		} else if first.To != "lin-kv" && r.IntN(5) == 0 {
			e.Kind = live.Drop
		}
		t.Events = append(t.Events, e)
		if e.Kind == live.Deliver && strings.HasPrefix(first.Text, "request") {
			body := fmt.Appendf(nil, `{"in_reply_to":%d}`, ref)
			begin(live.Event{Kind: live.Send, Node: first.To, To: first.Node, Text: "answer", Body: body})
		}
	}
	for left := 20 + r.IntN(600); left > 0; left-- {
		node := live.Name(r.IntN(3))
		switch choice := r.IntN(6); {
		case choice == 0:
			f := []string{"read", "write"}[r.IntN(2)]
			e := live.Event{Kind: live.Invoke, Node: node, Text: fmt.Sprint(f, " ", r.IntN(3))}
			if left > 15 {
				e.Input = len(t.Inputs) + 1
				t.Inputs = append(t.Inputs, live.Input{ID: e.Input, Op: &workload.Op{F: f}})
			}
			if r.IntN(20) == 0 {
				t.Violation.Witnesses = append(t.Violation.Witnesses, len(t.Events))
			}
			begin(e)
		case choice == 1:
			to, body := []string{"n0", "n1", "lin-kv"}[r.IntN(3)], fmt.Appendf(nil, `{"msg_id":%d}`, len(t.Events))
			begin(live.Event{Kind: live.Send, Node: node, To: to, Text: "request", Body: body})
		case len(open) > 0:
			i := r.IntN(len(open))
			finish(open[i])
			open = slices.Delete(open, i, i+1)
		}
	}
	return t
}

// A figure keeps the order of events, has the witnesses, and has the request of each answer.
func TestFigureKeepsOrder(t *testing.T) {
	index := func(label string) int { return must(strconv.Atoi(label[strings.LastIndex(label, " ")+1:])) }
	sliced, answers := 0, 0
	for seed := range uint64(volume.Of(100, 5000)) {
		tr := randomTrace(rand.New(rand.NewPCG(seed, 0)))
		d, rows, arrivals := liveview.Diagram(tr, false), map[int]int{}, map[int]int{}
		if strings.Contains(d.Title, "inputs") {
			sliced++
		}
		for _, in := range d.Inputs {
			rows[index(in.Text)] = in.Time
		}
		for _, m := range d.Messages {
			rows[index(m.Label)], arrivals[index(m.Label)] = m.Sent, m.Arrives
		}
		latest, returned := 0, 0
		for i, e := range tr.Events {
			row, least := rows[i], latest
			switch e.Kind {
			case live.Deliver, live.Drop:
				row, least = arrivals[e.Ref], max(latest, rows[e.Ref]+1)
			case live.Invoke:
				least = max(latest, returned+1)
			case live.Complete:
				returned = max(returned, row)
			}
			if row == 0 {
				witness := slices.Index(tr.Violation.Witnesses, i)
				if e.Input != 0 && witness >= max(0, len(tr.Violation.Witnesses)-10) {
					t.Fatalf("seed %d: witness %d is missing", seed, i)
				}
				continue
			}
			if row < least {
				t.Fatalf("seed %d: event %d is in row %d, before row %d", seed, i, row, least)
			}
			latest = row
			if request := live.ParseHead(e.Body).InReplyTo; request != nil {
				answers++
				if rows[*request] == 0 {
					t.Fatalf("seed %d: answer %d lacks its request", seed, i)
				}
			}
		}
	}
	if sliced < 20 || answers < 200 {
		t.Errorf("only %d sliced figures and %d answers", sliced, answers)
	}
}

func TestSliceFollowsKeysAndClients(t *testing.T) {
	tr := &live.Trace{Config: live.Config{Workload: "kafka"}}
	for i, line := range []string{
		`1 send 1 7000010`, `0 poll {"1":0}`, `1 poll {"1":0}`, `1 send 2 7000040`,
		`0 commit_offsets {"1":0,"2":0}`, `1 send 1 7000060`,
	} {
		client, text, _ := strings.Cut(line, " ")
		tr.Inputs = append(tr.Inputs, live.Input{ID: i + 1, Client: must(strconv.Atoi(client)), Op: &workload.Op{}})
		tr.Events = append(tr.Events, live.Event{Kind: live.Invoke, Input: i + 1, Text: text},
			live.Event{Kind: live.Complete, Input: i + 1, Ref: 2 * i})
	}
	tr.Violation = &live.Violation{Witnesses: []int{8}, Inputs: []int{5}, Key: "1"}
	// The commit, the poll of its client, the send that the poll saw, and the other poll of the key.
	if got, want := tr.Slice().Operations, []int{8, 2, 0, 4}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
