package verify

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/spec/implies"
	"molly/provenance"
)

// Describe returns a human-readable description of the violation.
func (v Violation) Describe(p *datalog.Program) string {
	text := func(r datalog.RelID) string { return datalog.FormatTuple(p.Relations[r].Name, v.Args) }
	switch t := p.TransientOf(v.Fact); {
	case t != nil:
		return v.describeOverdue(p, t)
	case v.Relation == p.Never:
		return fmt.Sprintf("%s holds at time %d", datalog.FormatTuple(p.Relations[p.Never].Name, v.Written()[0].Args), v.Time)
	case !p.HasInvariant():
		return text(v.Relation) + " is missing, but holds in the failure-free run"
	case p.Never != datalog.NoRelation:
		return fmt.Sprintf("%s holds at time %d, %s does not", text(p.Pre), v.Time, text(p.Post))
	}
	return fmt.Sprintf("%s holds, %s does not", text(p.Pre), text(p.Post))
}

func (v Violation) describeOverdue(p *datalog.Program, t *datalog.Transient) string {
	first := v.Tuples[0]
	tuple := datalog.FormatTuple(p.Relations[first.Relation].Name, first.Args)
	if !t.Bounded && v.Since <= 1 { // EFF may be 0
		return tuple + " is transient, but holds throughout the run"
	} else if !t.Bounded {
		return fmt.Sprintf("%s is transient, but holds from time %d (EFF) to the end of the run", tuple, v.Since)
	}
	return fmt.Sprintf("%s is transient within %s, but holds from time %d to %d",
		tuple, numeral.Count(t.Within, "round"), v.Since, first.Time)
}

// Written returns the violating tuples as the program writes them. There is at least one.
func (v Violation) Written() []datalog.Fact {
	if v.Tuples != nil {
		return v.Tuples
	}
	return []datalog.Fact{v.Fact}
}

// Separate returns a violation for each tuple that the given ones list.
func Separate(p *datalog.Program, list []Violation) (separate []Violation) {
	for _, v := range list {
		if v.Tuples == nil {
			separate = append(separate, v)
		}
		for _, tuple := range v.Tuples {
			one := Violation{Fact: v.Fact, Tuples: []datalog.Fact{tuple}, Since: v.Since}
			if t := p.TransientOf(v.Fact); t != nil && t.Bounded {
				one.Since = tuple.Time - t.Within
			}
			separate = append(separate, one)
		}
	}
	return separate
}

// Defined returns the position of the violated relation, or of its transient declaration.
func (v Violation) Defined(p *datalog.Program) datalog.Position {
	if t := p.TransientOf(v.Fact); t != nil {
		return t.Pos
	}
	return p.Defined(v.Relation)
}

// Final reports whether the violation also exists in every longer run.
func (v Violation) Final(p *datalog.Program) bool {
	return v.Relation == p.Never || implies.KindOf(datalog.Property{Transient: p.TransientOf(v.Fact)}).LaterEOT
}

// describeEventual is Describe for a proof without a recovery time, whose verdict has no bounds.
func (v *Verdict) describeEventual(program string) string {
	if why := v.Inconclusive(); why != "" {
		return fmt.Sprintf("inconclusive: no violation was found in %s, but %s", program, why)
	}
	return fmt.Sprintf("proved: %s eventually recovers, but the recovery time is unknown", program)
}

// Describe summarizes the verdict in one sentence.
func (v *Verdict) Describe(program string) string {
	switch v.Kind {
	case Counterexample:
		return fmt.Sprintf("counterexample: %s can violate its invariant under %v", program, v.Spec)
	case Certified:
		if !v.HasBounds() {
			return v.describeEventual(program)
		}
		if why := v.Inconclusive(); why != "" {
			return fmt.Sprintf("inconclusive: no violation was found in %s under %v, but %s", program, v.Spec, why)
		}
		if v.OnlyClaims {
			return fmt.Sprintf("reached: every checked claim of %s has a witness under %v; %s", program, v.Spec, NoInvariant)
		}
		vacuously := ""
		if v.Vacuous {
			vacuously = ", but vacuously"
		} else if len(v.PropertiesWith(StatusVacuous)) > 0 {
			vacuously = ", but in part vacuously"
		}
		return fmt.Sprintf("certified%s: no admissible faults violate the invariant of %s under %v", vacuously, program, v.Spec)
	}
	return fmt.Sprintf("inconclusive: the search of %s under %v ended without a verdict", program, v.Spec)
}

// maxFormulaLength limits formulas in human-readable output, in characters.
const maxFormulaLength = 4000

// ShortenFormula truncates a formula for human-readable output.
func ShortenFormula(formula string) string {
	chars := []rune(formula)
	if len(chars) <= maxFormulaLength {
		return formula
	}
	return strings.TrimRight(string(chars[:maxFormulaLength]), "\n") + fmt.Sprintf("\n… (%d more characters; see --json)", len(chars)-maxFormulaLength)
}

// DescribeSize describes the number of scenarios that the verdict covers.
func (v *Verdict) DescribeSize() string {
	if v.Scenarios == nil {
		return "an unknown number of admissible scenarios"
	}
	size := numeral.CountBig(v.Scenarios, "admissible scenario")
	var notes []string
	switch {
	case v.Scenarios.BitLen() <= 1: // one scenario is one run
	case len(v.Spec.Inputs.List()) > 0:
		notes = append(notes, "sets of faults and inputs, not distinct runs")
	default:
		notes = append(notes, "sets of faults, not distinct runs")
	}
	if v.Spec.Classic() && v.Combinations != nil { // the paper counts only message loss and crashes
		notes = append(notes, "the LDFI paper counts "+numeral.CountBig(v.Combinations, "combination"))
	}
	if notes == nil {
		return size
	}
	return fmt.Sprintf("%s (%s)", size, strings.Join(notes, "; "))
}

// Goal returns the tuple whose presence or absence explains the violation.
func (v Violation) Goal() provenance.Goal {
	if v.Since > 0 {
		return provenance.Goal{Fact: v.Tuples[0]}
	}
	return provenance.Goal{Fact: v.Fact}
}

// Goals converts violations to goals for package provenance.
func Goals(list []Violation) []provenance.Goal {
	var goals []provenance.Goal
	for _, v := range list {
		goals = append(goals, v.Goal())
	}
	return goals
}

// DescribeJudged describes which relations are checked at which times.
func DescribeJudged(p *datalog.Program, eot int) string {
	switch {
	case p.OnlyClaims():
		return NoInvariant
	case p.JudgesPersistence():
		return fmt.Sprintf("persistent relations are checked at time %d only", eot)
	}
	var checks []string
	add := func(subject, verb, when string) {
		if checks == nil {
			subject += " " + verb + " checked"
		}
		checks = append(checks, subject+" "+when)
	}
	if p.Never != datalog.NoRelation {
		add("never", "is", "at every time")
	}
	if p.StatesPrePost() {
		add("pre and post", "are", fmt.Sprintf("at time %d only", eot))
	}
	if p.Transients != nil {
		add("transient relations", "are", fmt.Sprintf("from EFF to time %d", eot))
	}
	return strings.Join(checks, ", ")
}

// DescribeVacuous explains why the invariant is vacuous in every admissible execution.
func (o Outcomes) DescribeVacuous(p *datalog.Program) string {
	switch trivial, all := p.TrivialInvariants(); {
	case all:
		return trivial[0].Reason.Describe(fmt.Sprintf("invariant %q", trivial[0].Name))
	case p.JudgesPersistence():
		return "no persistent relation has a tuple in the failure-free run"
	case !p.HasInvariant() && slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
		return r.Head.Relation == p.Never && (r.Dead != nil || len(p.Awaited(&r)) > 0)
	}):
		return "in every admissible execution, each never rule has a premise that cannot match or a timer that cannot expire"
	case !p.HasInvariant():
		return "in every admissible execution, each never rule has a premise that matches no tuple"
	case p.Transients != nil && p.StatesPrePost():
		return "pre is empty in every admissible execution, and no transient relation holds early enough for a violation"
	case p.Transients != nil:
		return "in no admissible execution does a transient relation hold early enough for a violation"
	case o == FailureFree:
		return "no admissible execution has a tuple of pre that is in post in the failure-free run"
	}
	return "pre is empty in every admissible execution"
}

// OnlyUnder returns "only with inputs" or "only under faults", given the first scenario in which the
// invariant is not vacuous.
func OnlyUnder(first failure.Scenario) string {
	if len(first) > 0 && first.Size() == 0 {
		return "only with inputs"
	}
	return "only under faults"
}

// DescribeOnlyUnderFaults describes an invariant that is non-vacuous only with faults or inputs.
func (o Outcomes) DescribeOnlyUnderFaults(p *datalog.Program, owed Owed) string {
	when := "Non-vacuous " + OnlyUnder(owed.First) + ": "
	switch {
	case !p.HasInvariant():
		return when + "no never rule is exercised in the failure-free run, " +
			"but one is in another admissible execution."
	case p.Transients != nil:
		return when + "no progress property is exercised in the failure-free run, but one is in another admissible execution."
	case o == FailureFree:
		return when + "pre shares a tuple with the failure-free run's post only in other admissible executions."
	}
	return when + "pre is empty in the failure-free run but holds in another admissible execution."
}

// Describe returns one sentence for each kind of violation that a check at this EOT may miss.
func (u Unseen) Describe(p *datalog.Program, eot int) (sentences []string) {
	if len(u.Forgotten) > 0 {
		sentences = append(sentences, fmt.Sprintf("pre and post are checked at time %d only: earlier tuples of %s are ignored.", eot, joinRelationNames(p, u.Forgotten)))
	}
	if len(u.TakenBack) > 0 {
		sentences = append(sentences, fmt.Sprintf("pre and post are checked at time %d only: tuples retracted "+
			"earlier by %s (through notin) are ignored.", eot, joinRelationNames(p, u.TakenBack)))
	}
	return sentences
}

// joinRelationNames formats relation names as "a, b and c".
func joinRelationNames(p *datalog.Program, list []datalog.RelID) string {
	names := make([]string, len(list))
	for i, r := range list {
		names[i] = p.Relations[r].Name
	}
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}
