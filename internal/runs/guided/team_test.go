package guided_test

import (
	"context"
	"reflect"
	"runtime"
	"testing"
	"time"

	"molly/internal/base/meter"
	"molly/internal/dev/flaws"
	"molly/internal/dev/tier"
	"molly/internal/runs/guided"
)

const defaultEffort = 20 * meter.Second // that of molly verify

func newTeam(p problem, effort meter.Work) *guided.Team {
	return must(guided.NewTeam(p.Program, guided.Options{Options: p.Options, OpenEOT: true, OpenEFF: true}, effort))
}

// The reference runs the same searches one after another.
func TestLeastWorkWinsOnAnyCores(t *testing.T) {
	tier.Second(t, "a full-size spec")
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	p := load(t, named(t, "zab-3"))
	for seed := range uint64(2) {
		p.Seed = seed
		var findings []*guided.Finding
		var works [2]meter.Work
		for i, cores := range []int{1, 4} {
			runtime.GOMAXPROCS(cores)
			ctx := meter.Counting(limited(t, 8*meter.Second), &works[i])
			findings = append(findings, newTeam(p, 2*defaultEffort).Next(ctx))
		}
		var want *guided.Finding
		least := works[0] / 2
		for _, search := range newTeam(p, 2*defaultEffort).Searches() {
			var work meter.Work
			if found := search.Next(meter.Counting(limited(t, least), &work)); found != nil && work < least {
				want, least = found, work
			}
		}
		confirm(t, p, want)
		if !reflect.DeepEqual(findings, []*guided.Finding{want, want}) || works[0] != works[1] {
			t.Errorf("seed %d: got %v and %v with the work %v, want %v", seed, findings[0], findings[1], works, want)
		}
	}
}

func TestTasksShareATeamWithinTheirWork(t *testing.T) {
	const limit = meter.Second / 5
	team := newTeam(load(t, flaws.Flaw{File: "testdata/raft.ded"}), defaultEffort)
	task := meter.Task{Share: meter.Quanta(1), Run: func(ctx context.Context) bool {
		return team.Next(ctx) != nil
	}}
	var work meter.Work
	meter.Interleave(meter.Counting(limited(t, limit), &work), task, task)
	if team.Runs == 0 || len(team.Examples()) == 0 || work < limit || work > limit*5/4 {
		t.Errorf("%d runs with %d examples took the work %d", team.Runs, len(team.Examples()), work)
	}
}

// BenchmarkCores compares the same guided runs of Raft on one core and on two.
func BenchmarkCores(b *testing.B) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	p := load(b, flaws.Flaw{File: "../../../protocols/consensus/raft.ded"})
	rate := func(cores int) float64 {
		runtime.GOMAXPROCS(cores)
		team, start := newTeam(p, defaultEffort), time.Now()
		team.Next(limited(b, 4*meter.Second))
		return float64(team.Runs) / time.Since(start).Seconds()
	}
	one, two := rate(1), rate(2)
	b.ReportMetric(one, "runs/s")
	b.ReportMetric(two/one, "speedup")
}
