package provenance

import (
	"context"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/story"
)

// Summary explains a violation by the steps of its run.
type Summary struct {
	Program *datalog.Program
	// Violated is the tuple that a never rule derives, or the required tuple that is absent.
	Violated Claim
	// Conflict lists the tuples, present or absent, that together violate the invariant.
	Conflict []Claim
	// Invariant is the ID of the rule that reads the conflicting tuples, or NoRuleID.
	Invariant int
	// Steps are all steps up to the violation, sorted by time, then node, then causal order.
	Steps []Step
	// Omitted is 0: Steps has the whole run, however long.
	Omitted int
	// Insufficient is false: Steps has every message, so the violation occurs if only those are delivered.
	Insufficient bool
	// Redundant is a set of faults without which the violation still occurs.
	Redundant []failure.Fault
	// Batches lists the rounds in which a FIFO link delivers messages sent at different times.
	Batches []Batch

	selection                     // the figures present it too
	index     map[*story.Step]int // into Steps
}

type selection = story.Carrier

func (s *Summary) told() *story.Story { return story.Of(s) }

// Claim states that a tuple holds in the run at a time, or that nothing matches a pattern.
type Claim struct {
	datalog.Fact
	Holds bool
}

// StepKind is the type of a [Step].
type StepKind string

// The kinds of steps.
const (
	StepFact       StepKind = "fact"       // the program states the tuple
	StepInput      StepKind = "input"      // the scenario supplies the tuple
	StepDerived    StepKind = "derived"    // the rule derives the tuple
	StepSent       StepKind = "sent"       // the rule sends the tuple, and it arrives
	StepExpired    StepKind = "expired"    // the tuple held in the previous round but not in this one
	StepDiscarded  StepKind = "discarded"  // the rule writes the tuple @next, but the node goes down
	StepBlocked    StepKind = "blocked"    // the rule fails to derive the tuple, which may be a pattern
	StepMissing    StepKind = "missing"    // a later step or the invariant depends on the tuple's absence
	StepLost       StepKind = "lost"       // the rule sends the tuple, and it is lost
	StepDelayed    StepKind = "delayed"    // the rule sends the tuple, and it is delayed
	StepDuplicated StepKind = "duplicated" // the rule sends the tuple, and it is duplicated
	StepKept       StepKind = "kept"       // the rule fails to delete the tuple
	StepHeld       StepKind = "held"       // the rule derives the message, but a pause begins before it leaves
	StepOld        StepKind = "old"        // the node uses the tuple, which it stored long ago
	StepIgnored    StepKind = "ignored"    // the tuple is a message that arrives and has no effect
	StepTimeout    StepKind = "timeout"    // a timer expires; like a fault, it has no tuple
	StepFault      StepKind = "fault"      // a fault that is not on a message, such as a crash or an outage
)

// Step is a state change, message or fault that contributes to a violation.
type Step struct {
	Kind StepKind
	Node string // empty if the step has no single location
	Time int
	// Tuple has the time at which it holds or arrives, which may be later than Time.
	Tuple datalog.Fact
	// Rule is the rule that fires or fails. KeptBy is the rule that persists the tuple until a
	// later step reads it. Either may be NoRuleID.
	Rule, KeptBy int
	// Premises are the rule's premises, with values for variables. A blocked or expired step lists
	// only those that fail. Obviously true comparisons are left out.
	Premises []string
	// ReplacedBy is the new tuple with the key of an expired tuple.
	ReplacedBy *datalog.Fact
	// Replaces is the tuple that this step overwrites.
	Replaces *datalog.Fact
	// State is set if the tuple's relation is carried from round to round.
	State bool
	// Conflicting is set if the tuple is part of Summary.Conflict.
	Conflicting bool
	// Rank orders steps by their distance from the conflict in its derivation; the others come last. The
	// conflict, the faults and the inputs have rank 0. Other ranks are unique.
	Rank int

	// Faults are the faults that the step is, or that affect its message.
	Faults []failure.Fault
	// Erased lists the relevant tuples that an outage erases because they are not stable.
	Erased []datalog.Fact
	// Effects is the causal chain from the fault to the violation. Each claim is true in this run
	// and false in the run without the fault.
	Effects []Claim

	// Causes are the steps that this step depends on, as indices into Summary.Steps.
	Causes []int
	// View is set if a deductive rule computes the tuple from the node's state and messages.
	View bool
	// Input is, for a StepInput, the scenario entry that makes the optional input occur.
	Input failure.Fault
	// Repeats lists the later times at which the rule of a blocked step fails in the same way.
	Repeats []int
	// Keeps is set if the tuple already held, and the rule derives it again from a message or input,
	// or despite a deletion.
	Keeps bool
	// Handles is set if the node takes the tuple from a queue. Before lists the messages that keep waiting.
	Handles bool
	Before  []datalog.Fact
	// Votes are the messages that the step counts, as indices into Summary.Steps.
	Votes []int

	told *story.Step // nil for a view, or an absence of the conflict
}

// Batch is two messages that were sent in order on a FIFO link and arrive in the same round,
// so the receiver cannot observe their order.
type Batch struct {
	From, To      string
	Arrives       int
	First, Second datalog.Fact // the two messages, each with its send time
}

// Change is a state change to mark on a node's lifeline. By default the node gains the tuple.
type Change struct {
	Node        string
	Time        int
	Tuple       datalog.Fact
	Lost        bool // the tuple is erased or expires
	Missing     bool // the tuple, which may be a pattern, is required but absent
	Conflicting bool // the tuple is part of Summary.Conflict
}

// Summarize explains the first of a run's violations, which are given as for [Violations]. It
// returns nil if there is none. It costs about one concrete run per fault, at most 100 in all, and
// needs no symbolic evaluation. For a stuck run, it also spends up to about two CPU seconds on reruns
// that test its waits. The error is the context's.
func Summarize(ctx context.Context, run *eval.Run, violated ...Goal) (*Summary, error) {
	if len(violated) == 0 {
		return nil, nil
	}
	told, err := story.Tell(ctx, run, violated[0].Fact)
	if err != nil {
		return nil, err
	}
	s := &Summary{
		Program: run.Program(), Violated: Claim{told.Violated.Fact, told.Violated.Holds},
		Conflict: claims(told.Conflict), Invariant: ruleID(told.Invariant),
		Redundant: told.Redundant, Batches: batches(run), selection: story.Carry(told),
	}
	for _, crash := range told.Crashes {
		s.Conflict = append(s.Conflict, Claim{crash, true})
	}
	if s.Conflict == nil { // only a count falls short
		s.Conflict = []Claim{s.Violated}
	}
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	s.listSteps(told.All())
	return s, nil
}

// Changes lists the state changes that lead to the violation, most important first. A nil summary
// has none.
func (s *Summary) Changes() []Change {
	if s == nil || s.told() == nil {
		return nil
	}
	var conflicting, others []Change
	steps := s.told().Shown(s.told().MaxLevel())
	slices.SortStableFunc(steps, func(a, b *story.Step) int { return a.Level - b.Level })
	for _, step := range steps {
		c := Change{
			Node: locationOf(step.Tuple), Time: step.Tuple.Time, Tuple: step.Tuple,
			Lost: step.Kind == story.Loss, Conflicting: step.Conflict,
		}
		if step.IsChange() && step.Conflict {
			conflicting = append(conflicting, c)
		} else if step.IsChange() && !s.told().Look(step).Aside {
			others = append(others, c)
		}
	}
	for _, claim := range s.Conflict {
		marked := func(c Change) bool { return c.Lost != claim.Holds && covers(claim.Fact, c.Tuple) }
		node := locationOf(claim.Fact)
		if node != "" && !s.Program.BuiltIn(claim.Relation) && !slices.ContainsFunc(conflicting, marked) {
			c := Change{Node: node, Time: claim.Time, Tuple: claim.Fact, Missing: !claim.Holds, Conflicting: true}
			conflicting = append(conflicting, c)
		}
	}
	return append(conflicting, others...)
}

// locationOf returns the first column of a tuple if it is a string.
func locationOf(f datalog.Fact) string {
	if len(f.Args) == 0 || f.Args[0].Type() != datalog.Text {
		return ""
	}
	return f.Args[0].Text()
}

// covers reports whether a pattern matches a tuple, ignoring time.
func covers(pattern, f datalog.Fact) bool {
	return pattern.Relation == f.Relation && matches(pattern.Args, f.Args)
}

// batches finds one pair of messages for each link and round in which FIFO order is invisible.
func batches(run *eval.Run) (list []Batch) {
	if !run.Spec.FIFO {
		return nil
	}
	type slot struct {
		from, to datalog.Value
		arrives  int
	}
	earlier, reported := map[slot][]datalog.Fact{}, map[slot]bool{}
	for _, m := range run.Messages() {
		if m.Envelope != nil {
			continue // a queue keeps the order
		}
		second := datalog.Fact{Relation: m.Relation, Args: m.Args, Time: m.Sent}
		for _, arrives := range m.Arrivals {
			at := slot{m.From, m.To, arrives}
			for _, first := range earlier[at] {
				if !reported[at] && first.Time < second.Time && !covers(first, second) {
					reported[at] = true
					list = append(list, Batch{show(m.From), show(m.To), arrives, first, second})
				}
			}
			earlier[at] = append(earlier[at], second)
		}
	}
	return list
}
