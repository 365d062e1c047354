package randprog

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"molly/failure"
)

// LateProgram has a planted failure that shows only after more rounds than short searches reach, or
// is the correct twin of such a program.
type LateProgram struct {
	Source  string
	Family  string
	Flawed  bool
	Counter string // a relation that a cap can limit

	// The run that shows the failure. A correct twin survives it.
	Faults   []failure.Fault
	EOT, EFF int
}

// LatePatience is longer than every wait that ends in a [LateProgram], after its faults stop.
const LatePatience = 100

// Late returns a program with the nodes a and b. Two in three are flawed.
func Late(r *rand.Rand) LateProgram {
	w := planter{messenger{r, []string{"a", "b"}}, r.IntN(3) > 0}
	p := oneOf(r, w.manyJobs, w.manyTimeouts, w.manyTimeouts, w.secondWait, w.combination)()
	p.Source = "// molly: nodes=a,b\n" + p.Source + "\n"
	p.Flawed, p.EFF = w.flawed, max(p.EFF, 1)
	p.EOT += 2 * LatePatience
	return p
}

// planter writes the programs of [Late]. Each method sets EOT to a time by which the failure has begun.
type planter struct {
	messenger
	flawed bool
}

// either returns the correct text, or one of the flawed ones.
func (w planter) either(correct string, flawed ...string) string {
	if w.flawed {
		return w.pick(flawed...)
	}
	return correct
}

// history returns an invariant that holds, but whose ghost keeps a counter from having ranks.
func history(counter string) string {
	return fmt.Sprintf(`ghost past;  past(N, K) :- %[1]s(N, K);  `+
		`never("falls") :- past(N, K), %[1]s(N, J), J < K;`, counter)
}

// withConstant joins the lines of a program that reads the constant Limit.
func withConstant(limit int, lines ...string) string {
	return fmt.Sprintf("const Limit = %d;\n%s", limit, strings.Join(lines, "\n"))
}

// inputs returns an occurrence of a tuple in each round of a range.
func inputs(tuple string, from, to int) (list []failure.Fault) {
	for time := from; time <= to; time++ {
		list = append(list, failure.Choose(tuple, 0, time))
	}
	return list
}

// manyJobs numbers its jobs, and mishandles a large number even without faults.
func (w planter) manyJobs() LateProgram {
	limit := oneOf(w.Rand, 40, 64, 100, 150)
	p := LateProgram{Family: "many jobs", Counter: "job", EOT: 6 * limit}
	const free = `member(N, N), N == "a", notin busy(N)`
	starts := w.pick("starts(N) :- "+free+";", "starts(N) :- "+free+" after 1;")
	if w.IntN(3) == 0 {
		starts = "may starts(N) :- " + free + ";"
		p.Faults = inputs(`starts("a")`, 1, p.EOT)
	}
	p.Source = withConstant(limit,
		"persistent job(N, K) key(N) default 0, busy;",
		starts,
		"job(N, K + 1)@next, busy(N)@next :- starts(N), job(N, K);",
		`work("b", K)@async :- busy(N), job(N, K)`+w.pick("", " every 2")+";",
		w.either(`result("a", K)@async :- work("b", K);`,
			`result("a", K % Limit)@async :- work("b", K);`,
			`result("a", K)@async :- work("b", K), K < Limit;`,
			`result("a", K)@async :- work("b", K), K != Limit;`),
		"delete busy(N)@next :- busy(N), result(N, K), job(N, K);",
		w.usually("transient busy;", "transient busy within 12;"),
		w.rarely(4, history("job")),
	)
	return p
}

// manyTimeouts numbers its probes, and fails after losses have caused many timeouts in a row.
func (w planter) manyTimeouts() LateProgram {
	period, limit := oneOf(w.Rand, 4, 6, 10), oneOf(w.Rand, 30, 45, 60)
	p := LateProgram{Family: "many timeouts", Counter: "probe", EFF: period*(limit+2) + 1}
	p.EOT = p.EFF
	for time := 1; time < p.EFF; time++ {
		p.Faults = append(p.Faults, failure.Omit("a", "b", time))
	}
	const alarms = "alarm(N), misses(N, F)"
	p.Source = withConstant(limit,
		"persistent probe(N, K) key(N) default 0, misses(N, F) key(N) default 0, linked;",
		`down(N) :- member(N, N), N == "a", notin linked(N);`,
		fmt.Sprintf("alarm(N) :- down(N) every %d;", period),
		"misses(N, F + 1)@next :- "+alarms+", F < Limit;",
		w.either("retries(N) :- alarm(N);",
			"retries(N) :- "+alarms+", F < Limit;",
			// Each echo is then outdated when it arrives.
			"retries(N) :- alarm(N);  retries(N) :- down(N), misses(N, Limit);"),
		`probe(N, K + 1)@next, ping("b", K + 1)@async :- retries(N), probe(N, K);`,
		`echo("a", K)@async :- ping("b", K);`,
		"linked(N)@next :- echo(N, K), probe(N, K);",
		w.pick("", `may drops(N) :- linked(N);  delete linked(N)@next :- drops(N);`),
		w.usually("transient down;", `pre("up", N) :- probe(N, _);  post("up", N) :- probe(N, _), notin down(N);`),
		w.pick("", history("probe")),
	)
	return p
}

// secondWait recovers at once. Its session later expires, and one of the renewals gets no answer.
func (w planter) secondWait() LateProgram {
	lease, limit := oneOf(w.Rand, 3, 8, 20), oneOf(w.Rand, 6, 12, 25)
	p := LateProgram{Family: "second wait", Counter: "ticket", EOT: (lease + 8) * (limit + 1)}
	p.Source = withConstant(limit,
		"persistent ticket(N, K) key(N) default 0, admitted;",
		`outside(N) :- member(N, N), N == "a", notin admitted(N);`,
		`apply("b", K)@async :- outside(N), ticket(N, K);`,
		`admit("a", K)@async :- apply("b", K)`+w.either("", ", K < Limit", ", K % Limit != Limit - 1")+";",
		"admitted(N)@next :- outside(N), admit(N, K), ticket(N, K);",
		fmt.Sprintf("expires(N) :- admitted(N) after %d;", lease),
		"delete admitted(N)@next :- expires(N);",
		"ticket(N, K + 1)@next :- expires(N), ticket(N, K);",
		"transient outside;",
		w.rarely(4, history("ticket")),
	)
	return p
}

// combination raises a counter only some rounds after a sequence of inputs that random runs miss.
// The counter stays small, so the run obeys a cap.
func (w planter) combination() LateProgram {
	digits, wait := 7+w.IntN(3), 5+w.IntN(4)
	p := LateProgram{Family: "combination", Counter: "level", EOT: digits + wait}
	var keys []string
	for k := 1; k <= digits; k++ {
		tuple := fmt.Sprintf(`press("a", %d)`, k)
		keys = append(keys, "may "+tuple+"@1..;")
		p.Faults = append(p.Faults, inputs(tuple, k, k)...)
	}
	opens := fmt.Sprintf("dialed(N, K), K %s Limit, level(N, L) after %d;", w.either(">", "=="), wait)
	p.Source = withConstant(digits,
		w.pick("", "stable ")+"persistent level(N, L) key(N) default 0;",
		"persistent dialed(N, K) key(N) default 0;",
		strings.Join(keys, "  "),
		"dialed(N, K)@next :- press(N, K), dialed(N, J), K == J + 1;",
		"level(N, L + 1)@next :- "+opens,
		`never("opened") :- level(_, L), L > 0;`,
	)
	return p
}
