package view

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/viz"
)

// keptChanges returns the changes of the kept relations that are not only messages. As in a cause, a
// tuple that only @next rules derive is marked in the round that stores it.
func (e *editor) keptChanges() (list []viz.Change) {
	for _, name := range slices.Compact(slices.Sorted(slices.Values(e.Keep))) {
		list = append(list, e.stateChanges(e.run, name)...)
	}
	return list
}

func (w words) stateChanges(run *eval.Run, name string) []viz.Change {
	p := run.Program()
	relation, ok := p.Lookup(name)
	timings := map[datalog.Timing]bool{}
	for _, r := range p.Rules {
		if r.Head.Relation == relation {
			timings[r.Timing] = true
		}
	}
	if !ok || (len(timings) == 1 && timings[datalog.Asynchronous]) {
		return nil
	}
	stored := len(timings) == 1 && timings[datalog.Inductive]
	return edited(w.tersely().relationChanges(run, []datalog.RelID{relation}, nil), func(c *viz.Change) bool {
		given := slices.ContainsFunc(p.Facts, func(f datalog.Fact) bool { return f.Relation == relation && f.Time == c.Time })
		if stored && c.Time > 1 && !given && c.Kind == viz.Added {
			c.Time--
		}
		crash, crashes := run.Scenario.CrashTime(c.Node)
		return !crashes || c.Time < crash
	})
}

// withKept adds the changes of the kept relations to a trace, and makes their messages prominent.
func (e *editor) withKept(t viz.Trace) viz.Trace {
	t.Messages = edited(t.Messages, func(m *viz.Message) bool {
		m.Faint = m.Faint && !e.kept(m.Relation)
		return true
	})
	t.Changes = append(slices.DeleteFunc(e.keptChanges(), func(c viz.Change) bool {
		return slices.ContainsFunc(t.Changes, func(m viz.Change) bool {
			return m.Node == c.Node && m.Kind == c.Kind && m.Tuple == c.Tuple && max(m.Time-c.Time, c.Time-m.Time) <= 1
		})
	}), t.Changes...)
	return t
}
