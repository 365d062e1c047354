package mutation

// tolerance lists bugs in the failure models of a tolerance table, and in the roles that they name.
var tolerance = []mutant{
	{
		name: "a row inherits the proof of one that does not include it", file: "internal/decide/tolerance/row.go",
		old: "class(wider).alwaysHolds() && includes(traits, wider, row)", new: "class(wider).alwaysHolds()",
		packages: "./internal/decide/tolerance ./internal/dev/laws -run Toleran|Rows|Inclusion",
	},
	{
		name: "the reordering row keeps FIFO", file: "internal/decide/tolerance/assumption.go",
		old: "max(s.Delay, addedDelay), false }", new: "max(s.Delay, addedDelay), s.FIFO }",
		packages: "./internal/decide/tolerance ./internal/dev/laws -run Toleran|Rows|Inclusion",
	},
	{
		name: "async covers the faults of links under a limit on faults", file: "internal/spec/implies/runs.go",
		old: "!spec.Reliable && spec.MaxFaults == 0", new: "!spec.Reliable",
		packages: "./internal/decide/tolerance ./internal/dev/laws -run Toleran|Rows|Inclusion",
	},
	{
		name: "reordering covers FIFO links under a limit on faults", file: "internal/spec/implies/runs.go",
		old: "!wide.FIFO && wide.MaxFaults == 0", new: "!wide.FIFO",
		packages: "./internal/decide/tolerance ./internal/dev/laws -run Toleran|Rows|Inclusion",
	},
	{
		name: "async covers a late message in the last round", file: "internal/spec/implies/runs.go",
		old: "p.LaterEFF() && p.LaterEOT()", new: "p.LaterEFF()",
		packages: "./internal/decide/tolerance ./internal/dev/laws -run Toleran|Rows|Inclusion",
	},
	{
		name: "pausable does not expand a role", file: "dedalus/role.go",
		old: "s.Pausable = new(s.Pausable.Expand(expand))", new: "_ = s.Pausable",
		packages: "./dedalus",
	},
}
