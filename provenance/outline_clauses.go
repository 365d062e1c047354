package provenance

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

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
	p := &phraser{outliner: o, out: &Outline{Shown: slices.Clone(o.shown)}}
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
	p.out.Folds = o.folds(p.out.Shown)
	p.out.lines += len(p.out.Folds)
	p.out.tuples += len(p.out.Folds)
	return p.out
}

// phrase describes one node in one round: the facts, inputs and faults that trigger it, then the
// state that it reads, then its actions.
func (p *phraser) phrase(steps []int) {
	p.moment = Moment{Node: p.homes[steps[0]], Time: p.Steps[steps[0]].Time}
	// A node that crashes still acts in that round, but its messages are lost. So does a node that
	// is paused before its messages leave.
	holds := slices.ContainsFunc(steps, func(i int) bool { return p.Steps[i].Kind == StepHeld })
	crashes := func(i int) bool {
		step := &p.Steps[i]
		return step.Kind == StepFault && (step.Faults[0].Kind == failure.Crash || holds && step.Faults[0].Kind == failure.Pause)
	}
	trigger := func(i int) bool {
		return slices.Contains([]StepKind{StepFact, StepInput, StepFault}, p.Steps[i].Kind) && !crashes(i) && !p.Steps[i].Handles
	}
	for _, i := range steps {
		if trigger(i) {
			p.describe([]int{i})
		}
	}
	p.receipts(steps)
	p.premiseClauses(steps)
	actions := slices.DeleteFunc(slices.Clone(steps), func(i int) bool { return trigger(i) || crashes(i) })
	slices.SortStableFunc(actions, func(i, j int) int {
		a, b := &p.Steps[i], &p.Steps[j]
		return cmp.Or(a.phase()-b.phase(), trueFirst(len(a.Faults) == 0, len(b.Faults) == 0))
	})
	for len(actions) > 0 {
		first, group := &p.Steps[actions[0]], []int(nil)
		actions = slices.DeleteFunc(actions, func(i int) bool {
			same := group == nil || broadcast(first, &p.Steps[i]) || p.alternatives(first, &p.Steps[i])
			if same {
				group = append(group, i)
			}
			return same
		})
		p.describe(group)
	}
	for i := range steps {
		if !crashes(steps[i]) {
			continue
		}
		lost := slices.IndexFunc(p.moment.Clauses, func(c Clause) bool { return c.Faults != nil && c.Step.Kind == StepLost })
		p.describe(steps[i : i+1])
		if last := len(p.moment.Clauses) - 1; lost >= 0 {
			p.moment.Clauses = slices.Insert(p.moment.Clauses[:last:last], lost, p.moment.Clauses[last])
		}
	}
	previous := len(p.out.Moments) - 1
	p.moment.echo = p.Width > 0 && previous >= 0 && p.moment.repeats(p.out.Moments[previous])
	p.out.Moments = append(p.out.Moments, p.moment)
	if !p.moment.echo {
		p.out.lines += len(p.moment.wrap(p.Width))
	}
}

// phase orders the steps of a round: deductions, the next state, the deciding failures, and messages.
func (s *Step) phase() int {
	switch {
	case s.IsMessage() || s.Kind == StepHeld:
		return 3
	case s.Kind == StepBlocked && s.Rank == 0:
		return 2
	case s.Tuple.Time > s.Time:
		return 1
	case s.Handles:
		return -1
	}
	return 0
}

// broadcast reports whether two messages differ only in their receivers.
func broadcast(a, b *Step) bool {
	return a.IsMessage() && b.IsMessage() && a.AfterCrash() == b.AfterCrash() && a.Tuple.Relation == b.Tuple.Relation &&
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

func (p *phraser) name(f datalog.Fact) string {
	return p.Program.Relations[p.Program.Delivered(f.Relation)].Name
}

// receipts describes the messages that some steps of this round read or count. A message's tuple is
// printed only if the outline omits its sending.
func (p *phraser) receipts(steps []int) {
	held := map[int]datalog.Fact{} // a paused node reads a message after it arrives
	for _, i := range steps {
		p.walk(i, func(_ *Step, r *read, _ int) {
			if r.step >= 0 && p.Steps[r.step].IsMessage() && p.Steps[r.step].Receiver() == p.moment.Node {
				held[r.step] = r.Fact
			}
		})
		for _, vote := range p.Steps[i].Votes {
			if _, known := held[vote]; !known && p.Steps[vote].Receiver() == p.moment.Node {
				held[vote] = datalog.Fact{} // the node has only stored its content
			}
		}
		for _, ballot := range p.Steps[i].ballots {
			p.out.Shown[ballot] = true
		}
	}
	for messages := slices.Sorted(maps.Keys(held)); len(messages) > 0; {
		first, group := messages[0], []int(nil)
		messages = slices.DeleteFunc(messages, func(i int) bool {
			same := p.sameReceipt(first, i)
			if same {
				group = append(group, i)
			}
			if same && held[i].Args != nil {
				p.claims = append(p.claims, Claim{held[i], true})
			}
			return same
		})
		p.receipt(group)
	}
}

// sameReceipt reports whether one clause can describe the arrival of two messages.
func (p *phraser) sameReceipt(i, j int) bool {
	a, b := &p.Steps[i], &p.Steps[j]
	if a.Tuple.Relation != b.Tuple.Relation || a.Kind != b.Kind || (a.Tuple.Time == p.moment.Time) != (b.Tuple.Time == p.moment.Time) {
		return false
	}
	for column, v := range a.Tuple.Args {
		senders := v == datalog.String(a.Node) && b.Tuple.Args[column] == datalog.String(b.Node)
		if v != b.Tuple.Args[column] && !senders {
			return p.shown[i] && p.shown[j]
		}
	}
	return true
}

func (p *phraser) receipt(messages []int) {
	first, senders, hidden := &p.Steps[messages[0]], []string(nil), false
	shared := first.Tuple
	shared.Args = slices.Clone(shared.Args)
	for _, i := range messages {
		senders, hidden, p.out.Shown[i] = union(senders, p.Steps[i].Node), hidden || !p.shown[i], true
		for column, v := range p.Steps[i].Tuple.Args {
			if v != shared.Args[column] {
				shared.Args[column] = datalog.Value{}
			}
		}
	}
	verb, object := "receives ", p.name(first.Tuple)
	if first.Tuple.Time < p.moment.Time {
		verb = "has received "
	}
	if hidden {
		object = p.spell(shared)
	}
	if first.Kind == StepDelayed {
		object = "the delayed " + object
	} else if first.Kind == StepDuplicated {
		object = "the duplicate " + object
	}
	p.add(nil, "", verb+object+" from "+numeral.And(senders)).Redundant = !hidden && first.Kind == StepSent
}

// premiseClauses adds a clause for the selected premises of some steps.
func (p *phraser) premiseClauses(steps []int) {
	var had []datalog.Fact
	for _, i := range steps {
		p.walk(i, func(_ *Step, r *read, _ int) {
			replaced := p.Steps[i].Replaces != nil && covers(*p.Steps[i].Replaces, r.Fact)
			listed := slices.ContainsFunc(had, func(f datalog.Fact) bool { return covers(f, r.Fact) })
			if slices.Contains(p.premises, r) && !replaced && !listed && !p.stated(r) {
				had = append(had, r.Fact)
			}
		})
	}
	for _, f := range had {
		verb := "has "
		if locationOf(f) != p.moment.Node {
			verb = "reads " // an invariant or a ghost can read other nodes
		}
		p.add(nil, verb, p.state(f, true))
	}
}

// stated reports whether the outline already shows a premise, as the tuple of a selected step or
// of that step's cause.
func (p *phraser) stated(r *read) bool {
	shows := func(i int) bool {
		return p.shown[i] && covers(p.Steps[i].Tuple, r.Fact) && p.Steps[i].Kind != StepBlocked && p.Steps[i].Kind != StepExpired
	}
	return r.step >= 0 && (shows(r.step) || slices.ContainsFunc(p.Steps[r.step].Causes, shows))
}

// describe adds the clauses for a step, the messages of a broadcast, or the rules that fail to derive
// one tuple.
func (p *phraser) describe(group []int) {
	step := &p.Steps[group[0]]
	verb, object, rest := "derives ", "", ""
	switch {
	case step.IsMessage():
		p.sends(group)
		return
	case step.Kind == StepFault:
		verb, object = "", p.fault(step)
	case step.Handles:
		verb, object = "handles ", p.state(step.Tuple, true)
		rest = step.overtakes(p.spell)
	case step.Kind == StepInput:
		verb = "input "
		object = p.Tuple(step.Tuple, "")
		if step.Input.IsChoice() {
			verb = step.Input.ChoiceVerb() + " "
		}
		p.out.tuples++
	case step.Kind == StepFact:
		verb = "is given "
		object = p.state(step.Tuple, true)
		if step.Time == 1 {
			verb = "starts with "
		}
	case step.Kind == StepExpired:
		p.claims = append(p.claims, Claim{atTime(step.Tuple, step.Tuple.Time-1), true})
		verb, object, rest = "loses ", p.state(step.Tuple, false), p.reason(step)
	case step.Kind == StepBlocked:
		verb = [...]string{"cannot derive ", "cannot store ", "cannot send "}[p.Program.Rule(step.Rule).Timing]
		object, rest = p.state(step.Tuple, false), p.reason(step)+repeats(step, p.Violated.Time)
	case step.Kind == StepKept:
		verb, object, rest = "does not delete ", p.state(step.Tuple, true), p.reason(step)
	case step.Kind == StepHeld:
		verb, object = "prepares ", p.spell(step.Tuple)+to([]string{step.Receiver()})
	case step.Keeps:
		verb, object = "keeps ", p.state(step.Tuple, true)
	case step.State && p.Program.Relations[step.Tuple.Relation].Ghost:
		verb, object = "records ", p.state(step.Tuple, true)
	case step.Kind == StepDiscarded:
		verb, object = "stores ", p.spell(step.Tuple)
	case step.State && step.Rule != NoRuleID && p.Program.IsDefault(p.Program.Rule(step.Rule)):
		verb = "has the default "
		object = p.state(step.Tuple, true)
		if step.Replaces != nil {
			rest = " after deleting " + p.state(*step.Replaces, true)
		}
	case step.State:
		verb = "stores "
		object = p.state(step.Tuple, true)
		if step.Replaces != nil {
			rest = ", replacing " + p.state(*step.Replaces, true)
		}
	default:
		object = p.state(step.Tuple, true)
	}
	rest += p.grounds(group[0])
	rest += p.consequence(group[:1])
	if rest != "" {
		verb, object = "", verb+object+rest
	}
	p.add(step, verb, object).Faults = step.Faults
	for _, i := range group[1:] {
		p.add(&p.Steps[i], "", "nor by another rule,"+p.reason(&p.Steps[i]))
	}
}

// alternatives reports whether two steps are different rules that fail to derive the same tuple.
func (p *phraser) alternatives(a, b *Step) bool {
	return a.Kind == StepBlocked && b.Kind == StepBlocked && a.Tuple.Equal(b.Tuple) && p.Position(*a) != p.Position(*b)
}

// grounds formats the members of a count, and the comparisons that hold if they are selected.
func (p *phraser) grounds(i int) (text string) {
	step := &p.Steps[i]
	var senders []string // of the votes that arrive in this round, which the receipts name
	for _, vote := range step.Votes {
		if p.Steps[vote].Tuple.Time == step.Time {
			senders = union(senders, p.Steps[vote].Node)
		}
	}
	if step.Votes != nil && step.counted != nil && !slices.Equal(senders, step.counted) {
		text = ", counting " + numeral.And(step.counted)
	}
	if !p.tested[i] || step.Kind != StepDerived && step.Kind != StepHeld && !step.IsMessage() {
		return text
	}
	var parts []string
	for _, t := range step.tests {
		parts = append(parts, t.source+t.values)
	}
	return text + " because " + numeral.And(parts)
}

// reason formats the failing premises of a step in which a rule is blocked or a tuple stops
// holding, as in " because p is missing".
func (p *phraser) reason(step *Step) string {
	var parts []string
	for _, c := range step.obstacles {
		switch {
		case c.Holds && c.Relation == step.Tuple.Relation && c.Time == step.Tuple.Time && step.Kind == StepBlocked:
			parts = append(parts, p.state(c.Fact, true)+" takes its place")
		case c.Holds:
			parts = append(parts, p.state(c.Fact, true)+" holds")
		default:
			parts = append(parts, p.state(c.Fact, false)+" is missing")
		}
	}
	for _, t := range step.tests {
		parts = append(parts, t.source+" is false"+t.values)
	}
	switch {
	case parts != nil:
		return " because " + numeral.And(parts)
	case step.Kind == StepBlocked:
		return " because the rule needs " + numeral.And(step.Premises)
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
