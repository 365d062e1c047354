package growth

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"strings"
)

// A workload writes a spec of a given size.
type workload func(n int) string

// repeat formats a line for each of the numbers from 0 to n-1. The format's arguments are the number and its successor.
func repeat(n int, format string) string {
	var text strings.Builder
	for i := range n {
		// The last verb prints nothing. Its index allows a format to omit an argument.
		fmt.Fprintf(&text, format+"%.0[3]s\n", i, i+1, "")
	}
	return text.String()
}

// stages has a job that passes n rules at one node, and is then sent once.
func stages(n int) string {
	return `// molly: nodes=a,b eot=4 eff=2 crashes=0
persistent done, job;
job("a", 1)@1;
s0(N, J) :- job(N, J), boot(N);
pre(N, J) :- job(N, J);
post(N, J) :- job(N, J), done(_, J);
` + repeat(n, `s%[2]d(N, J) :- s%[1]d(N, J), J <= %[2]d;`) +
		fmt.Sprintf("done(M, J)@async :- s%d(N, J), member(N, M), M != N;\n", n)
}

// services has n independent services with retries, and is correct.
func services(n int) string {
	return `// molly: eot=5 eff=3 crashes=0
// expect: → certified
role client = "c";
role server = "s";
` + repeat(n, `
persistent want%[1]d, stored%[1]d, acked%[1]d;
want%[1]d(client, %[1]d)@1;
put%[1]d(S, C, V)@async :- want%[1]d(C, V), server(S), notin acked%[1]d(C, V);
stored%[1]d(S, V) :- put%[1]d(S, _, V);
ack%[1]d(C, V)@async :- put%[1]d(_, C, V);
acked%[1]d(C, V) :- ack%[1]d(C, V);
pre(C, V) :- want%[1]d(C, V);
post(C, V) :- want%[1]d(C, V), stored%[1]d(_, V);`)
}

// star has a hub that asks n workers once, and counts their answers.
func star(n int) string {
	return fmt.Sprintf(`// molly: eot=4 eff=2 crashes=0
role hub = "h";
role worker = "w1..w%[1]d";
persistent answered, started;
started(hub)@1;
ask(W, H)@async :- boot(H), hub(H), worker(W);
answer(H, W)@async :- ask(W, H);
answered(H, W) :- answer(H, W);
pre(H) :- started(H);
post(H) :- started(H), count<W : answered(H, W)> >= %[1]d;
`, n)
}

// gossip has n nodes that repeat a rumor to all others.
func gossip(n int) string {
	return fmt.Sprintf(`// molly: nodes=n1..n%d eot=4 eff=2 crashes=0
persistent knows;
knows("n1", "x")@1;
knows(M, R)@async :- knows(N, R), member(N, M), M != N;
pre(M, R) :- knows(N, R), member(N, M);
post(M, R) :- knows(M, R);
`, n)
}

// line has n relays that forward a payload until it is acknowledged.
func line(n int) string {
	return fmt.Sprintf(`// molly: nodes=n0..n%[1]d eot=%[2]d eff=3 crashes=0
persistent has, acked;
has("n0", "x")@1;
data(M, N, P)@async :- has(N, P), link(N, M), notin acked(N, P);
has(N, P) :- data(N, _, P);
ack(M, P)@async :- data(_, M, P);
acked(N, P) :- ack(N, P);
pre("n%[1]d", P) :- has("n0", P);
post(N, P) :- has(N, P);
`, n, n+4) + repeat(n, `link("n%d", "n%d")@1..;`)
}

// rally has two nodes that pass a counter back and forth for n rounds.
func rally(n int) string {
	return fmt.Sprintf(`// molly: nodes=a,b eot=%d eff=2 crashes=0
persistent best(N, max<K>) default 0;
ball("a", 1)@1;
ball(M, K + 1)@async :- ball(N, K), member(N, M), M != N;
best(N, K) :- ball(N, K);
pre("a") :- best("a", _);
post("a") :- best("a", K), K >= %d;
`, n, n-1)
}

// journal has a primary that appends an entry in each of n rounds, and copies it once.
func journal(n int) string {
	return fmt.Sprintf(`// molly: nodes=p,b eot=%[1]d eff=2 crashes=0
persistent log;
log("p", T) :- now("p", T);
copy("b", T)@async :- now("p", T);
log(N, T) :- copy(N, T);
pre("b", T) :- log("p", T), T < %[1]d;
post(N, T) :- log(N, T);
`, n)
}

// batch has a primary that sends n keys to two backups until each is acknowledged.
func batch(n int) string {
	return `// molly: nodes=p,a,b eot=5 eff=3 crashes=0
persistent item, acked;
put(M, "p", K)@async :- item("p", K), member("p", M), M != "p", notin acked("p", M, K);
item(N, K) :- put(N, _, K);
ack(M, N, K)@async :- put(N, M, K);
acked(N, M, K) :- ack(N, M, K);
pre(M, K) :- item("p", K), member("p", M);
post(M, K) :- item(M, K);
` + repeat(n, `item("p", %[1]d)@1;`)
}

// properties is like batch with one backup, but has an invariant and a claim for each key.
func properties(n int) string {
	return `// molly: nodes=p,a eot=5 eff=3 crashes=0
persistent item, acked;
put("a", K)@async :- item("p", K), notin acked("p", K);
item(N, K) :- put(N, K);
ack("p", K)@async :- put(_, K);
acked(N, K) :- ack(N, K);
` + repeat(n, `item("p", %[1]d)@1;
never("early %[1]d") :- acked("p", %[1]d), notin item("a", %[1]d);
sometimes("done %[1]d") :- acked("p", %[1]d);`)
}

// inputs has n optional writes, each of which is sent once.
func inputs(n int) string {
	return fmt.Sprintf(`// molly: nodes=p,b eot=5 eff=3 crashes=0
persistent item;
write("p", %d)@1;
item(N, K) :- write(N, K);
item("b", K)@async :- write("p", K);
pre("b", K) :- item("p", K);
post(N, K) :- item(N, K);
`, n) + repeat(n, `may write("p", %[1]d)@1..2;`)
}

// routes has 1,000 constant routes, along which a token moves for n rounds.
func routes(n int) string {
	return fmt.Sprintf(`// molly: nodes=a eot=%d eff=0 crashes=0
persistent route;
token("a", 0)@1;
token(N, Y)@next :- token(N, X), route(N, X, Y);
never("stuck") :- token(N, X), notin route(N, X, _);
route("a", 999, 0)@1;
`, n) + repeat(999, `route("a", %d, %d)@1;`)
}

// tries has a sender that gives up after Tries rounds. Its size is that of a range of the constant.
func tries(int) string {
	return `// molly: nodes=a,b eot=45 eff=5 crashes=0
const Tries = 3;
persistent want, got;
want("a")@1;
put("b")@async :- want(N), now(N, T), T <= Tries;
got(N) :- put(N);
pre("b") :- want("a");
post(N) :- got(N);
`
}

// watchdog fences a worker that has been silent for Patience rounds. Its size is that of a table.
func watchdog(int) string {
	return `// molly: loss=no crashes=1 crashable=worker
role worker = "w";
role monitor = "m";
const Patience = 3;
beat(M)@async :- worker(_W), monitor(M) every 1;
fenced(M) :- monitor(M), notin beat(M) after Patience;
never("a live worker is fenced") :- fenced(M), worker(W), notin crash(M, W, _);
`
}

// sparse has n nodes that repeat a rumor to two others each. It reaches all of them in about log n rounds.
func sparse(n int) string {
	var links strings.Builder
	for i := range n {
		for _, j := range []int{(i + 1) % n, 2 * i % n} {
			if j != i {
				fmt.Fprintf(&links, "link(\"n%d\", \"n%d\")@1..;\n", i, j)
			}
		}
	}
	return fmt.Sprintf(`// molly: eot=%d eff=3 crashes=0
role server = "n0..n%d";
persistent knows;
knows("n0", "x")@1;
rumor(M, R)@async :- knows(N, R), link(N, M);
knows(N, R) :- rumor(N, R);
pre(M, R) :- knows(_, R), server(M);
post(M, R) :- knows(M, R);
`, 2*bits.Len(uint(n))+3, n-1) + links.String()
}

// outbox has a leader that ships one more of n entries in each round, and deletes those that are acknowledged.
func outbox(n int) string {
	return fmt.Sprintf(`// molly: eot=%d eff=3 crashes=0
role leader = "a";
role follower = "b";
persistent outbox, stored, cursor(L, I) key(L) default 0 at leader;
ship(F, I)@async :- outbox(L, I), cursor(L, J), I <= J, follower(F);
cursor(L, J + 1)@next :- cursor(L, J), outbox(L, J + 1);
stored(F, I) :- ship(F, I);
ack(L, I)@async :- ship(_F, I), leader(L);
delete outbox(L, I)@next :- ack(L, I);
never("dropped early") :- ack(_, I), follower(F), notin stored(F, I);
pre(F, I) :- follower(F), outbox(_, I)@1;
post(F, I) :- stored(F, I);
`, n+8) + repeat(n, `outbox("a", %[1]d)@1;`)
}

// A program is a Datalog workload of one round, for Molly and for gringo.
type program struct {
	dedalus, asp string
	facts        func(n int, add func(relation string, args ...int))
}

func (p program) spec(n int) string {
	return "// molly: nodes=a eot=1 eff=0 crashes=0\n" + p.dedalus + "\nnever(\"large\") :- total(_, K), K > 10000000;\n" +
		p.rows(n, "%s(\"a\", %s)@1;\n")
}

func (p program) forGringo(n int) string {
	return p.asp + "\n#show total/1.\n" + p.rows(n, "%s(%s).\n")
}

func (p program) rows(n int, format string) string {
	var text strings.Builder
	p.facts(n, func(relation string, args ...int) {
		list := strings.Trim(fmt.Sprint(args), "[]")
		fmt.Fprintf(&text, format, relation, strings.ReplaceAll(list, " ", ", "))
	})
	return text.String()
}

func random() *rand.Rand { return rand.New(rand.NewPCG(1, 1)) }

func path(n int, add func(string, ...int)) {
	for i := range n - 1 {
		add("edge", i, i+1)
	}
}

// facts has n facts and one trivial rule.
var facts = program{
	dedalus: `total(N, Y) :- edge(N, 0, Y);`,
	asp:     `total(Y) :- edge(0,Y).`,
	facts: func(n int, add func(string, ...int)) {
		r := random()
		for i := range n {
			add("edge", i, r.IntN(n))
		}
	},
}

// sum is one aggregate over n facts.
var sum = program{
	dedalus: `total(N, sum<S>) :- file(N, _, S);`,
	facts: func(n int, add func(string, ...int)) {
		r := random()
		for i := range n {
			add("file", i, r.IntN(500))
		}
	},
}

// closure is the transitive closure of a path with n vertices, which has n(n - 1)/2 tuples.
var closure = program{
	dedalus: `path(N, X, Y) :- edge(N, X, Y);
path(N, X, Z) :- path(N, X, Y), edge(N, Y, Z);
total(N, count<Y>) :- path(N, 0, Y);`,
	asp: `path(X,Y) :- edge(X,Y).
path(X,Z) :- path(X,Y), edge(Y,Z).
total(K) :- K = #count{Y : path(0,Y)}.`,
	facts: path,
}

// dense is the transitive closure of a random graph with n vertices and 5n edges.
var dense = program{
	dedalus: closure.dedalus,
	asp:     closure.asp,
	facts: func(n int, add func(string, ...int)) {
		r := random()
		for range 5 * n {
			add("edge", r.IntN(n), r.IntN(n))
		}
	},
}

// generation finds the pairs of the same generation in a binary tree with n vertices.
var generation = program{
	dedalus: `sg(N, X, Y) :- parent(N, X, P), parent(N, Y, P), X != Y;
sg(N, X, Y) :- parent(N, X, P), sg(N, P, Q), parent(N, Y, Q);
total(N, count<Y>) :- sg(N, 600, Y);`,
	asp: `sg(X,Y) :- parent(X,P), parent(Y,P), X != Y.
sg(X,Y) :- parent(X,P), sg(P,Q), parent(Y,Q).
total(K) :- K = #count{Y : sg(600,Y)}.`,
	facts: func(n int, add func(string, ...int)) {
		for i := 1; i < n; i++ {
			add("parent", i, (i-1)/2)
		}
	},
}

// pointsTo is Andersen's points-to analysis of n variables, in functions of 50.
var pointsTo = program{
	dedalus: `pt(N, X, Y) :- addr(N, X, Y);
pt(N, X, Z) :- copy(N, X, Y), pt(N, Y, Z);
pt(N, X, W) :- ld(N, X, Y), pt(N, Y, Z), pt(N, Z, W);
pt(N, Z, W) :- st(N, X, Y), pt(N, X, Z), pt(N, Y, W);
total(N, count<X>) :- pt(N, X, _);`,
	asp: `pt(X,Y) :- addr(X,Y).
pt(X,Z) :- copy(X,Y), pt(Y,Z).
pt(X,W) :- ld(X,Y), pt(Y,Z), pt(Z,W).
pt(Z,W) :- st(X,Y), pt(X,Z), pt(Y,W).
total(K) :- K = #count{X : pt(X,_)}.`,
	facts: func(n int, add func(string, ...int)) {
		r := random()
		shares := []float64{0.3, 0.8, 0.15, 0.15}
		for v := range n {
			for i, relation := range []string{"addr", "copy", "ld", "st"} {
				if r.Float64() < shares[i] {
					add(relation, v, v-v%50+r.IntN(50))
				}
			}
		}
	},
}

// reach follows a path of n vertices to its end.
var reach = program{
	dedalus: `seen("a", 0)@1;
seen(N, Y) :- seen(N, X), edge(N, X, Y);
total(N, X) :- seen(N, X), notin edge(N, X, _);`,
	facts: path,
}
