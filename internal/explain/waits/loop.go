package waits

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
	"molly/internal/spec/obligation"
)

// Loop is how a stuck run continues without further faults or inputs.
type Loop struct {
	Start, Period int // Start is after the end of the given run
	// Messages are those of one turn on which the goal depends. A value that changes is a wildcard.
	Messages []Message
	// Limit is set if the run would recover with a higher limit of a counter.
	Limit *Limit

	longer *eval.Run // it has several turns
}

// Changes reports whether the tuples of a pattern change after the pattern's time.
func (l *Loop) Changes(pattern datalog.Fact) bool {
	matches := func(args []datalog.Value) bool { return facts.Agree(pattern.Args, args) }
	for time := pattern.Time + 1; time <= l.longer.EOT(); time++ {
		added, removed := l.longer.Changes(pattern.Relation, time)
		if slices.ContainsFunc(slices.Concat(added, removed), matches) {
			return true
		}
	}
	return false
}

// Message is a tuple of a source relation with its sender.
type Message struct {
	From  string
	Tuple datalog.Fact
	Sent  int // the first round of the loop in which it is sent
}

// To returns the receiver.
func (m Message) To() string { return m.Tuple.Args[0].Text() }

// findLoop reports whether the run is stuck in the wait for its goal.
func (q *inquiry) findLoop() bool {
	run := q.History.Run
	// The run's own evaluator may derive the invariant only at EOT.
	ev, err := eval.New(obligation.Only(run.Program(), q.Goal), run.Nodes(), eval.Options{})
	if err != nil {
		return false
	}
	subject := obligation.Subject{Evaluator: ev, Spec: run.Spec, Scenario: run.Scenario}
	subject.Counts = Obligation(run.Program(), q.Goal, q.Transient)
	cycle := obligation.Stuck(q.ctx, subject)
	if cycle.Period == 0 {
		return false
	}
	q.loop = &Loop{Start: cycle.From + 1, Period: cycle.Period}
	q.stuck = q.newRerun(nil, q.loop.Start+q.recoveryTime())
	if q.stuck == nil {
		return false
	}
	for time := q.Goal.Time; time <= q.stuck.run.EOT(); time++ {
		if !q.waitsAt(q.stuck.run, time) {
			return false
		}
	}
	q.Period = cycle.Period
	q.loop.longer = q.stuck.run
	q.loop.Messages = q.repeatedMessages()
	q.loop.Limit = q.blockingLimit()
	return true
}

// Obligation returns a test for the obligation that a goal violates. The declaration may be nil.
func Obligation(p *datalog.Program, goal datalog.Fact, t *datalog.Transient) func(datalog.Fact) bool {
	return func(f datalog.Fact) bool {
		if of := p.TransientOf(f); of != nil {
			return t != nil && of.Relation == t.Relation
		}
		return f.Relation == goal.Relation && slices.Equal(f.Args, goal.Args)
	}
}

// waitsAt reports whether a run is not at the goal in a round.
func (q *inquiry) waitsAt(run *eval.Run, time int) bool {
	_, holds := run.Find(q.Goal.Relation, time, q.Goal.Args)
	return holds == (q.Transient != nil)
}

// recoveryTime returns the rounds that a rerun has to end the wait. They allow for a few exchanges, and
// for retries and timeouts.
func (q *inquiry) recoveryTime() int {
	const exchanges = 20
	slowest := q.loop.Period
	for _, t := range q.timers {
		slowest = max(slowest, t.After, t.Every)
	}
	return exchanges + 2*slowest
}

// inLoop returns the round of the loop's first turn that corresponds to an earlier one.
func (l *Loop) inLoop(time int) int {
	turns := (l.Start - time + l.Period - 1) / l.Period
	return time + turns*l.Period
}

// lastRounds returns up to n rounds that end with a given one, the latest first.
func lastRounds(last, n int) (times []int) {
	for time := last; time > max(last-n, 0); time-- {
		times = append(times, time)
	}
	return times
}

func (q *inquiry) lastTurn() []int { return lastRounds(q.Goal.Time, q.Period) }

// repeatedMessages merges the messages of each link and relation in two turns.
func (q *inquiry) repeatedMessages() (list []Message) {
	relevant := q.History.Program.Cone([]datalog.RelID{q.Goal.Relation}, nil) // others can have another period
	for _, sent := range q.stuck.run.Messages() {
		m, ok := q.messageOf(sent)
		inTurns := q.loop.Start <= sent.Sent && sent.Sent < q.loop.Start+2*q.loop.Period
		if !ok || !inTurns || !relevant[sent.Relation] || !q.isLive(m.From) {
			continue
		}
		i := slices.IndexFunc(list, func(known Message) bool {
			sameLink := known.From == m.From && known.Tuple.Args[0] == sent.To
			return sameLink && known.Tuple.Relation == m.Tuple.Relation
		})
		if i < 0 {
			list = append(list, m)
			continue
		}
		for column, v := range m.Tuple.Args {
			if list[i].Tuple.Args[column] != v {
				list[i].Tuple.Args[column] = datalog.Value{}
			}
		}
	}
	return list
}

// messageOf reports false for a part of a message, and for a message to no node.
func (q *inquiry) messageOf(m eval.Message) (Message, bool) {
	h := q.History
	tuple, ok := h.Source(datalog.Fact{Relation: m.Relation, Args: slices.Clone(m.Args)})
	return Message{m.From.Text(), tuple, m.Sent}, ok && h.NodeOf(tuple) != "" && !h.IsPart(tuple.Relation)
}

func timeless(f datalog.Fact) facts.TupleAt { return facts.KeyOf(facts.At(f, 0)) }
