package verify

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/eval"
	"molly/internal/dev/volume"
)

// randomQueueProgram returns a server with three clients. Some of its clauses tell the clients apart.
func randomQueueProgram(r *rand.Rand) string {
	of := func(list ...string) string { return list[r.IntN(len(list))] }
	return strings.Join([]string{
		"// molly: eot=6 " + of("eff=0 crashes=0", "eff=3 crashes=0", "eff=3 crashes=0 delay=1 fifo=yes loss=no",
			"eff=3 crashes=1 restarts=1 faults=1", "eff=4 crashes=0 async=yes faults=1", `eff=3 crashes=0 lossy=c3->s`,
			"eff=3 crashes=0 pauses=1 loss=no pausable=c3"),
		`role server = "s"; role client = "c1..c3"; queue put, done;`,
		"persistent total(S, K) key(S) default 0 at server, last(S, C) key(S), first;",
		of("start(client)@1;", "may start(client)@1..2;", `start(client)@1; start("c3")@2;`, `start("c1")@1; may start("c2")@1; may start("c3")@1..2;`),
		of(`weight(client, 1)@1..;`, `weight(client, 1)@1..;`, `weight("c1", 1)@1..; weight("c2", 1)@1..; weight("c3", 2)@1..;`),
		of("put(S, C, W)@async :- start(C), weight(C, W), server(S);", `put(S, "any", W)@async :- start(C), weight(C, W), server(S);`),
		"total(S, (K * " + of("1", "2") + " + W) % 5)@next, last(S, C)@next :- put(S, C, W), total(S, K);",
		"first(S, C)@next :- put(S, C, _), notin first(S, _);",
		"ack(C)@async :- put(_, C, _), client(C);",
		"done(S, C)@async :- ack(C), server(S);",
		of(
			fmt.Sprintf("never(S) :- total(S, %d), last(S, _);", r.IntN(5)),
			"never(S) :- first(S, C), last(S, D), C "+of("<", ">", "==", "!=")+" D, total(S, K), K > 1;",
			`never(S) :- first(S, "c3"), done(S, `+of(`"c1"`, "_")+");",
			"never(C) :- done(S, C), notin first(S, C), now(S, T), T < "+of("5", "6")+";",
			fmt.Sprintf("pre(S) :- last(S, _); post(S) :- total(S, K), K != %d;", r.IntN(5)),
			"busy(S) :- (put(S, _, _) or done(S, _)); transient busy within "+of("3", "4")+";",
		),
	}, "\n")
}

// The query with symmetry breaking must be satisfiable exactly if the plain one is.
func TestQueueOrderSymmetry(t *testing.T) {
	reduced := map[bool]int{}
	count := volume.Tiered(24, 60, 3000)
	for i := range uint64(count) {
		seed := *seed + i
		source := randomQueueProgram(rand.New(rand.NewPCG(seed, 0)))
		p, diagnostics := dedalus.ParseString("queue.ded", source)
		if p == nil {
			t.Fatal(diagnostics.Errors(), source)
		}
		setting, err := p.Setting(dedalus.Settings{})
		if err != nil {
			t.Fatal(err)
		}
		o := Options{Spec: setting.Spec, Nodes: setting.Nodes}
		s, err := newSearch(t.Context(), p.Datalog(), o, eval.Options{SkipObservers: true})
		if err != nil {
			t.Fatal(err)
		}
		free, err := s.begin()
		if err != nil || s.ground(free) != nil {
			t.Fatal(err, source)
		}
		s.options.satSweepAlways = true
		if s.interchangeableSenders() == nil {
			continue
		}
		refuted, err := s.refutedInQueueOrder()
		_, violated, plainErr := s.ask(s.query.any).Any(t.Context())
		if err != nil || plainErr != nil || refuted == violated {
			t.Fatalf("refuted %t, violated %t, %v, %v:\n%s", refuted, violated, err, plainErr, source)
		}
		reduced[refuted]++
	}
	if reduced[true] < count/12 || reduced[false] < count/12 {
		t.Errorf("symmetry applied to only %d certified and %d violated programs", reduced[true], reduced[false])
	}
}
