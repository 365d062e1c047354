package warn

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// racingUpdates warns about each keyed relation that two messages can update in one round, although both read the
// same old value.
func (c *checker) racingUpdates() error {
	kinds := []datalog.Race{datalog.RacingValues}
	if c.lint {
		kinds = append(kinds, datalog.RacingDecisions)
	}
	for id := range datalog.RelID(len(c.probed.Relations)) {
		for _, kind := range kinds {
			probe := c.probed.WithRacingUpdates(id, kind)
			if probe == nil || c.settled("racing-updates", c.writersOf(id)...) {
				continue
			}
			found, err := c.find(probe)
			if err != nil {
				return err
			}
			if found != nil {
				c.addUnless(kind == datalog.RacingDecisions, racingWarning(found, id))
				break
			}
		}
	}
	return nil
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
		Code: "racing-updates", Pos: p.Rules[found.derivation(updates[0]).Rule].Pos,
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
