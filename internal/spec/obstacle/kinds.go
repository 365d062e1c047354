package obstacle

// Any search.
const (
	Other            Kind = "{cause}"
	Stated           Kind = "{name}" // by the caller
	EffortUsed       Kind = "the effort was used up"
	TimedOut         Kind = "timed out"
	Interrupted      Kind = "interrupted"
	RoundTooLarge    Kind = "one round has more than {limit} {name}"
	UnsupportedForm  Kind = "the program has {name}"
	UnsupportedAt    Kind = "the program has {name} ({pos})"
	UnsupportedFault Kind = "the failure model has the setting {name}"
	LegacyFaults     Kind = "the failure model is that of an earlier release"
	FailureFreeRun   Kind = "the invariant refers to the failure-free run"
	CappedMessages   Kind = "the messages in flight have a cap"
	SyncedRelation   Kind = "a relation is declared with synced by"
	ManyGoals        Kind = "the properties have more than {limit} premises and claims"
	AsyncAggregate   Kind = "the clause at {pos} aggregates in an @async head"
	NoPlainMessage   Kind = "the clause at {pos} sends a tuple that is no plain message"
)

// The circuit.
const (
	ManyValues    Kind = "the integers in {relations} take more than {limit} values and may grow without bound"
	FallingValues Kind = "the integers in {relations} take more than {limit} values and may fall without bound"
	LargeValues   Kind = "the integers in {relations} reach {count} and may grow without bound"
	ManyPastTimes Kind = "the integers in {relations} hold too many different past times and may grow without bound"
	ExactTimes    Kind = "the times in {relations} grow without bound, " +
		"and the rule at {pos} depends on their exact values"
	ManyInFlight Kind = "more than {limit} messages can be in flight on a link that carries {relations}, " +
		"and their number may grow without bound"
	GrowingState     Kind = "the state still grows after {limit} rounds"
	NoDeadlines      Kind = "the program's times cannot be made relative to now"
	LargeConstant    Kind = "a time, delay or fault limit is {count}, and prove supports at most {limit}"
	LongRecovery     Kind = "the recovery time exceeds {limit} rounds, the most that prove supports"
	DelayedAggregate Kind = "the rule at {pos} aggregates in an @async head, " +
		"which prove does not model with delay or duplication"
	ReliableAggregate Kind = "{relations} has several @async rules, of which one aggregates; " +
		"prove does not model that with async=reliable"
	CountedDelays Kind = "prove does not count the delays of async=reliable with fifo: remove the limit with --faults 0"
	InexactCopies Kind = "prove tracks at most {limit} delayed copies of one message, and no faults of their link; " +
		"that admits a violation which a concrete run does not confirm"
	UnrunnableWitness Kind = "a witness under {name} cannot be run: {cause}"
	Deselected        Kind = "the selected search has given up"
	Uncheckable       Kind = "the certificate cannot be checked: {cause}"
	UncheckableStates Kind = "the certificate cannot be checked: {cause} without symmetry reduction"
)

// Caps.
const (
	CappedTime       Kind = "a cap cannot limit a value that comes from now, crash or outage"
	CappedTwin       Kind = "a cap cannot be combined with an invariant that refers to the failure-free run"
	LowCap           Kind = "the failure-free run exceeds the cap {name}={limit}: raise the cap to at least {count}"
	UncheckedCap     Kind = "the failure-free run cannot be checked against the cap: {cause}"
	StuckBeyondCap   Kind = "the properties hold under the cap, but a run beyond it does not seem to recover"
	OnlySafeUnderCap Kind = "never is empty under the cap, but {cause}"
	// The cause of either of these two is CapNeverEnds or GrowsAfterFaults.
	PostNeedsTime     Kind = "pre and post need time to recover, {cause}"
	ProgressNeedsTime Kind = "the progress properties need time to recover, {cause}"
	CapNeverEnds      Kind = "which the exact search does not prove under the cap {name}"
	GrowsAfterFaults  Kind = "and the integers in {relations} may keep growing after faults stop"
)

// Ranks. "They" are the growing values.
const (
	InexactRule    Kind = "the rule at {pos} does more than add constants to them"
	LongShift      Kind = "one round can shift them by more than {limit}"
	LongShiftAt    Kind = "the rule at {pos} shifts the values of {relations} by {count}; the limit is {limit}"
	MeetTimes      Kind = "they meet the times in {relations}"
	MeetLarge      Kind = "they meet a constant beyond {limit}"
	HighFloor      Kind = "they meet the constant {count}, and all values below it stay exact"
	LimitedUses    Kind = "a may rule limits the uses of each tuple of {relations}"
	PreOrPostOnly  Kind = "only one of pre and post has them"
	SharedColumn   Kind = "two counters share a column"
	RanksUnderCap  Kind = "there is a cap"
	SyncedDeadline Kind = "the program has both deadlines and relations with synced by"
	Accumulating   Kind = "old ones accumulate in {all relations}, and rules may still read them"
	ManyStored     Kind = "too many different ones can be stored at once"
	Endless        Kind = "recovery may take longer the larger they get"
	Livelock       Kind = "a run keeps changing them, and has not recovered {limit} rounds after faults stop"
	Spurious       Kind = "no concrete run confirms a result of the renumbered values"
	Unexercised    Kind = "no run is known to exercise {quoted}"
	LargeState     Kind = "a state still has over {limit} bits"
	ManyRanked     Kind = "there are still too many states; molly prove --timeout searches longer"
	OutOfTime      Kind = "the time ran out"
)

// Lemmas.
const (
	// The next kinds describe a violation of the abstract system. Each has one of the later ones as its cause.
	AbstractViolation Kind = "in its abstract system {cause}, but no concrete run was found that confirms this"
	FailsAfter        Kind = "{cause} after the delivery of {all relations}"
	InvariantFails    Kind = "the invariant {quoted} fails"
	RunFails          Kind = "a rule overflows or aborts"
	VagueTime         Kind = "a rule needs a time that is too old to be known"

	OrphanedPart Kind = "its abstract system can send {relations} without {name}, its header by {pos}; " +
		"give the rule of {relations} the premises of the rule of {name}"
	UnsharedColumns Kind = "its abstract system cannot tell which {name} a tuple of {relations} belongs to; " +
		"give {relations} all columns of {name}, and share them at {pos}"
	ChangingParts Kind = "its abstract system can send one {name} with different tuples of {relations}, its part by {pos}; " +
		"give {name} a column that changes with its parts, such as a version"
	TimedPart Kind = "the part declaration at {pos} has times in {relations}, " +
		"which lemmas support only without async and without a queue for {name}"

	NoWitness  Kind = "no concrete run was found that exercises {quoted}"
	Stopped    Kind = "it was stopped; {cause}"
	MayBeStuck Kind = "a state of the abstract system may be stuck"
	// The next kinds describe a stuck state. Each has one of the later ones as its cause.
	StuckState      Kind = "in its abstract system {cause}; no concrete run was found that confirms this"
	WaitsSilently   Kind = "{cause}, while the nodes send no message"
	WaitsRepeating  Kind = "{cause}, while the nodes send only {all relations}"
	WaitsAfterCrash Kind = "{cause} after the crash of {nodes}"
	TupleWaits      Kind = "{name} can hold forever"
	LateInput       Kind = "a late input makes pre hold before post can follow"
	PostWaits       Kind = "pre can hold without post arbitrarily late"

	AbstractGrowth Kind = "the abstract state keeps growing: {cause}"
	ManyGates      Kind = "one round has more than {limit} gates"
	ManyTuples     Kind = "it has more than {limit} tuples"
	ManyIntegers   Kind = "the integers in {relations} take more than {limit} values"
	ManyNodes      Kind = "there are more than {limit} nodes"
	ManyLemmas     Kind = "no invariant was found within the limit of {limit} lemmas and {count} gates"
	LargeWindow    Kind = "the formula for a stuck state is too large"
	Overrun        Kind = "the protocol may exceed a cap without a fault or a may input, so the cap could hide a livelock"

	ComputesWithTimes Kind = "the clause at {pos} computes a value from a time other than by adding a duration"
	ComparesTimes     Kind = "the clause at {pos} compares times other than by their difference"
	ManyTimeCases     Kind = "the clause at {pos} has too many premises that depend on times"
	CountsTimes       Kind = "the clause at {pos} counts times"
	SumsWithTimes     Kind = "the clause at {pos} has a sum over tuples with times"
	GroupsByTimes     Kind = "the clause at {pos} has several aggregates for each time"
	OverflowingTimes  Kind = "the clause at {pos} computes with a time, and could overflow in a late round"
	FixedTimes        Kind = "{relations} holds times, but is {name}"
	TimedProgress     Kind = "progress depends on time ({cause}), and lemmas with times prove only safety"
	ReadsLocalTime    Kind = "the program reads {relations}"
	ReadsRound        Kind = "the clause at {pos} depends on the number of the round"
	StoresRemotely    Kind = "the clause at {pos} stores a tuple at another node"
	LateFact          Kind = "a fact or input has a time of {limit} or later"
	DefaultInvariant  Kind = "the default invariant refers to the failure-free run"
	BoundedTransient  Kind = "the transient relation {relations} has a bound"
	NeedsSettle       Kind = "progress needs --settle, without which a node can crash until EOT"
)

// Interleaved steps.
const (
	Synchronous      Kind = "the network is neither async=yes nor async=reliable"
	ReliableTwice    Kind = "twice=yes is combined with async=reliable"
	UnreliableFIFO   Kind = "fifo=yes is combined with async=yes"
	FIFORestarts     Kind = "fifo=yes is combined with restarts"
	VolatileCap      Kind = "{relations} has a cap, but is not stable"
	CappedProgress   Kind = "a cap hides failures of progress"
	ManyCrashSets    Kind = "there are more than {limit} nodes, or {count} sets of them that can crash"
	ManyStates       Kind = "there are too many states"
	LongInbox        Kind = "more than {limit} messages can wait for one node"
	ManyIntakes      Kind = "more than {limit} sets of messages can arrive together"
	Unconfirmed      Kind = "a concrete run does not confirm a sequence of interleaved steps"
	FairCycle        Kind = "progress may depend on the speed of nodes or messages"
	UnexercisedLater Kind = "no run was found that exercises {quoted} after recovery"

	TupleAtNoNode  Kind = "the clause at {pos} states a tuple that is at no node"
	ChoiceAtNoNode Kind = "the clause at {pos} makes a choice that belongs to no node"
	CyclicChoice   Kind = "the clause at {pos} has options that depend on its own choice"
	LaterError     Kind = "the clause at {pos} detects an error in a later round"
	ReadsGlobally  Kind = "the clause at {pos} reads crash or tuples of several nodes, and is no observer rule"
	WritesGlobally Kind = "the clause at {pos} stores or sends a tuple that depends on crash or on several nodes"
	ClockOrDisk    Kind = "the clause at {pos} needs the faults of a clock or a disk"
	SameRound      Kind = "the rule at {pos} can depend on which nodes take a step in the same round"
	CountsRounds   Kind = "the clause at {pos} counts rounds with within"
)

// The validation of a proof.
const (
	Withdrawn Kind = "the proof was withdrawn, because {cause}; " +
		"this is a bug in Molly, so please report it with the spec"
	Unvalidated     Kind = "a proof was found, but no run is small enough to test it: {cause}"
	UnreplayedAudit Kind = "a run violates an invariant by round {count}, but its replay did not finish: {cause}"
)

// A proof that does not count for a problem.
const (
	UncheckedProof  Kind = "a proof was found, but the search was stopped before it was checked"
	UncheckedSafety Kind = "a proof of the never invariants was found, but the search was stopped before it was checked"
	BeyondEOT       Kind = "the proof covers only runs that are longer than the given EOT"
	ClaimBeyond     Kind = "the invariants hold, but a claim was reached only beyond the given bound"
	ViolationBeyond Kind = "the invariant is violated beyond the given bound"
	Postponed       Kind = "late inputs or choices can always postpone recovery until the run ends"
)
