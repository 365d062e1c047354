package linear_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/volume"
	"molly/internal/facts/linear"
)

const rounds = 8

var clients = []string{"a", "b", "c"}

type operation struct {
	client, key, x, y int
	name              string
	called, returned  int // returned is 0 if the operation never returns
	result            int
}

// A model is a built-in object, stated independently. A result of -1 stands for any.
type model struct {
	name      string
	names     []string
	arguments int
	step      func(state int, o operation) (result, next int, enabled bool)
}

var models = []model{
	{"register", []string{"read", "read", "write", "cas"}, 2, func(state int, o operation) (int, int, bool) {
		switch {
		case o.name == "read":
			return state, state, true
		case o.name == "write":
			return -1, o.x, true
		case state == o.x:
			return 1, o.y, true
		}
		return 0, state, true
	}},
	{"counter", []string{"read", "add", "increment"}, 1, func(state int, o operation) (int, int, bool) {
		switch o.name {
		case "read":
			return state, state, true
		case "add":
			return -1, state + o.x, true
		}
		return state + 1, state + 1, true
	}},
	{"lock", []string{"acquire", "acquire", "release"}, 0, func(state int, o operation) (int, int, bool) {
		if o.name == "acquire" {
			return 1 - state, 1, true
		}
		return -1, 0, state == 1
	}},
}

// history returns up to three operations for each client. Their results come from a sequential run, whose
// order their times only roughly follow.
func (m model) history(random *rand.Rand) (list []operation) {
	var state [2]int
	for i, slot := range random.Perm(3 * len(clients))[:2+random.IntN(6)] {
		o := operation{client: slot % len(clients), key: random.IntN(6) / 5, x: random.IntN(3), y: random.IntN(3)}
		o.name = m.names[random.IntN(len(m.names))]
		o.result, state[o.key], _ = m.step(state[o.key], o)
		if random.IntN(10) == 0 {
			o.result = random.IntN(3)
		}
		o.called = 1 + i/3 + random.IntN(4)
		if random.IntN(5) > 0 {
			o.returned = o.called + random.IntN(3)
		}
		list = append(list, o)
	}
	return list
}

// monitor returns a program that checks the facts of any history.
func (m model) monitor(t *testing.T) *datalog.Program {
	return parse(t, fmt.Sprintf(`role client = "a", "b", "c";
		call(client, 0, "", 0%s)@1; done(client, 0, 0)@1;
		linearizable call, done as %s per key up to 3 open;`, strings.Repeat(", 0", m.arguments), m.name))
}

func parse(t *testing.T, source string) *datalog.Program {
	t.Helper()
	p, found := dedalus.ParseString("spec.ded", source)
	if p == nil {
		t.Fatal(found)
	}
	return p.Datalog()
}

// withHistory states a history as facts. Some of them are repeated, as by a retry.
func (m model) withHistory(p datalog.Program, history []operation, random *rand.Rand) *datalog.Program {
	p.Facts = nil
	number := func(n int) datalog.Value { return datalog.Int(int64(n)) }
	for id, o := range history {
		state := func(r datalog.RelID, time int, args ...datalog.Value) {
			args = append([]datalog.Value{datalog.String(clients[o.client]), number(id)}, args...)
			for _, at := range []int{time, time + random.IntN(rounds)} {
				p.Facts = append(p.Facts, datalog.Fact{Relation: r, Time: at, Args: args})
			}
		}
		input := []datalog.Value{datalog.String(o.name), number(o.key), number(o.x), number(o.y)}
		state(p.Linearizables[0].Call, o.called, input[:2+m.arguments]...)
		if o.returned > 0 {
			state(p.Linearizables[0].Done, o.returned, number(o.result))
		}
	}
	return &p
}

// check runs a program, and returns the verdict of its monitor and the conflict that the search finds.
func check(t *testing.T, p *datalog.Program) (valid bool, _ *linear.Conflict) {
	t.Helper()
	e, err := eval.New(p, clients, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := e.Run(t.Context(), failure.Spec{EOT: rounds}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if errors := run.Overflows(); errors != nil {
		t.Fatal(errors)
	}
	violation := datalog.Fact{Relation: p.Never, Args: []datalog.Value{datalog.String("linearizable")}, Time: 1}
	for violation.Time < rounds && len(run.At(p.Never, violation.Time)) == 0 {
		violation.Time++
	}
	return len(run.At(p.Never, violation.Time)) == 0, linear.Explain(run, violation)
}

// intervals converts a history for Porcupine. It returns nil if intervals cannot express the order within a
// round, which takes several clients that both return and call in it, or an operation that also lies within it.
func intervals(history []operation) (list []porcupine.Operation) {
	turning := map[int]int{} // by round: the client that returns and calls
	for i, o := range history {
		call, end := 4*o.called, 4*o.returned+3
		for j, other := range history {
			if i == j || o.client != other.client || o.key != other.key {
				continue
			}
			if other.returned == o.called {
				if client, taken := turning[o.called]; (taken && client != 2*o.client+o.key) || o.returned == o.called || other.called == o.called {
					return nil
				}
				turning[o.called], call = 2*o.client+o.key, 4*o.called+2
			}
			if o.returned == other.called {
				end = 4*o.returned + 1
			}
		}
		if o.returned == 0 {
			end = 4 * (rounds + 1)
		}
		list = append(list, porcupine.Operation{Input: o, Call: int64(call), Return: int64(end)})
	}
	return list
}

func (m model) porcupine() porcupine.Model {
	return porcupine.Model{
		Init: func() any { return [2]int{} },
		Step: func(before, input, _ any) (bool, any) {
			state, o := before.([2]int), input.(operation)
			result, next, enabled := m.step(state[o.key], o)
			if !enabled {
				return o.returned == 0, state
			}
			state[o.key] = next
			return o.returned == 0 || result == -1 || result == o.result, state
		},
	}
}

func TestMonitorAgreesWithPorcupine(t *testing.T) {
	for _, m := range models {
		t.Run(m.name, func(t *testing.T) {
			monitor, random := m.monitor(t), rand.New(rand.NewPCG(volume.Seed(), 0))
			verdicts, total := map[bool]int{}, volume.Tiered(10, 300, 10_000)
			for verdicts[true]+verdicts[false] < total {
				history := m.history(random)
				valid, conflict := check(t, m.withHistory(*monitor, history, random))
				if valid != (conflict == nil) {
					t.Fatalf("the monitor reports %t, but the search finds %+v in %+v", valid, conflict, history)
				}
				if list := intervals(history); list != nil {
					verdicts[valid]++
					if porcupine.CheckOperations(m.porcupine(), list) != valid {
						t.Fatalf("the monitor reports %t, unlike Porcupine, for %+v", valid, history)
					}
				}
			}
			t.Log(verdicts)
			if min(verdicts[true], verdicts[false]) < total/10 {
				t.Errorf("the monitor gives the verdicts %v, want each at least %d times", verdicts, total/10)
			}
		})
	}
}

func TestConflicts(t *testing.T) {
	const (
		register = `linearizable call, done as register; call("a", 1, "write", 5)@1;`
		read     = `call("b", 1, "read", 0)@3; call("c", 1, "read", 0)@5;`
		queue    = `linearizable call, done as fifo from (0, 0);
			fifo(0, 0, "put", V, _, V, 0); fifo(A, 0, "put", V, _, A, V) :- (A, V) > (0, 9); fifo(A, B, "take", _, A, B, 0);
			call("a", 1, "put", 1)@1; done("a", 1, 0)@2; call("a", 2, "put", 2)@2; call("b", 1, "take", 0)@3;`
	)
	for source, want := range map[string]string{
		register + read + `done("b", 1, 0)@4; done("c", 1, 5)@6;`: "",
		register + read + `done("a", 1, 0)@3; done("b", 1, 0)@4;`: "",
		queue + `done("b", 1, 1)@4;`:                              "",

		register + read + `done("a", 1, 0)@2; done("b", 1, 0)@4;`: "a b: " +
			"b's read() returns 0, but it begins after a's write(5) returns, so it must return 5",
		register + read + `done("b", 1, 5)@4; done("c", 1, 0)@6;`: "a b c: " +
			"c's read() returns 0, but it begins after b's read() returns 5, so it must return 5",
		register + read + `done("c", 1, 7)@6;`: "a c: " +
			"c's read() returns 7, but after the calls so far it must return 0 or 5",
		register + read + `done("b", 1, 0)@4; done("b", 1, 5)@5;`: "b: " +
			"b's read() returns 0 at time 4, but 5 at time 5",
		queue + `done("b", 1, 2)@4;`: "a a b: " +
			"b's take() returns 2, but it begins after a's put(1) returns, so it must return 1",
	} {
		valid, conflict := check(t, parse(t, source))
		got := ""
		if conflict != nil {
			var names []string
			for _, o := range conflict.Operations {
				names = append(names, o.Client)
			}
			got = strings.Join(names, " ") + ": " + conflict.Reason
		}
		if got != want || valid != (want == "") {
			t.Errorf("%s\nvalid: %t\ngot  %s\nwant %s", source, valid, got, want)
		}
	}
}
