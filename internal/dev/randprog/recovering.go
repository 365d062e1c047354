package randprog

import (
	"math/rand/v2"
	"slices"
	"strings"
)

// Recovering returns a program with a progress property, under any kind of network. Its directive has no bounds.
// Its relations epoch, session and laps, if it has them, are counters without a limit.
func Recovering(r *rand.Rand) string {
	w := messenger{r, []string{"a", "b", "c"}[:2+r.IntN(6)/5]}
	lines := []string{w.pick(w.faultyDirective(), w.timedDirective(), w.timedDirective())}
	protocol := flagHooks
	switch w.IntN(4) {
	case 0:
		lines = slices.Concat(lines, w.requests(), []string{w.requestProgress()})
		protocol = requestHooks
	case 1:
		lines = slices.Concat(lines, w.watchdog())
	default:
		lines = slices.Concat(lines, w.reactions())
	}
	return strings.Join(append(lines, w.extensions(protocol)...), "\n")
}

// timedDirective returns a failure model with a bounded delay.
func (w messenger) timedDirective() string {
	return "// molly: nodes=" + strings.Join(w.nodes, ",") +
		w.pick(" crashes=0", " crashes=0", " crashes=1", " crashes=1 crashable=a",
			" crashes=1 restarts=1", " crashes=1 crash-until=3") +
		w.pick("", "", " loss=no", " lossy=a->b", " faults=1") +
		w.rarely(3, " delay=1", " delay=2", " delay=2 fifo=yes", " twice=yes") +
		w.rarely(5, " pauses=1", " pauses=any")
}

func (w messenger) timer() string {
	return w.pick(" after 1", " after 2", " after 3", " every 2", " every 3", " after 1 every 2", " after 2 every 3")
}

func (w messenger) queues() string {
	return w.pick("", "", "queue m, n;", "queue m; queue n;", "queue m;")
}

// watchdog returns a protocol in which a timeout ends a session, so that progress depends on the timing.
func (w messenger) watchdog() []string {
	return []string{
		w.queues(),
		"persistent x, y;",
		`m("b")@async :- member("a", "a")` + w.rarely(4, `, notin y("a")`) + w.pick("", " every 2", " every 3", " every 4") + ";",
		w.rarely(3, `m("b")@async :- n("a");`),
		`x(N)@next :- m(N);  n("a")@async :- x("b")` + w.pick("", `, m("b")`, " every 2") + ";",
		"delete x(N)@next :- x(N), notin m(N)" + w.timer() + ";",
		w.pick(`y(N)@next :- n(N);`, `y(N)@next :- x(N)`+w.timer()+";", `y(N)@next :- x(N), notin m(N)`+w.timer()+";"),
		w.rarely(2, "delete y(N)@next :- y(N), notin "+w.pick("n", "x")+"(N)"+w.timer()+";"),
		w.progressOf(w.pick(`member(N, N), N == "b", notin y(_)`, `member(N, N), N == "b", notin x(N)`, `x(N), notin y(_)`)),
	}
}

// reactions returns rules that each react to a random trigger with a random effect.
func (w messenger) reactions() []string {
	flag := func() string { return w.pick("x", "y", "z") + "(N)" }
	condition := func() string { return w.pick("", "", "notin ") + flag() }
	at := func() string { return "peer(N, M)" + w.rarely(2, ", N == "+w.node()) }
	lines := []string{
		w.queues(),
		"persistent x, y, z;" + w.rarely(2, " stable x;", " stable x, y, z;"),
		"peer(N, M) :- member(N, M)" + w.pick(", M != N", ", M != N", "") + ";",
		w.pick("go(N) :- boot(N);", `may go("a")@1..;`, "may go(*)@1;", "go(*)@3;", "may go(N) :- member(N, N), "+condition()+";",
			"fault go(N) :- member(N, N);"),
		w.rarely(4, "two(*, 0)@1..;  two(*, 1)@1..;  pick(N, choose<K>) :- two(N, K), "+w.pick("boot(N)", "m(N)", flag())+";  "+
			w.pick(flag()+"@next", "delete "+flag()+"@next")+" :- pick(N, "+w.bit()+");"),
		"x(N)@next :- go(N);",
		"m(M)@async :- " + at() + ", x(N)" + w.pick(", go(N)", "", ", "+condition(), w.timer(), w.timer()) + ";",
		"n(M)@async :- peer(N, M), m(N)" + w.rarely(2, ", "+condition()) + ";",
		w.pick("y(N)@next", "y(N)@next", "y(N)") + " :- " + w.pick("m", "n") + "(N);",
		"z(N)@next :- " + w.pick("n(N)", "y(N), x(N)", "y(N)"+w.timer()) + ";",
		w.rarely(8, "part e(N, _) of m(N);  e(M, 1)@async, m(M)@async :- peer(N, M), go(N);  z(N)@next :- e(N, 1);"),
		w.rarely(8, "wait(N, 1) :- x(N);  wait(N, 3) :- y(N);  delete x(N)@next :- wait(N, K) after K every 2;"),
		w.rarely(6, "persistent epoch(N, E) key(N) default 0;  epoch(N, E + 1)@next :- epoch(N, E), "+
			w.pick("go(N)", "go(N)", "n(N)", "x(N), notin y(N)"+w.timer())+";  delete x(N)@next :- epoch(N, E), E > 1;"),
	}
	for range 1 + w.IntN(3) {
		effect := w.pick(flag()+"@next", "delete "+flag()+"@next", "delete "+flag()+"@next", w.pick("m", "n")+"(M)@async")
		trigger := w.pick("m(N)", "n(N)", "go(N)", condition(), condition()+w.timer(), condition()+", notin m(N)"+w.timer())
		lines = append(lines, w.rarely(10, "may ")+effect+" :- "+at()+w.rarely(2, ", "+condition())+", "+trigger+";")
	}
	waits := w.pick("x(N)", "x(N)", "y(N)", "m(N)") + ", notin " + w.pick("z(N)", "y(N)", "y(_)", "z(_)")
	return append(lines, w.progressOf(waits))
}

// progressOf returns the property that some premises, which bind N, do not hold forever.
func (w messenger) progressOf(premises string) string {
	waits := "waits(N) :- " + premises + w.alive(w.node()) + ";\n"
	return waits + w.pick("transient waits;", "transient waits;",
		`pre("p", N) :- member(N, N)`+w.alive("N")+`;  post("p", N) :- member(N, N), notin waits(N);`)
}
