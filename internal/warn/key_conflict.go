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

// keyConflicts warns about each keyed relation that has two values for one key in some run.
func (c *checker) keyConflicts() error {
	for _, keyed := range c.probed.DoubtfulKeys() {
		excluded := c.Proof != nil && slices.Contains(c.Proof.UniqueKeys, keyed)
		if excluded || c.settled("key-conflict", c.writersOf(keyed)...) {
			continue
		}
		found, err := c.find(c.probed.WithKeyConflict(keyed, nil))
		if err != nil {
			return err
		} else if found == nil {
			continue
		}
		search := c.find
		if c.Proof != nil { // a proof for each writer would take too long
			search = func(probe *datalog.Program) (*sighting, error) {
				run, err := c.replay(probe.WithoutTransients(), found.run.Spec, found.run.Scenario)
				if err != nil {
					return nil, err
				}
				return firstSighting(run.Run), nil
			}
		}
		w, others := keyConflict(c.probed, keyed, found, search)
		for _, at := range others {
			w.Notes = append(w.Notes, dedalus.Note{Pos: at, Text: "this rule also writes a conflicting value", Line: c.Source.Line(at)})
		}
		c.add(w)
	}
	return nil
}

// writersOf returns the positions at which a warning about the writes to a keyed relation can be.
func (c *checker) writersOf(keyed datalog.RelID) []datalog.Position {
	list := []datalog.Position{c.probed.Defined(keyed)}
	for _, r := range c.probed.Writers(keyed) {
		list = append(list, r.Pos)
	}
	return list
}

// KeyConflictsIn returns the conflicts of keys in one run. A counterexample with such a
// conflict often shows a mistake in the model, not in the protocol.
func KeyConflictsIn(ctx context.Context, run *eval.Run) (list []verify.Warning) {
	replay := func(probe *datalog.Program) (*sighting, error) { return probeRun(ctx, probe, run) }
	for keyed := range datalog.RelID(len(run.Program().Relations)) {
		if ctx.Err() != nil || !repeatsKey(run, keyed) {
			continue
		}
		if found, _ := replay(run.Program().WithKeyConflict(keyed, nil)); found != nil { // the run stands without the warning
			w, _ := keyConflict(run.Program(), keyed, found, replay)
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

// keyConflict returns the warning about a conflict. It is at the first rule that a search shows to write such a
// value, and others has the positions of the further ones.
func keyConflict(
	p *datalog.Program, keyed datalog.RelID, found *sighting, search func(*datalog.Program) (*sighting, error),
) (w verify.Warning, others []datalog.Position) {
	name := p.Relations[keyed].Name
	w = verify.Warning{
		Code: "key-conflict", Pos: p.Defined(keyed), Width: utf8.RuneCountInString(name),
		Hint: "select one value with choose<X>, min<X> or max<X>",
		Text: fmt.Sprintf("%s can get several values for one key in the same round, and keeps them all: %s and %s %s",
			name, found.tuple(0), found.tuple(1), found.when()),
	}
	var writers []datalog.Position
	var messages []string
	for _, writer := range p.Writers(keyed) {
		if found, _ := search(p.WithKeyConflict(keyed, writer)); found != nil { // the warning stands without it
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
