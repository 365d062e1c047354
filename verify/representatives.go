package verify

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/verify/internal/symmetry"
)

// representatives holds one possible violation per orbit of the program's symmetry group. If a
// scenario causes any violation, a symmetric scenario with as many faults at the same times causes
// one of these.
type representatives struct {
	group *symmetry.Group
	parts []part // empty if symmetry does not help
}

// A part is a set of violations, one per symmetry orbit, that mention the same nodes.
type part struct {
	bad circuit.Lit // one of these violations occurs
	// symmetric lists sets of interchangeable nodes that none of these violations mentions.
	symmetric [][]string
}

// minNodesToSplit is the number of interchangeable nodes from which it pays to split the violations
// among several SAT queries, each encoded and solved from scratch. (Paxos with five nodes, two of
// them symmetric, takes 1.4 s with split queries and 0.6 s with one.)
const minNodesToSplit = 4

// representatives reduces the possible violations by symmetry.
func (s *search) representatives() *representatives {
	r := &representatives{group: s.symmetries()}
	if r.group.Trivial() || len(s.query.facts) == 0 {
		return r
	}
	firsts := s.orbitLeaders(r.group)
	sets := r.group.Interchangeable()
	named := func(i int) []datalog.Value { return s.query.facts[i].Args }
	if !slices.ContainsFunc(sets, func(set []string) bool { return len(set) >= minNodesToSplit }) {
		var all []datalog.Value
		for _, i := range firsts {
			all = append(all, named(i)...)
		}
		named = func(int) []datalog.Value { return all }
	}
	at := map[string]int{}
	var bad [][]circuit.Lit
	gain := len(firsts) < len(s.query.facts)
	for _, i := range firsts {
		symmetric := withoutNamed(sets, named(i))
		key := strings.Join(slices.Concat(symmetric...), "\x00")
		n, seen := at[key]
		if !seen {
			n = len(r.parts)
			at[key] = n
			r.parts = append(r.parts, part{symmetric: symmetric})
			bad = append(bad, nil)
			gain = gain || len(symmetric) > 0
		}
		bad[n] = append(bad[n], s.query.bad[i])
	}
	for n := range r.parts {
		r.parts[n].bad = s.space.Circuit.Or(bad[n]...)
	}
	if !gain {
		r.parts = nil
	}
	return r
}

// orbitLeaders returns the index of the first possible violation in each orbit.
func (s *search) orbitLeaders(group *symmetry.Group) []int {
	key := s.checker.program.FormatFact
	number := make(map[string]int, len(s.query.facts))
	for i, f := range s.query.facts {
		number[key(f)] = i
	}
	covered := make([]bool, len(s.query.facts))
	var firsts []int
	for i, f := range s.query.facts {
		if covered[i] {
			continue
		}
		firsts = append(firsts, i)
		for image := range symmetry.Orbit(group, f, renameFact, key) {
			if j, asked := number[key(image)]; asked {
				covered[j] = true
			}
		}
	}
	return firsts
}

func renameFact(p symmetry.Permutation, f datalog.Fact) datalog.Fact {
	f.Args = slices.Clone(f.Args)
	for i, v := range f.Args {
		if v.Type() == datalog.Text {
			f.Args[i] = datalog.String(p.Of(v.Text()))
		}
	}
	return f
}

// withoutNamed removes the nodes that a tuple mentions from sets of interchangeable nodes, and drops
// the sets that are left with fewer than two.
func withoutNamed(sets [][]string, tuple []datalog.Value) [][]string {
	var left [][]string
	for _, set := range sets {
		rest := slices.DeleteFunc(slices.Clone(set), func(n string) bool {
			return slices.Contains(tuple, datalog.String(n))
		})
		if len(rest) > 1 {
			left = append(left, rest)
		}
	}
	return left
}

// smallest finds a counterexample that is minimal by failure.Scenario.CompareSize. It need not be
// the first by Compare, or even symmetric to it.
func (s *search) smallest(r *representatives) (least failure.Scenario, found bool, err error) {
	queries := make([]*hazard.Search, len(r.parts))
	for i, p := range r.parts {
		q := hazard.NewSearch(s.space.Circuit, s.options.Spec, s.options.Nodes, s.options.Solver)
		q.Within(s.ctx).Observe(s.violating).Exchangeable(p.symmetric)
		q.Require(p.bad)
		queries[i] = q
	}
	s.emit(Event{Kind: Encoded})
	s.asked = append(s.asked, queries...)
	for _, q := range queries {
		var sc failure.Scenario
		var some bool
		if found {
			sc, some, err = q.AtMost(s.ctx, least.Size())
		} else {
			sc, some, err = q.Any(s.ctx)
		}
		if err != nil {
			return nil, false, err
		}
		if !some {
			continue
		}
		if !found {
			s.emit(Event{Kind: Answered})
		}
		if s.skipsMinimization() {
			return nil, false, errUnminimized
		}
		if sc, err = q.Smallest(s.ctx, sc); err != nil {
			return nil, false, err
		}
		if !found || sc.CompareSize(least) < 0 {
			least, found = sc, true
		}
	}
	if !found {
		s.emit(Event{Kind: Answered})
		return nil, false, nil
	}
	return r.earlier(least), true, nil
}

// earlier applies generators of the group to sc until none makes it smaller by Compare.
func (r *representatives) earlier(sc failure.Scenario) failure.Scenario {
	generators := r.group.Generators()
	for again := true; again; {
		again = false
		for _, p := range generators {
			if image := sc.Rename(p.Of); image.Compare(sc) < 0 {
				sc, again = image, true
			}
		}
	}
	return sc
}

// first finds the first counterexample by failure.Scenario.Compare. For a symmetric program, it
// queries one violation per symmetry orbit to learn whether a counterexample exists and its minimum
// size; only then does it query all violations.
func (s *search) first() (sc failure.Scenario, found bool, err error) {
	if s.lastRoundRefuted() {
		return nil, false, nil
	}
	if refuted, err := s.refutedInQueueOrder(); refuted || err != nil {
		return nil, false, err
	}
	r := s.representatives()
	if len(r.parts) == 0 {
		return s.firstOfAll()
	}
	if sc, found, err = s.smallest(r); !found || err != nil {
		return nil, false, err
	}
	q := s.ask(s.query.any)
	s.asked = append(s.asked, q)
	q.FirstOfExchangeable(r.group.Interchangeable())
	sc, err = q.First(s.ctx, sc, s.query.bad)
	return sc, err == nil, err
}

// firstOfAll is like first, without symmetry reduction.
func (s *search) firstOfAll() (sc failure.Scenario, found bool, err error) {
	bad, err := s.openViolations()
	if err != nil || len(bad) == 0 {
		return nil, false, err
	}
	if s.incumbent.circuit != nil && s.skipsMinimization() {
		return nil, false, errUnminimized
	}
	q := s.ask(s.space.Circuit.Or(bad...)).Observe(s.violating)
	s.emit(Event{Kind: Encoded})
	s.asked = append(s.asked, q)
	if sc, found, err = q.Any(s.ctx); err != nil {
		return nil, false, err
	}
	s.emit(Event{Kind: Answered})
	if found && s.skipsMinimization() {
		return nil, false, errUnminimized
	}
	if found {
		sc, err = q.Least(s.ctx, sc)
	}
	return sc, found && err == nil, err
}
