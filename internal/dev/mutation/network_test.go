package mutation

// network lists bugs in the asynchronous network and in pauses.
var network = []mutant{
	{
		name: "a crashed sender's messages enter the pool if crashes is 1", file: "dedalus/datalog/pool.go",
		old: "if spec.Crashes > 0 {", new: "if spec.Crashes > 1 {",
		packages: "./internal/dev/sugar",
	},
	{
		name: "an asynchronous network drops the faults of links", file: "failure/spec.go",
		old: "\ts.Async = true\n", new: "\ts.Async, s.Delay, s.Twice = true, 0, false\n",
		packages: "./failure ./internal/dev/laws",
	},
	{
		name: "a proof delivers the delayed copies of a message only together", file: "dedalus/datalog/reliable.go",
		old: "w.add(Inductive, atLeast(n), atLeast(min(n+1, many)), someStay)", new: "",
		packages: "./verify/prove",
	},
	{
		name: "a message with two delays arrives twice", file: "eval/async.go",
		old: "c.And(sent, hold, held.Not(), m.net", new: "c.And(sent, hold, m.net",
		packages: "./internal/dev/sugar",
	},
	{
		name: "p(…)@k reads the tuples that a pause holds back", file: "dedalus/datalog/pause.go",
		old: "if w.rewritten.dueTimes {", new: "if !w.rewritten.legacy {",
		packages: "./internal/dev/laws",
	},
}

// race lists bugs that let the winner of a race change the result.
var race = []mutant{
	{
		name: "an explanation depends on the winner of a race with the enumeration", file: "verify/race.go",
		old: "if w.contested || provable", new: "if provable",
		packages: "./verify",
	},
	{
		name: "an explanation depends on the winner of a race with IC3", file: "verify/race.go",
		old: "if w.contested || provable", new: "if w.contested || false && provable",
		packages: "./verify",
	},
	{
		name: "a message that no run sends causes a warning", file: "verify/warn.go",
		old: "return slices.Contains(unsent, m)", new: "return slices.Contains(unsent[:0], m)",
		packages: "./verify",
	},
}
