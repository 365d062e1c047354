package verify

import (
	"slices"
	"sync"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/spec/obligation"
)

// checker checks the invariant: the relation `never` must be empty at all times, and certain tuples
// must hold at EOT. The required tuples are one of: post for every pre tuple; the same, restricted
// to the post tuples of the failure-free run; or, if the program states no invariant, the
// persistent tuples of the failure-free run. A program with only `never` rules requires none.
type checker struct {
	program *datalog.Program
	eot     int
	eff     int // from this time on, a run requires nothing if a queue starves a message
	// expected holds the post or persistent tuples of the failure-free run at EOT, sorted by relation
	// name and tuple. It is ignored if expectAll is set.
	expected  []datalog.Fact
	expectAll bool
}

// newChecker takes the expected tuples from the failure-free run, which may extend past eot.
func newChecker(free *eval.Run, spec failure.Spec, outcomes Outcomes) *checker {
	t := obligation.From(free, spec, outcomes == FailureFree)
	return &checker{program: free.Program(), eot: t.EOT, eff: t.EFF, expected: t.Expected, expectAll: !t.OnlyExpected}
}

func (j *checker) terms() obligation.Terms {
	return obligation.Terms{EOT: j.eot, EFF: j.eff, Expected: j.expected, OnlyExpected: !j.expectAll}
}

// nonVacuous reports whether the invariant requires some tuple in a run or, for a program with only
// `never` rules, whether all positive premises of one such rule match.
func (j *checker) nonVacuous(run *eval.Run) bool {
	if !j.program.JudgesPersistence() && !j.program.HasInvariant() {
		return j.antecedentHolds(run.Lineage, circuit.New()) == circuit.True
	}
	return slices.ContainsFunc(j.terms().Of(run.Lineage, circuit.New()), func(o obligation.Obligation) bool {
		return o.Required == circuit.True
	})
}

func (j *checker) check(run *eval.Run) Judged {
	return Judged{Scenario: run.Scenario, Run: run, Violated: j.violated(run), Vacuous: !j.nonVacuous(run)}
}

// violated lists the required tuples that a run lacks, followed by its `never` tuples.
func (j *checker) violated(run *eval.Run) []Violation {
	var out []Violation
	similar := map[datalog.RelID]similarTuples{}
	for _, f := range j.missing(run) {
		if t := j.program.TransientOf(f); t != nil {
			out = append(out, j.overdue(run, f, t))
			continue
		}
		if similar[f.Relation] == nil {
			similar[f.Relation] = newSimilarTuples(j.unrequired(run, f.Relation))
		}
		out = append(out, Violation{Fact: f, Instead: similar[f.Relation].nearMisses(f.Args)})
	}
	for _, f := range j.neverFacts(run.Lineage) {
		out = append(out, Violation{Fact: run.Fact(f), Tuples: run.Unabridged(f)})
	}
	return out
}

// overdue returns the violation of a transient relation, whose tuple of post is missing.
func (j *checker) overdue(run *eval.Run, post datalog.Fact, t *datalog.Transient) Violation {
	v := Violation{Fact: post, Tuples: run.Overdue(t, j.eot), Since: max(j.eff, 1)}
	if t.Bounded {
		v.Since = v.Tuples[0].Time - t.Within
	}
	return v
}

// neverFacts lists the first occurrence of each `never` tuple, sorted by time and tuple.
func (j *checker) neverFacts(l *eval.Lineage) (list []eval.FactID) {
	known := map[string]bool{}
	for t := 1; t <= j.eot && j.program.Never != datalog.NoRelation; t++ {
		for _, f := range byTuple(l, l.At(j.program.Never, t)) {
			if name := datalog.FormatArgs(l.Args(f)); !known[name] {
				known[name] = true
				list = append(list, f)
			}
		}
	}
	return list
}

// byTuple sorts facts of one relation and time.
func byTuple(l *eval.Lineage, facts []eval.FactID) []eval.FactID {
	sorted := slices.Clone(facts)
	slices.SortFunc(sorted, func(a, b eval.FactID) int { return datalog.CompareTuples(l.Args(a), l.Args(b)) })
	return sorted
}

// missing lists the required tuples that a run lacks at EOT.
func (j *checker) missing(run *eval.Run) (list []datalog.Fact) {
	for _, o := range j.terms().Of(run.Lineage, circuit.New()) {
		if o.Violated == circuit.True {
			list = append(list, o.Fact)
		}
	}
	return list
}

// violationQuery is the invariant over all executions: each possible violation and its condition.
type violationQuery struct {
	facts []datalog.Fact // missing facts at EOT, sorted, then `never` facts by time and tuple
	bad   []circuit.Lit
	any   circuit.Lit        // the OR of bad
	pre   func() circuit.Lit // the condition that the invariant is non-vacuous
}

// query returns each violation that some execution may have, with its condition on the faults.
func (j *checker) query(space *eval.Space) *violationQuery {
	q := &violationQuery{}
	c := space.Circuit
	var preconditions []circuit.Lit
	for _, o := range j.terms().Of(&space.Lineage, c) {
		q.add(o.Fact, o.Violated)
		preconditions = append(preconditions, o.Required)
	}
	q.pre = func() circuit.Lit { return c.Or(preconditions...) }
	if never := j.program.Never; never != datalog.NoRelation {
		for t := 1; t <= j.eot; t++ {
			for _, f := range byTuple(&space.Lineage, space.At(never, t)) {
				q.add(space.Fact(f), space.Lit(f))
			}
		}
		if !j.program.HasInvariant() {
			q.pre = sync.OnceValue(func() circuit.Lit { return j.antecedentHolds(&space.Lineage, c) })
		}
	}
	q.any = c.Or(q.bad...)
	return q
}

func (q *violationQuery) add(f datalog.Fact, bad circuit.Lit) {
	if bad != circuit.False {
		q.facts = append(q.facts, f)
		q.bad = append(q.bad, bad)
	}
}

// predicted lists the violations under a valuation, with each `never` tuple at its first time.
func (q *violationQuery) predicted(v *circuit.Valuation) []datalog.Fact {
	var out []datalog.Fact
	for i, l := range q.bad {
		again := func(f datalog.Fact) bool {
			f.Time = q.facts[i].Time
			return f.Equal(q.facts[i])
		}
		if v.Holds(l) && !slices.ContainsFunc(out, again) {
			out = append(out, q.facts[i])
		}
	}
	return out
}
