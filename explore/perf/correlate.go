package perf

import (
	"cmp"
	"math"
	"slices"

	"molly/internal/base/stats"
)

// maxSamples bounds the runs of the search whose event counts are kept.
const maxSamples = 500

// frequencies collects event counts across runs.
type frequencies struct {
	runs    int
	totals  map[string]*total // by event type
	seconds []float64         // by sampled run
	counts  map[feature][]float64
}

type total struct {
	count, rearmed, canceled int
	defaulted                bool
}

// feature is an event type, optionally restricted to the events that send a message type.
// origin is the timer type that the events descend from, if any.
type feature struct{ event, sends, origin string }

func (t *eventType) feature(tally tally) feature {
	x := feature{event: t.label}
	if tally.sends != nil {
		x.sends = tally.sends.name
	}
	if tally.origin != nil {
		x.origin = tally.origin.label
	}
	return x
}

func (f *frequencies) add(o *outcome, sample bool) {
	f.runs++
	if f.totals == nil {
		f.totals, f.counts = map[string]*total{}, map[feature][]float64{}
	}
	for _, t := range o.types {
		sum := f.totals[t.label]
		if sum == nil {
			sum = &total{}
			f.totals[t.label] = sum
		}
		sum.count += t.count
		sum.rearmed += t.rearmed
		sum.canceled += t.canceled
		sum.defaulted = sum.defaulted || t.defaulted
	}
	if !sample {
		return
	}
	for _, t := range o.types {
		for _, tally := range t.tallies {
			x := t.feature(tally)
			missing := make([]float64, len(f.seconds)-len(f.counts[x]))
			f.counts[x] = append(append(f.counts[x], missing...), float64(tally.count))
		}
	}
	f.seconds = append(f.seconds, o.time.Seconds())
}

// periodic reports whether a timer sets itself again when it fires and, unlike a retry or election
// timeout, is rarely cleared or reset.
func (f *frequencies) periodic(timer string) bool {
	t := f.totals[timer]
	return t != nil && 2*t.rearmed > t.count && 2*t.canceled < f.runs
}

// correlate ranks either the events that descend from periodic timers or all the others.
func (f *frequencies) correlate(periodic bool) (list []Correlation) {
	columns := map[feature][]float64{}
	for x, counts := range f.counts {
		if f.periodic(x.origin) != periodic {
			continue
		}
		x.origin = ""
		if columns[x] == nil {
			columns[x] = make([]float64, len(f.seconds))
		}
		for i, n := range counts {
			columns[x][i] += n
		}
	}
	for x, counts := range columns {
		c := Correlation{Event: x.event, Periodic: periodic, Counts: counts, Seconds: f.seconds}
		if x.sends != "" {
			if slices.Equal(counts, columns[feature{event: x.event}]) {
				continue // every such event sends the message
			}
			c.Event += ", sending " + x.sends
		}
		c.R = math.Round(1000*stats.Correlation(counts, f.seconds)) / 1000
		if math.Abs(c.R) <= 1 { // NaN if either is constant
			list = append(list, c)
		}
	}
	slices.SortFunc(list, func(a, b Correlation) int {
		return cmp.Or(cmp.Compare(math.Abs(b.R), math.Abs(a.R)), cmp.Compare(a.Event, b.Event))
	})
	return list
}
