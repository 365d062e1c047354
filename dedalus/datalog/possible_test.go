package datalog_test

import (
	"fmt"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
)

// The inputs follow the tuples that can occur, not the product of their columns.
func TestInputsFollowPossibleTuples(t *testing.T) {
	const counters = `
		persistent p(N, K) key(N) default 0, q(N, K) key(N) default 0, r(N, K) key(N) default 0, s(N, K) key(N) default 0;
		p(N, K + 1)@next :- p(N, K); q(N, K + 1)@next :- q(N, K); r(N, K + 1)@next :- r(N, K); s(N, K + 1)@next :- s(N, K);
		state(N, P, Q, R, S) :- p(N, P), q(N, Q), r(N, R), s(N, S);`
	for name, c := range map[string]struct {
		source string
		want   int // tuples and times
	}{
		"one message in each round": {`// molly: eot=40 eff=0 nodes=a,b
			queue m; m("b", P, Q, R, S)@async :- state("a", P, Q, R, S);` + counters, 0},
		"a lossy stream has no order either": {`// molly: eot=40 eff=40 nodes=a,b
			queue m; m("b", P, Q, R, S)@async :- state("a", P, Q, R, S);` + counters, 0},
		"a choice among two": {`// molly: eot=40 eff=0 nodes=a,b
			pick("a", choose<P>, choose<Q>, choose<R>, choose<S>, choose<N>) :- state(N, P, Q, R, S);` + counters, 40},
		"a loss, and an arrival in each later round": {`// molly: eot=30 eff=30 nodes=a,b async=yes
			m("b", P, Q, R, S)@async :- state("a", P, Q, R, S);` + counters, 29 + 28*29/2},
		"more receivers than a column has values": {`// molly: eot=3 eff=2 async=yes
			role server = "s"; role client = "c1..c600";
			go(server)@1; m(C)@async :- go(_S), client(C);`, 600},
		"a message after a long recursion": {`// molly: eot=3 eff=2 nodes=a,b async=yes
			n("a", 0)@1; n(N, K + 1) :- n(N, K), K < 100; m("b", K)@async :- n("a", K), K > 98;`, 2},
		"a sum": {`// molly: eot=1 eff=0 nodes=a
			w("a", 1)@1; may w("a", 2)@1; total(N, sum<K>) :- w(N, K); pick(N, choose<K>) :- total(N, K);`, 2},
		"a guard in another rule": {`// molly: eot=10 eff=0 nodes=a,b
			queue m; persistent log; log("a", 1, 1)@1;
			last(N, max<T, I>) :- log(N, T, I);
			may grows(N) :- last(N, _T, I), I < 2;
			log(N, T, I + 1)@next :- grows(N), last(N, T, I);
			m("b", I)@async :- last("a", _, I);`, 10 + 8},
	} {
		t.Run(name, func(t *testing.T) {
			p, found := dedalus.ParseString("possible.ded", c.source+`never(N) :- now(N, 99);`)
			if p == nil {
				t.Fatal(found.Errors())
			}
			s, err := p.Setting(dedalus.Settings{})
			if err != nil {
				t.Fatal(err)
			}
			got := 0
			for _, in := range s.Spec.Inputs.List() {
				got += len(in.Times)
			}
			if got != c.want {
				t.Errorf("%d tuples and times, want %d", got, c.want)
			}
		})
	}
}

// Column analysis cannot bound most of these recursions, so it must give up on them quickly.
func TestRecursionIsListedCheaply(t *testing.T) {
	for _, rule := range []string{
		`prefix(R, S) :- prefix(R, S - 1), log(R, S);`,
		`prefix(R, S + 1) :- prefix(R, S), log(R, S + 1);`,
		`prefix(R, S + 1) :- prefix(R, S), log(R, T), T - S == 1;`,
		`prefix(R, S + 1) :- prefix(R, S), 2 * S < 4;`,
		`prefix(R, S + 1) :- prefix(R, S), notin last(R, S);`,
	} {
		for reader, want := range map[string]int{
			`may ack(R, S) :- prefix(R, S);`: 3,
			`may ack(R) :- prefix(R, 2);`:    1,
		} {
			const facts = `log("a", 1)@1..; log("a", 2)@1..; last("a", 2)@1..; prefix("a", 0)@1..;`
			p, found := dedalus.ParseString("prefix.ded", facts+rule+reader)
			if p == nil {
				t.Fatal(found.Errors())
			}
			ctx, cancel := meter.WithLimit(t.Context(), meter.Second/200)
			listed, err := p.Datalog().WithChoices(ctx, []string{"a"}, failure.Spec{EOT: 10})
			cancel()
			if err != nil {
				t.Errorf("%s %s: %v", rule, reader, err)
			} else if got := len(listed.Choices().List()); got != want {
				t.Errorf("%s %s: %d inputs, want %d", rule, reader, got, want)
			}
		}
	}
}

// A queue asks for each message whether an earlier relation has any. That must not take quadratic work.
func TestWildcardsAreListedInLinearWork(t *testing.T) {
	work := func(messages int) (total meter.Work) {
		p, found := dedalus.ParseString("queue.ded", fmt.Sprintf(`// molly: eot=3 eff=3 nodes=a,b
			queue first, second; n("a", 1)@1; n(N, K + 1) :- n(N, K), K < 20;
			first("b", J, K)@async, second("b", J, K)@async :- n("a", J), n("a", K), J * 20 <= %d;
			never(N) :- first(N, 0, _), second(N, 0, _);`, messages))
		if p == nil {
			t.Fatal(found.Errors())
		}
		s, err := p.UnlistedSetting(dedalus.Settings{})
		if err == nil {
			_, err = p.Datalog().WithChoices(meter.Counting(t.Context(), &total), s.Nodes, s.Spec)
		}
		if err != nil {
			t.Fatal(err)
		}
		return total
	}
	if few, many := work(100), work(400); few == 0 || many > 5*few {
		t.Errorf("four times the messages take %d instead of %d work", many, few)
	}
}
