package raft

// RequestVote asks for a vote.
type RequestVote struct {
	Term      int
	LastIndex int
	LastTerm  int
}

// Vote is the reply to RequestVote.
type Vote struct {
	Term    int
	Granted bool
}

// Append replicates entries. Without entries, it is a heartbeat.
type Append struct {
	Term      int
	PrevIndex int
	PrevTerm  int
	Entries   []Entry
	Commit    int
}

// Appended is the reply to Append. If OK is set, Match is the last index at which the logs are
// known to agree. Otherwise it is the highest index worth retrying.
type Appended struct {
	Term  int
	OK    bool
	Match int
}

// Led is a new leader's message to itself under the bug SelfInit.
type Led struct{ Term int }

// Entry is an entry of the log.
type Entry struct {
	Term    int
	Data    string   `json:",omitempty"` // a client's data; "" in a no-op or a membership change
	Members []string `json:",omitempty"` // the new configuration, in a membership change
}

// Request is a client's command. Without data it is a no-op.
type Request struct{ Data string }

// AddServer adds a member.
type AddServer struct{ Server string }

// RemoveServer removes a member.
type RemoveServer struct{ Server string }
