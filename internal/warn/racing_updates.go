package warn

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
)

// racingUpdates suspects each keyed relation that two messages may update in one round, although both read the same old
// value. A comment on a rule ignores only the races in which that rule takes part.
func (c *checker) racingUpdates() (list []suspect) {
	ignored := func(r *datalog.Rule) bool { return c.ignores(codeRace, r.Pos) }
	for _, race := range c.probed.Races(ignored) {
		switch keepsExtreme := c.probed.Relations[race.Keyed].Extreme != datalog.NoAggregate; {
		case keepsExtreme && (c.lint || c.queueAddsRuns()):
			list = append(list, suspect{codeRace, race.Probe(), func(found *sighting) error { return c.judgeOrder(race, found) }})
		case !keepsExtreme && !c.excluded(codeRace):
			list = append(list, suspect{codeRace, race.Probe(), func(found *sighting) error {
				c.add(racingWarning(found, race.Keyed))
				return nil
			}})
		}
	}
	if c.lint {
		for _, race := range c.probed.Races(nil) {
			if slices.ContainsFunc(c.probed.Writers(race.Keyed), ignored) {
				list = append(list, c.justifyingComments(codeRace, race.Keyed, race.Probe())...)
			}
		}
	}
	return list
}

// queueAddsRuns reports whether a queue could reveal a violation of never. It cannot if a proof covers every order of the
// messages.
func (c *checker) queueAddsRuns() bool {
	anyOrder := c.Proof != nil && ((c.Spec.Async && c.Spec.MaxFaults == 0) || c.Proof.Extent(c.Program).AnyNetwork)
	return !anyOrder && decide.NeverNames(c.Program) != nil
}

// judgeOrder judges a race on a max or min column. Most are intended, because the better value wins in every order. So it is
// a doubt only if an invariant fails once the node handles those messages one at a time.
func (c *checker) judgeOrder(race datalog.Race, found *sighting) error {
	w := racingWarning(found, race.Keyed)
	var violated *verify.Judged
	var err error
	if c.queueAddsRuns() {
		violated, err = c.violationWithQueue(race.Messages)
	}
	if violated == nil {
		if race.Decides { // both messages pass their tests, as two requests for one vote do
			c.addUnless(true, w)
		}
		c.tolerated = append(c.tolerated, w) // a longer run may have the violation
		if c.lint {
			return nil // the search is brief there too
		}
		return err
	}
	var names []string
	for _, id := range race.Messages {
		names = append(names, c.Program.SourceName(id))
	}
	seen := firstSighting(violated.Run)
	w.Text += fmt.Sprintf("; handled one at a time, such messages can give %s %s",
		datalog.FormatTuple("never", seen.run.Args(seen.violation)), seen.when())
	w.Hint = "to see that counterexample, " + queueHint(c.Program, names)
	c.add(w)
	return nil
}

// violationWithQueue searches briefly for a violation of never, with some messages in one queue.
func (c *checker) violationWithQueue(messages []datalog.RelID) (found *verify.Judged, err error) {
	runs, work := c.Runs, c.brief()
	safety, _ := c.Program.Select(decide.NeverNames(c.Program)...) // the names are its own
	runs.Program, runs.Outcomes = safety.WithoutTransients().WithQueue(messages), verify.AllRuns
	runs.World = func(ctx context.Context) (*verify.World, error) {
		ctx, cancel := meter.WithLimit(ctx, work)
		defer cancel()
		return verify.NewSearchWorld(ctx, runs.Program, c.options(c.Spec))
	}
	before := c.spent
	queued := newChecker(c.ctx, runs)
	return queued.seek(queued.probed, max(work-(c.spent-before), 0))
}

func racingWarning(found *sighting, keyed datalog.RelID) verify.Warning {
	run, updates := found.run, found.premises
	p, key := run.Program(), run.Program().Relations[keyed].Key
	value := make([]datalog.Value, p.Relations[keyed].Arity())
	for i, column := range key {
		value[column] = run.Args(updates[0])[i]
	}
	var messages, relations []string
	for _, f := range updates {
		name := p.SourceName(run.Relation(f))
		messages, relations = append(messages, datalog.FormatTuple(name, run.Args(f)[len(key):])), append(relations, name)
	}
	hint := "messages of one round see the same old value; to handle one at a time, "
	if declaration := partDeclaration(found, relations); declaration != "" {
		hint = "one node sends both at once; if they are one message, declare `" + declaration + "` and otherwise "
	}
	return verify.Warning{
		Code: codeRace, Pos: p.Rules[found.derivation(updates[0]).Rule].Pos,
		Text: fmt.Sprintf("%s and %s both read and update %s %s",
			messages[0], messages[1], datalog.FormatTuple(p.Relations[keyed].Name, value), found.when()),
		Hint: hint + queueHint(p, relations),
	}
}

// partDeclaration suggests a part for two racing messages that one node has sent together, or returns "". A
// queue would split them.
func partDeclaration(found *sighting, relations []string) string {
	p := found.run.Program()
	var pair []eval.Message
	for i, update := range found.premises[:2] {
		args := found.run.Args(update)
		for _, m := range found.run.Messages() {
			same := p.SourceName(m.Relation) == relations[i] && slices.Equal(m.Args, args[len(args)-len(m.Args):])
			if same && len(pair) == i && m.Arrived && m.Sent == found.time-1 {
				pair = append(pair, m)
			}
		}
	}
	if len(pair) < 2 {
		return ""
	}
	if s, together := verify.SentTogether(found.run, pair[0], pair[1]); together {
		return s.Declaration(p)
	}
	return ""
}

// queueHint suggests one queue for some message relations, and for those that share a queue with them.
func queueHint(p *datalog.Program, messages []string) string {
	verb := "declare"
	for _, name := range messages {
		id, _ := p.Lookup(name)
		for _, queued := range p.QueueOf(id) {
			verb, messages = "put them in one queue:", append(messages, p.Relations[queued.Relation].Name)
		}
	}
	slices.Sort(messages)
	return fmt.Sprintf("%s `queue %s;`", verb, strings.Join(slices.Compact(messages), ", "))
}
