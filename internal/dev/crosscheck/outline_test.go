package crosscheck

import (
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/causes"
	"molly/internal/dev/flaws"
	"molly/internal/dev/tier"
	"molly/internal/explain/outline"
	"molly/internal/explain/waits"
)

// The outline of each bundled flaw of safety is the default, replays, and gets the deciding step from the fix.
func TestBundledFlaws(t *testing.T) {
	tier.Slow(t, "runs large specs")
	for _, f := range flaws.Read(t, "../../../protocols/testdata") {
		if f.Group == "stuck" { // causes.Replay keeps only the violations of never rules
			continue
		}
		t.Run(f.Name, func(t *testing.T) {
			fix := f
			fix.Flags = f.Flags[1:]
			o, err := causes.Outline(t.Context(), causes.Replay(t, f), causes.Replay(t, fix), waits.DefaultWork)
			if err != nil {
				t.Fatal(err)
			}
			if problems := o.Check(); problems != nil || outline.OfLong(o.Story) == nil {
				t.Errorf("not the default, or problems %v in\n%s", problems, o.Text)
			}
			d := o.Story.Decision
			decides := func(m *outline.Milestone) bool {
				return m.Deciding && m.Time == d.Time && slices.Equal(m.Nodes, []string{d.Node})
			}
			if !slices.ContainsFunc(o.Milestones, decides) || !strings.Contains(o.Text, "the fix") {
				t.Errorf("no deciding step in\n%s", o.Text)
			}
		})
	}
}

// Each way to select a step finds the one that gives a flaw away.
func TestSelection(t *testing.T) {
	tier.Slow(t, "runs large specs")
	known := flaws.Read(t, "../../runs/guided/testdata")
	for _, c := range []struct{ rule, flaw, want string }{
		{"carrier", "multipaxos-1", "vote(slot 1): B=3, x; on accept(B=3, slot 1, x) from a"},
		{"erasure", "multipaxos-3", "goes down until 5; forgets promised: 5"},
		{"quorum", "bookkeeper-1", "on no_entry(session 1, I=1) from b2, b3"},
		{"dissent", "vr-transfer", "last_normal: 1; on prepare(view 1, N=2, c2, K=1) from r1"},
		{"late message", "vr-diskless", "on start_vc(W=1) from r1 (late, sent at 2)"},
		{"condition of an input", "chain-3", "on handover(F=3, c) from b"},
		{"operation", "caspaxos-2", "read → 0; on accepted(ballot 7) from b, c, d"},
		{"one message of a link", "bookkeeper-2", "add(session 1, I=1, last 0, writing) p→b4 at 14"},
	} {
		f := known[slices.IndexFunc(known, func(f flaws.Flaw) bool { return f.Name == c.flaw })]
		o, err := causes.Outline(t.Context(), causes.Replay(t, f), nil, waits.DefaultWork)
		if err != nil {
			t.Fatal(err)
		}
		if problems := o.Check(); problems != nil || !strings.Contains(o.Text, c.want) {
			t.Errorf("%s: want %q without problems, got %v in\n%s", c.rule, c.want, problems, o.Text)
		}
	}
}
