package mutation

// times returns bugs in the trusted part of a timed proof by lemmas.
func times() (list []mutant) {
	add := func(file, name, old, new string) {
		const packages = "./internal/proof/trusted/sentset ./internal/dev/laws"
		tests := " -failfast -run Timed|LawAbstractionOfTimes"
		list = append(list, mutant{name, "internal/proof/trusted/" + file, old, new, packages + tests})
	}
	const branches = "relative/branches.go"
	add(branches, "a comparison of old times is certain",
		"direction := -int(f.Factors[v]); !op.Holds(direction) {", "direction := -int(f.Factors[v]); direction == 0 {")
	add(branches, "equal old times are never in doubt",
		"leavesEquality := op.Holds(0) != op.Holds(direction)", "leavesEquality := op.Holds(0) != op.Holds(0)")
	add(branches, "a remainder of a time is never 0",
		"return []branch{when(doubtful)}", "return []branch{when(certain, compare(number(0), datalog.Less, number(0)))}")
	add(branches, "an old time plus a constant is exact", "when(vague, above,", "when(certain, above,")
	add(branches, "a negated old tuple is never in doubt",
		"if w.comparesImages(a.Relation) {", "if w.comparesImages(a.Relation) || len(args) > 0 {")
	add("relative/covered.go", "any rule covers a negated atom",
		"return sameRelation && slices.EqualFunc", "return !sameRelation || slices.EqualFunc")
	add("relative/covered.go", "the rule of a max covers a negated atom", "|| competes {", "|| (competes && false) {")
	add("relative/extremes.go", "a max with a time in its key compares images",
		"if t.isTime(Column{Relation: id, Index: index}) {", "if index < 0 {")
	add("relative/normal.go", "a join of old times is certain",
		"binds := term.Kind == datalog.Variable && r.isTime(term.Var) && r.binders[term.Var] == c && !bound[term.Var]",
		"binds := term.Kind == datalog.Variable && r.isTime(term.Var)")
	add("relative/normal.go", "a constant is relative to the present",
		"for ; weight > 0; weight-- {", "for ; weight > 1; weight-- {")
	add("relative/rewrite.go", "a negated atom can give a rule its location", "if home <= 0 {", "if home < len(body) {")
	add("relative/rewrite.go", "old groups are one group", "if isTime && h.Aggregate == datalog.NoAggregate {", "if isTime && floor > 0 {")
	add("relative/rewrite.go", "an old group has the whole count",
		"compare(args[counted], datalog.Greater, number(1))", "compare(args[counted], datalog.Greater, number(9))")
	add("relative/magnitude.go", "a duration has any size", "durations[v] = !r.isTime(v)", "durations[v] = false")
	add("relative/columns.go", "a fact's time is relative",
		"t.Later(f.Relation, f.Args, int64(f.Time))", "t.Later(f.Relation, f.Args, 0)")

	const clocks, queues = "sentset/clocks.go", "sentset/queues.go"
	add(clocks, "a clock never loses a tick", "Ahead, ticks-1), ticks > 1", "Ahead, ticks), ticks > 0")
	add(clocks, "a tick stays in the universe",
		"b.Tick.Escapes = c.Or(b.Tick.Escapes, before.lit)", "b.Tick.Escapes = c.Or(b.Tick.Escapes)")
	add("sentset/system.go", "a vague time is no violation", "\tif m.Times != nil {", "\tif m.Times != nil && false {")
	add(queues, "an unread message leaves its queue free",
		"if m.deliversPromptly() && slices.Contains", "if false && slices.Contains")
	add(queues, "an old message has one copy", "several = circuit.True", "several = circuit.False")
	add(queues, "a FIFO queue has one copy", "c.And(when, repeats))", "c.And(when, circuit.False))")
	add(queues, "a repeated message is behind the others", "c.And(when, repeats.Not(), b.onItsWay", "c.And(when, b.onItsWay")
	add(queues, "a message stays behind a delivered one",
		"c.And(b.get(behind), arrives[latch].Not(),", "c.And(b.get(behind), c.Or(arrives[latch], circuit.True),")
	add(queues, "an outage keeps the order",
		"arrives[latch].Not(), b.isDown(m.Node(message.Args[0])).Not()))", "arrives[latch].Not()))")
	add(queues, "an earlier message holds a link too long", "rounds > delay {", "rounds >= delay {")
	return list
}
