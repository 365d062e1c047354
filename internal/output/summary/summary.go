// Package summary puts a pass or an undecided result into words. The commands verify and prove, the HTML
// report, the MCP server and the playground all show a [Summary], and differ only in how they lay it out.
//
// Each property begins as undecided. The results of the searches then raise its label, from the weakest
// evidence to the strongest, and the first line follows from those labels.
package summary

import (
	"errors"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/spec/roles"
	"molly/verify"
	"molly/verify/prove"
)

// Summary is a result without a counterexample. It is shown in this order: the first line, the rows of
// [Summary.Covered], the properties, and the rows of [Summary.Remarks].
type Summary struct {
	Grade verify.Grade
	// The first line. Scripts read the keyword, such as "certified" or "certified, but vacuously".
	Keyword, Sentence string
	Properties        []Property
	Scope

	subject  Subject
	isProved bool // every property has a proof
	// The claims of the proofs of only the never invariants and only the others, or nil.
	safety, progress *claim.Claim
}

// Subject is the program that was checked.
type Subject struct {
	Name     string
	Program  *datalog.Program
	Outcomes verify.Outcomes
	HasSizes bool // the user has chosen the nodes of some role
	// Variable is the source of Program if the command accepts ranges for its constants, and otherwise nil.
	Variable *dedalus.Program

	// Run returns the command for one run, and Prove the one that establishes a claim. Each may be nil, or return "".
	Run   func(failure.Spec, failure.Scenario) string
	Prove func(*claim.Claim) string
	// Accept, if set, returns the user's command with some accepted doubts.
	Accept func(codes []string) string
}

// FirstLine returns the verdict as one sentence.
func (s *Summary) FirstLine() string { return s.Keyword + ": " + s.Sentence }

// Covered returns the rows that state what the result covers.
func (s *Summary) Covered() []Row { return s.Rows(coveredTopics...) }

var coveredTopics = []Topic{
	ModelRow, FaultsRow, InputsRow, AssumedRow, ExcludedRow, RecoveryRow, ProvedRow, CertifiedRow, ShallowRow, SampledRow,
}

// Condition is one phrase of [Summary.Covered].
type Condition struct {
	Topic Topic
	Text  string
}

// Conditions returns the phrases of [Summary.Covered] for a paper. They have no advice, and omit the nodes, the
// bounds, the failure model and [Scope.NotCovered], which the caller must state.
func (s *Summary) Conditions() (list []Condition) {
	for _, topic := range coveredTopics {
		for _, statement := range s.statements[topic] {
			if !statement.isModel {
				list = append(list, Condition{topic, statement.Text})
			}
		}
	}
	return list
}

// Remarks returns the rows that follow the properties.
func (s *Summary) Remarks() []Row {
	return s.Rows(WitnessRow, VacuousRow, NoteRow, ObstacleRow, NextRow)
}

// Details returns the row that appears only on request.
func (s *Summary) Details() []Row { return s.Rows(DetailsRow) }

func newSummary(subject Subject) *Summary {
	if subject.Run == nil {
		subject.Run = func(failure.Spec, failure.Scenario) string { return "" }
	}
	if subject.Prove == nil {
		subject.Prove = func(*claim.Claim) string { return "" }
	}
	return &Summary{subject: subject, Properties: undecided(subject.Program)}
}

// OfVerdict summarizes a verdict of verify. a is nil under given bounds, and err is what ended the search early.
func OfVerdict(subject Subject, v *verify.Verdict, a *decide.Answer, err error) *Summary {
	if a != nil && a.WholeProof() == nil && v.UnderItsBounds().Grade() == verify.GradePass {
		largest := *a.Largest() // the caller may have asked for smaller bounds; see [decide.Options.Modest]
		largest.Unproved = v.Unproved
		v = &largest
	}
	s := newSummary(subject)
	s.Scope = ScopeOf(Pass{
		Verdict: v, Program: subject.Program, Choice: a, Outcomes: subject.Outcomes,
		Replay: func(faults failure.Scenario) string { return s.subject.Run(v.Spec, faults) },
	})
	s.Grade = v.Grade()
	switch whole := a.Whole(); {
	case whole != nil:
		s.wholeProof(whole, v.Inconclusive())
		s.AddDeadRules(a.OutOfReach)
		for _, reason := range a.Vacuity {
			isInRow := func(q Property) bool { return q.Label == Vacuous && reason.Pos.IsValid() && q.cause == reason.Pos }
			if !slices.ContainsFunc(s.Properties, isInRow) {
				s.Add(VacuousRow, "%s", reason.Text)
			}
		}
		if a.RecoveryUnfinished {
			s.advise("to search longer for the recovery time:", s.subject.Prove(whole.Claim))
		}
	case a != nil:
		s.chosenBounds(v, a)
		s.boundedHeadline(v, a)
	case errors.Is(err, verify.ErrNegationIgnored):
		s.negationIgnored()
	default:
		s.givenBounds(v, err)
		s.boundedHeadline(v, nil)
	}
	s.stateDoubts(v.Grounds(), a.LateRun())
	s.qualifyPass()
	s.suggestRanges(v.Spec, v.Doubts != nil)
	return s
}

// OfProof summarizes a result of prove. smaller has the smaller instances, or is nil.
func OfProof(subject Subject, r *prove.Result, smaller *decide.Answer) *Summary {
	s := newSummary(subject)
	whole := decide.Stated(subject.Program, r)
	s.Scope = ScopeOfProof(subject.Program, whole)
	s.Grade = r.Grade()
	if r.Verdict == prove.Proved {
		s.wholeProof(whole, r.Inconclusive())
	} else {
		s.failedProof(r, smaller)
	}
	s.stateDoubts(r.Grounds(), r.Network.Late)
	s.qualifyPass()
	s.suggestRanges(r.Options.Spec, r.Doubts != nil)
	return s
}

// qualifyPass adds the step that remains if no search needs to go further.
func (s *Summary) qualifyPass() {
	if !s.Grade.Passes() {
		return
	}
	if slices.ContainsFunc(s.NotCovered, HasToleranceRow) {
		s.advise("to try the faults that are not covered, use molly tolerance", "")
	}
	// Half of the votes is a quorum for an odd number of nodes, so the sizes include an even one.
	if role := roles.Voters(s.subject.Program); role != "" && s.isProved && !s.subject.HasSizes {
		s.Add(NextRow, "to check other numbers of nodes, add --sizes %s=3,4,5,7", role)
	}
}

// advise adds a next step. Only the first is prominent.
func (s *Summary) advise(step, command string) {
	if s.Rows(NextRow) == nil {
		s.AddCommand(NextRow, step, command)
	} else {
		s.AddCommand(DetailsRow, step, command)
	}
}

// witness returns the command that runs a witness.
func (s *Summary) witness(w *prove.Witness) string { return s.subject.Run(w.Spec, w.Scenario) }
