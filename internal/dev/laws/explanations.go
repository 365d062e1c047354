package laws

import (
	"fmt"
	"slices"
	"strings"

	"molly"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/provenance"
	"molly/verify/prove"
)

// goal returns a pattern for a relation of the program at a random time.
func (t *trial) goal(s *subject) string {
	var goals []string
	for _, r := range s.Datalog().Relations {
		if r.For == "" && !slices.Contains(builtins, r.Name) {
			goals = append(goals, r.Name+"(_"+strings.Repeat(", _", r.Arity()-1)+")")
		}
	}
	return fmt.Sprintf("%s@%d", pick(t.Rand, goals...), 1+t.IntN(s.Spec.EOT))
}

// checkExplanation checks what an explanation states about tuples: that they hold, that they do not,
// or that they cannot under the failure model.
func (e *enumeration) checkExplanation() {
	explained, goal := pick(e.Rand, e.runs...), e.goal(e.subject)
	graph := must(e.Explain(e.ctx, explained.scenario, must(e.Goal(goal))))
	e.checked("explanation")
	for _, n := range graph.Nodes {
		if n.Kind != provenance.Holds && n.Kind != provenance.Missing {
			continue
		}
		holds := func(r *run) bool {
			return slices.ContainsFunc(r.At(n.Relation, n.Time), func(args []datalog.Value) bool {
				return naive.Pattern(n.Args).Matches(naive.Tuple{Args: args})
			})
		}
		tuple := datalog.FormatTuple(graph.Program.Relations[n.Relation].Name, n.Args)
		text := fmt.Sprintf("explaining %s in %v: %s@%d", goal, explained.scenario, tuple, n.Time)
		if holds(explained) != (n.Kind == provenance.Holds) {
			e.fail("false statement: explanation", "%s is labeled %v", text, n.Kind)
		} else if n.Kind == provenance.Missing && !n.Possible {
			e.forAll("cannot hold", text+" cannot hold", func(r *run) string { return when(holds(r), "it holds") })
		}
	}
}

// checkProof checks a proof for all bounds against the runs under the program's bounds.
func (e *enumeration) checkProof() {
	limits := prove.Options{MaxValues: maxProofValues}
	proof, err := e.Program.Prove(e.ctx, molly.Options{MaxFacts: maxProofFacts}, limits)
	if err != nil || proof.Verdict != prove.Proved { // the law Output checks the errors
		return
	}
	recovers := e.Spec.EOT-max(e.Spec.EFF, 1) >= proof.Recovery
	for _, q := range proof.Properties {
		refutable := q.Kind == datalog.NeverProperty || (q.Transient != nil && q.Transient.Bounded) ||
			(q.Kind == datalog.SometimesProperty && !q.Reached) ||
			(q.Kind != datalog.SometimesProperty && recovers)
		if refutable {
			e.forAll("proved", "prove rules out "+q.Name, func(r *run) string { return r.witness(q.Property) })
		}
	}
}

// These limits keep prove short.
const (
	maxProofValues = 6
	maxProofFacts  = 1000
	proveEvery     = 8 // the inverse of the share of programs that are proved
)
