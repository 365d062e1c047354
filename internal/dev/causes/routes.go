package causes

import (
	"context"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/explain/routes"
	"molly/internal/explain/story"
	"molly/viz/scene"
)

// route repeats the run of another route to a goal, and checks its steps, labels and purpose there.
func (c *checker) route(ctx context.Context, r *story.Route) {
	run, err := r.Run.Evaluator.Run(ctx, r.Run.Spec, r.Run.Scenario)
	if !c.reaches(run, err) {
		c.report("false route", "its run misses the goal")
		return
	}
	other := &checker{Explanation: &Explanation{Run: run, Story: r.Story}, restricted: true}
	other.steps(ctx)
	other.Story = c.Story // the labels refer to the goal of the figure
	other.labels(ctx, r.Steps)
	c.problems = append(c.problems, other.problems...)

	found := c.Story.Outcome.Search
	if r.Found.Needed && c.reaches(without(ctx, found, run, found.Own(r.Found))) {
		c.report("false purpose", "the goal does not need the route after %v", r.Found.Faults)
	}
}

// without repeats a run in which some kinds do not work.
func without(ctx context.Context, found *routes.Result, run *eval.Run, stopped []routes.Kind) (*eval.Run, error) {
	return run.Gated(ctx, found.Gates(func(k routes.Kind) circuit.Lit {
		if slices.Contains(stopped, k) {
			return circuit.False
		}
		return circuit.True
	}))
}

// CheckRoutes tests with concrete runs that the routes of an outcome suffice in some admissible scenarios,
// that each is necessary, and that the lineage draws or counts each in true panels. It returns the number of scenarios
// in which an undrawn kind could have mattered.
func (o Outcome) CheckRoutes(
	ctx context.Context, scenarios []failure.Scenario, random *rand.Rand,
) (tested int, _ []Problem) {
	c := &checker{Explanation: &Explanation{Run: o.Story.Run, Story: o.Story}}
	found := o.Story.Outcome.Search
	c.Lineage = o.Lineage
	c.drawnRoutes()
	if o.tallest != nil {
		c.panels(ctx, o.tallest)
	}
	if !found.Complete {
		return 0, c.problems
	}
	for _, sc := range scenarios {
		if c.sufficient(ctx, found, sc, random) {
			tested++
		}
	}
	for i, r := range found.Routes {
		for j, variant := range r.All() {
			if i > 0 || j > 0 {
				c.necessaryRoute(ctx, found, variant)
			}
		}
	}
	return tested, c.problems
}

// required returns the run of a scenario if the routes must suffice in it, and otherwise nil.
func (c *checker) required(ctx context.Context, found *routes.Result, sc failure.Scenario) *eval.Run {
	if (found.Fewer > 0 && sc.Size() >= found.Fewer) || (c.exempts(sc) && !c.exempts(c.Run.Scenario)) {
		return nil
	}
	run, err := c.Run.Evaluator.Run(ctx, c.Run.Spec, sc)
	if err != nil || !c.reaches(run, nil) || starves(run) {
		return nil
	}
	for _, pre := range found.Precondition() {
		if !holds(run, pre) {
			return nil
		}
	}
	return run
}

// exempts reports whether the goal is the end of a wait at a node that crashes for good in a scenario.
func (c *checker) exempts(sc failure.Scenario) bool {
	wait, ends := c.Story.Index.EndedWait(c.Story.Outcome.Tuples[0])
	ofWaiter := func(f failure.Fault) bool { return datalog.String(f.Node) == wait.Args[0] }
	return ends && slices.ContainsFunc(sc.Of(failure.Crash), ofWaiter)
}

func starves(run *eval.Run) bool { return len(run.Starvation(run.Spec.EFF, run.Spec.EOT)) > 0 }

// cutBy reports whether a fair run misses the goal without some kinds.
func (c *checker) cutBy(ctx context.Context, found *routes.Result, run *eval.Run, stopped []routes.Kind) bool {
	weakened, err := without(ctx, found, run, stopped)
	return err == nil && !c.reaches(weakened, nil) && !starves(weakened)
}

// sufficient stops the undrawn kinds of a run: all, each alone, and some random subsets. It takes the
// kinds from concrete runs, so that it also finds one that the search has overlooked.
func (c *checker) sufficient(ctx context.Context, found *routes.Result, sc failure.Scenario, random *rand.Rand) bool {
	const randomSubsets = 3
	run := c.required(ctx, found, sc)
	if run == nil {
		return false
	}
	var undrawn []routes.Kind
	for _, works := range []circuit.Lit{circuit.True, circuit.False} {
		_, _ = run.Gated(ctx, found.Gates(func(k routes.Kind) circuit.Lit { // only the calls matter
			if found.Has(k) {
				return circuit.True
			} else if !slices.Contains(undrawn, k) {
				undrawn = append(undrawn, k)
			}
			return works
		}))
	}
	subsets := [][]routes.Kind{undrawn}
	for i := 0; i < len(undrawn) && len(undrawn) > 1; i++ {
		subsets = append(subsets, undrawn[i:i+1])
	}
	for i := 0; i < randomSubsets && len(undrawn) > 2; i++ {
		isKept := func(routes.Kind) bool { return random.IntN(2) == 0 }
		subsets = append(subsets, slices.DeleteFunc(slices.Clone(undrawn), isKept))
	}
	for _, stopped := range subsets {
		if c.cutBy(ctx, found, run, stopped) {
			c.report("insufficient routes", "under %v, the goal needs some of %v", sc, stopped)
			break
		}
	}
	return undrawn != nil
}

// necessaryRoute replays the witness of a route, which may stop no kind of another route or guard.
func (c *checker) necessaryRoute(ctx context.Context, found *routes.Result, r *routes.Route) {
	if r.Witness == nil {
		c.report("needless route", "the route after %v has no witness", r.Faults)
		return
	}
	others := slices.Clone(found.Guards)
	for _, route := range found.Routes {
		for _, variant := range route.All() {
			if variant != r {
				others = append(others, variant.Kinds...)
			}
		}
	}
	stopsOther := slices.ContainsFunc(r.Witness.Stopped, func(k routes.Kind) bool { return slices.Contains(others, k) })
	run := c.required(ctx, found, r.Witness.Scenario)
	if stopsOther || run == nil || !c.cutBy(ctx, found, run, r.Witness.Stopped) {
		c.report("needless route", "%v does not show that the goal needs the route after %v", r.Witness, r.Faults)
	}
}

// drawnRoutes checks that each route but the first has a panel or is counted, and that the drawn steps are said to
// suffice only if all have one.
func (c *checker) drawnRoutes() {
	undrawn, suffice := 0, false
	for _, r := range c.Story.Outcome.Routes {
		if !slices.ContainsFunc(splitPanels(c.Lineage), func(items []scene.Item) bool { return isPanelOf(items, r.Run) }) {
			undrawn++
		}
	}
	counted := 0
	for _, it := range c.Lineage.Items {
		for _, count := range routeCount.FindAllStringSubmatch(it.Title, -1) {
			n, _ := strconv.Atoi(count[1])
			counted += n
		}
		suffice = suffice || (it.Class == "routes" && strings.Contains(it.Title, "suffice"))
	}
	if counted < undrawn || (suffice && undrawn > 0) {
		c.report("missing route", "%d routes have no panel, %d runs are counted, and the others suffice: %v", undrawn, counted, suffice)
	}
}

var routeCount = regexp.MustCompile(`(\d+) (?:other route|run)s? not shown`)
