package conform_test

import (
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/explore/fuzz"
	"molly/internal/code/conform"
	"molly/internal/dev/volume"
	"molly/internal/runs/machine"
	"molly/node/actor"
	"molly/protocols"
)

// implementation is the code of a starter.
type implementation struct {
	nodes   []string
	create  func(bug bool) actor.Actor
	mapping string
	define  []string
}

var (
	cache = implementation{
		[]string{"db", "c"}, func(bug bool) actor.Actor { return &cacheNode{bug: bug} }, cacheMapping, nil,
	}
	saga = implementation{
		[]string{"order", "stock", "payment"}, func(bug bool) actor.Actor { return &sagaNode{bug: bug} },
		sagaMapping, []string{"Deadline=1000"},
	}
	jobQueue = implementation{
		[]string{"broker", "w1", "w2"},
		func(bug bool) actor.Actor { return &queueNode{Leases: map[int64]int64{}, bug: bug} },
		queueMapping, []string{"Term=1000"},
	}
	timedPlan = fuzz.Plan{
		Events: 60, Timer: 0.5, Drop: 0.05, Duplicate: 0.05, Crash: 0.02, Restart: 1, Clock: true, Pause: 0.02,
	}
)

func (x implementation) run(t *testing.T, plan fuzz.Plan, bug, invariantsOnly bool) string {
	system := actor.System(actor.Config{
		Name: "starter", Nodes: x.nodes, Messages: []any{Call{}}, New: func(string) actor.Actor { return x.create(bug) },
	})
	o := conform.Options{File: "map.ded", Define: x.define, InvariantsOnly: invariantsOnly}
	c := fuzz.Campaign{System: system, Plan: plan, Runs: volume.Of(40, 2000)}
	files := map[string]string{o.File: x.mapping}
	for _, name := range []string{"cache.ded", "saga.ded", "job-queue.ded"} {
		text, _ := fs.ReadFile(protocols.Library(), "starter/"+name)
		files[name] = string(text)
	}
	return run(t, c, o, files)
}

func TestStartersCheckImplementations(t *testing.T) {
	for _, c := range []struct {
		implementation
		invariant string
		step      []string
	}{
		{cache, "wrong entry", []string{"violated: has entry", "needs V >= Min"}},
		{saga, "a step outlives its undo", []string{"violated: has step", `needs step(S, "new")`}},
		{jobQueue, "two workers run a job", []string{"violated: has lease", " at time ", "needs notin leased(B, J)"}},
	} {
		t.Run(c.invariant, func(t *testing.T) {
			expect(t, c.run(t, timedPlan, false, false), "passed")
			expect(t, c.run(t, timedPlan, false, true), "passed")
			expect(t, c.run(t, timedPlan, true, false), c.step...)
			expect(t, c.run(t, timedPlan, true, true), fmt.Sprintf("violated: never(%q)", c.invariant))
		})
	}
}

// A mapping that observes the stored relations, the messages and the clock determines every never rule.
func TestInvariantsOfAllStartersCanBeEvaluated(t *testing.T) {
	files, _ := fs.Glob(protocols.Library(), "starter/*.ded")
	if len(files) == 0 {
		t.Fatal("no starters")
	}
	for _, file := range files {
		source, err := conform.Load(t.Context(), conform.Options{File: file})
		if err != nil {
			t.Fatal(err)
		}
		p := source.Datalog()
		mapped := machine.Mapping{Clock: p.Now != datalog.NoRelation, Steps: true, Explained: true}
		for i, r := range p.Relations {
			switch id := datalog.RelID(i); {
			case r.For != "" || r.Ghost:
			case p.CarriesOver(id):
				mapped.State = append(mapped.State, id)
			case machine.KindOf(p, id) == machine.MessageKind:
				mapped.Received = append(mapped.Received, id)
			}
		}
		spec, err := machine.Compile(p, source.Settings().Nodes, mapped)
		if err != nil {
			t.Fatal(err)
		}
		for _, q := range spec.Unevaluated {
			if !q.Claim {
				t.Errorf("%s: %s reads %s", file, q.Name, q.Reads)
			}
		}
	}
}

func TestClocks(t *testing.T) {
	const rule = "observe now(N, T) :- code.clock(N, T);"
	with := func(x implementation, clock string) implementation {
		x.mapping = strings.Replace(x.mapping, rule, clock, 1)
		return x
	}
	untimed, skewed := timedPlan, timedPlan
	untimed.Clock, untimed.Pause, skewed.ClockSkewMS = false, 0, 50
	t.Run("a clock in other units", func(t *testing.T) {
		scaled := with(saga, "observe now(N, T / 200) :- code.clock(N, T);")
		scaled.define = nil
		expect(t, scaled.run(t, timedPlan, false, false), "passed")
		scaled.define = []string{"Deadline=6"}
		expect(t, scaled.run(t, timedPlan, false, false), "violated: has outcome", "needs T >= Deadline with T = 5")
	})
	t.Run("a clock that stands still blames nobody", func(t *testing.T) {
		expect(t, saga.run(t, untimed, false, false), "undecided", "while the clock stood still")
	})
	t.Run("skew needs localtime", func(t *testing.T) {
		expect(t, jobQueue.run(t, skewed, false, false), "violated", "reads now instead of localtime")
		spec, _ := fs.ReadFile(protocols.Library(), "starter/job-queue.ded")
		local := jobQueue
		local.mapping = strings.Replace(local.mapping, `include "job-queue.ded";`, string(spec), 1)
		local.mapping = strings.ReplaceAll(local.mapping, "now(", "localtime(")
		expect(t, local.run(t, timedPlan, false, false), "passed")
		// The steps conform, but these leases have no margin for skew.
		skewed.ClockSkewMS = 900
		expect(t, local.run(t, skewed, false, false), `violated: never("two workers run a job")`)
	})
	for clock, want := range map[string]string{
		"": "add `" + rule + "`",
		"observe now(N, S.Last) :- code.state(N, S);":       "now can come only from code.clock",
		"observe job(N, T) :- code.clock(N, T);":            "code.clock can define only now or localtime",
		"observe localtime(N, T) :- code.clock(N, T);":      "the spec does not read localtime",
		"observe now(N, T) :- code.clock(N, T), broker(N);": "must give each node one time, but w1 has 0",
	} {
		t.Run(want, func(t *testing.T) { expect(t, with(jobQueue, clock).run(t, timedPlan, false, true), "error", want) })
	}
}
