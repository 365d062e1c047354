package laws

import (
	"fmt"
	"strconv"
	"strings"

	"molly"
	"molly/verify"
	"molly/verify/coverage"
)

// Needed is the law that the notes of coverage, such as "needed by" and "no effect", are true of the
// program text without the marked part.
func Needed() Law { return needed(func(*coverage.Mutant) {}) }

// needed checks the notes after a test has had the chance to falsify them.
func needed(falsify func(*coverage.Mutant)) Law {
	check := func(t *trial) {
		p, s := t.certifiedPart()
		if s == nil {
			return
		}
		mutants := must(s.Coverage(t.ctx, coverage.Options{ExtraRounds: -1})).Mutants
		if mutants == nil {
			return
		}
		t.Shuffle(len(mutants), func(i, j int) { mutants[i], mutants[j] = mutants[j], mutants[i] })
		e := t.enumerate(p, s)
		survivors := 0
		for _, m := range mutants {
			falsify(m)
			if m.Status.Survived() {
				survivors++
			}
			if !m.Status.Survived() || survivors <= 2 { // each survivor costs an enumeration
				e.checkMutant(m)
			}
		}
	}
	return Law{
		check:         check,
		share:         0.1,
		sample:        30,
		sampleDecides: 20,
		decides:       0.7,
		evidence:      []string{"violates", "disables", "equivalent", "changes-state"},
	}
}

// certifiedPart returns a certified version of the program, which coverage needs. Usually it
// replaces the invariants with new ones, and keeps those that hold.
func (t *trial) certifiedPart() (*program, *subject) {
	s := t.load(t.program)
	if s == nil {
		return nil, nil
	}
	if t.IntN(3) == 0 && must(s.Verify(t.ctx, molly.Search{})).Kind == verify.Certified {
		return t.program, s
	}
	p := t.withoutClauses(func(c clause) bool {
		name, _, _ := strings.Cut(c.head, "(")
		return name == "never" || name == "pre" || name == "post"
	})
	for i, r := range s.Datalog().Relations {
		if r.For == "" && r.Arity() == 2 && generatedPattern.MatchString(r.Name) && t.IntN(2) == 0 {
			p = p.withClauses(
				fmt.Sprintf(`never("safe%d", N) :- %s(N, %d)`, i, r.Name, t.IntN(3)),
				fmt.Sprintf(`pre("done%d") :- member("a", "a")`, i),
				fmt.Sprintf(`post("done%d") :- %s(_, _)@%d`, i, r.Name, 1+t.IntN(t.spec.EOT)),
			)
		}
	}
	if s = t.load(p); s == nil {
		return nil, nil
	}
	for _, q := range must(s.Verify(t.ctx, molly.Search{Properties: true})).Properties {
		if q.Status == verify.StatusViolated || q.Status == verify.StatusUndecided {
			p = p.withoutClauses(func(c clause) bool { return strings.Contains(c.head, strconv.Quote(q.Name)) })
		}
	}
	return p, t.load(p)
}

// without returns the program without the part that a mutant deletes. It returns nil for the
// mutants of stable and synced by.
func (p *program) without(m *coverage.Mutant) *program {
	i := p.clauseAt(m.Clause.Pos)
	switch m.Part {
	case coverage.Declaration:
		if names, isQueue := strings.CutPrefix(p.clauses[i].head, "queue "); isQueue && names != m.Deleted.Text {
			rest := strings.Trim(strings.Replace(names, m.Deleted.Text, "", 1), ", ")
			return p.edited(func(q *program) { q.clauses[i].head = "queue " + rest })
		}
		return p.withoutClause(i)
	case coverage.Head:
		return p.withoutHead(i, m.Deleted.Text)
	case coverage.Rule:
		return p.switchedOff(i)
	case coverage.Branch:
		return p.replacedInBody(i, m.Deleted.Pos.Column, m.Deleted.Text, m.Deleted.Text+", 1 == 2")
	case coverage.Premise:
		return p.replacedInBody(i, m.Deleted.Pos.Column, m.Deleted.Text, "0 == 0")
	}
	return nil
}

func (e *enumeration) checkMutant(m *coverage.Mutant) {
	text := fmt.Sprintf("%v: %s: %s", m.Deleted.Pos, m.Name(), m.Describe())
	p := e.program.without(m)
	if p == nil || m.Status == coverage.Undecided {
		return
	}
	mutant := e.load(p)
	if mutant == nil {
		e.fail("invalid mutant", "%s\nbut the program is invalid without it", text)
		return
	}
	status := string(m.Status)
	switch m.Status {
	case coverage.Violates:
		e.checked(status)
		if !e.violates(mutant, m.Names) {
			e.fail("false statement: needed by", "%s\nbut the invariant holds without it", text)
		}
	case coverage.Disables:
		e.checked(status)
		verdict := must(mutant.Verify(e.ctx, molly.Search{Properties: true}))
		if !verdict.Vacuous && verdict.PropertiesWith(verify.StatusVacuous, verify.StatusUnreached) == nil {
			e.fail("false statement: needed to exercise", "%s\nbut every property is exercised without it", text)
		}
	case coverage.Equivalent:
		e.forAll(status, text, differsIn(mutant))
	default:
		e.forAll(status, text, func(r *run) string {
			sc, _ := mutant.translate(r.scenario)
			return strings.Join(mutant.run(sc).violations(), ", ")
		})
	}
}

// violates reports whether the reference evaluator confirms a violation of each named invariant.
func (e *enumeration) violates(s *subject, names []string) bool {
	if s.Datalog().JudgesPersistence() {
		return true // coverage keeps the original's default invariant, which the text cannot express
	}
	for _, name := range names {
		alone := &subject{Question: must(must(s.Program.Select(name)).Question(molly.Options{}))}
		verdict := must(alone.Verify(e.ctx, molly.Search{}))
		if verdict.Kind != verify.Counterexample || alone.run(verdict.Findings[0].Scenario).violations() == nil {
			return false
		}
	}
	return len(names) > 0
}
