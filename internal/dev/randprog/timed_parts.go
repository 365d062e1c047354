package randprog

import (
	"math/rand/v2"
	"strings"
)

// TimedParts returns a tiny program in which b grants a lease to a, as a header with a part. One of the two holds a
// time, or both do. Some programs have an error of parts, a queue, an asynchronous network or a second declaration.
// The duration is a variable, so the circuit refuses the program and a proof needs lemmas.
func TimedParts(r *rand.Rand) ClockedProgram {
	w := messenger{r, []string{"a", "b"}}
	lines := []string{
		w.pick(`may ask("b")@1..`, `may ask("b")@1.. up to 2 times`),
		`term("b", ` + w.pick("1", "2") + `)@1..`,
		"due(N, T + K) :- ask(N), {clock}(N, T), term(N, K)",
		w.pick(timedParcels...),
		w.pick(parcelContents...),
		w.pick("", "", "", "", "", "", "", "queue grant"),
		w.pick("", "", "", "", secondParcel, secondParcel+"; queue note"),
		w.pick(parcelInvariants...),
	}
	p := ClockedProgram{Settings: w.pick(parcelSettings...)}
	for _, line := range lines {
		if line != "" {
			p.Clauses = append(p.Clauses, strings.Split(w.fill(line), "; ")...)
		}
	}
	return p
}

var parcelSettings = []string{
	"", "", "loss=no", "delay=1", "delay=2 loss=no", "twice=yes", "delay=1 fifo=yes", "delay=1 lossy=b->a", "skew=1",
	"pauses=1", "crashes=1", "crashes=1 restarts=1", "async=yes", "async=reliable",
}

// Each of these sends the tuples of offer(N, U) as parts, and defines header(N), piece(N) and until(N, U) at a.
var timedParcels = []string{
	`part item(N, U) of grant(N, U); grant("a", U)@async :- due(_N, U); item("a", U)@async :- offer(_N, U); ` +
		"header(N) :- grant(N, _); piece(N) :- item(N, _); until(N, U) :- grant(N, U), item(N, U)",
	`part item(N) of grant(N, _); grant("a", U)@async :- due(_N, U); item("a")@async :- offer(_N, _); ` +
		"header(N) :- grant(N, _); piece(N) :- item(N); until(N, U) :- grant(N, U)",
	`part item(N, _) of grant(N); grant("a")@async :- due(_N, _); item("a", U)@async :- offer(_N, U); ` +
		"header(N) :- grant(N); piece(N) :- item(N, _); until(N, U) :- item(N, U)",
}

// The last two can send a header without its part, and a part without its header.
var parcelContents = []string{
	"offer(N, U) :- due(N, U)",
	"offer(N, U) :- due(N, U)",
	"asked(N)@next :- ask(N); offer(N, U) :- due(N, U), notin asked(N)",
	"asked(N)@next :- ask(N); offer(N, U) :- due(N, U); offer(N, T) :- asked(N), now(N, T)",
}

// secondParcel has no times. It sends two headers at once, so that one must wait if they have a queue.
const secondParcel = `part line(N, K) of note(N, K); page("b", 1)@1; page("b", 2)@1; ` +
	`note("a", K)@async, line("a", K)@async :- page(_N, K); never("torn") :- line(N, K), notin note(N, K)`

var parcelInvariants = []string{
	`never("long") :- until(N, U), {clock}(N, T), U > T + {k}`,
	`never("long") :- until(N, U), now(N, T), U >= T + {k}`,
	`never("expired") :- until(N, U), now(N, T), U + {k} < T`,
	`never("alone") :- piece(N), notin header(N)`,
	`never("empty") :- header(N), notin piece(N)`,
	`never("early") :- piece(N), now(N, {n})`,
}
