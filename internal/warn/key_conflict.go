package warn

import (
	"context"
	"fmt"
	"slices"
	"unicode/utf8"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// keyConflicts suspects each keyed relation that may have two values for one key. A comment on a rule ignores only the
// conflicts in which that rule takes part.
func (c *checker) keyConflicts() (list []suspect) {
	for _, keyed := range c.probed.DoubtfulKeys() {
		if c.Proof != nil && slices.Contains(c.Proof.UniqueKeys, keyed) {
			continue
		}
		all := c.probed.Writers(keyed)
		writers := slices.DeleteFunc(slices.Clone(all), func(r *datalog.Rule) bool { return c.ignores(codeKeyConflict, r.Pos) })
		probe := datalog.KeyConflict(keyed)
		if len(writers) < len(all) {
			list = append(list, c.justifyingComments(codeKeyConflict, keyed, probe)...)
			probe = datalog.KeyConflictAmong(keyed, writers)
		}
		if len(writers) == 0 && (len(all) > 0 || c.settled(codeKeyConflict, c.probed.Defined(keyed))) {
			continue // without writers, the warning is about facts, and at the declaration
		}
		list = append(list, suspect{codeKeyConflict, probe, func(found *sighting) error {
			c.reportKeyConflict(keyed, writers, found)
			return nil
		}})
	}
	return list
}

func (c *checker) reportKeyConflict(keyed datalog.RelID, writers []*datalog.Rule, found *sighting) {
	replay := func(probe *datalog.Program) (*sighting, error) {
		if c.Proof != nil {
			probe = probe.WithoutTransients()
		}
		run, err := c.replay(probe, found.run.Spec, found.run.Scenario)
		if err != nil {
			return nil, err
		}
		return firstSighting(run.Run), nil
	}
	w, others := keyConflict(c.probed, keyed, writers, found, replay)
	for _, at := range others {
		w.Notes = append(w.Notes, dedalus.Note{Pos: at, Text: "this rule also writes a conflicting value", Line: c.Source.Line(at)})
	}
	c.add(w)
}

// justifyingComments returns, for lint, the suspect whose conviction shows that the comments on the writers of a relation
// are in use.
func (c *checker) justifyingComments(code string, keyed datalog.RelID, probe datalog.Probe) []suspect {
	if !c.lint {
		return nil
	}
	return []suspect{{code, probe, func(*sighting) error {
		for _, r := range c.probed.Writers(keyed) {
			c.tolerated = append(c.tolerated, verify.Warning{Code: code, Pos: r.Pos})
		}
		return nil
	}}}
}

// KeyConflictsIn returns the conflicts of keys in one run. A counterexample with such a
// conflict often shows a mistake in the model, not in the protocol.
func KeyConflictsIn(ctx context.Context, run *eval.Run) (list []verify.Warning) {
	replay := func(probe *datalog.Program) (*sighting, error) { return probeRun(ctx, probe, run) }
	for keyed := range datalog.RelID(len(run.Program().Relations)) {
		if ctx.Err() != nil || !repeatsKey(run, keyed) {
			continue
		}
		if found, _ := replay(run.Program().WithProbes(datalog.KeyConflict(keyed))); found != nil { // the run stands without the warning
			w, _ := keyConflict(run.Program(), keyed, run.Program().Writers(keyed), found, replay)
			list = append(list, w)
		}
	}
	return list
}

// repeatsKey reports whether a keyed relation has two tuples with one key in some round.
func repeatsKey(run *eval.Run, id datalog.RelID) bool {
	columns := run.Program().Relations[id].Key
	for time := 1; columns != nil && time <= run.EOT(); time++ {
		seen := map[string]bool{}
		for _, f := range run.At(id, time) {
			var values []datalog.Value
			for _, column := range columns {
				values = append(values, run.Args(f)[column])
			}
			key := datalog.FormatTuple("", values)
			if seen[key] {
				return true
			}
			seen[key] = true
		}
	}
	return false
}

// keyConflict returns the warning about a conflict. It is at the first of some rules that writes such a value in
// a replay, and others has the positions of the further ones.
func keyConflict(
	p *datalog.Program, keyed datalog.RelID, rules []*datalog.Rule, found *sighting, replay func(*datalog.Program) (*sighting, error),
) (w verify.Warning, others []datalog.Position) {
	name := p.Relations[keyed].Name
	w = verify.Warning{
		Code: codeKeyConflict, Pos: p.Defined(keyed), Width: utf8.RuneCountInString(name),
		Hint: "select one value with choose<X>, min<X> or max<X>",
		Text: fmt.Sprintf("%s can get several values for one key in the same round, and keeps them all: %s and %s %s",
			name, found.tuple(0), found.tuple(1), found.when()),
	}
	var writers []datalog.Position
	var messages []string
	for _, writer := range rules {
		if found, _ := replay(p.WithProbes(datalog.KeyConflictBy(keyed, writer))); found != nil { // the warning stands without it
			writers = slices.Compact(append(writers, writer.Pos))
			messages = append(messages, p.UnqueuedMessages(writer)...)
		}
	}
	if messages != nil {
		w.Hint += "; to handle one message at a time, " + queueHint(p, messages)
	}
	if writers != nil {
		w.Pos, others = writers[0], writers[1:]
	}
	return w, others
}
