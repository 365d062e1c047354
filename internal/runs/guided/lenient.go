package guided

import (
	"math/rand/v2"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/runs/rounds"
)

// lenient follows an edited scenario by its intent. Deleting one election changes the ballots and the
// times of all later messages, so a literal replay would lose the faults that name them.
type lenient struct {
	*rounds.Script
	nodes  []string
	routes map[string]route // by the name of a message
	faults failure.Scenario
	// overdue has the inputs that have not occurred yet. Each waits until it is offered.
	overdue failure.Scenario
	leeway
}

// leeway is how far a replay may deviate from its scenario.
type leeway struct {
	earlier, later int // a loss also applies this many rounds before and after its time
	// muted has crashes that the loss of all messages from their nodes replaces.
	muted failure.Scenario
	// noise, unless it is nil, adds a few faults and inputs. One of them can make several others needless.
	noise *rand.Rand
}

const (
	maxLeeway = 3 // rounds
	// The noise takes one of this many opportunities.
	inputOdds   = 40
	lossOdds    = 20
	arrivalOdds = 10
)

func drawLeeway(r *rand.Rand) (l leeway) {
	if r.IntN(2) == 0 {
		l.earlier = r.IntN(maxLeeway + 1)
		l.later = r.IntN(maxLeeway + 1)
	}
	l.noise = oneOf(r, r, nil)
	return l
}

func (l *leeway) strays(odds int) bool { return l.noise != nil && l.noise.IntN(odds) == 0 }

// route is what remains of a message without its contents.
type route struct {
	from, to int
	kind     datalog.RelID
}

func routeOf(m *rounds.Message) route { return route{m.From, m.To, m.Bag.Entries[0].Relation} }

func (s *Search) newLenient(sc failure.Scenario, l leeway) *lenient {
	return &lenient{
		Script: rounds.NewScript(s.engine, sc), nodes: s.engine.Nodes, routes: s.routes,
		faults: sc, overdue: sc.Of(failure.Input, failure.Declared), leeway: l,
	}
}

func (a *lenient) near(f *failure.Fault, sent int) bool {
	return f.Time-a.earlier <= sent && sent <= f.Time+a.later
}

func (a *lenient) mutes(node, sent int) bool {
	return slices.ContainsFunc(a.muted, func(f failure.Fault) bool {
		return f.Node == a.nodes[node] && f.Time <= sent
	})
}

func (a *lenient) Link(s *rounds.State, from, to int) rounds.Fate {
	fate := a.Script.Link(s, from, to)
	fate.Lost = a.mutes(from, s.Time-1) || a.strays(lossOdds)
	for i := range a.faults {
		if f := &a.faults[i]; f.Kind == failure.Omission && a.near(f, s.Time-1) {
			fate.Lost = fate.Lost || (f.Node == a.nodes[from] && f.To == a.nodes[to])
		}
	}
	return fate
}

func (a *lenient) Withholds(s *rounds.State, t rounds.Transit) bool {
	for i := range a.faults {
		f := &a.faults[i]
		withholds := f.Kind == failure.Lose || (f.Kind == failure.Hold && s.Time <= f.Time+f.D)
		if !withholds || !a.near(f, t.Sent) {
			continue
		}
		named := func(other rounds.Transit) bool { return other.Name == f.Node }
		if named(t) || (a.routes[f.Node] == routeOf(t.Message) && !slices.ContainsFunc(s.Flight, named)) {
			a.routes[t.Name] = routeOf(t.Message)
			return true
		}
	}
	return a.mutes(t.From, t.Sent) || a.strays(lossOdds)
}

// Redeliver replaces a message that was not sent by the oldest one on its route.
func (a *lenient) Redeliver(s *rounds.State) (list []*rounds.Message) {
	for _, f := range a.faults {
		if f.Kind != failure.Arrive || f.Time != s.Time {
			continue
		}
		i := slices.IndexFunc(s.Pool, func(m *rounds.Message) bool { return m.Name == f.Node })
		if i < 0 {
			wanted := a.routes[f.Node]
			i = slices.IndexFunc(s.Pool, func(m *rounds.Message) bool { return routeOf(m) == wanted })
		}
		if i >= 0 && !slices.Contains(list, s.Pool[i]) {
			a.routes[s.Pool[i].Name] = routeOf(s.Pool[i])
			list = append(list, s.Pool[i])
		}
	}
	if list == nil && a.strays(arrivalOdds) {
		return []*rounds.Message{oneOf(a.noise, s.Pool...)}
	}
	return list
}

func (a *lenient) Take(s *rounds.State, d *rounds.Decision, taken []int) []int {
	first := len(taken)
	taken = a.Script.Take(s, d, taken)
	if !d.Optional {
		return taken
	}
	for i := range d.Options {
		k := slices.IndexFunc(a.overdue, func(f failure.Fault) bool { return f.Time <= s.Time && d.Options[i].Is(f) })
		if k >= 0 {
			a.overdue = slices.Delete(a.overdue, k, k+1)
		} else if len(taken) > first || !a.strays(inputOdds) {
			continue
		}
		if at, scripted := slices.BinarySearch(taken[first:], i); !scripted {
			taken = slices.Insert(taken, first+at, i)
		}
	}
	return taken
}
