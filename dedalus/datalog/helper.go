package datalog

import (
	"cmp"
	"slices"
)

// Purpose is the role of a helper relation that desugaring generates, and the suffix of its name.
type Purpose string

// The purposes. See also [Purpose.HasTuples].
const (
	OptionHelper   Purpose = "option"   // the tuples that a choose rule can derive
	ChoiceHelper   Purpose = "choice"   // the input that prefers an option
	RejectedHelper Purpose = "rejected" // the options that are not chosen
	UpdateHelper   Purpose = "update"   // writes to a keyed relation for the next round
	WriteHelper    Purpose = "write"    // writes to a keyed relation in this round
	StoredHelper   Purpose = "stored"   // a keyed relation before this round's writes
	OrderedHelper  Purpose = "ordered"  // the values that satisfy a tuple comparison
	FactHelper     Purpose = "fact"     // the times of a fact of a ghost relation
	PossibleHelper Purpose = "possible" // the tuples that a may rule can derive
	OccursHelper   Purpose = "occurs"   // the input that lets a may rule derive a tuple
	DeleteHelper   Purpose = "delete"   // the tuples that are deleted in the next round
	BeatenHelper   Purpose = "beaten"   // the values that lose in a max or min column
	KeptHelper     Purpose = "kept"     // the nodes with a value from the previous round
	GroupHelper    Purpose = "group"    // the values for which a count in a premise is needed
	NonzeroHelper  Purpose = "nonzero"  // the results of a count in a premise, except 0
	CountHelper    Purpose = "count"    // the results of a count in a premise
	RoleHelper     Purpose = "role"     // the nodes of a role, at location 0, which is never down
	WaitingHelper  Purpose = "waiting"  // the messages in a queue, including those that arrive now
	DeferredHelper Purpose = "deferred" // the waiting messages that are not handled in this round
	ArrivedHelper  Purpose = "arrived"  // the arriving messages, before a receiver aggregates or queues them
	LeadingHelper  Purpose = "leading"  // the first columns of the largest or smallest tuples
	BranchHelper   Purpose = "branch"   // the values for which some branch of a rule with an aggregate holds
)

// The purposes of the helpers that [Program.WithFaults] adds.
const (
	InboxHelper      Purpose = "inbox"      // messages and facts that wait while their node is paused
	OfferedHelper    Purpose = "offered"    // inputs, which a paused node ignores
	CarriedHelper    Purpose = "carried"    // the tuples that @next rules brought into this round
	NextHelper       Purpose = "next"       // the tuples that @next rules store
	VersionHelper    Purpose = "version"    // the tuples that were stored at some time since the last sync
	FreshHelper      Purpose = "fresh"      // the keys that were absent at some time since the last sync
	UnsyncedHelper   Purpose = "unsynced"   // the tuples that an outage in the next round can lose
	LosesHelper      Purpose = "loses"      // the fault that loses such a tuple
	LostHelper       Purpose = "lost"       // the tuples that it loses
	RevertibleHelper Purpose = "revertible" // the tuples that an outage in the next round can bring back
	RevertsHelper    Purpose = "reverts"    // the fault that brings back such a tuple
	RevertedHelper   Purpose = "reverted"   // the tuples that it brings back
	AmbiguousHelper  Purpose = "ambiguous"  // the keys for which faults name several old values
	FailingHelper    Purpose = "failing"    // the nodes whose outage begins in the next round
	BuiltinHelper    Purpose = "builtin"    // a built-in relation that only generated rules read
	BeginsHelper     Purpose = "begins"     // the fault that begins a pause, with its length
	RemainingHelper  Purpose = "remaining"  // the rounds that remain of a pause
	StepHelper       Purpose = "step"       // the fault that changes a clock offset
	OffsetHelper     Purpose = "offset"     // a clock offset other than 0
	StartHelper      Purpose = "start"      // the fault that gives a clock its first offset
	StallsHelper     Purpose = "stalls"     // the fault that begins a pause before messages leave, with its length
	OutboxHelper     Purpose = "outbox"     // messages that wait at a paused sender
	TimedHelper      Purpose = "timed"      // the tuples that a premise with an absolute time reads
	AnchorHelper     Purpose = "anchor"     // always empty; its rule keeps a relation part of the protocol
	SyncsHelper      Purpose = "syncs"      // the nodes that sync their disks and are not paused
	CrowdedHelper    Purpose = "crowded"    // the keys with several stored values
	AloneHelper      Purpose = "alone"      // the tuples that were the only value of their key since the last sync
	DurableHelper    Purpose = "durable"    // the fault that marks the values of a key as the last durable ones
	MarkedHelper     Purpose = "marked"     // the values that it marks
	LoseHelper       Purpose = "lose"       // the fault that keeps a message, with its sender, from arriving in the next round
	ArriveHelper     Purpose = "arrive"     // the fault that delivers a message that was sent earlier
	SentHelper       Purpose = "sent"       // the messages that are sent in this round, with their senders
	PoolHelper       Purpose = "pool"       // the messages that were sent in earlier rounds
	BindingHelper    Purpose = "binding"    // the arriving contributions to an aggregate
	CrashedHelper    Purpose = "crashed"    // the nodes that have crashed permanently
)

// The purposes of the helpers for a reliable asynchronous network. Their first column is the sender.
const (
	HoldHelper      Purpose = "hold"      // the fault that delays a message, with the number of rounds
	OutlastedHelper Purpose = "outlasted" // the delays of a message that has a longer one too
	TransitHelper   Purpose = "transit"   // the delayed messages, with the rounds that remain
	CopiesHelper    Purpose = "copies"    // the messages of which at least that many copies are delayed
	FlushHelper     Purpose = "flush"     // the messages of which all delayed copies arrive now
)

// The purposes of the helpers for messages with parts. Their first column is the sender.
const (
	LeavingHelper   Purpose = "leaving"   // the headers or parts that are sent in this round
	EnclosedHelper  Purpose = "enclosed"  // the parts that are sent in this round, after their headers
	HistoryHelper   Purpose = "history"   // the headers or enclosed parts that were sent to other nodes earlier
	OrphanedHelper  Purpose = "orphaned"  // the error that a part has no header
	ContestedHelper Purpose = "contested" // the error that a part has two headers
	AddedHelper     Purpose = "added"     // the error that a header was sent without this part earlier
	RemovedHelper   Purpose = "removed"   // the error that a header is now sent without this part
)

// The purposes of the other helpers for queues.
const (
	BacklogHelper   Purpose = "backlog"   // the messages that were deferred in the previous round
	MixedHelper     Purpose = "mixed"     // the error that a header waits twice, with different parts
	PresentHelper   Purpose = "present"   // the messages of a FIFO link that arrive now or are in the backlog
	MergedHelper    Purpose = "merged"    // the retransmissions on a FIFO link that merge with an older copy
	LatestHelper    Purpose = "latest"    // the latest send time that has arrived on a FIFO link
	EligibleHelper  Purpose = "eligible"  // the waiting messages that the order of their links lets a node take
	CandidateHelper Purpose = "candidate" // the messages of which a node takes the smallest
	TakenHelper     Purpose = "taken"     // the message that a node handles
	DueHelper       Purpose = "due"       // the messages that the current pass must handle
	OvertookHelper  Purpose = "overtook"  // the senders of the newer messages that the current pass has handled
	UnfairHelper    Purpose = "unfair"    // the messages that it is unfair to take
	StarvesHelper   Purpose = "starves"   // see [Program.Starving]
	TurnHelper      Purpose = "turn"      // any other intermediate result
)

// The purposes of the helpers for transient relations.
const (
	CalmHelper      Purpose = "calm"      // the time is at least EFF
	BeganHelper     Purpose = "began"     // the time is after EFF
	SeenHelper      Purpose = "seen"      // the relation has had a tuple, in time for what the helper measures
	AgeHelper       Purpose = "age"       // the tuples that have held for at least that many rounds from EFF on
	AgedHelper      Purpose = "aged"      // the ages of the previous round
	LastedHelper    Purpose = "lasted"    // the tuples that have held from EFF to the previous round
	OverdueHelper   Purpose = "overdue"   // see [Transient.Overdue]
	LateHelper      Purpose = "late"      // a tuple is overdue at a node that does not crash
	ExercisedHelper Purpose = "exercised" // pre, if only transient relations need it
	ClearedHelper   Purpose = "cleared"   // likewise post
	WaitedHelper    Purpose = "waited"    // the tuples of the previous round
	EndedHelper     Purpose = "ended"     // see [Program.WithEndedWaits]
)

// traits classifies a purpose.
type traits struct {
	hasTuples   bool // see [Purpose.HasTuples]
	undelivered bool // see [Program.Delivered]
	ordersQueue bool
	ofTimer     bool
	ofMonitor   bool
	ofParts     bool
}

// traits lists every purpose, so that a new one fails the exhaustiveness check until it is classified.
func (p Purpose) traits() traits {
	switch p {
	case OptionHelper, ChoiceHelper, RejectedHelper, UpdateHelper, WriteHelper, StoredHelper,
		PossibleHelper, OccursHelper, DeleteHelper, BeatenHelper, DeferredHelper, CarriedHelper,
		NextHelper, VersionHelper, UnsyncedHelper, LosesHelper, LostHelper, RevertibleHelper,
		RevertsHelper, RevertedHelper, OutboxHelper, AnchorHelper, AloneHelper, DurableHelper,
		MarkedHelper, LoseHelper, ArriveHelper, SentHelper, PoolHelper, BindingHelper,
		FlushHelper, MixedHelper, LastedHelper, OverdueHelper, WaitedHelper, EndedHelper:
		return traits{hasTuples: true}
	case OrderedHelper, FactHelper, KeptHelper, GroupHelper, NonzeroHelper, CountHelper,
		RoleHelper, LeadingHelper, BranchHelper, FreshHelper, AmbiguousHelper, FailingHelper,
		BuiltinHelper, BeginsHelper, RemainingHelper, StepHelper, OffsetHelper, StartHelper,
		StallsHelper, SyncsHelper, CrowdedHelper, CrashedHelper, HoldHelper, OutlastedHelper,
		TransitHelper, CopiesHelper, CalmHelper, BeganHelper, SeenHelper, AgeHelper, AgedHelper,
		LateHelper, ExercisedHelper, ClearedHelper:
		return traits{}
	case WaitingHelper, ArrivedHelper, InboxHelper, OfferedHelper, TimedHelper, BacklogHelper:
		return traits{hasTuples: true, undelivered: true}
	case LeavingHelper, EnclosedHelper, HistoryHelper, OrphanedHelper, ContestedHelper,
		AddedHelper, RemovedHelper:
		return traits{hasTuples: true, ofParts: true}
	case PresentHelper, MergedHelper, EligibleHelper, CandidateHelper, TakenHelper, DueHelper,
		UnfairHelper:
		return traits{hasTuples: true, ordersQueue: true}
	case LatestHelper, OvertookHelper, StarvesHelper, TurnHelper:
		return traits{ordersQueue: true}
	case ArmedHelper, TickHelper, TimeoutHelper:
		return traits{ofTimer: true}
	case RecordedHelper:
		return traits{hasTuples: true, ofMonitor: true}
	case JudgedHelper, UnorderedHelper, CrossingHelper, MonitorHelper:
		return traits{ofMonitor: true}
	}
	return traits{hasTuples: true} // a source relation has no purpose
}

// OrdersQueue reports whether a helper only serves to decide which waiting message a node takes.
func (p Purpose) OrdersQueue() bool { return p.traits().ordersQueue }

// SourceName returns the name of a relation or, for a helper, of the relation that it serves.
func (p *Program) SourceName(r RelID) string { return cmp.Or(p.Relations[r].For, p.Relations[r].Name) }

// Delivered returns the relation that the tuples of r become once their node takes them, which a
// pause or a queue can delay. For most relations that is r itself.
func (p *Program) Delivered(r RelID) RelID {
	if h := &p.Relations[r]; h.Purpose.traits().undelivered {
		r, _ = p.Lookup(h.For)
	}
	return r
}

// IsDefault reports whether a rule derives the declared default of a relation.
func (p *Program) IsDefault(r *Rule) bool {
	return slices.ContainsFunc(r.Body, func(l Literal) bool {
		return l.Kind == Negative && p.Relations[l.Atom.Relation].Purpose == KeptHelper
	})
}

// Removes reports whether a premise of a delete rule reads the relation from which the rule deletes. Each `_` in the head
// of such a rule has added one.
func (p *Program) Removes(r *Rule, l Literal) bool {
	head := &p.Relations[r.Head.Relation]
	return head.Purpose == DeleteHelper && l.Kind == Positive && p.Relations[l.Atom.Relation].Name == head.For
}

// HasTuples reports whether a helper ends with the columns of the relation that it serves, except
// for an envelope.
func (p Purpose) HasTuples() bool { return p.traits().hasTuples }

// SourceRule is FormatRule, except that it returns the source clause of a desugared rule.
func (p *Program) SourceRule(r *Rule) string {
	if r.Source != "" {
		return r.Source
	}
	return p.FormatRule(r)
}
