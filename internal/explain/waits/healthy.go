package waits

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/facts"
)

// healthyPart divides the work, to give the most that the search for a healthy run takes.
const healthyPart = 5

// healthyRun lacks the last fault or input that the wait needs. Its zero value means that there is none.
type healthyRun struct {
	history *facts.History
	route   []datalog.Fact
	// expected are the source relations with a tuple on the route that the stuck run never has.
	expected map[datalog.RelID]bool
}

// findHealthyRun prefers a run in which the wait begins and ends to one in which it never begins.
func (q *inquiry) findHealthyRun() {
	ctx, cancel := meter.WithLimit(q.ctx, q.Work/healthyPart)
	defer cancel()
	scenario := q.History.Run.Scenario
	for i := len(scenario) - 1; i >= 0 && q.healthy.route == nil && ctx.Err() == nil; i-- {
		run, err := q.stuck.evaluator.Run(ctx, q.stuck.spec, slices.Delete(slices.Clone(scenario), i, i+1))
		if err != nil || !q.stuck.isHealthy(run) {
			continue
		}
		h := q.historyOf(run)
		route := q.route(h, scenario[i].Time)
		if route != nil || q.healthy.history == nil {
			q.healthy = healthyRun{h, route, q.unreached(route, scenario[i].Time)}
		}
	}
}

// unreached returns the source relations of the facts that the stuck run lacks from some round on.
func (q *inquiry) unreached(route []datalog.Fact, since int) map[datalog.RelID]bool {
	relations := map[datalog.RelID]bool{}
	for _, f := range route {
		occurs := false
		for time := since; time <= q.loop.Start+q.Period && !occurs; time++ {
			_, occurs = q.stuck.run.Find(f.Relation, time, f.Args)
		}
		if !occurs {
			relations[q.History.Served[f.Relation]] = true
		}
	}
	return relations
}

// isNormal reports whether a guard also refuses at the end of the healthy run, whose route does not
// need its rule.
func (q *inquiry) isNormal(g *guard) bool {
	h := q.healthy.history
	if h == nil {
		return false
	}
	refuses := false
	end := lastRounds(h.Run.EOT()-1, max(q.Period, shortestWatch))
	for _, rule := range g.rules {
		if q.healthy.expected[h.Served[rule.Head.Relation]] {
			return false
		}
		refuses = refuses || q.refusals(h, h.Program.Rule(rule.ID), g.premise, end) != nil
	}
	return refuses
}
