package randprog

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"molly/failure"
)

// BoundaryProgram is correct only within a limit that a report of its pass can easily leave out.
type BoundaryProgram struct {
	Source string
	Limit  string   // the input, time, link or constant that is the limit
	Caps   []string // under which it has a proof

	// Beyond is the program without that limit. The run with these faults and bounds violates it.
	Beyond   string
	Nodes    []string
	Faults   []failure.Fault
	EOT, EFF int
}

// relax sets Source, and Beyond to the same program with a replacement for one part.
func (p BoundaryProgram) relax(source, limit, relaxed string) BoundaryProgram {
	p.Source = strings.ReplaceAll(source, "\n\t\t", "\n") + "\n"
	p.Beyond = strings.Replace(p.Source, limit, relaxed, 1)
	return p
}

// FewerClients fails only on an input after a thousand rounds, and only if every client has asked. So only a
// smaller role has a proof. A large program also has unrelated rules that make its bounded searches slow.
func FewerClients(r *rand.Rand, large bool) BoundaryProgram {
	role, clients := oneOf(r, "client", "user", "borrower"), []string{"c1", "c2", "c3"}[:2+r.IntN(2)]
	period, periods := 100+r.IntN(50), 12+r.IntN(4)
	if large { // its table samples long runs, which must not reach the failure
		periods *= 4
	}
	p := BoundaryProgram{
		Limit: role, Nodes: append([]string{"b"}, clients...), EOT: (period + 1) * (periods + 1), EFF: 1,
	}
	for _, client := range clients {
		p.Faults = append(p.Faults, failure.Choose(fmt.Sprintf("asks(%q)", client), 0, 1))
	}
	p.Faults = append(p.Faults, failure.Choose(`audits("b")`, 0, p.EOT))
	monitors := ""
	if large {
		monitors, p.Nodes = gossip(), append(p.Nodes, "m1", "m2", "m3")
	}
	return p.relax(fmt.Sprintf(`// molly: crashes=0
		role bank = "b";
		%[6]s
		role %[1]s = "%[2]s";
		persistent asked, granted, balance(B, K) key(B) default 0 at bank;
		may asks(%[1]s)@1;
		asked(B, C)@async :- asks(C), bank(B);
		granted(C)@async :- asked(_, C);
		loans(B, count<C>) :- asked(B, C);
		charges(B) :- loans(B, %[3]d) after %[4]d every %[4]d;
		balance(B, K - 1)@next :- balance(B, K), charges(B);
		may audits(bank)@1..;
		never("overdrawn", C) :- granted(C), audits(B), balance(B, K), (notin asked(B, C) or K < -%[5]d + 1);`,
		role, strings.Join(clients, `", "`), len(clients), period, periods, monitors), "", "")
}

// gossip returns more than 40 rules for three monitors, which exchange many tuples.
func gossip() string {
	const stages = 18
	lines := []string{
		`role monitor = "m1", "m2", "m3";`,
		"may news0(N, M, M)@async :- monitor(M), monitor(N);",
	}
	for i := range stages {
		lines = append(lines, fmt.Sprintf(`persistent knows%[1]d;  knows%[1]d(M, A, B) :- news%[1]d(M, A, B);
		news%[2]d(N, A, M)@async :- knows%[1]d(M, A, _), monitor(N), count<B : knows%[1]d(M, B, _)> >= 2;`,
			i, (i+1)%stages))
	}
	return strings.Join(lines, "\n")
}

// UnlimitedCounter fails at a large value of a counter that inputs raise, so its proof needs a cap.
func UnlimitedCounter(r *rand.Rand) BoundaryProgram {
	counter, top := oneOf(r, "term", "epoch", "view"), 300+r.IntN(100)
	p := BoundaryProgram{
		Limit: counter, Caps: []string{fmt.Sprint(counter, "=", 2+r.IntN(3))},
		Nodes: []string{"a", "b"}, Faults: inputs(`elects("a")`, 1, top), EOT: top + 2, EFF: 1,
	}
	return p.relax(fmt.Sprintf(`// molly: nodes=a,b
		persistent %[1]s(N, T) key(N) default 0;
		may elects(N) :- member(N, N), N == "a";
		%[1]s(N, T + 1)@next, leads("b", (T + 1) %% %[2]d)@async :- elects(N), %[1]s(N, T);
		never("wraps around") :- leads(_, 0);`, counter, top), "", "")
}

// EndingInputs has inputs that end with its EOT. A later one would be lost.
func EndingInputs(r *rand.Rand) BoundaryProgram {
	input, eot := oneOf(r, "submit", "request", "write"), 4+r.IntN(4)
	closes := eot + 2 + r.IntN(3)
	p := BoundaryProgram{
		Limit: input, Nodes: []string{"c", "s"}, EOT: closes + 4, EFF: 1,
		Faults: inputs(input+`("c")`, closes+2, closes+2),
	}
	return p.relax(fmt.Sprintf(`// molly: eot=%[2]d eff=%[3]d
		role client = "c";
		role server = "s";
		persistent closed;
		may %[1]s("c")@1..%[2]d up to %[2]d times;
		put(S)@async :- %[1]s(_C), server(S);
		closed(S)@next :- server(S) after %[4]d;
		accepts(S) :- server(S), notin closed(S);
		never("a request is lost") :- put(S), notin accepts(S);`, input, eot, 2+r.IntN(2), closes),
		fmt.Sprint("@1..", eot), "@1..")
}

// EndingCrashes has crashes that end with its EOT. A later one would silence a node that is trusted by then.
func EndingCrashes(r *rand.Rand) BoundaryProgram {
	eot := 4 + r.IntN(4)
	trusts := eot + 1 + r.IntN(3)
	p := BoundaryProgram{
		Limit: fmt.Sprint(eot), Nodes: []string{"a", "b"}, EOT: trusts + 8, EFF: 1,
		Faults: []failure.Fault{failure.CrashAt("a", trusts+4)},
	}
	return p.relax(fmt.Sprintf(`// molly: nodes=a,b eot=%[1]d eff=2 crashes=1 crash-until=%[1]d loss=no
		persistent trusted;
		beat("b")@async :- member("a", "a");
		ready("b") :- member("b", "b") after %[2]d;
		trusted(N)@next :- beat(N), ready(N);
		expects(N) :- trusted(N);
		expects(N) :- beat(N);
		never("a trusted node is silent") :- expects(N), notin beat(N);`, eot, trusts),
		fmt.Sprint(" crash-until=", eot), "")
}

// NoTimeForLoss has eff=0 and no EOT, so a proof has no message faults. It sends its message only once.
func NoTimeForLoss(r *rand.Rand) BoundaryProgram {
	nodes, time := []string{"a", "b", "c"}[:2+r.IntN(2)], 1+r.IntN(3)
	p := BoundaryProgram{
		Nodes: nodes, Faults: []failure.Fault{failure.Omit("a", "b", time)}, EOT: time + 20, EFF: time + 1,
	}
	property := oneOf(r,
		"pre(M, P) :- log(N, P), member(N, M);  post(M, P) :- log(M, P);",
		"behind(M) :- log(N, P), member(N, M), notin log(M, P);  transient behind;")
	return p.relax(fmt.Sprintf(`// molly: nodes=%s eff=0
		persistent log;
		bcast("a", "hello")@%d;
		log(N, P) :- bcast(N, P);
		log(M, P)@async :- bcast(N, P), member(N, M), M != N;
		%s`, strings.Join(nodes, ","), time, property), " eff=0", "")
}

// OneSlowLink can delay only a link on which nothing is sent. It needs the other link to be prompt.
func OneSlowLink(r *rand.Rand) BoundaryProgram {
	p := BoundaryProgram{
		Limit: "m->p", Nodes: []string{"p", "m"}, EOT: 5, EFF: 2,
		Faults: []failure.Fault{failure.LateBy("p", "m", 1, 1)},
	}
	return p.relax(fmt.Sprintf(`// molly: nodes=p,m loss=no delay=%d lossy=m->p skew=0
		slack("m", 1)@1..;
		beat("m", T)@async :- now(P, T), P == "p";
		never("a late beat") :- beat(M, T), slack(M, K), localtime(M, U), U > T + K;`, 1+r.IntN(3)),
		" lossy=m->p", "")
}

// LimitedCount has a log whose length is a count, and just as many slots as a constant allows entries.
func LimitedCount(r *rand.Rand) BoundaryProgram {
	constant, slots := oneOf(r, "MaxLength", "Capacity", "Entries"), 2+r.IntN(2)
	p := BoundaryProgram{
		Limit: constant, Nodes: []string{"w", "r"}, EOT: slots + 4, EFF: 1,
		Faults: inputs(`appends("w")`, 1, slots+1),
	}
	guard := oneOf(r, "K < "+constant, constant+" > K", "K + 1 <= "+constant)
	return p.relax(fmt.Sprintf(`// molly: crashes=0
		role writer = "w";
		role reader = "r";
		const %[1]s = %[2]d;
		persistent log, slot(R, Slot, Index) key(R, Slot);
		ghost seen;
		length(W, K) :- writer(W), member(W, W), K == count<I : log(W, I)>;
		may appends(W) :- length(W, K), %[3]s;
		log(W, K + 1)@next, entry(R, K + 1)@async :- appends(W), length(W, K), reader(R);
		slot(R, I %% %[2]d, I)@next :- entry(R, I);
		seen(R, I) :- slot(R, _, I);
		never("an entry is overwritten", I) :- seen(R, I), notin slot(R, _, I);`, constant, slots, guard),
		fmt.Sprintf(" = %d;", slots), fmt.Sprintf(" = %d;", slots+1))
}

// SlowFailover always recovers, but only after a timeout that is longer than the runs of a short sweep.
// Its limit is the length of a run: Beyond is the same program, and its run ends too early.
func SlowFailover(r *rand.Rand) BoundaryProgram {
	timeout := 12 + r.IntN(12)
	p := BoundaryProgram{
		Nodes: []string{"s", "x", "y", "box"}, Faults: []failure.Fault{failure.CrashAt("x", 1)}, EOT: timeout, EFF: 1,
	}
	return p.relax(fmt.Sprintf(`// molly: crashes=1 crashable=x,y
		role sender = "s";
		role primary = "x";
		role backup = "y";
		role mailbox = "box";
		persistent outbox, inbox;
		outbox("s", "m")@1;
		submit(X, M)@async :- outbox(_S, M), primary(X) every %[1]d;
		submit(X, M)@async :- outbox(_S, M), backup(X) after %[1]d every %[1]d;
		inbox(B, M)@async :- submit(_X, M), mailbox(B);
		pre(B, M) :- outbox(_, M), mailbox(B);
		post(B, M) :- inbox(B, M);`, timeout), "", "")
}
