// Package primarybackup is a replicated register as Go actors: a primary, a backup and a view
// server that assigns the roles, as in distributed systems courses. The backup applies a request
// before the primary replies, a new backup receives all data before the primary acknowledges the
// view, and a repeated request gets the original reply.
//
// V is the view server, S1 to S3 are servers, and the clients c1 and c2 alternate writes and reads.
// Timers may fire at any time, so a live server may be declared dead. Data is kept only in memory.
package primarybackup

import (
	"fmt"

	"molly/history"
	"molly/node"
	"molly/node/actor"
)

const monitor = "V"

var servers = []string{"S1", "S2", "S3"}

// Bugs selects common mistakes to inject.
type Bugs struct {
	// EarlyAck lets a primary acknowledge a view before its backup has the data, and a promoted
	// backup assume that it has the data.
	EarlyAck bool
	// LocalReads lets a primary answer reads without its backup, so it does not notice that it was replaced.
	LocalReads bool
	// LateTransfer installs a duplicated state transfer, which overwrites later writes.
	LateTransfer bool
	// Twice executes a duplicated request again.
	Twice bool
}

// Bug describes a field of Bugs.
type Bug struct {
	Name, About string
	On          func(*Bugs) *bool
}

// Names lists the bugs with their command-line names and descriptions.
var Names = []Bug{
	{"early-ack", "a view is acknowledged before the backup has the data", func(b *Bugs) *bool { return &b.EarlyAck }},
	{"local-reads", "reads bypass the backup", func(b *Bugs) *bool { return &b.LocalReads }},
	{"late-transfer", "a duplicated state transfer overwrites later writes", func(b *Bugs) *bool { return &b.LateTransfer }},
	{"twice", "a duplicated request is executed twice", func(b *Bugs) *bool { return &b.Twice }},
}

// Client broadcasts one request at a time to all servers. Only the primary replies.
type Client struct {
	Number int    `molly:"stable"` // the number of the last request; odd ones write
	Done   int    `molly:"stable"` // the number of the last request that got a reply
	Value  string // the value in that reply
}

// Start schedules the first request.
func (x *Client) Start(c *actor.Context) { c.Set("ask") }

// Timer sends the next request, or repeats an unanswered one.
func (x *Client) Timer(c *actor.Context, _ string) {
	if x.Done == x.Number {
		x.Number++
		if value := written(c.Name(), x.Number); value != "" {
			c.Invoke(x.Number, history.Write, "", value)
		} else {
			c.Invoke(x.Number, history.Read, "", nil)
		}
	}
	for _, name := range servers {
		c.Send(name, Request{x.Number, written(c.Name(), x.Number)})
	}
	c.Set("ask")
}

// Message handles a reply.
func (x *Client) Message(c *actor.Context, _ string, message any) {
	if r := message.(Reply); r.Number == x.Number {
		if x.Done != r.Number {
			c.OK(r.Number, r.Value)
		}
		x.Done, x.Value = r.Number, r.Value
	}
}

// System returns a view server, three servers and two clients.
func System(bugs Bugs) *node.System {
	return actor.System(actor.Config{
		Name: "primarybackup", Nodes: []string{monitor, "S1", "S2", "S3", "c1", "c2"},
		New: func(name string) actor.Actor {
			switch name[0] {
			case 'V':
				return &Monitor{}
			case 'S':
				return &Server{bugs: bugs}
			}
			return &Client{}
		},
		Goal:     actor.Goal("every client has completed four operations", func(x *Client) bool { return x.Done >= 4 }),
		Messages: []any{Ping{}, Current{}, Request{}, Reply{}, Transfer{}, Transferred{}, Forward{}, Forwarded{}},
	})
}

// written returns the value that a client's request writes, or "" for a read.
func written(client string, number int) string {
	if number%2 == 0 {
		return ""
	}
	return fmt.Sprintf("%s-%d", client, number)
}
