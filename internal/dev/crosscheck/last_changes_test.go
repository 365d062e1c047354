package crosscheck

import (
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/internal/dev/causes"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
)

const (
	// A notice revokes the permit of s, for which c then asks in vain.
	confirmed = `// molly: nodes=c,s,x eot=12 eff=1 crashes=0 loss=no
		persistent pending, permit;
		pending("c")@1; permit("s")@1; alarm("x")@1;
		notice("s")@async :- alarm(_X);
		delete permit(S)@next :- notice(S);
		ask("s", C)@async :- pending(C) after 2 every 2;
		delete pending(C)@next :- grant(C);
		grant(C)@async :- ask(S, C), permit(S);
		transient pending;`
	// No single test ends this wait, because two premises fail.
	unconfirmed = `// molly: nodes=c,x eot=12 eff=1 crashes=0 loss=no
		persistent phase(N, P) key(N), permit, quota;
		phase("c", "new")@1; permit("c")@1; quota("c")@1; alarm("x")@1; start("c")@4;
		notice("c")@async :- alarm(_X);
		delete permit(C)@next, delete quota(C)@next :- notice(C);
		phase(C, "running")@next :- start(C);
		phase(C, "done")@next :- phase(C, "running"), permit(C), quota(C);
		unfinished(C) :- phase(C, P), P != "done";
		transient unfinished;`
	// Only b hears of epoch 2, so its requests never match those of a.
	diverged = `// molly: nodes=a,b,k eot=14 eff=1 crashes=0 loss=no
		persistent pending, epoch(N, E) key(N);
		pending("k")@1; epoch("a", 0)@1; epoch("b", 0)@1; alarm("k")@1;
		move("a", 1)@async, move("b", 2)@async :- alarm(_K);
		epoch(N, E)@next :- move(N, E);
		ask("k", N, E)@async :- epoch(N, E), E > 0 every 2;
		delete pending(K)@next :- ask(K, _, E), count<N : ask(K, N, E)> >= 2;
		transient pending;`
)

func stuckOutline(t *testing.T, text string) *causes.Outlined {
	t.Helper()
	q, v := verified(t, text, molly.Options{})
	run, err := q.Run(t.Context(), v.Findings[0].Scenario)
	if err != nil {
		t.Fatal(err)
	}
	o, err := causes.Outline(t.Context(), run, nil, waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func TestOutlineShowsWhereARunWentWrong(t *testing.T) {
	for text, wanted := range map[string][]string{
		confirmed:   {"2  s  −permit; on notice from x"},
		unconfirmed: {"2  c  −permit, −quota; on notice from x", "4  c  phase: running"},
		diverged:    {"2  a  epoch: 1; on move(epoch 1) from k", "2  b  epoch: 2; on move(epoch 2) from k"},
	} {
		o := stuckOutline(t, text)
		for _, want := range wanted {
			if problems := o.Check(); problems != nil || !strings.Contains(o.Text, want) {
				t.Errorf("want %q without problems, got %v in\n%s", want, problems, o.Text)
			}
		}
	}
}

func TestOutlinesWithoutTheLastChangesAreRejected(t *testing.T) {
	without := func(node string) func(*outline.Outline) {
		return func(o *outline.Outline) {
			o.Milestones = slices.DeleteFunc(o.Milestones, func(m *outline.Milestone) bool { return m.Nodes[0] == node })
		}
	}
	withoutMessages := func(o *outline.Outline) {
		for _, m := range o.Milestones {
			m.Messages = nil
		}
	}
	for _, c := range []struct {
		text    string
		edit    func(*outline.Outline)
		problem string
	}{
		{confirmed, without("s"), "missing last change"},
		{diverged, without("a"), "missing last change"},
		{diverged, without("b"), "missing last change"},
		{confirmed, withoutMessages, "missing trigger"},
		{confirmed, func(o *outline.Outline) { o.Story.Slice = []*story.Moment{} }, "sliced last change"},
		{unconfirmed, func(o *outline.Outline) { o.Vocabulary = nil }, "empty outline"},
	} {
		o := stuckOutline(t, c.text)
		c.edit(o.Outline)
		found := o.Check()
		if !slices.ContainsFunc(found, func(p causes.Problem) bool { return p.Kind == c.problem }) {
			t.Errorf("want the problem %q, got %v in\n%s", c.problem, found, o.Text)
		}
	}
}
