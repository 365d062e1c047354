package main

// rare holds programs that produce keys that the bundled protocols do not.
var rare = map[string]string{
	"bystander.ded": `role server = "a", "b";
persistent got, sent;
may value("a", 1)@1;
sent(N, V), ping("b", V)@async :- value(N, V), server(N);
got(N, V) :- ping(N, V);
never("invented") :- got(_, V), notin sent(_, V);
`,
	"idle.ded": `role server = "a", "b";
persistent got, sent;
may value("a", 1)@1;
sent(N, V), ping(M, V)@async :- value(N, V), server(M);
got(N, V) :- ping(N, V);
never("invented") :- got(_, V), notin sent(_, V);`,
	"two-flaws.ded": `// molly: nodes=a
persistent count_of(N, K) key(N) default 0;
count_of(N, K + 1)@next :- count_of(N, K), K < 20;
never("early") :- count_of(_, 1);
never("late") :- count_of(_, 20);`,
	"slow-backup.ded": `// molly: nodes=a,b,c crashable=a
const Fatal = 7;
persistent up, got, seen;
up("a")@1; up("b")@1; up("c")@1;
seen(N, T) :- up(N), now(N, T);
mail("c")@async :- up("a"), now("a", 1);
mail("c")@async :- up("b"), now("b", 30);
got(N) :- mail(N);
pre("c") :- up("c");
post(N) :- got(N), notin crash(N, "a", Fatal);
`,
	"only-claim.ded": `// molly: nodes=a
p("a")@1;
sometimes("p") :- p(_);
`,
	"limited.ded": `// molly: nodes=a
// lint:file-ignore self-send it is a counter
const Max = 1000000;
ping("a", 0)@1;
ping(N, K + 1)@async :- ping(N, K), K < Max;
never("square") :- ping(_, K), K * K == 2;
`,
	"ballots.ded": `// molly: async=reliable
role proposer = "p1", "p2", "p3";
role acceptor = "a1", "a2", "a3";
const Spread = 50;
queue accept;
queue report;
persistent vote(A, B, V) key(A) default (-1, -1) at acceptor;
number(proposer, 0)@1;
number(P, K + 1) :- number(P, K), K + 1 < Spread;
draws(P, choose<B>, choose<V>) :- number(P, B), number(P, V);
accept(A, P, B, V)@async :- draws(P, B, V), acceptor(A);
vote(A, B, V)@next, report(P, A, OB, OV)@async :- accept(A, P, B, V), vote(A, OB, OV), B >= OB;
never("out of range") :- report(_, _, B, _), B >= Spread;`,
	"only-safe.ded": `// molly: async=reliable pauses=any nodes=a,b
queue ping;
persistent got;
ping("b", 1)@async :- boot("a");
ping(M, 2 * K)@async, got(N)@next :- ping(N, K), member(N, M), M != N, K < 1000000;
never("zero") :- ping(_, K), K < 1;
pre(N) :- now(N, T), T > 1; // the clock keeps interleaved steps from proving progress
post(N) :- got(N);`,
	"lemmas.ded": `// molly: async=reliable fifo=yes
const MaxVersion = 2;
role client = "c";
role server = "s";
queue put;
stable persistent version(C, max<V>) default 0 at client, stored, acked;

may edit(C) :- version(C, V), V < MaxVersion;
version(C, V + 1)@next :- edit(C), version(C, V);
put(S, C, V)@async :- version(C, V), server(S), notin acked(C, V);
stored(S, V)@next, acked(C, V)@async :- put(S, C, V);
never("early") :- acked(_, V), notin stored(_, V);
never("invented") :- stored(_, V), version(_, W), V > W;
sometimes("edited") :- acked(_, 1);`,
	"shallow.ded": `// molly: nodes=a,b
persistent log, seq(N, K) key(N) default 0;
seq(N, K + 1)@next :- seq(N, K);
log("b", K * K * K)@async :- seq("a", K);
total(N, sum<K>) :- log(N, K);
audit("a", S)@async :- total(N, S), seq(N, 40);
// lint:file-ignore unread the audit only comes late
persistent audited;
audited(N, S) :- audit(N, S);
never("too large", N) :- total(N, S), seq(N, K), S > K * K * K * K;
`,
	"unresolved.ded": `// molly: nodes=a
persistent log;
log(N, T) :- now(N, T);
pre(N) :- log(N, 1);
post(N) :- log(N, 500);`,
	"unconfirmed.ded": `role server = "server";
stable persistent number(S, K) key(S) default 0 at server;
number(S, K + 9223372036854775807 + 1)@next :- number(S, K);
observe number(N, S.Number) :- code.state(N, S);
`,
	"open.ded": `// molly: crashes=1
role sender = "a";
persistent got;
got("b")@async :- now("a", 3);
role receiver = "b";
pre("b") :- now("b", _), notin crash(_, _, _);
post(N) :- got(N);`,
	"mapping.ded": `persistent number(N, K) key(N) default 0; number(N, K + 1)@next :- number(N, K);
		observe number(N, S.Number ?? 0) :- code.state(N, S);`,
	"asks.ded": `// molly: eot=6 eff=2 crashes=0 nodes=c
		may wants("c")@1..; pending(C)@next :- wants(C); transient pending;`,
	"asks-late.ded": `// molly: eot=6 eff=2 crashes=0 nodes=c
		may wants("c")@1..; pending(C)@next :- wants(C);
		pre("answered", C) :- member(C, C); post("answered", C) :- member(C, C), notin pending(C);`,
	"starves.ded": `// molly: eot=6 eff=2 crashes=0 nodes=s
		persistent served; job("s", 1)@1..; job("s", 2)@1..;
		served(S, choose<J>)@next :- job(S, J);
		waiting(S, J) :- job(S, J), notin served(S, J); transient waiting;`,
	"apart.ded": `// molly: eot=2 eff=0 nodes=a
		may go("a")@1; persistent yes, no; yes(N) :- go(N); no(N) :- boot(N), notin go(N);
		never("both", N) :- yes(N), no(N);`,
	"eventual.ded": `// molly: nodes=a,b async=yes
		queue data, ack;
		persistent sent(N, K) key(N);
		sent("a", 0)@1;
		data("b", K)@async :- sent("a", K), K < 20;
		ack("a", K + 1)@async :- data("b", K);
		sent(N, K)@next :- ack(N, K), sent(N, K - 1);
		waits(N) :- sent(N, K), K < 20;
		transient waits;`,
	"dead.ded": `// molly: nodes=a
		// lint:file-ignore unread its rule never fires
		// lint:file-ignore silent-node there is one node
		on("a")@1..; lit(N)@next :- on(N); dark(N)@next :- lit(N), notin on(N); never(N) :- lit(N), notin on(N);`,
	"capped.ded": `// expect: settle=yes cap=t=3 → proved recovery=0
		// lint:file-ignore vacuous the cap excludes pre
		t("a", 0)@1; t(N, T + 1)@next :- t(N, T); pre(N) :- t(N, 7); post(N) :- t(N, 8); sometimes("late") :- t(_, Late);
		const Late = 9;`,
	// Safety has a proof, but the recovery time depends on a counter that grows forever.
	"backlog.ded": `// molly: nodes=a,b
		persistent sent(N, K) key(N) default 0, done(N, K) key(N) default 0, heard;
		hello("a")@async :- member("b", "b");
		heard(N)@next :- hello(N);
		sent("a", K + 1)@next :- sent("a", K), notin heard("a");
		done(N, J + 1)@next :- done(N, J), sent(N, K), J < K, heard(N);
		never("ahead") :- done(N, J), sent(N, K), J > K;
		behind(N) :- done(N, J), sent(N, K), J < K;
		transient behind;`,
	// A diagnostic with an automatic fix.
	"fixable.ded": `p(X) :- q(X), X = 1;`,
	// A never rule, an optional input and a restart.
	"wide.ded": `// molly: eot=7 eff=5 crashes=1 nodes=a,b delay=3 twice=yes restarts=1
		stable log;
		peer("a", "b")@1..; bcast("a", "x")@1; may bcast("a", "y")@2..3; closed("b")@5..;
		log(N, P) :- bcast(N, P); log(N, P)@next :- log(N, P); log(M, P)@async :- bcast(N, P), peer(N, M);
		seen(N, P)@next :- log(N, P); seen(N, P)@next :- seen(N, P);
		never(N, P) :- log(N, P), closed(N), P == "y", notin seen(N, P);`,
	// b gets the value unless a crashes for good. One invariant is vacuous, and the claim is unreachable.
	"waits.ded": `
		stable persistent got;
		value("a", "b")@1..;
		got(M)@async :- value(_N, M);
		pre("delivery", M) :- value(_, M);
		pre("return", M) :- got(M), value(M, _);
		post("delivery", M) :- got(M);
		post("return", M) :- got(M), now(M, 1);
		sometimes("a gets it") :- got("a");`,
	// One node takes over from a silent one, so the precondition holds only under faults.
	"takeover.ded": `
		say("a", "b")@1;
		tick("b")@3;
		got(M, N)@async :- say(N, M);
		got(M, N)@next :- got(M, N);
		silent(N) :- tick(N), notin got(N, _);
		leads(N)@next :- silent(N);
		leads(N)@next :- leads(N);
		pre(N) :- silent(N)@3;
		post(N) :- leads(N);
		// molly: eot=5 eff=2 crashes=1 nodes=a,b`,
	// No pre and post; nodes from facts; a rule that nothing reads.
	"kept.ded": `
		send("a", "b")@1; send("b", "c")@1;
		got(M)@async :- send(N, M);
		got(N)@next :- got(N);
		unread(N) :- got(N);`,
	// A rule that nearly fires, with many bindings.
	"many.ded": `
		p("a", 1)@1;
		p(N, X + 1) :- p(N, X), X < 20;
		r(N) :- p(N, X), X > 20;`,
	// A lost message changes the sum.
	"sum.ded": `
		vote("a", "c", 1)@1; vote("b", "c", 2)@1;
		got(M, X)@async :- vote(N, M, X);
		got(N, X)@next :- got(N, X);
		pre("total", 3) :- vote(_, _, _)@1;
		post("total", sum<X>) :- got(_, X);`,
	// A message is sent at 1 and at 3, so the retry makes up for the loss of the first.
	"late.ded": `
		send("a", "b")@1; send("a", "b")@3;
		got(M)@async :- send(_N, M);
		got(N)@next :- got(N);
		pre("got") :- send(_, _)@1;
		post("got") :- got(_);`,
	"fifo.ded": `// molly: eot=5 eff=4 crashes=0 nodes=a,b delay=1 fifo=yes loss=no
		put("a", "b", 1)@1; put("a", "b", 2)@2;
		msg(M, X)@async :- put(_N, M, X);
		never("together") :- msg(N, 1), msg(N, 2);`,
	"large.ded": `
		p("a", 5000000000000000000)@1;
		p(N, V + V)@next :- p(N, V);
		pre(N) :- p(N, _);
		post(N) :- p(N, _);`,
	"optional-news.ded": `persistent table, got; may write("a", 1)@1; table(N, X) :- write(N, X);
		got("b", X)@async :- write("a", X); pre(X) :- table(_, X); post(X) :- got(_, X);`,
	"late-news.ded": `
		persistent got;
		up("b")@1..; news("a", 1)@1..2;
		got("b", X)@async :- news("a", X), now("a", T), T < 2;
		done(N)@next :- up(N), got(N, _);
		pre(N) :- up(N);
		post(N) :- done(N);`,
	"counting.ded": `n("a", 0)@1; n(N, K + 1) :- n(N, K), K < 3; never("negative") :- n(_, K), K < 0;`,
	"late-claim.ded": `// molly: nodes=a,b
		persistent log, seq(N, K) key(N) default 0;
		seq(N, K + 1)@next, log("b", K * K * K)@async :- seq(N, K), N == "a";
		total(N, sum<K>) :- log(N, K);
		never("negative", N) :- total(N, S), S < 0;
		sometimes("late") :- seq("a", 20), total("b", S), S > 0;`,
	"wrong.ded":   "p(\"a\", 1)@1;\np(X) :- p(X, 1), Y > 2;\nr(X :- p(X);",
	"expects.ded": "// expect: eot=2 eff=1 → counterexample\n// expect: eot=x\np(\"a\")@1; p(N)@next :- p(N); q(N) :- p(N); pre(N) :- p(N); post(N) :- p(N);",
}

// unusual lists commands that print optional keys.
const unusual = `
count delivery/simple --accept-doubt unread --json
hazard delivery/simple --accept-doubt unread --json
test delivery/simple --accept-doubt unread --json
repair delivery/simple --accept-doubt unread --json
coverage delivery/redun --accept-doubt unread --json
verify delivery/redun --accept-doubt unread --certificate accepted.cert --json
check-certificate accepted.cert delivery/redun --accept-doubt unread --json
verify consensus/raft --without 89:count --eot 2 --eff 1 --json
prove consensus/raft --without 89:count --json
verify only-safe.ded --effort 1 --json
prove only-safe.ded --cap ping=8 --json
verify ballots.ded --effort 1 --json
verify limited.ded --effort 1 --json
verify unresolved.ded --effort 1 --max-facts 5000 --json
verify shallow.ded --effort 1 --json
verify late-claim.ded --effort 1 --max-facts 3000 --json
verify shallow.ded --effort 1000 --timeout 1s --json
verify open.ded --json
verify open.ded --eff 0 --json
verify open.ded --eot 3 --json
verify open.ded --eot 5 --eff 2 --look-further --json
verify open.ded --eot 3 --eff 0 --json
tolerance open.ded --no-loss --json
verify agreement/paxos-forgets --json
verify fifo.ded --json
prove asks.ded --json
prove dead.ded --json
verify dead.ded --eot 4 --eff 2 --look-further --json
prove lemmas.ded --invariant early --certificate lemmas.cert --json
check-certificate lemmas.cert lemmas.ded --json
prove bystander.ded --sizes server=2,3 --json
prove bystander.ded --sizes server=2,3 --delay 0..1 --json
prove idle.ded --sizes server=2 --certificate sizes.cert --json
check-certificate sizes.cert idle.ded --json
verify idle.ded --sizes server=2 --json
prove idle.ded --sizes server=2,3 --delay 0..1 --certificate table.cert --json
check-certificate table.cert idle.ded --json
verify delivery/simple --delay 0..1 --json
verify open.ded --delay 0..1 --eot 1 --eff 0 --json
verify two-flaws.ded --json
verify eventual.ded --json
prove eventual.ded --settle --certificate eventual.cert --json
check-certificate eventual.cert eventual.ded --json
tolerance eventual.ded --eot 4 --eff 2 --json
verify asks-late.ded --json
verify starves.ded --json
verify delivery/simple --against delivery/retry --json
explain delivery/simple --omit a:b:1 --omit b:c:1 --json
verify agreement/raft --eot 3 --eff 2 --json
perf randtree --train 0 --runs 20 --save-baseline baseline.json --json
perf randtree --bug race --baseline baseline.json --json
perf randtree --bug race --train 0 --json
fuzz lock --runs 2 --shard 1/1 --shard-dir shards --json
merge shards --json
fuzz lock --bug any-unlock --runs 50 --until 0 --save traces --json
fuzz lock --spec unconfirmed.ded --runs 1 --save undecided --json
verify delivery/simple --trace simple.trace --json
explore lock --never 'c1.Holds > 0' -o held.trace --json
explore lock --executions 1 --json
explore lock --fires 2 --duplicates 1 --json
verify apart.ded --json
fuzz lock --runs 1 --never c1.missing --json
fuzz lock --runs 1 --spec mapping.ded --json
minimize simple.trace -o short.trace --runs 10 --json
check fixable.ded --json
version --json
verify delivery/ack --strategy random --seed 7 --max-executions 5 --certificate none.cert --json
verify delivery/ack --strategy ldfi --negation ignore --json
verify delivery/simple --certificate simple.cert --json
prove delivery/simple --json
prove backlog.ded --json
verify capped.ded --eot 2 --eff 0 --crashes 0 --invariant late --json
prove capped.ded --cap t=3 --invariant late --json
prove capped.ded --cap t=3 --json
prove capped.ded --cap t=3 --settle -D Late=2 --show-proof --certificate capped.cert --json
check-certificate capped.cert capped.ded -D Late=2 --json
test capped.ded --json
check-certificate simple.cert delivery/simple --json
check-certificate simple.cert delivery/retry --json
check-certificate never.cert never.ded --json
verify delivery/ack --certificate ack.cert --json
check-certificate ack.cert delivery/ack --cnf ack.cnf --lrat ack.lrat --json
verify delivery/classic --eff 4 --all --max-executions 3 --json
verify takeover.ded --json
verify late.ded --eot 5 --eff 2 --nodes a,b --json
verify kept.ded --eot 3 --eff 2 --json
verify kept.ded --eot 3 --eff 2 --all --group --json
verify sum.ded --eot 3 --eff 2 --nodes a,b,c --json
verify sum.ded --eot 3 --eff 2 --nodes a,b,c --all --json
run kept.ded --eot 3 --eff 2 --omit a:b:1 --json
run sum.ded --eot 3 --eff 2 --nodes a,b,c --omit a:c:1 --json
explain delivery/retry --omit a:b:1 --crash a@2 --json
explain sum.ded --eot 3 --eff 2 --nodes a,b,c --omit a:c:1 --json
explain seen-crash.ded --json
verify models/phantom_bug.ded --against models/phantom_fixed.ded --json
explain many.ded 'r("a")@1' --eot 1 --eff 0 --json
hazard kept.ded --eot 3 --eff 2 --json
hazard sum.ded --eot 3 --eff 2 --nodes a,b,c --json
hazard takeover.ded --json
hazard delivery/ack --max-executions 2 --json
count takeover.ded --json
coverage agreement/paxos --eot 7 --eff 6 --extra-rounds 1 --json
coverage delivery/counter --json
coverage delivery/ack --json
tolerance delivery/retry delivery/simple --json
tolerance waits.ded --eot 4 --eff 3 --nodes a,b --json
tolerance delivery/simple replication/wal --max-facts 20 --json
tolerance starter/outbox-bug --max-facts 20 --json
coverage counting.ded --eot 1 --eff 0 --max-facts 50 --json
coverage delivery/simple --json
repair delivery/simple --json
repair optional-news.ded --eot 4 --eff 2 --nodes a,b --json
repair agreement/paxos --eot 4 --eff 3 --json
repair late-news.ded --eot 4 --eff 2 --nodes a,b --json
count delivery/simple --crashes 1 --restarts 1 --delay 1 --late 0.1 --twice 0.1 --restart 0.5 --json
sweep takeover.ded --max-eot 5 --grid --json
sweep slow-backup.ded --max-eot 4 --crashes 1 --json
sweep slow-backup.ded --max-eot 4 --crashes 1 --max-facts 80 -D Fatal=0 --outcomes failure-free --json
sweep --each only-claim.ded delivery/simple delivery/ack --max-eot 4 --json
sweep delivery/ack --max-eot 9 --max-facts 200 --json
sweep delivery/simple --shift bcast@1..2 --max-eot 3 --json
sweep late.ded --max-eot 5 --crashes 0 --nodes a,b --json
sweep large.ded --max-eot 4 --crashes 0 --nodes a --json
check wrong.ded --json
test expects.ded --json
test lock.trace --json
replay lock.trace --json
trace held.trace --check --never c2.Holds --json
trace held.trace --states --arguments --json
run delivery/retry --eot 6 --eff 4 --crashes 1 --late a:b:1:2 --twice a:c:1:1 --outage b@2..3 --json
explain delivery/retry 'peer("b", _)@4' --eot 6 --eff 4 --crashes 1 --outage b@2..3 --json
explain delivery/simple 'log("b", _)@5' --eot 5 --eff 3 --late a:b:1:2 --twice a:b:1:1 --json
verify wide.ded --json
verify wide.ded --all --json
hazard wide.ded --json
explain wide.ded --input 'bcast("a", "y")@2' --late a:b:2:2 --json
run wide.ded --input 'bcast("a", "y")@2' --late a:b:2:2 --json
verify delivery/ack --eot 6 --eff 3 --crashes 1 --restarts 1 --delay 2 --faults 2 --lossy a->* --crashable a --crash-until 2 --fifo --no-loss --json
verify replication/leader-lease --eot 7 --eff 5 --pausable a --json
verify replication/leader-lease --eot 7 --eff 5 --pauses 0 --skew 2 --json
verify replication/wal --eot 5 --eff 5 --json
verify agreement/pbft-small-quorum --eot 5 --eff 2 --json
explain replication/leader-lease --eot 3 --eff 2 --clock b@1:+1 'localtime("b", 3)@2' --json
explain replication/leader-lease --eot 3 --eff 2 --clock-offset b:1 'localtime("b", 2)@1' --json
explain delivery/simple --pause a@1+..2 'log("b", "hello")@3' --json
run delivery/simple --eff 4 --lose 'log("b","hello")from a@1' --arrive 'log("b","hello")from a@3' --json
run delivery/simple --eff 4 --hold 'log("b","hello")from a@1:1' --json
check-certificate legacy/pause.cert legacy/specs/faults.ded --json
check-certificate queues/forms.cert queues/specs/forms.ded --json
count delivery/retry --eot 4 --eff 3 --crashes 1 --restarts 1 --delay 1 --late 0.1 --twice 0.1 --restart 0.5 --json
`
