package laws

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Past is the law that p(…)@k reads the tuples that p has in round k, whatever the faults.
func Past() Law {
	check := func(t *trial) {
		paused := t.edited(func(p *program) { p.spec.Pauses = max(p.spec.Pauses, 1) })
		s := t.load(paused)
		if s == nil {
			return
		}
		time := 1 + t.IntN(max(t.spec.EFF-1, 1))
		var names, readers []string
		for _, r := range s.Datalog().Relations {
			if r.For == "" && r.Arity() > 1 && !slices.Contains(propertyNames, r.Name) && !slices.Contains(builtins, r.Name) {
				columns := strings.Join([]string{"N", "A", "B", "C", "D"}[:r.Arity()], ", ")
				names = append(names, r.Name)
				readers = append(readers, fmt.Sprintf("past_%s(%s) :- %[1]s(%[2]s)@%d", r.Name, columns, time))
			}
		}
		if s = t.variant(paused.withClauses(readers...)); s != nil {
			t.comparePast(s, names, time)
		}
	}
	return Law{check: check, share: 1, decides: 0.8, evidence: []string{"paused", "not paused"}}
}

var propertyNames = []string{"pre", "post", "never", "sometimes"}

// comparePast compares each relation with its reader, past_NAME, in a run that is likely to have a
// pause at the given time.
func (t *trial) comparePast(s *subject, names []string, time int) {
	sc := s.draw(t.Rand)
	pause := failure.PauseOf(pick(t.Rand, t.nodes...), time, time+1)
	if longer := failure.NewScenario(append(slices.Clip(sc), pause)...); s.admits(longer) {
		sc = longer
		t.checked("paused")
	} else {
		t.checked("not paused")
	}
	r := s.run(sc)
	tuples := func(name string) (list []string) {
		id, _ := s.Datalog().Lookup(name)
		for _, args := range r.At(id, time) {
			list = append(list, datalog.FormatTuple("", args))
		}
		return slices.Sorted(slices.Values(list))
	}
	for _, name := range names {
		if d := difference(tuples(name), tuples("past_"+name)); d != "" {
			t.fail("the past differs", "under %v, %s(…)@%d %s", sc, name, time, d)
		}
	}
}
