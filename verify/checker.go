package verify

import (
	"slices"
	"strings"
	"sync"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/failure"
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
	j := &checker{program: free.Program(), eot: spec.EOT, eff: spec.EFF}
	relations := slices.Clone(j.program.Persistent)
	slices.SortFunc(relations, func(a, b datalog.RelID) int {
		return strings.Compare(j.program.Relations[a].Name, j.program.Relations[b].Name)
	})
	switch {
	case j.program.HasInvariant():
		relations = []datalog.RelID{j.program.Post}
		j.expectAll = outcomes == AllRuns
	case !j.program.JudgesPersistence():
		relations = nil
	}
	for _, r := range relations {
		first := len(j.expected)
		for _, f := range free.At(r, j.eot) {
			j.expected = append(j.expected, free.Fact(f))
		}
		slices.SortFunc(j.expected[first:], datalog.Fact.Compare)
	}
	return j
}

// counts reports whether a pre tuple with these arguments must be in post.
func (j *checker) counts(args []datalog.Value) bool {
	if j.expectAll {
		return true
	}
	_, found := slices.BinarySearchFunc(j.expected, j.postFact(args), datalog.Fact.Compare)
	return found
}

// postFact returns the post fact that a pre tuple requires.
func (j *checker) postFact(args []datalog.Value) datalog.Fact {
	return datalog.Fact{Relation: j.program.Post, Args: args, Time: j.eot}
}

// nonVacuous reports whether the invariant requires some tuple in a run or, for a program with only
// `never` rules, whether all positive premises of one such rule match.
func (j *checker) nonVacuous(run *eval.Run) bool {
	switch {
	case j.program.JudgesPersistence():
		return len(j.expected) > 0 && !j.unfair(run)
	case !j.program.HasInvariant():
		return j.antecedentHolds(run.Lineage, circuit.New()) == circuit.True
	case j.unfair(run):
		return false
	}
	for _, f := range run.At(j.program.Pre, j.eot) {
		if j.counts(run.Args(f)) {
			return true
		}
	}
	return false
}

func (j *checker) unfair(run *eval.Run) bool { return run.Starvation(j.eff, j.eot) != nil }

func (j *checker) check(run *eval.Run) Judged {
	return Judged{Scenario: run.Scenario, Run: run, Violated: j.violated(run), Vacuous: !j.nonVacuous(run)}
}

// violated lists the required tuples that a run lacks, followed by its `never` tuples.
func (j *checker) violated(run *eval.Run) []Violation {
	var out []Violation
	for _, f := range j.missing(run) {
		if t := j.program.TransientOf(f); t != nil {
			out = append(out, j.overdue(run, f, t))
		} else {
			out = append(out, Violation{Fact: f, Instead: j.nearMisses(run, f)})
		}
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
func (j *checker) missing(run *eval.Run) []datalog.Fact {
	if j.unfair(run) {
		return nil
	}
	var out []datalog.Fact
	if !j.program.HasInvariant() { // expected is empty if there are `never` rules
		for _, f := range j.expected {
			if _, holds := run.Find(f.Relation, f.Time, f.Args); !holds {
				out = append(out, f)
			}
		}
		return out
	}
	for _, f := range run.At(j.program.Pre, j.eot) {
		args := run.Args(f)
		if _, holds := run.Find(j.program.Post, j.eot, args); !holds && j.counts(args) {
			out = append(out, j.postFact(args))
		}
	}
	slices.SortFunc(out, datalog.Fact.Compare)
	return out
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
	literal := func(v datalog.Fact) circuit.Lit {
		if f, ok := space.Find(v.Relation, v.Time, v.Args); ok {
			return space.Lit(f)
		}
		return circuit.False
	}
	var preconditions []circuit.Lit
	fair := space.Fair(j.eff, j.eot)
	switch {
	case j.program.JudgesPersistence():
		for _, v := range j.expected {
			q.add(v, c.And(fair, literal(v).Not()))
			preconditions = append(preconditions, fair)
		}
	case j.program.HasInvariant():
		for _, f := range byTuple(&space.Lineage, space.At(j.program.Pre, j.eot)) {
			v := j.postFact(space.Args(f))
			if !j.counts(v.Args) {
				continue
			}
			q.add(v, c.And(fair, space.Lit(f), literal(v).Not()))
			preconditions = append(preconditions, c.And(fair, space.Lit(f)))
		}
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
