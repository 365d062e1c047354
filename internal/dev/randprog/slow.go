package randprog

import (
	"fmt"
	"strings"
)

// Delays derive ready(N) after about Length rounds. Some have no constant that is so large.
var Delays = []string{
	`persistent laps(N, K) key(N) default 0; lap(N) :- peer(N) after Side every Side;
	 laps(N, K + 1)@next :- lap(N), laps(N, K), K < Side; ready(N) :- laps(N, Side);`,
	`ready(N) :- now(N, T), T > Length;`,
	roundCounter + `ready(N) :- n(N, Length);`,
	roundCounter + `ready(N) :- n(N, K), K / Length == 1;`,
	roundCounter + `ready(N) :- n(N, K), J == K + 1, J % Length == 0;`,
	roundCounter + `limit(peer, Length)@1..; early(N) :- n(N, K), notin limit(N, K); ready(N) :- peer(N), notin early(N);`,
	roundCounter + `v(N, K) :- n(N, K); v(peer, Length)@1..; top(N, max<K>) :- v(N, K); ready(N) :- top(N, K), K != Length;`,
	`left(peer, Length)@1; left(N, K - 1)@next :- left(N, K), K > 0; ready(N) :- left(N, 0);`,
	roundCounter + `lead(peer, Length)@1; lead(N, K + 1)@next :- lead(N, K); ready(N) :- n(N, K), lead(N, J), 2 * K > J;`,
	`ball("a", 0)@1; ball(M, K + 1)@async :- ball(N, K), peer(M), M != N; ready(N) :- ball(N, K), K > Side * Side;`,
	`low(peer, 0)@1; low(N, (K + 1) % Side)@next :- low(N, K); persistent high(N, K) key(N) default 0;
	 high(N, K + 1)@next :- high(N, K), low(N, 0), K < Side; ready(N) :- high(N, Side);`,
	`x(peer, 1)@1; x(N, (K + 1) % Side)@next :- x(N, K); y(peer, 1)@1; y(N, (K + 1) % (Side + 1))@next :- y(N, K);
	 ready(N) :- x(N, 0), y(N, 0);`,
	// Two remainders meet only after the product of their periods.
	`ready(N) :- now(N, T), T % Side == 0, T % (Side + 1) == 0;`,
	roundCounter + `x(N) :- n(N, K), (K + 1) % Side == 0; ready(N) :- x(N), now(N, T), T % (Side + 1) == 0;`,
	// A distance grows for half of the time, ever more slowly.
	roundCounter + `ready(N) :- n(N, K), K * K > K * Length;`,
}

const roundCounter = `n(peer, 0)@1; n(N, K + 1)@next :- n(N, K); `

// Livelocks could derive ready(N), but never do. All but the first keep the state from repeating.
var Livelocks = []string{
	``,
	`persistent term(N, max<T>) default 0; term(N, T + 1)@next, ask(M, T)@async :- term(N, T), peer(M) every 3;
	 ready(N) :- ask(N, T), term(N, U), T > U + 1;`,
	`persistent wait(N, D, Due) key(N) default (2, 2); ready(N) :- wait(N, 1, _);
	 wait(N, 2 * D, T + D)@next :- wait(N, D, Due), now(N, T), T >= Due;`,
	// A leader rotates ever more slowly.
	`persistent view(N, V, Gap, Due) key(N) default (0, 2, 2); seat(peer, 5)@1..;
	 view(N, V + 1, 2 * G, T + G)@next :- view(N, V, G, Due), now(N, T), T >= Due;
	 leader(N, V % 3) :- view(N, V, _, _); ready(N) :- leader(N, L), seat(N, L);`,
}

// Slow returns a program that derives done(N) after about side² rounds, unless it is stuck.
func Slow(delay, livelock, property string, side int, stuck bool) string {
	finish := `done(N) :- ready(N);`
	if stuck {
		finish = `done(N) :- ready(N), N != "a";`
	}
	return strings.Join([]string{
		`// molly: loss=no`, `role peer = "a", "b"; persistent done;`,
		fmt.Sprintf("const Side = %d; const Length = %d;", side, side*side), delay, livelock, finish, property,
	}, "\n")
}
