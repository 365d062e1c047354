package laws

import (
	"molly"
	"molly/dedalus/datalog"
	"molly/internal/dev/causes"
	"molly/internal/explain/outline"
	"molly/internal/facts"
)

// Outlines is the law that an outline replays. Its changes give exactly the run's tuples of its
// relations in every round (for ghosts, a subset), including the conflict. Each message, input and
// tuple that it cites is an ancestor of its milestone. That of a stuck run has the removal of each tuple
// that a wait lacks, and the last change of each value about which two nodes disagree.
func Outlines() Law { return outlined(func(*outline.Outline) {}) }

// outlined is [Outlines] for outlines that a function has edited.
func outlined(edit func(*outline.Outline)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		for _, sc := range t.scenariosToExplain(s) {
			for _, o := range t.outlinesOf(must(s.Run(t.ctx, sc))) {
				edit(o.Outline)
				t.tallyOutline(o.Outline)
				for _, p := range o.Check() {
					t.fail(p.Kind, "%s\nunder %v\n%s", p.Detail, sc, o.Text)
				}
			}
		}
	}
	return Law{
		check: check, violated: true, decides: 0.5, share: 1.6,
		evidence: []string{"violation", "goal", "state", "fault", "messages", "last changes"},
	}
}

// scenariosToExplain returns a random scenario, and a counterexample if there is one.
func (t *trial) scenariosToExplain(s *subject) []molly.Scenario {
	scenarios := []molly.Scenario{s.draw(t.Rand)}
	if verdict := must(s.Verify(t.ctx, molly.Search{})); len(verdict.Findings) > 0 {
		scenarios = append(scenarios, verdict.Findings[0].Scenario)
	}
	return scenarios
}

// outlinesOf returns the outlines of a run: that of its safety violation, and that of a random tuple.
func (t *trial) outlinesOf(x *molly.Execution) (list []*causes.Outlined) {
	if o := must(causes.Outline(t.ctx, x, nil, t.waitsWork())); o != nil {
		t.checked("violation")
		list = append(list, o)
	}
	var tuples []datalog.Fact
	schema := facts.NewSchema(x.Run.Program())
	for r := range datalog.RelID(len(schema.Stored)) {
		if schema.IsSource(r) && !schema.Constant[r] && !schema.Program.BuiltIn(r) {
			for _, f := range x.Run.At(r, x.Run.EOT()) {
				tuples = append(tuples, x.Run.Fact(f))
			}
		}
	}
	if tuples != nil {
		t.checked("goal")
		list = append(list, must(causes.OutlineGoal(t.ctx, x, pick(t.Rand, tuples...))))
	}
	return list
}

func (t *trial) tallyOutline(o *outline.Outline) {
	if o.Story.Order != nil {
		t.checked("operations")
	}
	if o.Story.LastChanges != nil {
		t.checked("last changes")
	}
	if len(o.Lost) > 0 {
		t.checked("losses")
	}
	for _, m := range o.Milestones {
		t.checked(string(m.Kind))
		if len(m.Messages) > 0 {
			t.checked("messages")
		}
	}
}
