package mutation

// progress has bugs in the trusted part of a proof of progress.
var progress = []mutant{
	{
		name: "a crashed node's messages arrive", file: "internal/proof/trusted/limit/stuck.go",
		old:      "\treturn s.crashed[from]\n",
		new:      "\treturn circuit.False\n",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "a crashed node loses its messages to itself", file: "internal/proof/trusted/limit/stuck.go",
		old:      "\tif from == to {",
		new:      "\tif from < 0 {",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "at most one node crashes", file: "internal/proof/trusted/limit/stuck.go",
		old:      "min(m.Spec.Crashes, len(m.Nodes))+1)",
		new:      "min(m.Spec.Crashes, 1)+1)",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "any crash exempts a tuple", file: "internal/proof/trusted/limit/stuck.go",
		old:      "exempt := s.crashed[s.system.Model.Node(f.Args[0])]",
		new:      "exempt := s.c.Or(s.crashed...)",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "an optional input is fair", file: "internal/proof/trusted/limit/stuck.go",
		old:      "\tcase in.Kind == sentset.Crashes:",
		new:      "\tcase in.Kind == sentset.Takes:\n\t\treturn circuit.True\n\tcase in.Kind == sentset.Crashes:",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "an armed timer expires in every round", file: "internal/proof/trusted/limit/stuck.go",
		old:      "s.expiries[in.Lit].Every == 1:",
		new:      "s.expiries[in.Lit].Every >= 0:",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "no latch varies", file: "internal/proof/trusted/limit/stuck.go",
		old:      "\t\tif !settled {\n",
		new:      "\t\tif !settled && i < 0 {\n",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "a queue is exact without its untracked messages", file: "internal/proof/trusted/limit/queue.go",
		old:      "return !m.Tracks(id) }",
		new:      "return false }",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "no message waits behind another", file: "internal/proof/trusted/limit/queue.go",
		old:      "implies(s.c, waits, s.c.Or(handled[inbox{x.To, x.Queue}]...))",
		new:      "implies(s.c, waits, r.of(x.Arrives))",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "a timer keeps its age while it is disarmed", file: "internal/proof/trusted/limit/window.go",
		old:      "\t\tnext[0] = armed.Not()\n",
		new:      "\t\tarmed = circuit.True\n",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "an armed timer is in phase", file: "internal/proof/trusted/limit/window.go",
		old:      "\t\t\tif k < t.After {",
		new:      "\t\t\tif k >= 0 {",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "a late input is harmless", file: "internal/proof/trusted/limit/window.go",
		old:      "s.c.Or(r.of(s.unmet), departs)",
		new:      "s.c.Or(r.of(s.unmet), s.c.And(departs, circuit.False))",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "a cap cannot be overrun", file: "internal/proof/trusted/limit/caps.go",
		old:      "c.And(withoutRestart, ",
		new:      "c.And(withoutRestart, circuit.False, ",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
	{
		name: "crashes need not stop", file: "internal/proof/trusted/limit/problem.go",
		old:      "; !crashesStop {",
		new:      "; !crashesStop && settle {",
		packages: "./verify/prove -run Twin|CheckOfProgress|HidesNoLivelock",
	},
}
