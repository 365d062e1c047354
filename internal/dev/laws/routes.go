package laws

import (
	"slices"
	"strings"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/explain/story"
	"molly/viz/scene"
)

// Routes is the law that a lineage's routes suffice: in each admissible scenario that requires and reaches
// its goal, the goal still holds if any undrawn messages and alternatives stop. Without any route but the
// first, that fails. The end of a wait is not required at a node that crashes. The figure draws or counts
// each route, and concludes with the verdict of verify. Each of its panels is one run, with all its faults and the
// messages of its derivation, at any height.
func Routes() Law { return routed(func(*causes.Outcome) {}) }

// routed is [Routes] for outcomes that a function has edited.
func routed(edit func(*causes.Outcome)) Law {
	check := func(t *trial) {
		t.meant = true
		s := t.load(t.program)
		if s == nil {
			return
		}
		judged := must(s.Run(t.ctx, failure.NewScenario(s.draw(t.Rand).Of(failure.Input)...)))
		scenarios, _ := s.scenarios(t.Rand)
		goals := goalsOf(t.ctx, judged.Run)
		if rescued := rescuedGoal(judged.Run); rescued != nil {
			goals = rescued
		}
		if goals != nil {
			o := must(causes.Reach(t.ctx, judged.Run, pick(t.Rand, goals...)))
			t.checkRoutes(o, judged, s.withInputs(scenarios, judged.Scenario), edit)
		}
		if posts := requiredPosts(judged); posts != nil {
			o := must(causes.Conclude(t.ctx, judged.Run, pick(t.Rand, posts...), must(s.Conclude(t.ctx))))
			o = t.checkRoutes(o, judged, scenarios, edit)
			t.checkConclusion(s, o.Lineage)
		}
		t.checkEndOfWait(s, edit)
	}
	return Law{
		check:     check,
		additions: []func(*generator){fallback, answeredWait},
		decides:   0.5,
		evidence:  []string{"sufficient routes", "several routes", "undrawn kind", "pass", "counterexample", "wait", "recovery"},
		share:     0.5,
	}
}

// fallback adds a message with a second way, which is either slower or starts if an answer is overdue.
func fallback(g *generator) {
	from, via, to := g.nodes[0], pick(g.Rand, g.nodes...), g.nodes[len(g.nodes)-1]
	g.add("persistent rescued")
	g.add("urgent(%q)@1", from)
	g.add("direct(%q)@async :- urgent(_N)", to)
	g.add("rescued(N) :- direct(N)")
	g.add("rescued(N) :- relayed(N)")
	g.add("relayed(%q)@async :- detour(_N)", to)
	if g.oneIn(2) {
		g.add("detour(%q)@async :- urgent(_N)", via)
	} else {
		g.add("expecting(%q)@2", to)
		g.add("detour(%q)@async :- expecting(N), notin rescued(N)", via)
	}
}

// answeredWait adds a wait that ends with an answer, or else a round later by a step of the node alone.
// That step also ends the wait of a node that has crashed.
func answeredWait(g *generator) {
	waiter, peer := g.nodes[0], g.nodes[len(g.nodes)-1]
	g.add("persistent inquired, appeased")
	g.add("inquires(%q)@1", waiter)
	g.add("inquired(N) :- inquires(N)")
	g.add("inquiry(%q)@async :- inquires(_N)", peer)
	g.add("response(%q)@async :- inquiry(_N)", waiter)
	g.add("resigns(%q)@3", waiter)
	g.add("appeased(N) :- response(N)")
	g.add("appeased(N)@next :- resigns(N)")
	g.add("unappeased(N) :- inquired(N), notin appeased(N)")
}

// checkEndOfWait checks the routes to the first end of a wait: that of [answeredWait], or of a transient relation.
func (t *trial) checkEndOfWait(s *subject, edit func(*causes.Outcome)) {
	observed := *s.Source()
	wait, exists := observed.Datalog().Lookup("unappeased")
	if transients := observed.Datalog().Transients; !exists && transients != nil {
		wait, exists = transients[0].Relation, true
	}
	// A transient declaration always adds the relation crash, from which Molly reads the exemption.
	if !exists || (s.Spec.Crashes > 0 && observed.Datalog().Crash == datalog.NoRelation) {
		return
	}
	var ended datalog.RelID
	observed.Program, ended = observed.WithEndedWaits(wait)
	s = &subject{Question: must(observed.Question(molly.Options{}))}
	judged := must(s.Run(t.ctx, failure.NewScenario(s.draw(t.Rand).Of(failure.Input)...)))
	for time := 2; time <= judged.Run.EOT(); time++ {
		ends := judged.Run.At(ended, time)
		if len(ends) == 0 {
			continue
		}
		scenarios, _ := s.scenarios(t.Rand)
		o := must(causes.Reach(t.ctx, judged.Run, judged.Run.Fact(pick(t.Rand, ends...))))
		t.checkRoutes(o, judged, s.withInputs(scenarios, judged.Scenario), edit)
		if o.Story.Outcome.Search.Complete {
			t.checked("wait")
		}
		return
	}
}

// rescuedGoal returns the last tuples of [fallback], or nil.
func rescuedGoal(run *eval.Run) (goals []datalog.Fact) {
	if relation, added := run.Program().Lookup("rescued"); added {
		for _, f := range run.At(relation, run.EOT()) {
			goals = append(goals, run.Fact(f))
		}
	}
	return goals
}

// requiredPosts returns the tuples of post that a run requires and has.
func requiredPosts(judged *molly.Execution) (posts []datalog.Fact) {
	run, p := judged.Run, judged.Run.Program()
	if !p.HasInvariant() || p.Relations[p.Post].For != "" {
		return nil
	}
	for _, f := range run.At(p.Post, run.EOT()) {
		if _, required := run.Find(p.Pre, run.EOT(), run.Args(f)); required {
			posts = append(posts, run.Fact(f))
		}
	}
	return posts
}

// withInputs gives some scenarios other inputs, and keeps those that stay admissible.
func (s *subject) withInputs(scenarios []failure.Scenario, inputs failure.Scenario) (list []failure.Scenario) {
	for _, sc := range scenarios {
		faults := slices.DeleteFunc(slices.Clone(sc), func(f failure.Fault) bool { return f.Kind == failure.Input })
		if other := failure.NewScenario(slices.Concat(faults, inputs)...); s.admits(other) {
			list = append(list, other)
		}
	}
	return list
}

// checkRoutes returns the outcome with its lineage.
func (t *trial) checkRoutes(
	o causes.Outcome, judged *molly.Execution, scenarios []failure.Scenario, edit func(*causes.Outcome),
) causes.Outcome {
	const foldsAll = 1 // point
	if err := o.Draw(t.ctx, judged, pick[float64](t.Rand, 0, foldsAll)); err != nil {
		panic(err)
	}
	edit(&o)
	tested, problems := o.CheckRoutes(t.ctx, scenarios, t.Rand)
	for _, p := range problems {
		goal := judged.Run.Program().FormatFact(o.Story.Outcome.Tuples[0])
		t.fail(p.Kind, "%s\nfor %s under %v", p.Detail, goal, judged.Scenario)
	}
	t.noteRoutes(o.Story.Outcome, tested)
	return o
}

func (t *trial) noteRoutes(outcome *story.Outcome, tested int) {
	if !outcome.Search.Complete { // a check that reached a limit has decided nothing
		return
	}
	t.checked("sufficient routes")
	if tested > 0 {
		t.checked("undrawn kind")
	}
	if len(outcome.Routes) > 0 {
		t.checked("several routes")
	}
	isRecovery := func(p *story.Panel) bool { return p.Route == nil && !p.Refutes && len(p.OwnFaults()) > 0 }
	if slices.ContainsFunc(outcome.Panels, isRecovery) {
		t.checked("recovery")
	}
	if outcome.Search.Guards != nil {
		t.checked("guard")
	}
}

// checkConclusion compares the text of a lineage with a search of its own.
func (t *trial) checkConclusion(s *subject, lineage *scene.Scene) {
	v := must(s.Verify(t.ctx, molly.Search{}))
	want := ""
	if len(v.Findings) > 0 {
		want = "Counterexample"
		t.checked("counterexample")
	} else if v.UnderItsBounds().Grade().Passes() {
		want = "Certified"
		t.checked("pass")
	}
	concludes := func(it scene.Item) bool { return it.Class == "falsifier" && strings.HasPrefix(it.Title, want) }
	if slices.ContainsFunc(lineage.Items, concludes) != (want != "") {
		t.fail("wrong conclusion", "the lineage does not conclude with %q", want)
	}
}
