package summary

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// wholeProof records a proof of every property. noPass is why it does not count as a pass, or "".
func (s *Summary) wholeProof(t *decide.Theorem, noPass string) {
	r, c := t.Proof, t.Claim
	s.isProved = true
	s.provedProperties(t)
	s.recovery(t)
	s.Add(DetailsRow, "%s", Size(r))
	if s.weakHeadline(noPass) {
		return
	}
	keyword := "proved"
	if len(r.Vacuous()) > 0 {
		keyword += ", but an invariant is vacuous"
	}
	s.headline(keyword, "%s", c.Sentence(s.subject.Name))
}

// provedProperties records the properties that a theorem decides.
func (s *Summary) provedProperties(t *decide.Theorem) {
	r, c := t.Proof, t.Claim
	for _, q := range t.Decided {
		row := s.row(q.Property)
		switch {
		case q.Kind == datalog.SometimesProperty && q.Reached:
			row.set(Reached, "")
		case q.Kind == datalog.SometimesProperty:
			row.set(Unreached, " in every covered run")
		case !q.Reached || q.Trivial != nil:
			row.set(Vacuous, "")
			row.explain(s.whyVacuous(r, q))
			if q.Transient != nil && q.Trivial == nil && len(r.Options.Caps) == 0 {
				s.adviseOnEmptyWait(q.Transient.Relation)
			}
		case q.Kind == datalog.PostProperty && r.Recovery == prove.UnknownRecovery:
			row.set(Proved, ": holds eventually after %s stop", c.Stopping())
		case q.Within > 0:
			row.set(Proved, ": lasts at most %s after %s stop", numeral.Count(q.Within, "round"), c.Stopping())
		case q.Kind == datalog.PostProperty && q.Transient == nil && r.Recovery > 0:
			row.set(Proved, ": no violation after recovery")
		default:
			row.set(Proved, ": no violation")
		}
		if q.Reached && q.Separately {
			s.separately(q.Name, verify.NeverTogether)
		}
		if q.Witness != nil {
			s.reachedIn(q.Name, s.witness(q.Witness))
		}
		if q.Slowest != nil {
			longest := fmt.Sprintf("%q lasts %s in this run:", q.Name, numeral.Count(q.Within, "round"))
			s.AddCommand(DetailsRow, longest, s.witness(q.Slowest))
		}
	}
}

func (s *Summary) whyVacuous(r *prove.Result, q prove.Property) (reason string, at datalog.Position) {
	p := s.subject.Program
	switch {
	case q.Trivial != nil:
		return q.Trivial.Describe("it"), q.Trivial.Pos
	case q.Transient != nil && len(r.Options.Caps) > 0 && r.Recovery == 0:
		return "no run stays under the cap for long enough to violate it", at
	case q.Transient != nil:
		return "the relation is empty in every covered run", at
	case q.Kind != datalog.NeverProperty:
		return "no covered run requires a tuple at its end", at
	}
	for _, rule := range p.RulesOf(q.Property) {
		if m, dead := p.CannotFire(rule, r.Options.Nodes, r.Options.Spec); dead && rule.Dead != nil {
			return m.Text, m.Pos
		}
	}
	return "no covered run exercises one of its rules", at
}

// adviseOnEmptyWait gives the invariant for a transient relation that no run has a tuple of.
func (s *Summary) adviseOnEmptyWait(id datalog.RelID) {
	r := s.subject.Program.Relations[id]
	columns := strings.Join(slices.Repeat([]string{"_"}, r.Arity()), ", ")
	s.advise(fmt.Sprintf("if %s should stay empty, state that instead of transient: never(%[1]q) :- %[1]s(%s);", r.Name, columns), "")
}

// recovery states the recovery time of a proof.
func (s *Summary) recovery(t *decide.Theorem) {
	r, c := t.Proof, t.Claim
	text := fmt.Sprintf("progress holds from %s after %s stop", numeral.Count(r.Recovery, "round"), c.Stopping())
	switch {
	case r.Recovery == 0:
		return
	case r.Recovery == prove.UnknownRecovery:
		text = "every run recovers eventually, but the recovery time is unknown"
	case r.Witness == nil:
		text += "; that is an upper bound, and less may be enough"
	default:
		text += "; that is the least possible"
		s.AddCommand(DetailsRow, "This run ends one round before it recovers:", s.witness(r.Witness))
	}
	s.Add(RecoveryRow, "%s", text)
}

// Size describes the system that a search has decided.
func Size(r *prove.Result) string {
	bits, inv := numeral.Count(r.Latches, "state bit"), r.Invariant
	switch {
	case inv == nil:
		return bits
	case inv.Interleaved:
		return numeral.Count(inv.States, "state") + " of interleaved steps"
	case r.ByLemmas():
		return numeral.Count(len(inv.Abstraction.Tuples), "tuple") + ", " + numeral.Count(len(inv.Clauses), "lemma")
	case inv.States == 0:
		return bits + ", " + numeral.Count(len(inv.Clauses), "invariant clause")
	case inv.Symmetric:
		return bits + ", " + numeral.Count(inv.States, "reachable state") + " after symmetry reduction"
	}
	return bits + ", " + numeral.Count(inv.States, "reachable state")
}

// failedProof records what prove has learned without a verdict.
func (s *Summary) failedProof(r *prove.Result, smaller *decide.Answer) {
	s.partlyProved(decide.PartsProved(s.subject.Program, r))
	s.safeFor(r.Searched)
	if r.OnlyProgress == nil && r.Recovery > 0 {
		s.Add(RecoveryRow, "the recovery time, if there is one, is at least %s", numeral.Count(r.Recovery, "round"))
	}
	s.unknownHeadline(r.Witness != nil)
	if s.safety != nil && s.safety.CutShort() != "" {
		s.Add(NoteRow, "%s", s.safety.CutShort())
	}
	if w := r.Witness; w != nil {
		s.AddCommand(NoteRow, "this run violates the invariant, but a longer one may recover:", s.witness(w))
	}
	if r.Latches > 0 {
		s.Add(DetailsRow, "%s", Size(r))
	}
	obstacles := decide.ObstaclesOf(r)
	obstacles.Proof = obstacle.OrStated(obstacles.Proof, r.Reason)
	s.proofObstacle(obstacles, r.Growing, ObstacleRow)
	s.adviseAfterProof(r, obstacles, smaller)
}
