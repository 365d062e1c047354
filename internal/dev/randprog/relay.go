package randprog

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Relay returns a correct program that passes one message through queues and back, on a network
// that loses nothing. Its recovery time depends on each hop, and on each delay that can outlast EFF.
func Relay(r *rand.Rand) string {
	w := messenger{r, []string{"a", "b", "c"}[:2+r.IntN(2)]}
	network := w.pick("async=reliable", "async=reliable", "async=reliable", "loss=no") +
		w.pick("", " delay=1", " delay=2", " delay=3", " twice=yes") + w.pick("", " pauses=any", " pauses=1")
	lines := []string{
		"// molly: nodes=" + strings.Join(w.nodes, ",") + " " + network,
		w.pick(`go("a") :- boot("a");`, `may go("a")@1..;`),
		`persistent open;  open(N)@next, hop1("b")@async :- go(N);`,
	}
	hops := []string{"hop1"}
	for i, last := 2, 1+r.IntN(3); i <= last; i++ {
		lines = append(lines, fmt.Sprintf("hop%d(%q)@async :- hop%d(_);", i, w.nodes[i%len(w.nodes)], i-1))
		hops = append(hops, fmt.Sprint("hop", i))
	}
	return strings.Join(append(lines,
		`back("a")@async :- `+hops[len(hops)-1]+"(_);  delete open(N)@next :- back(N);",
		"queue back, "+strings.Join(hops, ", ")+";",
		"transient open;",
	), "\n")
}
