package randprog

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// TimedProgram is a client that pings a server.
type TimedProgram struct {
	Source string
	Rounds int  // by then, every timer has expired twice
	EOT    int  // the given EOT, or 0
	Asks   bool // the client starts with an input
	Lossy  bool
}

// Timed returns a program with the features that make bounds hard to choose: long timers, periods,
// counters under a timer, open may ranges, eff=0, and only one bound.
func Timed(r *rand.Rand) TimedProgram {
	period, patience, start := oneOf(r, 1, 3, 7, 25, 60), oneOf(r, 2, 5, 22, 40, 300), oneOf(r, 1, 1, 5)
	late := oneOf(r, 9, 70, 300)
	directive := oneOf(r, "", "loss=no", "loss=no", "eff=0", "eff=0 async=reliable", "eff=3", "eot=3 loss=no", "eot=9")
	p := TimedProgram{Rounds: 3*(period+patience+late) + 20, Asks: r.IntN(4) == 0, Lossy: !strings.Contains(directive, "no")}
	_, _ = fmt.Sscanf(directive, "eot=%d", &p.EOT) // most directives have none
	p.Lossy = p.Lossy && !strings.Contains(directive, "eff=0")
	wants := fmt.Sprintf("want(client)@%d;", start)
	if p.Asks {
		wants = "may want(client)@1..;"
	}
	const ping = "ping(S, C)@async, seq(C, %s)@next :- %s, seq(C, K), server(S)%s;"
	next, every := oneOf(r, "K + 1", "K + 1", "(K + 1) % 4"), fmt.Sprint(" every ", period)
	p.Source = strings.Join([]string{
		"// molly: nodes=c,s " + directive,
		`role client = "c"; role server = "s";`,
		"queue ping; persistent want, got, seq(N, K) key(N) default 0 at client;",
		wants,
		oneOf(r, fmt.Sprintf(ping, next, "want(C)", every), "tick(C) :- want(C)"+every+";"+fmt.Sprintf(ping, next, "tick(C)", "")),
		"pong(C)@async :- ping(S, C)" + oneOf(r, "", "", fmt.Sprint(", now(S, T), T < ", late), fmt.Sprint(", now(S, T), T > ", late), ", client(S)") + ";",
		"got(C) :- pong(C);",
		fmt.Sprintf("quiet(C) :- want(C), notin pong(C) after %d;", patience),
		oneOf(r,
			`never("quiet", C) :- quiet(C);`,
			fmt.Sprintf(`never("old", C) :- got(C) after %d;`, patience),
			fmt.Sprintf(`never("late", C) :- pong(C), now(C, T), T > %d;`, late),
			"pre(C) :- got(C); post(C) :- got(C), notin quiet(C);",
			"pre(C) :- want(C); post(C) :- got(C);",
			"waiting(C) :- want(C), notin got(C); transient waiting;"),
	}, "\n") + "\n"
	return p
}

func oneOf[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }
