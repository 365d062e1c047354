package laws

import (
	"slices"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/decide/mutate"
	"molly/internal/dev/causes"
	"molly/internal/explain/story"
)

// Attacks is the law that the figure of --without is true, and that its outline replays. The deciding step and the faded
// steps are not in the run of the spec as written, and the steps that make the guard fail are in both runs.
func Attacks() Law { return attacked(func(*story.Decision) {}) }

// maxGuards limits the guards that a trial removes.
const maxGuards = 12

// attacked is [Attacks] for decisions that a function has edited.
func attacked(edit func(*story.Decision)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		source := mutate.Parse(s.Source().Program)
		guards := slices.DeleteFunc(source.Mutations(source.StaticRoles()), func(m mutate.Mutation) bool { return m.Guard == "" })
		t.Shuffle(len(guards), func(i, j int) { guards[i], guards[j] = guards[j], guards[i] })
		sc := s.draw(t.Rand)
		for _, guard := range guards[:min(len(guards), maxGuards)] {
			t.attack(source.Selector(guard), s, sc, edit)
		}
	}
	return Law{check: check, decides: 0.2, share: 1, sample: 20, evidence: []string{"attack", "refusal", "reason"}}
}

// runWithout runs a scenario on a program without a guard. It returns nil if that is invalid, or does not admit the scenario.
func (t *trial) runWithout(selector string, p *molly.Program, sc molly.Scenario) *molly.Execution {
	mutant := *p
	var err error
	if mutant.Program, _, err = mutate.Without(t.ctx, p.Program, selector); err != nil {
		return nil
	}
	q, err := mutant.QuestionContext(t.ctx, molly.Options{})
	if err != nil {
		return nil
	}
	own, missing := (&subject{Question: q}).translate(sc)
	if missing != nil {
		return nil
	}
	x, _ := q.Run(t.ctx, own) // a removal can cause an error, such as an overflow
	return x
}

// forbiddingExtra returns the program whose only invariant forbids a tuple that only the run of a mutant has, or nil.
func (t *trial) forbiddingExtra(mutant, written *molly.Execution) *molly.Program {
	tuples := func(x *molly.Execution) (list []string) {
		for f := range eval.FactID(x.Run.Facts()) {
			if r := x.Run.Program().Relations[x.Run.Relation(f)]; r.For == "" && generatedPattern.MatchString(r.Name) {
				list = append(list, datalog.FormatTuple(r.Name, x.Run.Args(f)))
			}
		}
		return list
	}
	usual := tuples(written)
	extra := slices.DeleteFunc(tuples(mutant), func(tuple string) bool { return slices.Contains(usual, tuple) })
	if len(extra) == 0 {
		return nil
	}
	s := t.load(t.withClauses(`never("attacked") :- ` + extra[t.IntN(len(extra))]))
	if s == nil {
		return nil
	}
	return must(s.Source().Select("attacked"))
}

// attack checks the outline of a run that violates an invariant only without a guard, if it can state such an invariant.
func (t *trial) attack(selector string, s *subject, sc molly.Scenario, edit func(*story.Decision)) {
	mutant := t.runWithout(selector, s.Source(), sc)
	if mutant == nil {
		return
	}
	p := t.forbiddingExtra(mutant, must(s.Run(t.ctx, sc)))
	if p == nil {
		return
	}
	q := &subject{Question: must(p.Question(molly.Options{}))}
	own, _ := q.translate(sc)
	written := must(q.Run(t.ctx, own))
	if mutant = t.runWithout(selector, p, sc); mutant == nil || len(written.Violated) > 0 {
		return
	}
	o := must(causes.Outline(t.ctx, mutant, written, t.waitsWork()))
	if o == nil || o.Story.Decision == nil {
		return
	}
	t.checked("attack")
	if o.Story.Decision.Refusal != nil {
		t.checked("refusal")
	}
	if o.Story.Decision.Reasons() != nil {
		t.checked("reason")
	}
	edit(o.Story.Decision)
	for _, p := range slices.Concat(o.Check(), o.CheckAttack(t.ctx)) {
		t.fail(p.Kind, "%s\nwithout %s under %v\n%s", p.Detail, selector, sc, o.Text)
	}
}
