package randprog

import "strings"

// The protocols of [Counting] and [Recovering] are small, so that most have a verdict. An extension
// adds one more language form to either, and connects it to the protocol or to a property.

// hooks connect an extension to a protocol. The premises bind N, except for unfinished.
type hooks struct {
	active     string // holds while a node works
	finished   string // holds once a node has recovered
	unfinished string // holds until then
	valued     string // also binds the number K; it is empty if the protocol stores none
	restart    string // a head that makes the node wait again
	counts     bool   // the protocol raises a counter whenever it waits
}

var (
	countingHooks = hooks{
		active: "due(N)", finished: "done(N)", unfinished: `N == "a", notin done(N)`,
		valued: "term(N, K)", restart: "delete done(N)@next", counts: true,
	}
	requestHooks = hooks{
		active: "open(N)", finished: "began(N), notin open(N)", unfinished: "open(N)",
		valued: "s(N, K)", restart: "open(N)@next",
	}
	flagHooks = hooks{
		active: "x(N)", finished: "y(N)", unfinished: "notin y(_)", restart: "delete y(N)@next",
	}
)

// An extension derives the relation signal(N).
type extension struct {
	signal   string
	observes bool // only properties may read the signal
	rules    func(w messenger, h hooks) string
}

var extensionList = []extension{
	{signal: "noted", rules: func(w messenger, h hooks) string { // values in ordinary messages
		return "persistent bit(N, K) key(N) default 0;  " +
			"bit(N, 1 - K)@next :- bit(N, K), " + h.active + ";  " +
			"note(M, K)@async :- bit(N, K), member(N, M), M != N" + w.pick("", ", "+h.active) + ";  " +
			"noted(N) :- note(N, " + w.bit() + ");"
	}},
	{signal: "lapsed", rules: func(w messenger, h hooks) string { // timers keyed by values
		slots := "slot(N, 0) :- " + h.active + ";  slot(N, 1) :- " + h.finished + ";  "
		if h.valued != "" {
			slots = w.pick(slots, "slot(N, K) :- "+h.valued+";  ")
		}
		return slots + "expired(N, K) :- slot(N, K)" + w.timer() + ";  " +
			"lapsed(N) :- expired(N, " + w.pick("_", w.bit()) + ");"
	}},
	{signal: "was", observes: true, rules: func(w messenger, h hooks) string {
		return "ghost was;  was(N) :- " + w.pick(h.active, h.finished) + ";"
	}},
	{signal: "timely", rules: func(w messenger, h hooks) string {
		return "timely(N) :- " + h.active + ", now(N, T), " + w.pick("T % 3 == 0", "T < 6", "T > 4") + ";"
	}},
	{signal: "quorum", rules: func(w messenger, h hooks) string { // aggregates
		return "here(M, N)@async :- member(N, M), " + w.pick(h.active, h.finished) + ";  " +
			"heard(N, count<M>) :- here(N, M);  quorum(N) :- heard(N, K), K >= " + w.pick("1", "2") + ";"
	}},
	{signal: "leads", rules: func(w messenger, h hooks) string {
		return "role primary = " + w.pick(`"a"`, `"b"`, `"a", "b"`) + ";  " +
			"leads(N) :- primary(N), " + w.pick(h.active, h.finished) + ";"
	}},
	{signal: "lapped", observes: true, rules: secondCounter},
	{signal: "leased", observes: true, rules: deadline},
	{signal: "resumes", rules: resumption},
}

// whileUp guards the values that a proof saturates, or stores relative to now. Its tuples then differ
// from those of a run, and the law of ranks compares only the violations of a relation that reads crash.
const whileUp = ", notin crash(_, N, _)"

// secondCounter compares its values only with each other, so that a proof needs ranks for them too.
func secondCounter(w messenger, h hooks) string {
	return "persistent laps(N, K) key(N) default 0, logged(N, K) key(N) default 0;  " +
		"laps(N, K + 1)@next :- laps(N, K), " + h.active + ", " + h.unfinished + whileUp + ";  " +
		"logged(N, K)@next :- laps(N, K)" + w.pick("", ", "+h.finished) + ";  " +
		"lapped(N) :- laps(N, K), logged(N, J), K > J" + w.pick("", " + 1") + ";"
}

func deadline(w messenger, h hooks) string {
	return "persistent until(N, D) key(N);  " +
		"until(N, T + " + w.pick("2", "3") + ")@next :- now(N, T), " + h.active + whileUp + ";  " +
		"leased(N) :- until(N, D), now(N, T), " + w.pick("T < D", "T >= D") + ";"
}

// resumption makes a counter go on after the first recovery.
func resumption(w messenger, h hooks) string {
	rules := w.pick("may resumes(N) :- "+h.finished+";", "resumes(N) :- "+h.finished+" after 3;") +
		"  " + h.restart + " :- resumes(N);"
	if h.counts {
		return rules
	}
	return rules + "  persistent session(N, K) key(N) default 0;  " +
		"session(N, K + 1)@next :- session(N, K), resumes(N);"
}

// extensions returns one or two extensions for a third of the programs.
func (w messenger) extensions(h hooks) (lines []string) {
	if w.IntN(3) > 0 {
		return nil
	}
	for _, i := range w.Perm(len(extensionList))[:1+w.IntN(2)] {
		e := extensionList[i]
		lines = append(lines, e.rules(w, h), w.reader(e, h))
	}
	return lines
}

// reader returns a further transient relation, a never rule, or a rule that restarts the protocol once.
func (w messenger) reader(e extension, h hooks) string {
	readers := []string{
		"S_waits(N) :- S(N), " + h.unfinished + ", notin crash(_, _, _);  transient S_waits;",
		`never("S") :- S(N), ` + w.pick("S(M), M != N", h.unfinished+", "+h.finished, `N == "b"`) + ";",
	}
	if !e.observes {
		readers = append(readers,
			"persistent S_once;  "+h.restart+", S_once(N)@next :- S(N), notin S_once(N);")
	}
	return strings.ReplaceAll(w.pick(readers...), "S", e.signal)
}
