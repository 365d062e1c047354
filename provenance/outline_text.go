package provenance

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

// The size limits of the explanation that [Summary.Cause] returns.
const (
	causeLines  = 15
	causeTuples = 24
	causeWidth  = 120
)

// Cause returns the default explanation of the violation: one line for each node and round that
// matters, and then the conflict. It has at most 15 lines unless the faults and inputs need more.
func (s *Summary) Cause() string {
	nodeWidth, timeWidth := 0, len(fmt.Sprint(s.Violated.Time))
	for _, step := range s.Steps {
		nodeWidth = max(nodeWidth, utf8.RuneCountInString(step.Node))
	}
	notes, margin := newTimeline(s).notes(), len("time ")+timeWidth+nodeWidth+4
	options := OutlineOptions{
		Lines: causeLines - 1 - len(notes), Tuples: causeTuples - 1 - min(len(s.Conflict), maxListed+1),
		Width: max(causeWidth-margin, causeWidth/2),
	}
	var b strings.Builder
	for _, m := range s.Outline(options).Moments {
		fmt.Fprintf(&b, "time %-*d  %-*s  %s\n", timeWidth, m.Time, nodeWidth, m.Node,
			strings.Join(m.wrap(options.Width), "\n"+strings.Repeat(" ", margin+2)))
	}
	verdict := s.tuple(s.Violated.Fact)
	if !s.Violated.Holds {
		verdict += " fails"
	}
	if len(s.Conflict) != 1 || !s.Conflict[0].Equal(s.Violated.Fact) {
		verdict += ": " + s.conflictText()
	}
	fmt.Fprintf(&b, "time %d  violation: %s\n", s.Violated.Time, verdict)
	for _, note := range notes {
		b.WriteString(note + "\n")
	}
	return b.String()
}

// wrap joins the clauses into lines of about width characters, or into one line if width is 0.
func (m Moment) wrap(width int) (lines []string) {
	for _, c := range m.Clauses {
		if last := len(lines) - 1; last < 0 {
			lines = append(lines, c.Text)
		} else if lines[last] += ";"; width > 0 && utf8.RuneCountInString(lines[last]+c.Text) >= width {
			lines = append(lines, c.Text)
		} else {
			lines[last] += " " + c.Text
		}
	}
	return lines
}

// phraser writes the text about one node in one round of an outline.
type phraser struct {
	*outliner
	out        *Outline
	moment     Moment
	claims     []Claim // the tuples that the clause under construction states to be present or absent
	caused     []Claim // further such tuples, which the clause attributes to a fault or an input
	lastEffect *Step   // the most recently described effect of a fault
}

// render builds the outline's text from the selected steps and premises.
func (o *outliner) render() *Outline {
	p := &phraser{outliner: o, out: &Outline{}}
	var order []int
	for i := range o.Steps {
		if o.shown[i] {
			order = append(order, i)
		}
	}
	byMoment := func(i, j int) int {
		return cmp.Or(o.Steps[i].Time-o.Steps[j].Time, trueFirst(o.homes[i] != "", o.homes[j] != ""),
			cmp.Compare(o.homes[i], o.homes[j]))
	}
	slices.SortStableFunc(order, byMoment)
	for len(order) > 0 {
		n := 1
		for n < len(order) && byMoment(order[0], order[n]) == 0 {
			n++
		}
		p.phrase(order[:n])
		order = order[n:]
	}
	return p.out
}

// phrase describes one node in one round: the facts, inputs and faults that trigger it, then the
// state that it reads, then its actions.
func (p *phraser) phrase(steps []int) {
	p.moment = Moment{Node: p.homes[steps[0]], Time: p.Steps[steps[0]].Time}
	// A node that crashes still acts in that round, but its messages are lost.
	crashes := func(i int) bool { return p.Steps[i].Kind == StepFault && p.Steps[i].Faults[0].Kind == failure.Crash }
	trigger := func(i int) bool {
		return slices.Contains([]StepKind{StepFact, StepInput, StepFault}, p.Steps[i].Kind) && !crashes(i)
	}
	for _, i := range steps {
		if trigger(i) {
			p.describe([]int{i})
		}
	}
	p.receipts()
	p.premiseClauses(steps)
	actions := slices.DeleteFunc(slices.Clone(steps), func(i int) bool { return trigger(i) || crashes(i) })
	slices.SortStableFunc(actions, func(i, j int) int {
		a, b := &p.Steps[i], &p.Steps[j]
		return cmp.Or(trueFirst(!a.IsMessage(), !b.IsMessage()), trueFirst(len(a.Faults) == 0, len(b.Faults) == 0))
	})
	for len(actions) > 0 {
		first, group := &p.Steps[actions[0]], []int(nil)
		actions = slices.DeleteFunc(actions, func(i int) bool {
			same := group == nil || broadcast(first, &p.Steps[i])
			if same {
				group = append(group, i)
			}
			return same
		})
		p.describe(group)
	}
	if i := slices.IndexFunc(steps, crashes); i >= 0 {
		lost := slices.IndexFunc(p.moment.Clauses, func(c Clause) bool { return c.Faults != nil && c.Step.Kind == StepLost })
		p.describe(steps[i : i+1])
		if last := len(p.moment.Clauses) - 1; lost >= 0 {
			p.moment.Clauses = slices.Insert(p.moment.Clauses[:last:last], lost, p.moment.Clauses[last])
		}
	}
	p.out.Moments = append(p.out.Moments, p.moment)
	p.out.lines += len(p.moment.wrap(p.Width))
}

// broadcast reports whether two messages differ only in their receivers.
func broadcast(a, b *Step) bool {
	return a.IsMessage() && b.IsMessage() && a.Tuple.Relation == b.Tuple.Relation &&
		slices.Equal(a.Tuple.Args[1:], b.Tuple.Args[1:])
}

// add appends a clause. Plain clauses with the same verb are joined, as in "stores a and b".
func (p *phraser) add(step *Step, verb, object string) *Clause {
	claims, caused, clauses := append(p.claims, p.caused...), p.caused, p.moment.Clauses
	p.claims, p.caused = nil, nil
	// In a diagram (Width is 0), a conflicting tuple needs its own line, to be highlighted.
	plain := func(c *Step) bool { return c == nil || !c.Conflicting || p.Width > 0 }
	if n := len(clauses); n > 0 && verb != "" && clauses[n-1].verb == verb && plain(step) == plain(clauses[n-1].Step) &&
		len(clauses[n-1].objects) < 3 {
		c := &clauses[n-1]
		c.objects, c.Claims = append(c.objects, object), append(c.Claims, claims...)
		c.Text = verb + numeral.And(c.objects)
		return c
	}
	p.moment.Clauses = append(clauses, Clause{
		Text: verb + object, Step: step, Claims: claims, Effects: caused, verb: verb, objects: []string{object},
	})
	return &p.moment.Clauses[len(clauses)]
}

// spell formats a tuple and counts it toward the limit OutlineOptions.Tuples.
func (p *phraser) spell(f datalog.Fact) string {
	p.out.tuples++
	if slices.ContainsFunc(p.Conflict, func(c Claim) bool { return c.Holds && covers(c.Fact, f) }) {
		return p.Tuple(f, "")
	}
	return p.Tuple(f, p.moment.Node)
}

// state formats a tuple that the clause claims to be present or absent.
func (p *phraser) state(f datalog.Fact, holds bool) string {
	p.claims = append(p.claims, Claim{f, holds})
	return p.spell(f)
}

func (p *phraser) name(f datalog.Fact) string { return p.Program.Relations[p.Program.Delivered(f.Relation)].Name }

// receipts describes the messages that the node receives and reads in this round. A message's
// tuple is printed only if the outline omits its sending.
func (p *phraser) receipts() {
	var messages []int
	held := map[int]datalog.Fact{} // a paused node reads a message after it arrives
	for i, step := range p.Steps {
		if step.Time != p.moment.Time || p.homes[i] != p.moment.Node || !p.standsAlone(i) {
			continue
		}
		p.walk(i, func(_ *Step, r *read, _ int) {
			if r.step >= 0 && p.Steps[r.step].IsMessage() && p.Steps[r.step].Receiver() == p.moment.Node {
				messages, held[r.step] = append(messages, r.step), r.Fact
			}
		})
	}
	messages = slices.Compact(slices.Sorted(slices.Values(messages)))
	for len(messages) > 0 {
		first, senders, hidden := &p.Steps[messages[0]], []string(nil), []*Step(nil)
		messages = slices.DeleteFunc(messages, func(i int) bool {
			m := &p.Steps[i]
			if m.Tuple.Relation != first.Tuple.Relation || m.Kind != first.Kind ||
				(m.Tuple.Time == p.moment.Time) != (first.Tuple.Time == p.moment.Time) {
				return false
			}
			if p.claims = append(p.claims, Claim{held[i], true}); !p.shown[i] {
				hidden = append(hidden, m)
			}
			senders = append(senders, m.Node)
			return true
		})
		verb, object := "receives ", p.name(first.Tuple)
		if first.Tuple.Time < p.moment.Time {
			verb = "has received "
		}
		if len(hidden) == len(senders) { // no sending is shown, so print the columns that the messages share
			shared := hidden[0].Tuple
			shared.Args = slices.Clone(shared.Args)
			for _, m := range hidden {
				for column, v := range m.Tuple.Args {
					if v != shared.Args[column] {
						shared.Args[column] = datalog.Value{}
					}
				}
			}
			object = p.spell(shared)
		}
		if first.Kind == StepDelayed {
			object = "the delayed " + object
		} else if first.Kind == StepDuplicated {
			object = "the duplicate " + object
		}
		senders = slices.Compact(slices.Sorted(slices.Values(senders)))
		p.add(nil, "", verb+object+" from "+numeral.And(senders)).Redundant = hidden == nil && first.Kind == StepSent
	}
}

// premiseClauses adds a "has …" or "derives …" clause for each premise of the steps that was
// selected for the outline.
func (p *phraser) premiseClauses(steps []int) {
	var had, derived []datalog.Fact
	for _, i := range steps {
		p.walk(i, func(_ *Step, r *read, _ int) {
			switch {
			case p.Steps[i].Replaces != nil && covers(*p.Steps[i].Replaces, r.Fact):
			case !p.selected(i, r) || p.stated(r) || slices.ContainsFunc(slices.Concat(had, derived), func(f datalog.Fact) bool { return covers(f, r.Fact) }):
			case r.step >= 0 && p.Steps[r.step].View && p.Steps[r.step].Time == p.moment.Time:
				derived = append(derived, r.Fact)
			default:
				had = append(had, r.Fact)
			}
		})
	}
	for _, f := range had {
		p.add(nil, "has ", p.state(f, true))
	}
	for _, f := range derived {
		p.add(nil, "derives ", p.state(f, true))
	}
}

func (p *phraser) selected(step int, premise *read) bool {
	return slices.ContainsFunc(p.premises, func(it item) bool { return it.step == step && it.premise == premise })
}

// stated reports whether the outline already shows a premise, as the tuple of a selected step or
// of that step's cause.
func (p *phraser) stated(r *read) bool {
	shows := func(i int) bool { return p.shown[i] && covers(p.Steps[i].Tuple, r.Fact) }
	return r.step >= 0 && (shows(r.step) || slices.ContainsFunc(p.Steps[r.step].Causes, shows))
}

// describe adds the clauses for a step, or for the messages of a broadcast.
func (p *phraser) describe(group []int) {
	step := &p.Steps[group[0]]
	verb, object, rest := "derives ", "", ""
	switch {
	case step.IsMessage():
		p.sends(group)
		return
	case step.Kind == StepFault:
		verb, object = "", p.fault(step)
	case step.Kind == StepInput:
		if verb, object = "input ", p.Tuple(step.Tuple, ""); step.Input.IsChoice() {
			verb = "chooses "
		}
		p.out.tuples++
	case step.Kind == StepFact:
		if verb, object = "is given ", p.state(step.Tuple, true); step.Time == 1 {
			verb = "starts with "
		}
	case step.Kind == StepExpired:
		p.claims = append(p.claims, Claim{atTime(step.Tuple, step.Tuple.Time-1), true})
		verb, object, rest = "loses ", p.state(step.Tuple, false), p.reason(step)
	case step.Kind == StepBlocked:
		verb = [...]string{"cannot derive ", "cannot store ", "cannot send "}[p.Program.Rule(step.Rule).Timing]
		object, rest = p.state(step.Tuple, false), p.reason(step)+repeats(step, p.Violated.Time)
	case step.Kind == StepDiscarded:
		verb, object = "stores ", p.spell(step.Tuple)
	case step.State && step.Rule != NoRuleID && p.Program.IsDefault(p.Program.Rule(step.Rule)):
		if verb, object = "has the default ", p.state(step.Tuple, true); step.Replaces != nil {
			rest = " after deleting " + p.state(*step.Replaces, true)
		}
	case step.State:
		if verb, object = "stores ", p.state(step.Tuple, true); step.Replaces != nil {
			rest = ", replacing " + p.state(*step.Replaces, true)
		}
	default:
		object = p.state(step.Tuple, true)
	}
	if step.Conflicting && step.Kind == StepDerived && len(step.tests) > 0 && p.testsInContext(group[0]) {
		rest += " because " + numeral.And(step.tests)
	}
	if rest += p.consequence(group); rest != "" {
		verb, object = "", verb+object+rest
	}
	p.add(step, verb, object).Faults = step.Faults
}

// testsInContext reports whether the outline shows all tuples that a step's comparisons test.
func (p *phraser) testsInContext(i int) bool {
	for k := range p.Steps[i].reads {
		if r := &p.Steps[i].reads[k]; p.Steps[i].tested(p.Program, r.Relation) && !p.selected(i, r) && !p.stated(r) {
			return false
		}
	}
	return true
}

// reason formats the failing premises of a step in which a rule is blocked or a tuple stops
// holding, as in " because p is missing".
func (p *phraser) reason(step *Step) string {
	var parts []string
	for _, c := range step.obstacles {
		if c.Holds {
			parts = append(parts, p.state(c.Fact, true)+" holds")
		} else {
			parts = append(parts, p.state(c.Fact, false)+" is missing")
		}
	}
	for _, test := range step.tests {
		parts = append(parts, test+" is false")
	}
	switch {
	case parts != nil:
		return " because " + numeral.And(parts)
	case step.Kind == StepBlocked:
		return ", which needs " + numeral.And(step.Premises)
	case step.Kind == StepExpired && step.Premises == nil && step.Rule == NoRuleID:
		return ", which no rule keeps"
	case step.Kind == StepExpired && step.Premises == nil:
		return ", which has run out"
	}
	return ""
}

// repeats describes when a blocked step recurs before the end of the run.
func repeats(step *Step, end int) string {
	times := step.Repeats
	if len(times) == 0 {
		return ""
	}
	last, period := times[len(times)-1], times[0]-step.Time
	regular := last-step.Time == period*len(times) && last+period >= end
	switch {
	case regular && period == 1:
		return ", in this and every later round"
	case regular && len(times) > 1:
		return fmt.Sprintf(", and this repeats every %d rounds", period)
	case len(times) > 3:
		return fmt.Sprintf(", and this repeats %d times until time %d", len(times), last)
	}
	return ", and again at " + timeList(times)
}
