package lsp

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/memlimit"
	"molly/internal/base/numeral"
	"molly/internal/output/text"
)

// A failureFree holds a program's failure-free run under its own directive, or the reason why it
// could not be run.
type failureFree struct {
	run     *eval.Run
	firings map[int][]int // by rule: the time of each firing
	problem string
}

// hoverTimeout limits the failure-free run that hovers describe.
const hoverTimeout = 3 * time.Second

// failureFree returns the program's failure-free run, computing it on first use.
func (q *request) failureFree(p *program) *failureFree {
	p.ran.Do(func() {
		ctx, cancel := context.WithTimeout(q.Server.ctx, q.hoverTimeout)
		defer cancel()
		ctx, stop := memlimit.Watch(ctx, q.options.Memory)
		defer stop()
		p.free = runFree(ctx, p)
	})
	return p.free
}

func runFree(ctx context.Context, p *program) *failureFree {
	ask, err := p.loaded.ChooseForRun(ctx, molly.Options{}, 0)
	if err != nil {
		return &failureFree{problem: firstLine(text.SettingError(err))}
	}
	x, err := ask.Run(ctx, nil)
	switch {
	case ctx.Err() == context.DeadlineExceeded:
		return &failureFree{problem: "the run takes longer than " + hoverTimeout.String()}
	case err != nil:
		return &failureFree{problem: firstLine(err.Error())}
	}
	f := &failureFree{run: x.Run, firings: map[int][]int{}}
	for id := range x.Run.Firings() {
		firing := x.Run.Firing(eval.FiringID(id))
		f.firings[firing.Rule] = append(f.firings[firing.Rule], firing.Time)
	}
	return f
}

// fires describes the times at which the variants of a rule fire.
func (f *failureFree) fires(variants []*datalog.Rule) string {
	if f.run == nil {
		return "Firing times are unknown: " + f.problem + "\n\n"
	}
	var times []int
	for _, r := range variants {
		times = append(times, f.firings[r.ID]...)
	}
	slices.Sort(times)
	if len(times) == 0 {
		return fmt.Sprintf("Without faults it never fires (%v).\n\n", f.run.Spec)
	}
	return fmt.Sprintf("Without faults it fires %s, %s (%v).\n\n", numeral.Count(len(times), "time"), atTimes(times), f.run.Spec)
}

// holds describes the times at which a relation has tuples.
func (f *failureFree) holds(r datalog.RelID) string {
	if f.run == nil {
		return ""
	}
	var times []int
	tuples := 0
	for _, h := range f.run.History(r, timesUpTo(f.run.EOT())...) {
		tuples++
		times = append(times, h.Times...)
	}
	if tuples == 0 {
		return fmt.Sprintf("Without faults it is always empty (%v).\n\n", f.run.Spec)
	}
	return fmt.Sprintf("Without faults it holds %s, %s (%v).\n\n", numeral.Count(tuples, "tuple"), atTimes(times), f.run.Spec)
}

// timesUpTo returns 1, 2, …, last.
func timesUpTo(last int) []int {
	var times []int
	for t := 1; t <= last; t++ {
		times = append(times, t)
	}
	return times
}

// atTimes formats a list of times, without duplicates.
func atTimes(times []int) string {
	times = slices.Compact(slices.Sorted(slices.Values(times)))
	if len(times) == 1 {
		return fmt.Sprintf("at time %d", times[0])
	}
	return "at times " + numeral.Ranges(times)
}

func firstLine(s string) string {
	line, _, _ := strings.Cut(s, "\n")
	return line
}
