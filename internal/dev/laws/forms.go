package laws

import "fmt"

// forms lists the language forms. A store must be planned before the forms that modify it.
var forms = []feature{
	{"ranges", stage(rangedFact)},
	{"facts at every node", stage(factEverywhere)},
	{"may facts", stage(mayFact)},
	{"may rules", stage(mayRule)},
	{"up to", stage(limitedInput)},
	{"fault rules", stage(faultRule)},
	{"boot", stage(bootRule)},
	{"messages", planMessages},
	{"choose", stage(choice)},
	{"roles", planRoles},
	{"queues", stage(queue)},
	{"parts", stage(parts)},
	{"several heads", stage(severalHeads)},
	{"max and min of tuples", stage(extremeTuple)},
	{"aggregates", stage(aggregate)},
	{"@async aggregates", stage(messageAggregate)},
	{"recursion", stage(recursion)},
	{"@next", stage(inductiveRule)},
	{"named columns", stage(namedColumns)},
	{"or", planDisjunctions},
	{"wildcard senders", stage(anonymousMessage)},
	{"ghosts", planGhost},
	{"persistent", func(g *generator) { g.newStore() }},
	{"keys", func(g *generator) { g.anyStore().keyed = true }},
	{"defaults", func(g *generator) { g.anyStore().defaulted = true }},
	{"max and min columns", func(g *generator) { g.anyStore().extreme = g.of("max", "min") }},
	{"delete", func(g *generator) { g.anyStore().deleted = true }},
	{"stable", func(g *generator) { g.protocolStore().stable = true }},
	{"synced by", planSync},
	{"notin", guard(negation)},
	{"p@k", guard(absoluteTime)},
	{"counts", guard(count)},
	{"tuple comparisons", guard(tupleComparison)},
	{"constants", guard(constant)},
	{"now", guard(clock("now"))},
	{"localtime", guard(clock("localtime"))},
	{"strings", stage(labels)},
	{"deadlines", stage(deadline)},
	{"timers", stage(timer)},
	{"linearizable", finisher(linearizable)},
	{"feedback", observer(feedback)},
	{"observer rules", observer(view)},
	{"never", func(g *generator) { g.never = true }},
	{"pre and post", func(g *generator) { g.pre = true }},
	{transientForm, finisher(transient)},
	{"sometimes", finisher(claim)},
	{"includes", finisher(include)},
}

func stage(f func(*generator)) func(*generator) {
	return func(g *generator) { g.stage(f) }
}

func guard(f func(*generator, *rule) string) func(*generator) {
	return func(g *generator) {
		g.guards = append(g.guards, func(r *rule) string { return f(g, r) })
	}
}

func observer(f func(*generator)) func(*generator) {
	return func(g *generator) { g.observers = append(g.observers, func() { f(g) }) }
}

func finisher(f func(*generator)) func(*generator) {
	return func(g *generator) { g.finishers = append(g.finishers, func() { f(g) }) }
}

// origin returns a relation that facts can be added to: a new one, or the first.
func (g *generator) origin(stem string) *relation {
	if g.oneIn(2) {
		return g.relations[0]
	}
	return g.relation(stem, 1)
}

func (g *generator) timeRange() string { return g.of("1..", "2..", "1..2", "2..3", "1..3") }

func rangedFact(g *generator) {
	g.add("%s@%s", g.origin("ranged").atom(g.node(), g.value()), g.timeRange())
}

func factEverywhere(g *generator) {
	g.add("%s@%s", g.origin("common").atom("*", g.value()), g.of("1", "2", "1.."))
}

func mayFact(g *generator) {
	g.add("may %s@%s", g.origin("input").atom(g.node(), g.value()), g.of("1", "2", g.timeRange()))
}

func mayRule(g *generator) { g.atOneNode(g.derive("maybe", "may ", "V", g.timing())) }

func limitedInput(g *generator) {
	if g.oneIn(2) {
		g.add("may %s@1..3 up to 2 times", g.relation("repeated", 1).atom(g.node(), g.value()))
		return
	}
	c := g.derive("limited", "may ", "V", g.timing())
	c.limit = g.of(" up to 1 times", " up to 2 times")
	g.atOneNode(c)
}

func faultRule(g *generator) {
	c := g.derive("glitch", "fault ", g.term(), g.of("", "", "@next", "@async"))
	c.limit = g.of("", "", " up to 2 times")
}

// atOneNode usually restricts a rule with inputs to one node, which keeps scenarios enumerable.
func (g *generator) atOneNode(c *clause) {
	if !g.oneIn(4) {
		c.premises = append(c.premises, `N == "a"`)
	}
}

func bootRule(g *generator) {
	head := g.origin("booted").atom("N", g.value())
	g.clauses = append(g.clauses, clause{head: head + g.of("", "@next"), premises: []string{"boot(N)"}})
}

func localRule(g *generator) { g.derive("local", "", g.term(), g.of("", "@next")) }

func planMessages(g *generator) {
	if !g.sends || g.oneIn(4) {
		g.sends = true
		g.stage(func(g *generator) { g.derive("message", "", g.term(), "@async") })
	}
}

func choice(g *generator) {
	c := g.derive("chosen", g.of("", "", "may "), "choose<W>", g.timing())
	c.premises = append(c.premises, g.relations[0].atom("N", "U")+g.of("", "@1"), g.of("W == U", "W == (U + V) % 2"))
}

func aggregate(g *generator) {
	g.derive("summary", "", g.of("min", "max", "count", "sum")+"<V>", g.of("", "@next"))
}

func messageAggregate(g *generator) {
	aggregates := []string{"min<V>", "max<V>", "count<V>", "count<N>"}
	if !g.spec.Async { // an asynchronous network has no sums of messages
		aggregates = append(aggregates, "sum<V>")
	}
	g.derive("gathered", "", g.of(aggregates...), "@async")
}

// recursion adds a cycle within a round, or one through the network.
func recursion(g *generator) {
	g.derive("cycle", "", "V", "")
	r := g.relations[len(g.relations)-1]
	if g.oneIn(2) {
		// It takes no guard, because a cycle cannot pass through a rule with a count.
		g.clauses = append(g.clauses, clause{head: r.atom("N", "(V + 1) % 3"), premises: []string{r.atom("N", "V"), "V < 2"}})
	} else {
		g.rule(r, r.atom("To", g.term())+"@async", r, "member(N, To)", "To != N")
	}
}

// inductiveRule adds a relation that @next rules carry: not at all, always, or as a countdown.
func inductiveRule(g *generator) {
	g.derive("carried", "", g.term(), "@next")
	r := g.relations[len(g.relations)-1]
	switch g.IntN(3) {
	case 0:
		g.rule(r, r.atom("N", "V")+"@next", r)
	case 1:
		g.rule(r, r.atom("N", "V - 1")+"@next", r, "V > 0")
	}
	if g.oneIn(3) {
		g.add("stable %s", r.name)
	}
}

// labels maps values to strings and back.
func labels(g *generator) {
	from := g.source()
	label := g.relation("label", from.first)
	label.extra = true
	g.rule(label, label.tuple("N", `"small"`, "V"), from, "V < 2")
	g.rule(label, label.tuple("N", `"large"`, "V"), from, "V > 0")
	r := g.relation("labeled", from.first)
	g.rule(r, r.atom("N", "V"), label).premises[0] = label.tuple("N", g.of(`"small"`, `"large"`), "V")
}

// deadline stores a time, and derives a tuple when that time has come.
func deadline(g *generator) {
	from, clock, due := g.source(), g.of("now", "localtime"), g.name("due")
	g.add("persistent %s", due)
	r := g.relation("expired", from.first+1)
	g.rule(r, due+"(N, V, T + 1)@next", from, clock+"(N, T)")
	g.rule(r, r.atom("N", "V"), from, clock+"(N, T)", "T "+g.of(">=", ">", "==", "<")+" Due").premises[0] = due + "(N, V, Due)"
}

// feedback gives a protocol relation another kind of writer, which may close a cycle through time.
func feedback(g *generator) {
	to, from := g.protocolRelation(), pick(g.Rand, g.relations[:g.protocols]...)
	if to.parceled {
		return // another writer would send a header without its part
	}
	keywords, value := "", g.term()
	if to == from {
		value = "(V + 1) % 3" // a keyed relation cannot have a persistence rule
	}
	switch g.IntN(5) {
	case 0:
		keywords = "may "
	case 1:
		keywords = "fault "
	case 2:
		value = g.of("choose<V>", "max<V>", "count<V>")
	}
	extra := "0"
	if !to.keyed && !to.numbered {
		extra = "N"
	}
	if to.keyed || (!to.queued && g.oneIn(2)) {
		g.rule(to, keywords+to.tuple("N", extra, value)+"@next", from)
	} else {
		g.rule(to, keywords+to.tuple("To", extra, value)+"@async", from, "member(N, To)", "To != N")
	}
	g.rules[len(g.rules)-1].readable = g.relations[:g.protocols]
}

// view adds an observer rule that reads several nodes.
func view(g *generator) {
	from, other := g.source(), g.source()
	r := g.relation("view", max(from.first, other.first))
	g.rule(r, r.atom("N", "V"), from, pick(g.Rand,
		[]string{other.atom("M", g.of("V", "_")), "M != N"},
		[]string{"notin " + other.atom("_", "V")},
		[]string{"count<M : " + other.atom("M", "_") + "> " + g.of(">= 2", "< 2")},
	)...)
}

func negation(g *generator, r *rule) string {
	return "notin " + pick(g.Rand, r.readable...).atom("N", g.of("V", "V", "_", "0"))
}

func absoluteTime(g *generator, r *rule) string {
	other := pick(g.Rand, r.readable...)
	time := min(other.first+g.IntN(2), g.spec.EOT)
	return fmt.Sprintf("%s%s@%d", g.of("", "", "notin "), other.atom("N", g.of("V", "_", "_")), time)
}

func count(g *generator, r *rule) string {
	counted := pick(g.Rand, r.readable...).atom("N", "C") + g.of("", "", ", C != V")
	return fmt.Sprintf("count<C : %s> %s", counted, g.of(">= 1", ">= 1", "< 2", "== 0", ">= V", "!= 1"))
}

func tupleComparison(g *generator, _ *rule) string {
	return fmt.Sprintf("(V, N) %s (%d, %s)", g.operator(), g.value(), g.node())
}

func constant(g *generator, _ *rule) string {
	name := g.name("Bound")
	g.add("const %s = %d", name, g.value())
	return "V " + g.of("<=", ">=", "!=") + " " + name
}

// clock returns a guard that reads a clock.
func clock(builtin string) func(*generator, *rule) string {
	return func(g *generator, _ *rule) string {
		time := g.name("T")
		return fmt.Sprintf("%s(N, %s), %[2]s %s %s", builtin, time, g.operator(), g.of("2", "3", "V + 2"))
	}
}

func claim(g *generator) {
	premise := g.source().atom("_", g.of("_", "0", "1", "2"))
	g.clauses = append(g.clauses, clause{head: `sometimes("seen")`, premises: []string{premise}})
}

// include moves some clauses to another file.
func include(g *generator) {
	for range 1 + len(g.clauses)/2 {
		g.clauses[g.IntN(len(g.clauses))].included = true
	}
}
