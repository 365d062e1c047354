package mutation

const translation = "internal/proof/trusted/translate/"

const counterTests = "./verify/prove -run ^TestRanks$|^TestCapsUntilEFF|LimitATime|OfRanks"

// counters has bugs in the trusted parts of ranks, dead tuples and caps that end at EFF.
var counters = []mutant{
	{
		name: "a long gap keeps its length", file: translation + "ranks.go",
		old: "i < k.Up+k.Down && long", new: "i < 0 && long", packages: counterTests,
	},
	{
		name: "a constant is renumbered", file: translation + "ranks.go",
		old: "Floor: a.floor}", new: "Floor: 0}", packages: counterTests,
	},
	{
		name: "a round subtracts nothing", file: translation + "ranks.go",
		old: "a.farthestInRound(1), a.farthestInRound(-1)", new: "a.farthestInRound(1), 0", packages: counterTests,
	},
	{
		name: "shifts within a round do not add up", file: translation + "ranks.go",
		old: "s.to != nil && s.deductive &&", new: "s.to != nil && longest < 0 &&", packages: counterTests,
	},
	{
		name: "no rule looks up an old tuple", file: translation + "dead.go",
		old: "Escape{Lit: f.Lit, Alive:", new: "Escape{Lit: circuit.False, Alive:", packages: counterTests,
	},
	{
		name: "the tuples at the mark are old", file: translation + "dead.go",
		old:      "return n > f.Args[set.Index].Number() }",
		new:      "return n > f.Args[set.Index].Number() || (n == f.Args[set.Index].Number() && !s.IsMark(f.Relation)) }",
		packages: counterTests,
	},
	{
		name: "an unread rule cannot overflow", file: translation + "dead.go",
		old: "if m.canFail(&p.Rules[i]) {", new: "if m.canFail(&p.Rules[i]) && r.Aborts {", packages: counterTests,
	},
	{
		name: "a cap applies after EFF", file: translation + "cap_end.go",
		old: "\t\treturn s.stopped\n", new: "\t\treturn circuit.False\n", packages: counterTests,
	},
	{
		name: "a cap excludes the waits that begin beyond it", file: translation + "cap_end.go",
		old: "if s.StopsBeforeEFF() {", new: "if false {", packages: counterTests,
	},
	{
		name: "a lower limit makes a time finite", file: translation + "shifts.go",
		old: "&& !l.Op.Holds(sign) {", new: "&& sign != 0 {", packages: counterTests,
	},
}
