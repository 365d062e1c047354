package view

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/lazy"
	"molly/viz"
)

// keptChanges returns the changes of the kept relations that are not only messages. As in a cause, a
// tuple that only @next rules derive is marked in the round that stores it.
func (e *editor) keptChanges() (list []viz.Change) {
	if e.run == nil {
		return nil
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(e.Keep))) {
		list = append(list, stateChanges(e.run, name)...)
	}
	return list
}

func stateChanges(run *eval.Run, name string) []viz.Change {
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
	return edited(relationChanges(run, []datalog.RelID{relation}, nil), func(c *viz.Change) bool {
		given := slices.ContainsFunc(p.Facts, func(f datalog.Fact) bool { return f.Relation == relation && f.Time == c.Time })
		if stored && c.Time > 1 && !given && c.Kind == viz.Added {
			c.Time--
		}
		c.Text = terse(c.Text)
		crash, crashes := run.Scenario.CrashTime(c.Node)
		return !crashes || c.Time < crash
	})
}

// withKept adds the changes of the kept relations to a trace, and makes their messages prominent.
func (e *editor) withKept(t viz.Trace) viz.Trace {
	t.Messages = edited(t.Messages, func(m *viz.Message) bool {
		m.Faint = m.Faint && !e.kept(m.Label)
		return true
	})
	t.Changes = append(slices.DeleteFunc(e.keptChanges(), func(c viz.Change) bool {
		return slices.ContainsFunc(t.Changes, func(m viz.Change) bool {
			return m.Node == c.Node && m.Kind == c.Kind && terse(m.Text) == c.Text && max(m.Time-c.Time, c.Time-m.Time) <= 1
		})
	}), t.Changes...)
	return t
}

var (
	quotedString = lazy.Regexp(`"(?:[^"\\]|\\.)*"`)
	plainWord    = lazy.Regexp(`^(\pL[\pL\d_]*|[⊥⊤])$`)
)

// terse drops empty parentheses and the quotes around plain words.
func terse(label string) string {
	return quotedString().ReplaceAllStringFunc(strings.TrimSuffix(label, "()"), func(quoted string) string {
		if word := quoted[1 : len(quoted)-1]; plainWord().MatchString(word) {
			return word
		}
		return quoted
	})
}
