package growth

// A row times a shell command at two sizes. The command runs in a directory in which s.ded is the
// workload, and $N is the size.
type row struct {
	name         string // the feature and, after a slash, the interface if it is not the command line
	input        string
	spec         workload
	small, large int
	target       float64 // the growth of the work that the feature cannot avoid
	setup        string  // is not timed
	command      string
	want         string // in the output, so that an early error does not count as speed
}

const (
	// Without faults and timeouts, the length of a run depends only on the number of events.
	fuzz = "ledger fuzz --plan plan.json -j 1 --runs 1 "
	plan = `echo '{"events": 1000}' >plan.json; `
	// longFailure saves a failure whose shortest trace has about 2N events.
	longFailure = plan + "LIMIT=$N " + fuzz + "--events 100000 --save f; "
)

var rows = []row{
	{"run", "facts", facts.spec, 100_000, 1_000_000, 10, "", "molly run s.ded --relation total", "holds:"},
	{"run", "vertices of a closure", closure.spec, 448, 1415, 10, "", "molly run s.ded --relation total", "holds:"},
	{"run", "rounds with a table", routes, 1000, 10_000, 10, "", "molly run s.ded --relation token", "holds:"},
	{"run/MCP", "rounds", rally, 300, 3000, 10, "", "client mcp run", "ball"},
	{"run/Go", "rounds", rally, 300, 3000, 10, "", "client go run", "messages"},
	{"run/playground", "keys", batch, 100, 1000, 10, "", "client playground run", `"result"`},
	{"lint", "nodes", star, 100, 1000, 10, "", "molly lint s.ded && echo done", "done"},
	{"lint/MCP", "services", services, 20, 200, 10, "", "client mcp lint", "content"},
	{"lint/playground", "services", services, 20, 200, 10, "", "client playground lint", `"result"`},
	{"fmt", "services", services, 200, 2000, 10, "", "molly fmt s.ded && echo done", "done"},
	{"completion/LSP", "services", services, 20, 200, 10, "", "client lsp complete", "acked1"},
	{"compile", "services", services, 20, 200, 10, "", "molly compile --to asp s.ded", "acked1"},

	{"verify", "vertices of a closure", closure.spec, 142, 448, 10, "", "molly verify s.ded", "certified"},
	{"verify", "facts", facts.spec, 10_000, 100_000, 10, "", "molly verify s.ded", "certified"},
	{"verify", "keys", batch, 300, 3000, 10, "", "molly verify s.ded", "certified"},
	{"verify", "invariants and claims", properties, 30, 300, 10, "", "molly verify s.ded", "certified"},
	{"verify", "rounds of a growing log", journal, 95, 300, 10, "", "molly verify s.ded", "Cause"},
	{"verify", "rules of a cause", stages, 100, 1000, 10, "", "molly verify s.ded", "Cause"},
	{"verify/JSON", "rules of a cause", stages, 100, 1000, 10, "", "molly verify s.ded --json", `"cause"`},
	{"verify/Go", "rules of a cause", stages, 100, 1000, 10, "", "client go verify", "counterexample"},
	{"verify/LSP", "rules of a cause", stages, 100, 1000, 10, "", "client lsp verify", "counterexample"},
	{"verify/MCP", "rules of a cause", stages, 100, 1000, 10, "", "client mcp verify", "counterexample"},
	{"verify/playground", "rules of a cause", stages, 100, 1000, 10, "", "client playground verify", "counterexample"},
	{"verify --strategy ldfi", "inputs", inputs, 8, 80, 10, "", "molly verify s.ded --strategy ldfi", "counterexample"},
	{"verify with a range", "values", tries, 4, 40, 10, "", "molly verify s.ded -D Tries=1..$N", "Tries"},
	{"verify --certificate", "services", services, 20, 200, 10, "", "molly verify s.ded --look-further=no --certificate c", "certified"},
	{"check-certificate", "services", services, 20, 200, 10, "molly verify s.ded --look-further=no --certificate c", "molly check-certificate c s.ded", "valid"},
	{"prove", "services", services, 4, 40, 10, "", "molly prove s.ded", "proved"},
	{"test", "services", services, 20, 200, 10, "", "molly test s.ded", "ok"},
	{"sweep", "services", services, 4, 40, 10, "", "molly sweep s.ded --max-eot 6", "certified"},
	{"tolerance", "services", services, 1, 10, 10, "", "molly tolerance s.ded", "loss"},
	{"coverage", "services", services, 2, 20, 100, "", "molly coverage s.ded", "rule"},
	{"repair", "rules", stages, 3, 30, 100, "", "molly repair s.ded", "edit"},
	{"hazard", "nodes", star, 10, 100, 100, "", "molly hazard s.ded", "confirmed"},
	{"count", "inputs", inputs, 10, 100, 10, "", "molly count s.ded", "scenarios"},
	{"count", "nodes", star, 10, 100, 100, "", "molly count s.ded", "scenarios"},
	{"count/Go", "inputs", inputs, 10, 100, 10, "", "client go count", "scenarios"},

	{"explain", "steps of a derivation", reach.spec, 1000, 10_000, 10, "", `molly explain s.ded 'total("a", _)'`, "total("},
	{"explain", "variables of an analysis", pointsTo.spec, 1000, 10_000, 10, "", `molly explain s.ded 'total("a", _)'`, "total("},
	{"explain/LSP", "steps of a derivation", reach.spec, 1000, 10_000, 10, "", `client lsp why 'total("a", _)'`, "total("},
	{"explain/Go", "steps of a derivation", reach.spec, 1000, 10_000, 10, "", `client go explain 'total("a", _)'`, "total("},
	{"draw", "nodes of all-to-all rounds", gossip, 13, 40, 10, "", "molly draw s.ded -o f.pdf && echo done", "done"},
	{"draw --counterexample", "rounds of a growing log", journal, 95, 300, 10, "", "molly draw s.ded --counterexample -o f.svg && echo done", "done"},
	{"draw --lineage", "nodes and rounds", line, 19, 60, 10, "", "molly draw s.ded --lineage post -o f.svg && echo done", "done"},
	{"draw --proof", "nodes and rounds", line, 19, 60, 10, "molly verify s.ded --look-further=no --certificate c", "molly draw s.ded --lineage post --proof c -o f.svg && echo done", "done"},
	{"report", "nodes", star, 32, 100, 10, "", "molly report s.ded -o r; ls r", "index.html"},

	{"fuzz/Go", "events with a history", nil, 10_000, 100_000, 10, plan, "OPS=1 " + fuzz + "--events $N", "no violation"},
	{"fuzz/process", "events with a history", nil, 1000, 10_000, 10, plan, "molly fuzz --plan plan.json -j 1 --runs 1 --events $N " + processes, "no violation"},
	{"fuzz", "events with a growing state", nil, 1000, 10_000, 100, "", "molly fuzz raft -j 1 --runs 1 --events $N", "no violation"},
	{"explore/Go", "events", nil, 24, 76, 10, "", "ledger explore --events $N", "states"},
	{"minimize/Go", "requests", nil, 50, 500, 100, longFailure, "LIMIT=$N ledger minimize f/*.trace -j 1", "full"},
	{"replay/Go", "requests", nil, 4000, 40_000, 10, longFailure, "LIMIT=$N ledger replay f", "full"},
	{"trace --style steps/Go", "requests", nil, 500, 5000, 10, longFailure, "LIMIT=$N ledger trace f/*.trace --style steps -o f.svg && echo done", "done"},
}

const processes = `--process s="python3 $REGISTER" --process a="python3 $REGISTER" --process b="python3 $REGISTER"`
