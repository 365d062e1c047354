package randprog

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
)

// ClockedProgram is a program on the nodes a and b whose safety depends on time.
type ClockedProgram struct {
	Settings string   // of the failure model
	Clauses  []string // without their semicolons
}

// Source returns the text of the program.
func (p ClockedProgram) Source() string {
	return "// molly: nodes=a,b " + p.Settings + "\n" + strings.Join(p.Clauses, ";\n") + ";\n"
}

// Clocked returns a program in which b sends times and numbered messages to a, which stores some times. The
// invariant forbids a combination of conditions on those times, on timers, and on the order of the messages.
func Clocked(r *rand.Rand) ClockedProgram {
	w := messenger{r, []string{"a", "b"}}
	settings, conditions := w.pick(clockedSettings...), timeConditions
	lines := []string{`may set("a")@1..; may mark("a")@1..`, w.pick(requests...)}
	if w.IntN(3) == 0 {
		settings, conditions = w.pick(orderedSettings...), orderConditions
		lines = append(lines, w.pick(sequences...), w.pick(orderedQueues...))
	} else {
		lines = append(lines, `stamp("a", {clock+})@async :- ask(N), {clock}(N, T)`, w.pick("", "queue stamp"),
			w.rarely(3, `stamp("a", T)@async :- set(N), now(N, T)`),
			named(w.pick(timeStores...), "d"), named(w.pick(timeStores...), "e"))
	}
	var premises []string
	for i := range 3 {
		name := fmt.Sprint("c", i)
		lines = append(lines, named(w.pick(conditions...), name))
		premises = append(premises, w.pick("", "", "notin ")+name+"(N)")
	}
	lines = append(lines, `never("combined") :- member(N, N), N == "a", `+strings.Join(premises, ", "))
	p := ClockedProgram{Settings: settings}
	for _, line := range lines {
		if line != "" {
			p.Clauses = append(p.Clauses, strings.Split(w.fill(line), "; ")...)
		}
	}
	return p
}

// In the templates, $ stands for the name of the relation, and braces stand for one of the following.
var holes = map[string][]string{
	"{clock}":  {"now", "localtime"},
	"{clock+}": {"T", "T", "T + 1", "T + 2", "T - 1"},
	"{k}":      {"0", "1", "2"},
	"{n}":      {"1", "2", "3"},
	"{op}":     {"<", "<=", "==", "!=", ">", ">="},
	"{input}":  {"set", "mark"},
	"{stable}": {"", "stable "},
	"{x}":      {"d", "d", "e"},
	"{y}":      {"d", "e", "e", "stamp"},
}

var hole = regexp.MustCompile(`\{[^}]*\}`)

func named(template, name string) string { return strings.ReplaceAll(template, "$", name) }

func (w messenger) fill(template string) string {
	return hole.ReplaceAllStringFunc(template, func(name string) string { return w.pick(holes[name]...) })
}

var clockedSettings = []string{
	"", "loss=no", "delay=2", "delay=1 loss=no", "twice=yes", "async=yes", "async=reliable", "delay=2 fifo=yes",
	"skew=1", "skew=2 loss=no", "skew=1 pauses=1", "pauses=1 loss=no", "crashes=1 loss=no",
	"crashes=1 restarts=1", "crashes=1 restarts=1 skew=1 loss=no",
}

var requests = []string{
	`may ask("b")@1..`, `may ask("b")@1.. up to 3 times`, `ask(N) :- member(N, N), N == "b" every {n}`,
}

// Each of these stores times in $(N, T).
var timeStores = []string{
	"{stable}persistent $(N, T) key(N); $(N, {clock+})@next :- {input}(N), {clock}(N, T)",
	"persistent $(N, T) key(N); $(N, choose<T>)@next :- stamp(N, T)",
	"{stable}persistent $(N, max<T>); $(N, {clock+})@next :- stamp(N, T)",
	"persistent $(N, max<T>) default {k}; $(N, T - {k}) :- stamp(N, T)",
	"persistent $(N, min<T>); $(N, T) :- stamp(N, T); delete $(N, _)@next :- mark(N)",
	"{stable}persistent $(N, min<T>); $(N, T)@next :- stamp(N, T); delete $(N, _)@next :- mark(N)",
	"persistent $; $(N, T)@next :- stamp(N, T); delete $(N, T)@next :- $(N, T), {clock}(N, U), U {op} T + {k}, mark(N)",
	"{stable}persistent $; $(N, T)@next :- {input}(N), {clock}(N, T); delete $(N, T)@next :- stamp(N, T)",
	"persistent $; $(N, {clock+})@next :- {input}(N), {clock}(N, T)",
	`persistent $(N, T) key(N); $("a", {n})@1; $(N, T)@next :- {input}(N), now(N, T)`,
	"persistent $_pair(N, max<T, K>); $_pair(N, T, 1)@next :- stamp(N, T); " +
		"$_pair(N, T, 0)@next :- {input}(N), now(N, T); $(N, T) :- $_pair(N, T, 1)",
	`$_term("a", {n})@1..; persistent $(N, max<T>); $(N, T + K)@next :- stamp(N, T), $_term(N, K)`,
	"persistent $(N, T) key(N); $(N, T + 1)@next :- set(N), now(N, T), notin $(N, _); " +
		"$(N, T + 1)@next :- mark(N), $(N, T), now(N, U), T < U + 2",
	"persistent $_by(N, T, max<U>); $_by(N, T, U)@next :- stamp(N, T), now(N, U); $(N, U) :- $_by(N, _, U)",
}

// Each of these defines $(N).
var timeConditions = []string{
	"$(N) :- {x}(N, _)",
	"$(N) :- stamp(N, _)",
	"$(N) :- mark(N)",
	"$(N) :- boot(N)",
	"$_was(N)@next :- stamp(N, _); $(N) :- $_was(N)",
	"$(N) :- {y}(N, D), {clock}(N, T), T - D {op} {n}",
	"$(N) :- {y}(N, D), U == D + {n}, {clock}(N, T), U {op} T",
	"$(N) :- {x}(N, D), D {op} {n}",
	"$(N) :- {x}(N, D), {y}(N, E), D + {k} {op} E",
	"$(N) :- {x}(N, D), {y}(N, D - {k})",
	"$(N) :- {x}(N, D), {y}(N, D)",
	"$(N) :- {x}(N, D), notin {y}(N, D)",
	"$(N) :- {x}(N, D), notin {y}(N, D + {k})",
	"$(N) :- now(N, T), {x}(N, T - {n})",
	"$(N) :- {clock}(N, T), notin {x}(N, T - {k})",
	"$(N) :- {x}(N, D), D / 2 {op} {k}",
	"$(N) :- now(N, T), T % 2 == 0",
	"$(N) :- now(N, T), T {op} {n} + 1",
	"$(N) :- localtime(N, T), now(N, U), T {op} U",
	`$_at("a", {n})@1..; $(N) :- $_at(N, D), {x}(N, D)`,
	"$_was(N, T)@next :- localtime(N, T); $(N) :- $_was(N, U), localtime(N, T), T {op} U + {k}",
	"$_due(N, D + {k}) :- {x}(N, D); $(N) :- $_due(N, F), {clock}(N, T), F + {k} {op} T",
	"$_late(N, D) :- {x}(N, D), {clock}(N, T), T {op} D + {k}; $(N) :- {y}(N, D), notin $_late(N, D)",
	"$_late(N, D) :- {x}(N, D), {y}(N, E), D {op} E; $(N) :- {x}(N, D), notin $_late(N, D)",
	"$_last(N, max<D>) :- {x}(N, D); $(N) :- $_last(N, D), {y}(N, E), D {op} E",
	"$_in(N, 1, D) :- {x}(N, D); $_in(N, 2, D) :- {y}(N, D); $(N) :- {x}(N, D), count<K : $_in(N, K, D)> {op} 1",
	"$_in(N, 1, D) :- {x}(N, D); $_in(N, 2, D) :- {y}(N, D); $_top(N, D, max<K>) :- $_in(N, K, D); $(N) :- $_top(N, _, 1)",
	"may $_picked(N, D) :- {x}(N, D); $(N) :- $_picked(N, _), {x}(N, D), notin $_picked(N, D)",
	"ghost $_seen; $_seen(N, D)@next :- {x}(N, D); $(N) :- $_seen(N, D), notin {y}(N, D)",
	"$(N) :- {x}(N, _), notin stamp(N, _) after {n}",
	"$(N) :- {x}(N, _) every {n}",
	"$_rings(N, D) :- {x}(N, D) after {n}; $(N) :- $_rings(N, _)",
}

var orderedSettings = []string{
	"loss=no", "delay=1 loss=no", "delay=2", "fifo=yes", "fifo=yes delay=2", "fifo=yes delay=2 loss=no",
	"fifo=yes delay=1 loss=no", "fifo=yes delay=2 loss=no crashes=1 restarts=1", "pauses=1 loss=no", "twice=yes",
}

// Each of these sends item(N, K) and other(N). No condition reads the second.
var sequences = []string{
	`persistent turn(N, K) key(N) default 1; item("a", K)@async, turn(N, 3 - K)@next :- ask(N), turn(N, K); ` +
		`other("a")@async :- {input}(N)`,
	`persistent turn(N, K) key(N) default 1; item("a", K)@async :- ask(N), turn(N, K); ` +
		`turn(N, 3 - K)@next :- turn(N, K) after {n} every 2; other("a")@async :- ask(N)`,
	`item("a", 1)@async, sent(N)@next :- ask(N); item("a", 2)@async :- sent(N); other("a")@async :- set(N)`,
	`persistent turn(N, K) key(N) default 1; dated("a", K, T)@async, turn(N, 3 - K)@next :- ask(N), turn(N, K), now(N, T); ` +
		`item("a", K)@async :- dated(N, K, T), now(N, U), U {op} T + {n}; other("a")@async :- ask(N); queue dated`,
}

var orderedQueues = []string{"", "queue item", "queue item", "queue item, other", "queue item, other"}

var orderConditions = []string{
	"$(N) :- item(N, 1)",
	"$(N) :- item(N, 2)",
	"$(N) :- item(N, _)",
	"persistent $_last(N, K) key(N); $_last(N, choose<K>)@next :- item(N, K); $(N) :- item(N, K), $_last(N, J), K {op} J",
	"persistent $_had; $_had(N)@next :- item(N, 1); $(N) :- $_had(N)",
	"$_was(N, K)@next :- item(N, K); $(N) :- $_was(N, 2), item(N, _)",
	`ghost $_asked; $_asked("a")@next :- ask(_); $(N) :- $_asked(N)`,
	`$(N) :- member(N, N), notin item(N, _) after {n}`,
	`$(N) :- member(N, N), notin item(N, 2) after {n} + 2`,
	`$(N) :- member(N, N) every {n}`,
	`$_wait(*, {n})@1..; $(N) :- $_wait(N, K), notin item(N, 1) after K`,
	"persistent $_count(N, K) key(N) default 0; $_count(N, K + 1)@next :- $_count(N, K), item(N, _), K < 4; " +
		"$(N) :- $_count(N, K), K {op} {n}",
}
