package randprog

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Parts returns a program in which nodes send a growing set, as a header with parts. Usually the header has the
// size of the set, and the parts do not repeat it. Some programs have an error of parts, and some an invariant
// that fails only if the receiver handles two versions in a certain order.
func Parts(r *rand.Rand) string {
	w := messenger{r, []string{"a", "b", "c"}}
	network := w.pick("async=yes", "async=yes", "async=reliable", "delay=1", "delay=2 twice=yes", "delay=1 fifo=yes", "")
	failures := w.pick("", "", "", " crashes=1", " crashes=1 restarts=1", " pauses=1")
	lines := []string{
		"// molly: nodes=a,b,c " + network + failures,
		w.pick("stable persistent has;", "stable persistent has;", "persistent has;") + " stable persistent size, saw;",
		"ghost ever; persistent ever;",
		w.pick("queue listing;", "queue listing;", ""),
	}
	for _, sender := range []string{"a", "c"}[:1+r.IntN(4)/3] {
		lines = append(lines, fmt.Sprintf("may add(%q, 1)@1..; may add(%[1]q, 2)@1..;", sender))
	}
	version := w.pick("count<V : has(N, V)>", "count<V : has(N, V)>", "count<V : has(N, V)>", "count<V : has(N, V), V > 1>")
	trigger := w.pick("has(N, _)", "has(N, _)", "has(N, 1)", "has(N, _), add(N, _)")
	return strings.Join(append(lines,
		"has(N, V)@next, ever(N, V)@next :- add(N, V);",
		"tells(N, K) :- "+trigger+", K == "+version+";",
		`listing("b", N, K)@async :- tells(N, K);`,
		w.pick(
			`entry("b", N, V)@async :- tells(N, _), has(N, V);`, `entry("b", N, V)@async :- tells(N, _), has(N, V);`,
			`entry("b", N, V)@async :- tells(N, _), has(N, V);`, `entry("b", N, V)@async :- has(N, V);`,
		),
		"part entry(B, N, _) of listing(B, N, _);",
		"size(B, N, K)@next :- listing(B, N, K);",
		"saw(B, N, V)@next :- entry(B, N, V);",
		w.pick(
			`never("incomplete") :- listing(B, N, K), count<V : entry(B, N, V)> < K;`,
			`never("too many") :- listing(B, N, K), count<V : entry(B, N, V)> > K;`,
			`never("forgotten") :- size(B, N, K), count<V : saw(B, N, V)> < K;`,
			`never("invented") :- saw(_, N, V), notin ever(N, V);`,
			`never("older") :- listing(B, N, _), saw(B, N, V), notin entry(B, N, V);`,
		),
	), "\n")
}
