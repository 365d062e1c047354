package randprog

import (
	"math/rand/v2"
	"slices"
	"strings"
)

// FaultyMessaging is like [Messaging], but adds duplication, restarts, fault rules and progress properties.
func FaultyMessaging(r *rand.Rand) string {
	w := messenger{r, []string{"a", "b", "c"}[:2+r.IntN(4)/3]}
	lines := []string{w.faultyDirective()}
	if w.IntN(2) == 0 {
		return strings.Join(slices.Concat(lines, w.requests(), w.requestProperties()), "\n")
	}
	return strings.Join(slices.Concat(lines, w.protocol(), w.faults(), []string{w.ghost()}, w.faultyProperties()), "\n")
}

// LosslessProgress is like [FaultyMessaging], but the network loses nothing, and there is a progress property.
func LosslessProgress(r *rand.Rand) string {
	w := messenger{r, []string{"a", "b", "c"}[:2+r.IntN(4)/3]}
	lines := []string{"// molly: nodes=" + strings.Join(w.nodes, ",") + " async=reliable crashes=0" +
		w.pick(" pauses=any", " pauses=any", " pauses=any", " pauses=any pausable=a", " pauses=1", "") +
		w.rarely(4, " fifo=yes")}
	if w.IntN(2) == 0 {
		return strings.Join(slices.Concat(lines, w.requests(), []string{w.requestProgress()}), "\n")
	}
	properties := w.waits()
	if w.IntN(2) == 0 {
		properties = append(w.obligations(), w.rarely(2, "transient "+w.pick("m", "n", "f")+";"))
	}
	return strings.Join(slices.Concat(lines, w.protocol(), w.faults(), []string{w.ghost()}, properties), "\n")
}

func (w messenger) faultyDirective() string {
	network := w.pick("yes", "yes", "yes", "yes "+w.pick("lossy=a->b", "delay=1", "twice=yes"),
		"reliable", "reliable", "reliable "+w.pick("fifo=yes", "fifo=yes", "loss=yes"))
	crashes := w.pick("0", "0", "1", "1 crashable=b")
	if !strings.Contains(network, "fifo") && w.IntN(5) < 2 {
		crashes = w.pick("1 restarts=1", "1 restarts=1 crashable=b", "2 restarts=1", "2 restarts=2 crashable=b")
	}
	return "// molly: nodes=" + strings.Join(w.nodes, ",") + " async=" + network + " crashes=" + crashes +
		w.pick(" pauses=any", " pauses=any", " pauses=any", " pauses=1", "", "")
}

// faults returns the stable relations, the recovery and the fault rules for [messenger.protocol].
func (w messenger) faults() []string {
	return []string{
		w.pick("", "stable s;", "stable p;", "stable s, p;", "stable f;"),
		w.rarely(3, "p(N, "+w.bit()+")@next :- boot(N), "+w.state()+";", "n("+w.node()+", 1)@async :- boot(N), s(N, 1);"),
		w.rarely(3, "fault hit(N) :- "+w.pick("member(N, N)", "p(N, _)", "f(N)")+w.rarely(3, " up to 2 times")+";  "+
			w.pick("delete p(N, _)@next", "p(N, 1)@next", "f(N)@next", "n("+w.node()+", 0)@async")+" :- hit(N);"),
	}
}

func (w messenger) alive(node string) string {
	return w.pick("", ", notin crash(_, _, _)", ", notin crash(_, "+node+", _)")
}

func (w messenger) faultyProperties() []string {
	switch w.IntN(4) {
	case 0:
		return w.properties()
	case 1: // a node loses or regains state
		return []string{
			"ghost had;  had(N) :- " + w.pick("s(N, 1)", "p(N, _)", "f(N)") + ";",
			`never("x", N) :- had(N), ` + w.pick("s(N, 0)", "notin p(N, _)", "notin p(_, _)", "boot(N)", "notin member(N, _)",
				"notin member(_, _)", "crash(_, N, _), "+w.seen("_")) + w.alive("N") + ";",
			w.rarely(3, `sometimes("y") :- had(N), boot(N), `+w.seen("N")+";"),
		}
	case 2:
		return w.obligations()
	}
	return w.waits()
}

func (w messenger) obligations() []string {
	return []string{
		`pre("z", N) :- member(N, N), ` + w.pick(w.state(), w.seen("_")) + w.alive("N") + ";",
		`post("z", N) :- member(N, N), ` + w.pick("", "notin ") + w.seen(w.pick("N", "_")) + ";",
	}
}

func (w messenger) waits() []string {
	return []string{
		"waits(N) :- " + w.seen("N") + w.rarely(2, ", notin "+w.seen("N"), ", notin "+w.seen("_")) + w.alive("N") + ";",
		"transient waits;",
	}
}

// requests returns a protocol in which a asks some servers, which can include a itself, and waits for an answer.
func (w messenger) requests() []string {
	retry := "ask(M)@async :- open(N), peer(N, M)" + w.pick("", "", " every 2", " after 1") + ";"
	return []string{
		w.pick("", "queue ask, ok;", "queue ask, ok;", "queue ask, ok;", "queue ask; queue ok;",
			w.pick("queue ask, ok;", "queue ask;", `queue noise, ask, ok;  noise(N, M)@async :- member(M, N);`)),
		"persistent s(N, K) key(N) default 0, open, served, began;",
		w.pick("", "stable s, open, served, began;", "stable served;", "stable open, began;"),
		w.pick(`peer("a", "b")@1..;`, `peer("a", "a")@1..;`, `peer("a", M) :- member("a", M)`+w.pick("", `, M != "a"`)+";"),
		w.pick(`go("a") :- boot("a");`, `go("a")@1;`, `may go("a")@1..;`, `may go("a")@1.. up to 2 times;`,
			`may go(N) :- member(N, N), N == "a", notin open(N);`),
		"open(N)@next, began(N)@next :- go(N)" + w.rarely(2, ", notin began(N)") + ";  ask(M)@async :- go(N), peer(N, M);",
		w.pick("", "", retry, retry, retry, "again(N)@next :- go(N);  ask(M)@async :- again(N), peer(N, M);"),
		"served(N)@next :- ask(N);  s(N, K + 1)@next :- ask(N), s(N, K), K < 2" + w.rarely(3, ", notin served(N)") + ";",
		`ok("a")@async :- ` + w.pick("ask(N)", "ask(N)", "ask(N), notin served(N)", "ask(N), s(N, 1)", "served(N)") + ";",
		"delete open(N)@next :- ok(N)" + w.rarely(6, ", notin go(N)") + ";",
		w.rarely(3, "fault slip(N) :- served(N);  delete served(N)@next :- slip(N);",
			"fault slip(N) :- began(N);  open(N)@next :- slip(N);", "delete open(N)@next :- open(N) after 3;"),
	}
}

func (w messenger) requestProgress() string {
	return w.pick("transient open;", "transient open;", "waits(N) :- open(N)"+w.alive(`"b"`)+";  transient waits;",
		`pre("z", N) :- began(N)`+w.alive("N")+`;  post("z", N) :- began(N), `+w.pick("notin open(N)", "served(_)", "s(_, 2)")+";")
}

func (w messenger) requestProperties() []string {
	progress := w.requestProgress()
	safety := w.pick(`never("x", N) :- s(N, 2), served(N);`, `never("x", N) :- began(N), notin open(N), notin served(_);`,
		`never("x", N) :- served(N), notin began(_)`+w.alive("N")+";",
		`linearizable call, done as register from 0;  may look(*)@1..;  call(N, 1, "write", 1) :- go(N), notin began(N);  `+
			`done(N, 1, 0) :- ok(N), open(N);  call(N, 2, "read", 0), done(N, 2, K) :- look(N), N == "b", s(N, K);`)
	return []string{w.pick(progress, progress, safety, safety, progress+"\n"+safety)}
}
