package mutation

const counterTests = "./verify/prove -run ^TestRanks$|^TestCapsUntilEFF|LimitATime|OfRanks"

// counters has bugs in the trusted parts of ranks, dead tuples and caps that end at EFF.
var counters = []mutant{
	{
		name: "a long gap keeps its length", file: "verify/prove/ranks.go",
		old: "i < k.up+k.down && long", new: "i < 0 && long", packages: counterTests,
	},
	{
		name: "a constant is renumbered", file: "verify/prove/ranks.go",
		old: "floor: a.floor}", new: "floor: 0}", packages: counterTests,
	},
	{
		name: "a round subtracts nothing", file: "verify/prove/ranks.go",
		old: "a.farthestInRound(1), a.farthestInRound(-1)", new: "a.farthestInRound(1), 0", packages: counterTests,
	},
	{
		name: "shifts within a round do not add up", file: "verify/prove/ranks.go",
		old: "s.to != nil && s.deductive &&", new: "s.to != nil && longest < 0 &&", packages: counterTests,
	},
	{
		name: "no rule looks up an old tuple", file: "verify/prove/dead.go",
		old: "escape{lit: f.Lit, alive:", new: "escape{lit: circuit.False, alive:", packages: counterTests,
	},
	{
		name: "the tuples at the mark are old", file: "verify/prove/dead.go",
		old:      "return n > f.Args[set.index].Number() }",
		new:      "return n > f.Args[set.index].Number() || (n == f.Args[set.index].Number() && !s.isMark(f.Relation)) }",
		packages: counterTests,
	},
	{
		name: "an unread rule cannot overflow", file: "verify/prove/dead.go",
		old: "if m.canFail(&p.Rules[i]) {", new: "if m.canFail(&p.Rules[i]) && r.Aborts {", packages: counterTests,
	},
	{
		name: "a cap applies after EFF", file: "verify/prove/cap_end.go",
		old: "\t\treturn s.stopped\n", new: "\t\treturn circuit.False\n", packages: counterTests,
	},
	{
		name: "a cap excludes the waits that begin beyond it", file: "verify/prove/cap_end.go",
		old: "if s.stopsBeforeEFF() {", new: "if false {", packages: counterTests,
	},
	{
		name: "a lower limit makes a time finite", file: "verify/prove/shifts.go",
		old: "&& !l.Op.Holds(sign) {", new: "&& sign != 0 {", packages: counterTests,
	},
}
