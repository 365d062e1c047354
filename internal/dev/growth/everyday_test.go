package growth

// A comparison is a row with further targets.
type comparison struct {
	row
	// baseline, if set, replaces the command at the small size. The target then limits the ratio of two commands.
	baseline string
	memory   int64  // the target for the peak at the large size, in MiB, or 0
	tool     string // a program without which the row is skipped
}

const (
	starters = `for s in 2pc cache job-queue kv outbox paxos register saga table-commit; do molly verify starter/$s $FLAGS || exit 2; done`
	// ticks writes a script in which each of the nodes a and b takes N steps.
	ticks     = `for i in $(seq $N); do printf 'fire a tick\nsettle\nfire b tick\nsettle\n'; done >s.step; `
	longTrace = ticks + "molly step s.ded -s s.step --save s.trace"
	peers     = ` --process a="peer $STATE $N" --process b="peer $STATE $N"`
	fuzzPeers = `molly fuzz --plan plan.json -j 1 --runs 1 --events 100000 --never 'a.size > b.size'` + peers
	perfPeers = `molly perf --until all.full --train 0 --runs 3 --deadline 1m --events 100000` + peers
)

// everyday has the costs that a user pays between an edit and its result.
var everyday = []comparison{
	{
		row:      row{"version", "starts, beside clingo", nil, 50, 50, 2, "", "seq $N | xargs -I{} molly version", "molly"},
		baseline: "seq $N | xargs -I{} clingo --version", tool: "clingo",
	},
	{
		row:      row{"verify", "starter specs, beside no further search", nil, 9, 9, 5, "", starters, "certified"},
		baseline: "FLAGS=--look-further=no; " + starters,
	},
	{row: row{"watch", "services", services, 20, 200, 10, "", "client watch comment 1", "certified"}},
	{
		row:      row{"watch", "services with 10 new comments, beside none", services, 20, 20, 2, "", "client watch comment 10", "certified"},
		baseline: "client watch comment 0",
	},
	{
		row:    row{"verify with ranges", "cells with proofs", watchdog, 10, 100, 10, "", "molly verify s.ded -D Patience=1..$((N / 5)) --delay 0..4", "Patience"},
		memory: 130,
	},
	{row: row{"tolerance", "nodes of a sparse network", sparse, 10, 30, 10, "", "molly tolerance s.ded", "loss"}},
	{
		row:      row{"report", "nodes of a sparse network, beside verify", sparse, 30, 30, 11, "", "molly report s.ded --crashes 1 -o r; ls r", "index.html"},
		baseline: "molly verify s.ded --crashes 1",
	},
	{
		row:      row{"report", "entries of an outbox, beside verify", outbox, 300, 300, 2, "", "molly report s.ded --crashes 1 -o r; ls r", "index.html"},
		baseline: "molly verify s.ded --crashes 1", memory: 850,
	},
	{row: row{"explain", "tuples of an aggregate", sum.spec, 1000, 10_000, 10, "", `molly explain s.ded 'total("a", _)'`, "total("}},
	{
		row:      row{"explain", "tuples of an aggregate, beside run", sum.spec, 10_000, 10_000, 10, "", `molly explain s.ded 'total("a", _)'`, "total("},
		baseline: "molly run s.ded --relation total",
	},
	{
		row:      row{"explore --states 10", "keys, beside run", batch, 3, 3, 5, "", "molly explore s.ded --eot 4 --states 10; [ $? = 3 ] || exit 2", "states"},
		baseline: "molly run s.ded",
	},
	{row: row{"run", "entries of a shrinking outbox", outbox, 300, 3000, 10, "", "molly run s.ded --relation never", "holds"}, memory: 150},

	{row: row{"step", "steps, each undone and redone", rally, 300, 3000, 10, ticks + `sed -i 's/^fire.*/&\nback\n&/' s.step`, "molly step s.ded -s s.step && echo done", "done"}},
	{row: row{"debug", "steps of a trace", rally, 300, 3000, 10, longTrace, "client debug back 10", "went back 10"}},
	{
		row:      row{"debug", "entries of an outbox with 20 steps back, beside none", outbox, 300, 300, 2, longTrace, "client debug back 20", "went back 20"},
		baseline: "client debug back 0",
	},
	{
		row:      row{"fuzz/process", "entries in the state, beside their number", nil, 300, 300, 2, plan, "STATE=log; " + fuzzPeers, "no violation"},
		baseline: "STATE=count; " + fuzzPeers,
	},
	{row: row{"perf/process", "round trips", nil, 300, 3000, 10, "", "STATE=count; " + perfPeers + " && echo done", "done"}},
	{
		row:      row{"perf/process", "entries in the state, beside their number", nil, 300, 300, 2, "", "STATE=log; " + perfPeers + " && echo done", "done"},
		baseline: "STATE=count; " + perfPeers,
	},
	{
		row: row{"live", "transactions on registers", nil, 1800, 18_000, 10, "", "molly live -w txn-rw-register --bin 'peer txn' --nodes 1 --nemesis none " +
			"--runs 1 --rate 2000 --time-limit $((N / 2))ms --settle 0.5 --concurrency 10", "No violation"},
		memory: 150,
	},
}
