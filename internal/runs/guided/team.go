package guided

import (
	"cmp"
	"context"
	"slices"

	"molly/internal/spec/switches"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
)

// Team runs independent searches on several cores, half with views and half with pairs. Each proceeds
// in slices of work that always run to their end, and the finding with the least work wins. So the
// result does not depend on the cores.
//
// The tasks of [meter.Interleave] can share a team. Its slices run during the turns of other tasks,
// but none outlasts the calls of Next.
type Team struct {
	Runs    int // without a finding
	Longest int // the rounds of the longest run

	members  []*member
	maxSlice meter.Work
}

// member is a search of a team. Only its job may use search, work and result while there is one.
type member struct {
	search *Search
	job    *meter.Job
	work   meter.Work // of the latest slice
	result *Finding

	spent meter.Work // by the slices that have been collected
	found *Finding   // at the end of those; the member waits until it is reported
	waits []int      // the calls of WaitLonger that the search has not seen
}

const (
	// A team has two searches for each such effort. Shorter searches would not get deep enough.
	effortPerPair = 20 * meter.Second
	maxMembers    = 8

	// A slice is an eighth of the work so far, within these limits. Little is wasted after a finding.
	shortestSlice = meter.Quantum / 2
	longestSlice  = 5 * meter.Quantum
	// The slices that are running when a limit is reached exceed it, so each is a small part of the effort.
	slicePart = 80
)

// NewTeam returns a team for a problem with some effort. It fails like [New].
func NewTeam(source *datalog.Program, o Options, effort meter.Work) (*Team, error) {
	t := &Team{maxSlice: min(effort/slicePart, longestSlice)}
	size := min(2*int(max(effort/effortPerPair, 1)), maxMembers)
	for i := range size {
		o.Pairs = i%2 == 1
		s, err := newSearch(source, o, i, size)
		if err != nil {
			return nil, err
		}
		t.members = append(t.members, &member{search: s})
	}
	return t, nil
}

// Next continues the searches until there is a finding. It returns nil if the context ends first.
func (t *Team) Next(ctx context.Context) *Finding {
	for ctx.Err() == nil && t.hindmost().found == nil {
		t.start(switches.Of(ctx))
		work := t.collect(t.hindmost())
		t.start(switches.Of(ctx)) // the charge can end the turn
		meter.Charge(ctx, work)
	}
	var work meter.Work
	for _, m := range t.members {
		work += t.collect(m)
	}
	var found *Finding
	if m := t.winner(); m != nil {
		found, m.found = m.found, nil
	}
	meter.Charge(ctx, work)
	return found
}

func (t *Team) hindmost() *member {
	return slices.MinFunc(t.members, func(a, b *member) int { return cmp.Compare(a.spent, b.spent) })
}

// winner returns the member whose finding took the least work, or nil.
func (t *Team) winner() (best *member) {
	for _, m := range t.members {
		if m.found != nil && (best == nil || m.spent < best.spent) {
			best = m
		}
	}
	return best
}

// start gives a slice to each idle member that can still win.
func (t *Team) start(off switches.Off) {
	winner := t.winner()
	for _, m := range t.members {
		beaten := winner != nil && m.spent > winner.spent
		if m.job == nil && m.found == nil && !beaten {
			m.start(max(min(m.spent/8, t.maxSlice), shortestSlice), off)
		}
	}
}

func (m *member) start(slice meter.Work, off switches.Off) {
	for _, rounds := range m.waits {
		m.search.WaitLonger(rounds)
	}
	m.waits = nil
	m.work = 0
	m.job = meter.NewJob(switches.With(context.Background(), off), meter.AnyLead, func(ctx context.Context) {
		ctx, cancel := meter.WithLimit(meter.Counting(ctx, &m.work), slice)
		defer cancel()
		m.result = m.search.Next(ctx)
	})
	go m.job.Run()
}

// collect waits for the slice of a member, if it has one, and returns its work. It does not charge
// that, because another task could then enter the team.
func (t *Team) collect(m *member) meter.Work {
	if m.job == nil {
		return 0
	}
	_ = m.job.Wait(context.Background()) // that context never ends
	m.job = nil
	m.found = m.result
	m.spent += m.work
	t.Runs += m.search.Runs
	m.search.Runs = 0
	t.Longest = max(t.Longest, m.search.longest)
	return m.work
}

// WaitLonger tells the searches that a finding was only slow, and needed some more rounds.
func (t *Team) WaitLonger(rounds int) {
	for _, m := range t.members {
		m.waits = append(m.waits, rounds)
	}
}

// Examples returns runs without a violation that together fire the rules of the search that has fired
// the most. No call of Next may be in progress.
func (t *Team) Examples() []Finding {
	return slices.MaxFunc(t.members, func(a, b *member) int {
		return a.search.engine.UsedRules() - b.search.engine.UsedRules()
	}).search.examples
}
