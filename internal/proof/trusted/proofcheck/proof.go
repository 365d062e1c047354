package proofcheck

import (
	"molly/failure"
	"molly/internal/proof/trusted/translate"
)

// UnknownRecovery is the recovery time of a proof that only shows that there is one.
const UnknownRecovery = failure.Unlimited

// Proof is a claim about every EOT and EFF, with its evidence.
type Proof struct {
	// OldVersion is the format version of a file that an earlier release wrote, or 0.
	OldVersion int `json:"-"`

	Program     string           `json:"program"`             // as certify.Identity returns it
	Constants   []string         `json:"constants,omitempty"` // all of the program's constants
	Properties  []string         `json:"properties"`          // the invariants covered
	Nodes       []string         `json:"nodes"`
	Spec        failure.Spec     `json:"spec"` // EOT and EFF are 0
	FailureFree bool             `json:"failure_free_outcomes,omitempty"`
	Settle      bool             `json:"settle,omitempty"`
	Caps        map[string]int64 `json:"caps,omitempty"`
	Recovery    int              `json:"recovery"`          // or [UnknownRecovery]
	Inboxes     bool             `json:"inboxes,omitempty"` // the program has queues
	// AcceptedDoubts has the codes of the warnings that were accepted without a comment. No check depends on it.
	AcceptedDoubts []string `json:"accepted_doubts,omitempty"`
	Invariant
}

// Invariant is an inductive invariant over the state at the start of a round. It names state
// variables rather than gates, so it does not depend on how the circuit is built. A wrong value can
// only get the proof rejected, except that CapsUntilEFF is part of the claim.
type Invariant struct {
	// Timers and Counters hold the saturation bounds and the values of columns, such as "age/2".
	Timers   map[string]int64   `json:"timers,omitempty"`
	Counters map[string][]int64 `json:"counters,omitempty"`
	// Ranks lists the counters whose values are renumbered after each round. Counters then has their ranks.
	Ranks []translate.Ranking `json:"ranks,omitempty"`
	// CapsUntilEFF means that the caps exclude only the runs that exceed them before their faults stop.
	CapsUntilEFF bool `json:"caps_until_eff,omitempty"`
	// Relative means that the stored times are relative to now.
	Relative bool `json:"relative_times,omitempty"`
	// PastCrashes means that comparisons of a crash's time with now are replaced by whether it has happened.
	PastCrashes bool `json:"past_crashes,omitempty"`
	// Capacity is the most sendings that a FIFO link, or a queue for one message, holds on a reliable
	// asynchronous network. It is 0 for other programs and networks.
	Capacity int `json:"capacity,omitempty"`
	// Open, if positive, means that the proof also excludes a client with more open operations, and so needs only
	// that part of a monitor for linearizability. It applies to every kind of proof.
	Open int `json:"open,omitempty"`
	// Rounds is the number of rounds after EFF that the state counts.
	Rounds int `json:"rounds"`
	// State lists groups of variables that are always equal. All others are always false.
	State [][]string `json:"state"`
	// Clauses are disjunctions. The number n stands for the nth group of State, −n for its negation.
	Clauses [][]int `json:"clauses"`
	// States, if positive, replaces Clauses: the invariant is the set of reachable states, of which there
	// are that many, apart from the variables that cannot influence the property.
	States int `json:"reachable_states,omitempty"`
	// Symmetric means that States omits states that differ from others only by a renaming of nodes.
	Symmetric bool `json:"symmetry_reduced,omitempty"`

	// Interleaved means that States counts the states between the steps of single nodes, without the messages
	// that cannot have an effect. Capacity is then only an upper bound, or 0 if there is none, and the other
	// fields are empty.
	Interleaved bool `json:"interleaved,omitempty"`

	// Abstraction is set for a proof by lemmas. The numbers in Clauses then refer to its sets of tuples, and
	// the other fields are empty.
	Abstraction *Abstraction `json:"abstraction,omitempty"`

	// Labels is State in the terms of the source, for display. It is nil if the invariant was read from a file.
	Labels [][]string `json:"-"`
}

// Abstraction describes the system of a proof by lemmas. Unless its fields restrict that, any message that was
// ever sent can arrive again, and a node that can restart or pause can do so any number of times. A timer can
// expire at any time, unless Timing says otherwise.
type Abstraction struct {
	// CountsRestarts means that the limit on restarts applies.
	CountsRestarts bool `json:"counts_restarts,omitempty"`
	// ConsumesMessages means that the failure model's network applies too.
	ConsumesMessages bool `json:"consumes_messages,omitempty"`
	// ConsumesQueued means that queued messages are no exception to that.
	ConsumesQueued bool `json:"consumes_queued,omitempty"`
	// CountsCopies means that the network is reliable, and the state counts the copies of each message. A
	// message can arrive any number of times once more than 8 of its copies were in flight together.
	CountsCopies bool `json:"counts_copies,omitempty"`
	// TiesParts means that the tuple of a sent part ends with the columns of its header that it does not share.
	TiesParts bool `json:"ties_parts,omitempty"`
	// IgnoresParts means that the system lacks the part declarations that change no run under the failure model.
	// The proof then covers no other network.
	IgnoresParts bool `json:"ignores_parts,omitempty"`
	// Timing is empty, or one of these, each of which includes the previous ones:
	//
	//   - "clocks": the state has times relative to the current round, and localtime obeys the skew.
	//   - "timeouts": all nodes move in each round, and the timers with `after` expire on time.
	//   - "timers": so do the others. FIFO links keep their order, and a queue of consumed messages must deliver one.
	Timing string `json:"timing,omitempty"`
	// Floors has, for each column of times, such as "promised/2", the value that stands for all earlier times too.
	Floors map[string]int64 `json:"floors,omitempty"`
	// Tuples lists all that a state can have. Each has a kind, the name of a relation or "", and values as in a
	// program.
	Tuples [][]string `json:"tuples"`
	// Sets has indexes of Tuples, from 0. A set holds in a state that has one of its tuples.
	Sets [][]uint16 `json:"sets"`
	// Progress is set if the proof also covers progress.
	Progress *ProgressProof `json:"progress,omitempty"`
}

// ProgressProof is the part of a proof by lemmas that covers pre, post and the transient relations.
type ProgressProof struct {
	// Settled lists changes that cannot recur after faults stop, unless an earlier one does. The number n
	// means that the nth of the abstraction's tuples appears, counting from 1, and −n that it disappears.
	Settled []int `json:"settled"`
	// Window is the number of consecutive rounds that show that no state is stuck.
	Window int `json:"window"`
	// Witnesses is a hint that makes the check faster.
	Witnesses []int `json:"witnesses,omitempty"`
	// PostHolds means that pre implies post as soon as faults stop.
	PostHolds bool `json:"post_holds,omitempty"`
}

func (c *Proof) byCircuit() bool { return !c.Interleaved && c.Abstraction == nil }

// translation returns the options that determine the transition system.
func (c *Proof) translation() translate.Options {
	return translate.Options{
		Spec: c.Spec, Nodes: c.Nodes, FailureFree: c.FailureFree, Settle: c.Settle, Caps: c.Caps,
		PastCrashes: c.PastCrashes, RelativeTimes: c.Relative, CapsUntilEFF: c.CapsUntilEFF, Rankings: c.Ranks,
	}
}
