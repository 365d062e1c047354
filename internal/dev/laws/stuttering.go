package laws

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Stuttering is the law that pausing all nodes for the same rounds only shifts the run of a program
// that reads no clock. The times in its facts, in its premises and in the scenario shift too.
func Stuttering() Law { return stuttering("now", "localtime", "deadlines", "skew", "pauses") }

func stuttering(excluded ...string) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		g := gap{start: 1 + t.IntN(max(t.spec.EFF, 1)), length: 1 + t.IntN(2)}
		t.stutter(s, g)
	}
	return Law{
		check:    check,
		excluded: excluded,
		share:    1,
		decides:  0.8,
		evidence: []string{"pause at time 1", "later pause"},
	}
}

func (p *program) isGhostFact(c clause) bool {
	name, _, _ := strings.Cut(c.head, "(")
	return c.premises == nil && slices.ContainsFunc(p.clauses, func(d clause) bool {
		declared, _, _ := strings.Cut(d.head, "(")
		return declared == "ghost "+name
	})
}

// A gap is a range of rounds in which all nodes are paused.
type gap struct{ start, length int }

// shifted returns the round of the paused run that corresponds to a round of the original.
func (g gap) shifted(time int) int {
	if time >= g.start {
		return time + g.length
	}
	return time
}

var timePattern = regexp.MustCompile(`@(?P<from>\d+)(?P<range>\.\.(?P<to>\d*))?`)

// shiftTimes shifts the times in a fact or premise. A time at the start of the gap stays if the fact
// waits for its node.
func (g gap) shiftTimes(text string, waits bool) string {
	shift := func(time int) int {
		if time == g.start && waits {
			return time
		}
		return g.shifted(time)
	}
	return timePattern.ReplaceAllStringFunc(text, func(times string) string {
		m := find(timePattern, times)
		if m["to"] == "" {
			return fmt.Sprint("@", shift(m.number("from")), m["range"])
		}
		return fmt.Sprintf("@%d..%d", shift(m.number("from")), shift(m.number("to")))
	})
}

// stretch returns p with room for the gap.
func (g gap) stretch(p *program) *program {
	return p.edited(func(q *program) {
		q.spec.EOT += g.length
		q.spec.EFF = max(q.spec.EFF, 1) + g.length
		q.spec.Pauses, q.spec.Pausable = len(q.nodes), ""
		q.spec.CrashUntil = 0
		if q.spec.MaxFaults > 0 { // without a limit, an asynchronous network has no omissions
			q.spec.MaxFaults += len(q.nodes)
		}
		for i := range q.clauses {
			c := &q.clauses[i]
			c.head = g.shiftTimes(c.head, !strings.HasPrefix(c.head, "may ") && !p.isGhostFact(*c))
			for j, premise := range c.premises {
				c.premises[j] = g.shiftTimes(premise, false)
			}
		}
	})
}

// spans reports whether a fault is in progress during the gap. The network and the restart of a node
// do not stop with the nodes.
func (g gap) spans(f failure.Fault, sc failure.Scenario, spec failure.Spec) bool {
	if f.Time >= g.start {
		return false
	}
	if f.Kind.OfLink() {
		return slices.ContainsFunc(sc.Arrivals(spec, f.Node, f.To, f.Time), func(time int) bool { return time > g.start })
	}
	if f.Kind == failure.Hold {
		return f.Time+1+f.D > g.start
	}
	return f.Until > g.start
}

func (g gap) shiftFault(f failure.Fault) failure.Fault {
	if f.Kind == failure.LostWrite && !strings.HasPrefix(f.Node, failure.AsOfPrefix) {
		return f.At(g.shifted(f.Time+1) - 1) // it belongs to the outage in the next round
	}
	if f.Kind == failure.Arrive && f.Time == g.start {
		return f // it waits with the other messages of its round, which an aggregate counts together
	}
	return f.At(g.shifted(f.Time))
}

func (t *trial) stutter(s *subject, g gap) {
	drawn := s.draw(t.Rand)
	sc := slices.DeleteFunc(slices.Clone(drawn), func(f failure.Fault) bool {
		// After the shift, a fault no longer changes the initial state.
		initial := g.start == 1 && f.Time == 1 && f.Kind == failure.Outage
		return initial || g.spans(f, drawn, s.Spec)
	})
	var faults []failure.Fault
	for _, f := range sc {
		faults = append(faults, g.shiftFault(f))
	}
	for _, node := range t.nodes {
		faults = append(faults, failure.PauseOf(node, g.start, g.start+g.length))
	}
	stretched := t.variant(g.stretch(t.program))
	if stretched == nil {
		return
	}
	// An input that the stretched program lacks must have had no effect.
	paused, _ := stretched.translate(faults)
	if !stretched.admits(paused) {
		t.fail("inadmissible pause", "%v is not admissible under %v", paused, stretched.Spec)
		return
	}
	if g.start == 1 {
		t.checked("pause at time 1")
	} else {
		t.checked("later pause")
	}

	before, after := s.run(sc), stretched.run(paused)
	for time := 1; time <= t.spec.EOT; time++ {
		if d := difference(before.state(time), after.state(g.shifted(time))); d != "" {
			t.fail("a pause changes the run", "time %d of %v becomes time %d of %v, and %s",
				time, sc, g.shifted(time), paused, d)
			return
		}
	}
	t.checkPersistence(stretched.run(stretched.draw(t.Rand)))
}

// checkPersistence checks that no combination of pauses removes a tuple of a persistent relation.
func (t *trial) checkPersistence(r *run) {
	p := r.subject.Datalog()
	for _, id := range p.Persistent {
		for time := 1; time < r.EOT; time++ {
			for _, args := range r.At(id, time) {
				_, down := r.scenario.OutageAt(args[0].Text(), time+1)
				_, wasDown := r.scenario.OutageAt(args[0].Text(), time)
				if !down && !wasDown && !r.Holds(id, time+1, args) {
					tuple := datalog.FormatTuple(p.Relations[id].Name, args)
					t.fail("a persistent tuple disappears", "%s@%d in %v under %v", tuple, time, r.scenario, r.subject.Spec)
				}
			}
		}
	}
}
