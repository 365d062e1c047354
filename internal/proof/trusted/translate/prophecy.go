package translate

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// observe returns the tuples of crash or outage. They hold at all times, even before the fault.
//
// At EOT they are the faults so far, which past returns for one node. If the relation matters
// earlier, the tuples are guessed at time 1 as prophecy variables, and the execution can end only
// while the guess equals the faults so far.
func (s *System) observe(relation datalog.RelID, nodes []nodeState, past func(nodeState) []eval.Conditional) (list []eval.Conditional) {
	if relation == datalog.NoRelation {
		return nil
	}
	c, relationName := s.Circuit, s.Program.Relations[relation].Name
	limit := s.Spec.Crashes
	if relation == s.Program.Outage {
		limit = s.Spec.Restarts
	}
	guesses := s.openBudget("guesses", limit) // needs no latches, because all guesses are made at time 1
	for i, n := range nodes {
		if !s.Spec.Crashable.Has(s.Nodes[i]) {
			continue
		}
		once := s.openBudget("guesses", 1)
		if relation == s.Program.Outage && s.Spec.RepeatsFailures() {
			once = nil
		}
		for _, f := range past(n) {
			args := append([]datalog.Value{{}, datalog.String(s.Nodes[i])}, f.Args...)
			if s.early[relation] {
				name := "guess " + datalog.FormatTuple(relationName, args)
				variable := s.about("["+name+"]", "guess "+relationName, args...)
				guess := s.Ever(variable, s.spend(c.And(s.at(1), s.input(NodeInput, name)), guesses, once))
				s.CanEnd = c.And(s.CanEnd, c.Or(guess, f.Lit.Not()), c.Or(guess.Not(), f.Lit))
				f.Lit = guess
			}
			for _, observer := range s.Nodes {
				tuple := append([]datalog.Value{datalog.String(observer)}, args[1:]...)
				list = append(list, eval.Conditional{Relation: relation, Args: tuple, Lit: f.Lit})
			}
		}
	}
	return eval.Unite(c, list)
}

// timestamps records when an event occurs. The last time stands for all later ones.
func (s *System) timestamps(n nodeState, verb string, occurs circuit.Lit, last int) (list []eval.Conditional) {
	for time := 1; time <= last; time++ {
		now, name := s.moment(verb, time, last)
		lit := s.Ever(n.variable(name), s.Circuit.And(occurs, now))
		list = append(list, eval.Conditional{Args: []datalog.Value{datalog.Int(int64(time))}, Lit: lit})
	}
	return list
}

// moment returns the condition that it is a given time, or that or later if it is the last, and the
// name of an event at that time.
func (s *System) moment(verb string, time, last int) (now circuit.Lit, name string) {
	if time == last {
		return s.reached(time), fmt.Sprint(verb, " at ", time, " or later")
	}
	return s.at(time), fmt.Sprint(verb, " at ", time)
}

// repeatedOutageTuples pairs each restart with the start of the outage that it ends.
func (s *System) repeatedOutageTuples(n nodeState) (list []eval.Conditional) {
	c, lastStart := s.Circuit, s.lastTime(s.Program.Outage, 2)
	begins := c.And(n.down, s.Get(n.variable("was just down")).Not())
	s.set(n.variable("was just down"), n.down)
	for from := 1; from <= lastStart; from++ {
		now, name := s.moment("went down", from, lastStart)
		since := s.Get(n.variable(name))
		s.set(n.variable(name), c.Or(c.And(begins, now), c.And(since, n.down)))
		for _, end := range s.timestamps(n, name+" and restarted", c.And(since, n.restarts), s.lastTime(s.Program.Outage, 3)) {
			end.Args = []datalog.Value{datalog.Int(int64(from)), end.Args[0]}
			list = append(list, end)
		}
	}
	return list
}

func (s *System) crashTuples(n nodeState) []eval.Conditional {
	return s.timestamps(n, "crashed", n.crashes, s.lastTime(s.Program.Crash, 2))
}

func (s *System) outageTuples(n nodeState) (list []eval.Conditional) {
	if s.Spec.RepeatsFailures() {
		return s.repeatedOutageTuples(n)
	}
	begins := s.Circuit.And(n.down, s.Get(n.variable("was down")).Not())
	ends := s.timestamps(n, "restarted", n.restarts, s.lastTime(s.Program.Outage, 3))
	for _, from := range s.timestamps(n, "went down", begins, s.lastTime(s.Program.Outage, 2)) {
		for _, until := range ends {
			times := []datalog.Value{from.Args[0], until.Args[0]}
			list = append(list, eval.Conditional{Args: times, Lit: s.Circuit.And(from.Lit, until.Lit)})
		}
	}
	return list
}
