package randprog

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
)

// Counting returns a program whose relation term counts without a limit. Most of its rules only copy, compare and
// shift the values. Its directive has no bounds, and admits enough losses for the counter to grow.
func Counting(r *rand.Rand) string {
	w := messenger{r, []string{"a", "b", "c"}[:2+r.IntN(8)/7]}
	directive := strings.NewReplacer(" loss=no", "", " faults=1", " faults=30").Replace(w.timedDirective())
	lines := []string{directive, `peer(N, M) :- member(N, M), M != N;`}
	lines = slices.Concat(lines, w.counter(), w.follower(), w.ballots(), w.countingProperties())
	return strings.Join(append(lines, w.extensions(countingHooks)...), "\n")
}

// usually returns the first option two times in three, because most of the others break the protocol.
func (w messenger) usually(first string, others ...string) string {
	return cmp.Or(w.rarely(3, others...), first)
}

// counter returns the rules by which a raises term and announces it, until it is done.
func (w messenger) counter() []string {
	step := w.pick("1", "1", "1", "2")
	storage := w.pick(
		"persistent term(N, T) key(N) default 0;",
		"persistent term(N, max<T>) default 0;",
		"stable persistent term(N, max<T>) default 1;",
		"stable persistent term(N, T) key(N) default 0;",
		"stable persistent term(N, T) key(N) default 0 synced by flush;  flush(N) :- member(N, N)"+w.pick("", " every 2")+";",
	)
	waits := `member(N, N), N == "a", notin done(N)`
	return []string{
		storage,
		"persistent done;" + w.rarely(2, " stable done;"),
		w.rarely(5, "queue ask;", "queue reply;"),
		w.usually("due(N) :- "+waits+w.pick(" every 3;", " after 2 every 4;", " every 5;"), "due(N) :- "+waits+w.timer()+";",
			"may due(N) :- "+waits+";", `due(N) :- `+waits+`, now(N, U), U % 3 == 1;`),
		w.rarely(12, "may ") + "term(N, T + " + step + ")@next :- due(N), term(N, T);",
		w.usually("ask(M, N, T + "+step+")@async :- due(N), term(N, T), peer(N, M);",
			`ask(M, N, T)@async :- term(N, T), N == "a", peer(N, M)`+w.pick("", " every 2")+";"),
		w.rarely(10, `part extra(M, _) of ask(M, _, _);  extra("b", 1)@async, ask("b", "a", 0)@async :- boot("a");`),
		w.rarely(8, `fault forgets(N) :- done(N);  delete done(N)@next :- forgets(N);`),
	}
}

// follower returns the rules by which the other nodes keep up with the counter.
func (w messenger) follower() []string {
	return []string{
		w.usually(
			"term(N, T)@next :- newest(N, T), term(N, U), T > U;",
			"term(N, T)@next :- newest(N, T);",
			"term(N, U + 1)@next :- newest(N, T), term(N, U), T > U;",
			"term(N, T - 1)@next :- newest(N, T), term(N, U), T > U + 1;",
		),
		w.usually("newest(N, max<T>) :- ask(N, _, T);", "newest(N, choose<T>) :- ask(N, _, T);"),
		w.rarely(6, "ghost history;  history(N, T) :- term(N, T);"),
	}
}

// ballots returns the rules by which a learns that it is done. Some keep a set of the values that they have answered.
func (w messenger) ballots() []string {
	current := w.usually(", term(N, U), T >= U", ", term(N, U), T + 1 >= U", ", term(N, T)", ", T > 0")
	answers := w.pick(
		"reply(M, N, T)@async :- ask(N, M, T)"+current+";",
		"persistent voted;"+w.rarely(2, " stable voted;")+
			"  voted(N, T)@next, reply(M, N, T)@async :- ask(N, M, T)"+current+", notin voted(N, T);",
		"persistent voted;  grants(N, T, choose<M>) :- ask(N, M, T)"+current+", notin voted(N, T);"+
			"  voted(N, T)@next, reply(M, N, T)@async :- grants(N, T, M);",
	)
	accepts := w.pick(
		"done(N)@next :- reply(N, _, T), term(N, T);",
		"done(N) :- reply(N, _, T), term(N, T);",
		"done(N)@next :- reply(N, _, T), term(N, U), T + 1 >= U;",
		"done(N)@next :- reply(N, _, T), T > 2;",
		"persistent reply;  done(N) :- term(N, T), count<M : reply(N, M, T)> >= 1;",
		"done(N)@next :- reply(N, _, T), term(N, T), notin term(N, T)@2;",
	)
	return []string{answers, accepts}
}

func (w messenger) countingProperties() []string {
	safety := `never("n") :- ` + w.usually(
		`term("a", T), term("b", U), U > T`+w.pick("", " + 1"),
		`term("a", T), term("b", U), T > U + 3`,
		`reply(N, _, T), term(N, U), T > U + 2`,
		`done("a"), term("a", T), term("b", U), T > U + 1`,
		`ask(_, _, T), term("a", U), T > U + 2`,
		`done(N), term(N, T), T > 5`,
	) + ";"
	const alive, waits = ", notin crash(_, _, _)", `member(N, N), N == "a", notin done(N)`
	progress := w.usually(
		"waits(N) :- "+waits+alive+";  transient waits;",
		w.progressOf(waits),
		w.progressOf(`term(N, U), term("a", T), U + 1 < T`+alive),
		`behind(N, U) :- term(N, U), term("a", T), U < T`+alive+";  transient behind"+w.pick("", " within 8")+";",
	)
	return []string{
		w.pick(safety, progress, progress, safety+"\n"+progress),
		w.rarely(4, `sometimes("late") :- done(N), term(N, T), T > 3;`,
			`sometimes("apart") :- term(_, T), term(_, U), T > U + 2;`),
	}
}
