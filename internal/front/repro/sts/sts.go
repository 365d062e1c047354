// Package sts repeats the experiment of Table 3 of STS (Scott, 2014) on a built-in controller.
package sts

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/code/live/workload"
	"molly/internal/front/repro"
)

type experiment struct {
	name     string
	bug      bug
	switches int
	faults   []string
	paper    [3]string // inputs, sequence size, size without interposition
}

var (
	allFaults = []string{live.Kill, live.Partition, live.Loss, live.Delay}
	kills     = []string{live.Kill}
)

var experiments = []experiment{
	{"Pyretic loop", floodLoop, 3, allFaults, [3]string{"36", "1", "2"}},
	{"POX premature PacketIn", premature, 4, allFaults, [3]string{"102", "2", "NR"}},
	{"POX in-flight blackhole", inFlight, 2, allFaults, [3]string{"27", "11", "NR"}},
	{"POX migration blackhole", migration, 4, allFaults, [3]string{"29", "3", "NR"}},
	{"Floodlight failover", failover, 2, kills, [3]string{"202", "2", "–"}},
	{"Delicate timer interleaving", delicateTimer, 3, allFaults, [3]string{"39", "NR", "NR"}},
	{"Overlapping flow entries", overlap, 3, allFaults, [3]string{"27", "2", "3"}},
	{"Null pointer", nullPointer, 4, allFaults, [3]string{"62", "2", "2"}},
	{"Multithreaded race", threadRace, 4, allFaults, [3]string{"1596", "2", "2"}},
	{"Memory corruption", corruption, 4, allFaults, [3]string{"341", "2", "2"}},
}

func (x experiment) engine(progress func(string)) *search.Engine {
	return &search.Engine{Open: x.bug.launcher().Open, Replays: 3, Jobs: 3, Progress: progress}
}

func (x experiment) fuzz(ctx context.Context, runs int, progress func(string)) (*search.Result, error) {
	c := live.Defaults()
	c.Workload, c.Topology, c.Nodes = workload.OpenFlow, "total", x.switches+1
	c.Latency, c.LatencyDist, c.Settle = 15*time.Millisecond, "uniform", 600*time.Millisecond
	c.Epsilon = 100 * time.Millisecond
	if x.bug == overlap || x.bug == none {
		c.Isolate = []int{1, 2}
	}
	plan := live.Plan{TimeLimit: time.Second, Rate: 30, Faults: x.faults, Interval: 200 * time.Millisecond}
	return x.engine(progress).Random(ctx, c, search.Options{Plan: plan, Runs: runs})
}

// row finds one failure and minimizes it with PEEK, without PEEK and without interposition.
func (x experiment) row(ctx context.Context, progress func(string)) ([]string, error) {
	r, err := x.fuzz(ctx, 200, progress)
	row := []string{x.name + " (analogue)", "not found", "–", "–", "–", "–"}
	if err != nil || len(r.Failures) == 0 {
		return row, err
	}
	t := r.Failures[0]
	row[1], row[2] = t.Violation.Kind, fmt.Sprint(len(t.Inputs))
	modes := []live.Mode{live.Ordered, live.Ordered, live.WallClock}
	err = parallel(len(modes), func(i int) error {
		e := x.engine(progress)
		e.Modes, e.Peek = modes[i:i+1], i == 0
		f, err := e.Minimize(ctx, t)
		row[3+i] = "NR"
		if err == nil && f.Minimality != search.NotReplayable {
			row[3+i] = fmt.Sprintf("%d, %d/%d, %d runs", len(f.Inputs), f.Rates[0].Reproduced, e.Replays, f.Runs)
		}
		return err
	})
	for i, column := range []int{2, 3, 5} {
		row[column] += " (" + x.paper[i] + ")"
	}
	return row, err
}

func parallel(n int, f func(int) error) error {
	var wait sync.WaitGroup
	errs := make([]error, n)
	for i := range n {
		wait.Go(func() { errs[i] = f(i) })
	}
	wait.Wait()
	return cmp.Or(errs...)
}

// Measure runs all experiments concurrently, because they mostly wait. After an error, the figure
// has the finished rows. Calls of progress do not overlap.
func Measure(ctx context.Context, progress func(string)) (*repro.Figure, error) {
	return measure(ctx, experiments, progress)
}

func measure(ctx context.Context, experiments []experiment, progress func(string)) (*repro.Figure, error) {
	g := &repro.Figure{Title: "STS, Table 3: minimal causal sequences", Notes: []string{
		"A result has the inputs left, the replays that reproduce it, and the runs spent. " +
			"Published sizes are in parentheses. NR: not replayable.",
		"Every row is an analogue: the same kind of bug in a built-in controller, on a mesh of 2 to 4 " +
			"switches. A fault and its recovery count as one input.",
		"The paper's memory leak has no analogue, because the controller has no heap of its own.",
	}}
	g.Table.Head = []string{"bug", "violation", "inputs", "with PEEK", "without PEEK", "without interposition"}
	var mu sync.Mutex
	rows, finished := make([][]string, len(experiments)), 0
	err := parallel(len(experiments), func(i int) error {
		x := experiments[i]
		row, err := x.row(ctx, func(status string) {
			mu.Lock()
			defer mu.Unlock()
			progress(fmt.Sprintf("%d of %d rows finished; %s: %s", finished, len(rows), x.name, status))
		})
		if err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		rows[i] = row
		finished++
		return nil
	})
	if err != nil {
		g.Notes = append(g.Notes, fmt.Sprintf("Only %d of %d rows were finished.", finished, len(rows)))
	}
	g.Table.Rows = slices.DeleteFunc(rows, func(row []string) bool { return row == nil })
	return g, err
}
