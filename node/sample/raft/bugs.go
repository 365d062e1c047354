package raft

// Bugs selects bugs to inject; each occurred in a real implementation. The numbers are the
// akka-raft issues on which DEMi was evaluated (Scott et al. 2016).
type Bugs struct {
	// EarlyReconfig lets a leader change the membership before it has committed an entry of its own
	// term (Ongaro's message to raft-dev, July 2015). Without it, a new leader first commits a
	// no-op.
	EarlyReconfig bool
	// DuplicateVotes counts a repeated vote twice (45). A candidate requests votes again when the
	// timer "retry" fires, so the bug occurs even on reliable FIFO links.
	DuplicateVotes bool
	// OldVotes counts votes of earlier terms (46).
	OldVotes bool
	// ForgetVote makes a candidate forget the vote that it grants when it steps down for a later
	// term (56).
	ForgetVote bool
	// SelfInit makes a new leader initialize its followers' progress through a message to itself,
	// which a client request may overtake (58a).
	SelfInit bool
	// ZeroPrev skips the term comparison of the consistency check if an Append's previous index is
	// 1 (58b).
	ZeroPrev bool
	// ModeCommit commits the most frequent match index instead of the one that a majority has
	// reached (42).
	ModeCommit bool
	// Truncate lets a delayed, shorter Append truncate the log (66).
	Truncate bool
}

// Names lists the bugs with their command-line names and descriptions.
var Names = []Bug{
	{"early-reconfig", "membership changes before an entry of the leader's term is committed", func(b *Bugs) *bool { return &b.EarlyReconfig }},
	{"45", "a duplicated vote counts twice (needs at least 4 servers)", func(b *Bugs) *bool { return &b.DuplicateVotes }},
	{"46", "votes from earlier terms are counted", func(b *Bugs) *bool { return &b.OldVotes }},
	{"56", "a candidate forgets its vote when it steps down", func(b *Bugs) *bool { return &b.ForgetVote }},
	{"58a", "a client request arrives before the new leader has initialized", func(b *Bugs) *bool { return &b.SelfInit }},
	{"58b", "an append before the first entry is not checked", func(b *Bugs) *bool { return &b.ZeroPrev }},
	{"42", "the commit index is the most frequent match, not the median", func(b *Bugs) *bool { return &b.ModeCommit }},
	{"66", "a late, shorter append truncates the log", func(b *Bugs) *bool { return &b.Truncate }},
}

// Bug describes a field of Bugs.
type Bug struct {
	Name, About string
	On          func(*Bugs) *bool
}
