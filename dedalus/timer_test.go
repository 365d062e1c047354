package dedalus_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
	"molly/internal/dev/volume"
)

const timerRounds, timerValues = 12, 3

// timedRule derives relation p<i>(N, V). Its branches read earlier relations, of which p0 depends on the clock.
type timedRule struct {
	branches     []int
	negated      int // a relation, or -1
	after, every int
	varies       bool // V is added to both durations
	merges       bool // the head has 0 instead of V, so all values share a timer
	next         bool
}

func (r timedRule) source(i int) string {
	var branches []string
	for _, b := range r.branches {
		branches = append(branches, fmt.Sprintf("p%d(N, V)", b))
	}
	choose := func(condition bool, yes, no string) string { return map[bool]string{true: yes, false: no}[condition] }
	return fmt.Sprintf("p%d(N, %s)%s :- (%s)%s%s%s;\n", i, choose(r.merges, "0", "V"), choose(r.next, "@next", ""),
		strings.Join(branches, " or "), choose(r.negated >= 0, fmt.Sprintf(", notin p%d(N, V)", r.negated), ""),
		choose(r.varies || r.after > 0, fmt.Sprint(" after ", r.after, choose(r.varies, " + V", "")), ""),
		choose(r.varies || r.every > 1 || r.after == 0, fmt.Sprint(" every ", r.every, choose(r.varies, " + V", "")), ""))
}

// timedRun is a program on one node, with its faults. An interval that ends at 0 is absent.
type timedRun struct {
	rules         []timedRule
	gap           int // p0(N, V) is absent if it divides the local time plus V
	outage, pause [2]int
	gains         int // the clock is one tick ahead after this round
}

func randomTimedRun(random *rand.Rand) (r timedRun) {
	for i := range 1 + random.IntN(3) {
		kind := random.IntN(4)
		r.rules = append(r.rules, timedRule{
			branches: []int{random.IntN(i + 1), random.IntN(i + 1)}[:1+random.IntN(2)], negated: []int{-1, i}[min(i, random.IntN(2))],
			after: random.IntN(4), every: 1 + random.IntN(3), varies: kind == 0, merges: kind == 1, next: random.IntN(3) == 0,
		})
	}
	times := random.Perm(timerRounds - 1)[:4]
	slices.Sort(times)
	intervals := [][2]int{{times[0] + 2, times[1] + 2}, {times[2] + 2, times[3] + 2}, {}}
	order := random.Perm(len(intervals))
	r.outage, r.pause = intervals[order[0]], intervals[order[1]]
	r.gap, r.gains = 3+random.IntN(12), 1+random.IntN(timerRounds-1)
	return r
}

func during(interval [2]int, time int) bool { return interval[0] <= time && time < interval[1] }

// interpret follows the definition, with ages that do not wrap. A tuple is a relation and a value.
func (r timedRun) interpret() (rounds []map[[2]int]bool) {
	ages, stored := map[[2]int]int{}, map[[2]int]bool{}
	for time := 1; time <= timerRounds; time++ {
		if during(r.outage, time) {
			ages, stored, rounds = nil, map[[2]int]bool{}, append(rounds, nil)
			continue
		}
		holds, local := maps.Clone(stored), time
		if time > r.gains && !during(r.outage, r.gains) {
			local++
		}
		for v := range timerValues {
			holds[[2]int{0, v}] = (local+v)%r.gap != 0
		}
		older, next := map[[2]int]int{}, map[[2]int]bool{}
		for i, rule := range r.rules {
			for v := range timerValues {
				if holds[[2]int{rule.negated, v}] || !slices.ContainsFunc(rule.branches, func(b int) bool { return holds[[2]int{b, v}] }) {
					continue
				}
				head, after, every := [2]int{i + 1, v}, rule.after, rule.every
				if rule.merges {
					head[1] = 0
				} else if rule.varies {
					after, every = after+v, every+v
				}
				older[head] = ages[head] + 1
				if fires := ages[head] >= after && (ages[head]-after)%every == 0; rule.next {
					next[head] = fires
				} else {
					holds[head] = fires
				}
			}
		}
		if !during(r.pause, time) {
			ages, stored = older, next
		}
		rounds = append(rounds, holds)
	}
	return rounds
}

func (r timedRun) scenario() failure.Scenario {
	faults := failure.Scenario{failure.ClockStep("a", r.gains, 1)}
	if r.outage[1] > 0 {
		faults = append(faults, failure.OutageOf("a", r.outage[0], r.outage[1]))
	}
	if r.pause[1] > 0 {
		faults = append(faults, failure.PauseOf("a", r.pause[0], r.pause[1]))
	}
	slices.SortFunc(faults, failure.Fault.Compare)
	return faults
}

func TestTimersAgreeWithInterpreter(t *testing.T) {
	random, nodes := rand.New(rand.NewPCG(volume.Seed(), 0)), []string{"a"}
	programs, timeouts := volume.Tiered(40, 300, 5000), 0
	for range programs {
		r := randomTimedRun(random)
		source := fmt.Sprintf("p0(N, V) :- localtime(N, T), (V == 0 or V == 1 or V == 2), (T + V) %% %d != 0;\n", r.gap)
		for i, rule := range r.rules {
			source += rule.source(i + 1)
		}
		spec := failure.Spec{EOT: timerRounds, EFF: timerRounds, Crashes: 1, Restarts: 1, Pauses: 1, Skew: 1}
		loaded, found := dedalus.ParseString("timers.ded", source)
		if loaded == nil {
			t.Fatal(source, found)
		}
		p, err := loaded.Datalog().WithChoices(t.Context(), nodes, spec)
		if err != nil {
			t.Fatal(err)
		}
		spec.Inputs = p.Choices()
		run, err := naive.Run(p, nodes, spec, r.scenario())
		if err != nil {
			t.Fatal(err)
		}
		for round, want := range r.interpret() {
			for n := range len(r.rules) * timerValues {
				tuple := [2]int{1 + n/timerValues, n % timerValues}
				id, _ := p.Lookup(fmt.Sprint("p", tuple[0]))
				if run.Holds(id, round+1, []datalog.Value{datalog.String("a"), datalog.Int(int64(tuple[1]))}) != want[tuple] {
					t.Fatalf("%sunder %v, tuple %v at time %d: want %t", source, r.scenario(), tuple, round+1, want[tuple])
				} else if want[tuple] {
					timeouts++
				}
			}
		}
	}
	if timeouts < 3*programs {
		t.Errorf("only %d timeouts in %d programs", timeouts, programs)
	}
}
