package tolerance

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/explain/focus"
	"molly/internal/spec/counter"
	"molly/internal/spec/roles"
)

// Introduction returns sentences that describe the own model and the classes of the invariants.
func (r *Result) Introduction() []string {
	list := []string{fmt.Sprintf("The spec's own failure model is %v, with nodes %s.",
		roles.WithRanges(r.Spec), roles.List(r.Nodes))}
	if r.Spec.EFF <= 1 && r.Own().Spec.More() != r.Spec.More() {
		list = append(list, "That EFF leaves no time for message faults, restarts or pauses, unless a row names them.")
	}
	switch {
	case r.Own().Verdict != Breaks:
		list = append(list, "Each row adds one assumption to it.")
	case decide.DeclaresFaults(r.Program):
		list = append(list, "The spec fails under it, so each other row allows only its own faults and those of fault rules.")
	default:
		list = append(list, "The spec fails under it, so each other row allows only the faults that it names.")
	}
	if len(r.Safety) > 0 {
		list = append(list, "Safety: "+quoted(r.Safety)+".")
	}
	if len(r.Progress) > 0 {
		list = append(list, "Progress: "+quoted(r.Progress)+".")
	}
	if r.Program.JudgesPersistence() {
		list = append(list, "Progress: the default invariant, that persistent tuples of the failure-free run hold.")
	}
	if limits := counter.Limits(r.Program); limits != nil {
		list = append(list, "No row covers larger limits than "+strings.Join(limits, ", ")+".")
	}
	return list
}

func quoted(names []string) string {
	list := make([]string, len(names))
	for i, name := range names {
		list[i] = strconv.Quote(name)
	}
	return strings.Join(list, ", ")
}

// Describe returns the result of a row as a phrase that begins with its verdict.
func (r *Result) Describe(row *Row) string {
	o := row.Decisive()
	if o == nil {
		return string(row.Verdict) + ": " + row.Reason
	}
	var text string
	switch r.Stated(row, row.Verdict) {
	case Proved, Certified:
		text = r.describePass(row)
	case Inconclusive:
		text = "inconclusive: no violation was found"
	case Breaks:
		text = "breaks " + row.class(o) + r.describeCause(row)
	default:
		text = o.label() + ": " + o.Reason
	}
	if !r.InDoubt(row) {
		text += row.describeOtherClass()
	}
	if row.ifRestarted() && !strings.Contains(text, claim.IfRestarted) {
		text += ", " + claim.IfRestarted
	}
	if r.NeedsPunctuality(row) && !strings.Contains(text, claim.IfPunctual) {
		text += ", " + claim.IfPunctual
	}
	if names := row.Vacuous(); names != nil {
		text += "; VACUOUS: " + quoted(names)
	}
	if row.Idle != "" {
		text += "; but " + row.Idle
	}
	if d := row.mistake(); d != nil && r.Inconclusive == "" && row.Verdict.Holds() {
		text += ", but there is the doubt " + d.Code
	}
	return text
}

// describeOtherClass returns the results that the verdict of a row omits.
func (r *Row) describeOtherClass() (text string) {
	for _, o := range r.Outcomes() {
		if o.ProvedWith != "" {
			text += fmt.Sprintf("; %s is proved with %s", r.class(o), o.ProvedWith)
		} else if o.label() != r.Decisive().label() {
			text += fmt.Sprintf("; %s is %s", r.class(o), o.label())
		}
	}
	return text
}

const sampledLabel = "sampled"

// label returns the verdict as the table prints it.
func (o *Outcome) label() string {
	if o.Runs > 0 {
		return sampledLabel
	}
	return string(o.Verdict)
}

// DescribeBreak returns a line on a row that breaks. It does not depend on the other rows.
func DescribeBreak(row *Row) string {
	o := row.Decisive()
	return row.Name + " breaks " + row.class(o) + ": " + focus.First(row.program, o.Violated).Describe(row.program)
}

func (r *Row) ifRestarted() bool {
	return slices.ContainsFunc(r.Outcomes(), func(o *Outcome) bool { return o.IfRestarted })
}

func (r *Row) class(o *Outcome) string {
	if o == r.Safety {
		return "safety"
	}
	return "progress"
}

// describeCause summarizes the scenario of a row that breaks.
func (r *Result) describeCause(row *Row) string {
	if first := r.FirstWithBreak(row); first != row {
		return ", as in " + first.Name
	}
	if n := row.Decisive().Scenario.Size(); n > 0 {
		return " with " + numeral.Count(n, "fault")
	}
	return " without faults"
}

// FirstWithBreak returns the first row in which the same scenario breaks the same class of
// invariants on the same nodes. row must break.
func (r *Result) FirstWithBreak(row *Row) *Row {
	for i := range r.Rows {
		if other := &r.Rows[i]; row.sharesBreak(other) {
			return other
		}
	}
	return row
}

// sharesBreak reports whether another row breaks the same class of invariants with the same scenario.
func (r *Row) sharesBreak(other *Row) bool {
	if other.Verdict != Breaks || !slices.Equal(other.Nodes, r.Nodes) {
		return false
	}
	own, earlier := r.Decisive(), other.Decisive()
	return other.class(earlier) == r.class(own) && slices.Equal(earlier.Scenario, own.Scenario)
}

// DescribeViolation returns sentences about the violation in a row that breaks.
func (r *Result) DescribeViolation(row *Row) []string {
	o := row.Decisive()
	violation := focus.First(r.ProgramOf(row), o.Violated).Describe(r.ProgramOf(row))
	if more := len(o.Violated) - 1; more > 0 {
		violation += " (and " + numeral.Count(more, "more violation") + ")"
	}
	list := []string{"Violated: " + violation + "."}
	switch {
	case o.Permanent:
		list = append(list, "A longer run does not help: no recovery time is enough.")
	case o.Lasts > 0:
		list = append(list, fmt.Sprintf("The violation is still there at time %d; it is not proved to be permanent.", o.Lasts))
	}
	if !o.Minimal {
		list = append(list, "The scenario is not proved to be the smallest.")
	}
	if row.Hint != "" {
		list = append(list, row.Hint)
	}
	return list
}

// Notes returns sentences that qualify the table.
func (r *Result) Notes() []string { return r.notes("; see molly help cookbook") }

// PrintedNotes is [Result.Notes] for a paper, whose reader has no help pages.
func (r *Result) PrintedNotes() []string { return r.notes("") }

func (r *Result) notes(recipes string) (list []string) {
	if r.Inconclusive != "" {
		list = append(list, "Inconclusive: "+r.Inconclusive+".")
	} else if r.Unproved(r.Own()) {
		list = append(list, "Inconclusive: the spec's failure model has no proof. To accept a bounded result, set --eot and --eff.")
	}
	list = append(list, r.doubtsOfRows()...)
	if slices.ContainsFunc(r.Rows, func(row Row) bool { return row.sampled() }) {
		list = append(list, "The spec is too large for a bounded search of each row. "+
			"A sampled row is not a pass; --effort adds runs.")
	}
	if r.EndsEarly {
		list = append(list, fmt.Sprintf("verify reports a violation under %v, but only because the run ends too early.", r.Spec))
	}
	if names := r.Row(CombinedRow).Combines; names != nil {
		list = append(list, "The last row combines "+strings.Join(names, ", ")+".")
	}
	if lost := factsLostInRestart(r.Program); lost != nil && r.Row(restartRow).Verdict.Holds() {
		list = append(list, "A restart loses the initial facts of "+strings.Join(lost, ", ")+
			", so a restarted node may take no further part.")
	}
	return slices.Concat(list, r.missingRows(recipes), r.missingProofs())
}

// doubtsOfRows describes each kind of doubt that only some rows have, in the first of them.
func (r *Result) doubtsOfRows() (list []string) {
	described := map[string]bool{}
	for _, row := range r.Rows {
		if d := row.mistake(); d != nil && r.Inconclusive == "" && row.Verdict.Holds() && !described[d.Code] {
			described[d.Code] = true
			list = append(list, "In the row "+row.Name+", "+d.Describe()+".")
		}
	}
	return list
}

// missingRows names the assumptions without a row that a row that holds rests on. The combination
// covers a crash between sends if it has both crashes and loss.
func (r *Result) missingRows(recipes string) []string {
	var kinds []string
	for _, row := range r.Rows {
		if !row.Verdict.Holds() || !slices.Equal(row.Nodes, r.Nodes) {
			continue
		}
		if row.Name == CombinedRow && row.Spec.Crashes > 0 {
			kinds = slices.DeleteFunc(kinds, func(kind string) bool { return kind == betweenSends })
		}
		kinds = append(kinds, withoutRow(r.Program, row.Spec, r.Nodes)...)
	}
	if len(kinds) == 0 {
		return nil
	}
	slices.Sort(kinds)
	return []string{"Not covered by the rows that hold: " + strings.Join(slices.Compact(kinds), ", ") + recipes + "."}
}

// missingProofs explains why rows are certified instead of proved.
func (r *Result) missingProofs() (list []string) {
	var reasons []string
	rows := map[string][]string{}
	for _, row := range r.Rows {
		for _, o := range row.Outcomes() {
			if o.Verdict != Certified || slices.Contains(rows[o.Reason], row.Name) {
				continue
			}
			if rows[o.Reason] == nil {
				reasons = append(reasons, o.Reason)
			}
			rows[o.Reason] = append(rows[o.Reason], row.Name)
		}
	}
	for _, reason := range reasons {
		which := strings.Join(rows[reason], ", ")
		if rows[reason][0] == OwnRow && r.Own().Verdict != Breaks {
			which = "the own model, so none was tried for the other rows"
		}
		list = append(list, "No proof for "+which+": "+reason+".")
	}
	return list
}

// Word returns the result of a row as one word for a comparison. A final * means that every
// crashed node must restart.
func (r *Result) Word(row *Row) string {
	switch {
	case row.Verdict == NotApplicable:
		return "n/a"
	case row.Verdict == Breaks && row.Decisive() == row.Safety:
		return "unsafe"
	case row.Verdict == Breaks:
		return "stalls"
	case row.sampled() && row.ifRestarted():
		return sampledLabel + "*"
	case row.sampled():
		return sampledLabel
	case r.Stated(row, row.Verdict) == Inconclusive:
		return string(Inconclusive)
	case row.Verdict.Holds() && r.allVacuous(row):
		return "vacuous"
	case row.Verdict.Holds() && row.ifRestarted():
		return string(row.Verdict) + "*"
	}
	return string(row.Verdict)
}
