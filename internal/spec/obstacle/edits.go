package obstacle

const hidesLarger = ", which hides any violation that needs further values"

// edits has, for each kind that a change of the spec can remove, the usual change.
var edits = map[Kind]string{
	AsyncAggregate:    "compute the aggregate at {pos} in a view, and send its result",
	DelayedAggregate:  "compute the aggregate at {pos} in a view, and send its result",
	StoresRemotely:    "let the clause at {pos} send a message, and let its receiver store the tuple",
	ReadsRound:        "let the clause at {pos} wait with after or every, instead of reading the round",
	BoundedTransient:  "declare {relations} transient without within",
	DefaultInvariant:  "state the invariant with never or transient",
	FailureFreeRun:    "state the invariant with never or transient",
	ComputesWithTimes: "let the clause at {pos} only add a duration to a time",
	ComparesTimes:     "let the clause at {pos} compare the difference of two times with a duration",
	ManyTimeCases:     "move some comparisons of times from the clause at {pos} to a view",
	CountsTimes:       "let the clause at {pos} count tuples of a view that has no times",
	SumsWithTimes:     "let the clause at {pos} sum over a view that has no times",
	TimedPart:         "send the times of {relations} in a message without parts",
	ExactTimes:        "let the rule at {pos} compare the difference of two times with a duration",
	ManyValues:        "give the rules that increase {relations} a guard, such as K < Max" + hidesLarger,
	LargeValues:       "give the rules that increase {relations} a guard, such as K < Max" + hidesLarger,
	FallingValues:     "give the rule that lowers the values a lower limit, such as K > -3" + hidesLarger,
	ManyInFlight:      "let the sender of {relations} wait for a reply, so that fewer messages are in flight",
}

// Counters describes the counters of a spec.
type Counters struct {
	AreLimited bool // each has a limit
	// CarryLoad means that the spec has inputs and needs progress. A limit would end the load, and with it a livelock.
	CarryLoad bool
}

// Edit returns a change of the spec that removes an obstacle of the set, or "" if none is known. A refusal of the
// lemmas comes first, because they are the only prover for a large spec.
func (s Set) Edit(c Counters) string {
	for _, o := range []*Obstacle{s.Lemmas, s.Proof} {
		switch {
		case o == nil, edits[o.Kind] == "":
		case c.AreLimited && (o.Kind == ManyValues || o.Kind == LargeValues):
			return "lower the limits of the counters, for example with -D" + hidesLarger
		case c.CarryLoad && (o.Kind == ManyValues || o.Kind == LargeValues):
		default:
			first := *o
			first.Relations = o.Relations[:min(len(o.Relations), 1)] // the others usually copy its values
			return first.fill(edits[o.Kind])
		}
	}
	return ""
}
