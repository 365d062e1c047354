package conform_test

import (
	"fmt"
	"slices"

	"molly/node"
	"molly/node/actor"
)

// This file has single-decree Paxos with bug switches. A ballot is [round, proposer number].
// Proposers repeat requests, start higher rounds, follow rejections and announce the result.

var acceptors = []string{"a1", "a2", "a3"}

type Ballot [2]int

func (a Ballot) less(b Ballot) bool { return slices.Compare(a[:], b[:]) < 0 }

type Vote struct {
	N     Ballot
	Value string
}

type (
	P1A struct{ N Ballot }
	P1B struct {
		N    Ballot
		Vote *Vote
	}
	P2A  Vote
	P2B  struct{ N Ballot }
	Nack struct{ N, Floor Ballot }
	Done struct{ Value string }
)

type Acceptor struct {
	Floor Ballot `molly:"stable"`
	Vote  *Vote  `molly:"stable"`
	bug   string
}

func (a *Acceptor) Start(*actor.Context) {
	if a.bug == "forget-promise" { // rebuilds the promise from the last vote
		a.Floor = Ballot{}
		if a.Vote != nil {
			a.Floor = a.Vote.N
		}
	}
}

func (a *Acceptor) Timer(*actor.Context, string) {}

func (a *Acceptor) Message(c *actor.Context, from string, message any) {
	switch m := message.(type) {
	case P1A:
		if m.N.less(a.Floor) {
			c.Send(from, Nack{m.N, a.Floor})
			return
		}
		a.Floor = m.N
		c.Send(from, P1B{m.N, a.Vote})
	case P2A:
		if m.N.less(a.Floor) {
			c.Send(from, Nack{m.N, a.Floor})
			return
		}
		if a.bug != "accept-keeps-floor" {
			a.Floor = m.N
		}
		a.Vote = &Vote{m.N, m.Value}
		c.Send(from, P2B{m.N})
	}
}

type Proposer struct {
	Saved   int `molly:"stable"`
	Round   int
	N       *Ballot
	Phase   int
	Mine    string // a client's value, which a crash loses
	Value   string
	Best    *Vote
	Replied []string
	Result  string
	bug     string
}

func (p *Proposer) Start(c *actor.Context) {
	p.Round, p.Mine = p.Saved, fmt.Sprintf("%s-%d", c.Name(), c.Rand().Uint64()%100)
	c.Set("campaign")
}

func (p *Proposer) Timer(c *actor.Context, name string) {
	if p.Result != "" {
		return
	}
	if name == "campaign" {
		p.Round++
		if p.bug != "reuse-ballot" {
			p.Saved = p.Round
		}
		p.N, p.Phase, p.Best, p.Replied = &Ballot{p.Round, int(c.Name()[1] - '0')}, 1, nil, nil
		c.Set("campaign")
	}
	p.ask(c)
}

func (p *Proposer) ask(c *actor.Context) {
	for _, a := range acceptors {
		switch {
		case slices.Contains(p.Replied, a):
		case p.Phase == 1:
			c.Send(a, P1A{*p.N})
		case p.Phase == 2:
			c.Send(a, P2A{*p.N, p.Value})
		}
	}
	c.Set("resend")
}

func (p *Proposer) Message(c *actor.Context, from string, message any) {
	switch m := message.(type) {
	case Done:
		if p.Result == "" {
			p.Result = m.Value
		}
	case Nack:
		p.Round = max(p.Round, m.Floor[0])
	case P1B:
		if p.Phase != 1 || (m.N != *p.N && p.bug != "stale-promise") || slices.Contains(p.Replied, from) {
			return
		}
		if m.Vote != nil && (p.Best == nil || p.Best.N.less(m.Vote.N) || p.bug == "last-reply") {
			p.Best = m.Vote
		}
		p.Replied = append(p.Replied, from)
		if 2*len(p.Replied) > len(acceptors) {
			p.Phase, p.Value, p.Replied = 2, p.Mine, nil
			if p.Best != nil {
				p.Value = p.Best.Value
			}
			p.ask(c)
		}
	case P2B:
		if p.Phase != 2 || m.N != *p.N || slices.Contains(p.Replied, from) {
			return
		}
		p.Replied = append(p.Replied, from)
		if 2*len(p.Replied) > len(acceptors) {
			p.Phase, p.Result = 0, p.Value
			c.Send(map[string]string{"p1": "p2", "p2": "p1"}[c.Name()], Done{p.Value})
		}
	}
}

// agreement is an ordinary invariant: majorities vote for only one value.
type agreement struct {
	voters map[Vote]int
	chosen string
}

func (o *agreement) Check(w *node.World, e *node.Event) *node.Violation {
	if e.Node < 2 || w.Status(e.Node) != node.Up {
		return nil
	}
	v := actor.Of[*Acceptor](w, e.Node).Vote
	if v == nil {
		return nil
	}
	o.voters[*v] |= 1 << e.Node
	if set := o.voters[*v]; set&(set-1) != 0 {
		if o.chosen != "" && o.chosen != v.Value {
			return &node.Violation{Fingerprint: "agreement", Text: "two values are chosen"}
		}
		o.chosen = v.Value
	}
	return nil
}

// paxos has the bug forget-promise, accept-keeps-floor, stale-promise, last-reply or reuse-ballot, or none.
func paxos(bug string) *node.System {
	return actor.System(actor.Config{
		Name: "synod", Nodes: append([]string{"p1", "p2"}, acceptors...),
		New: func(name string) actor.Actor {
			if name[0] == 'p' {
				return &Proposer{bug: bug}
			}
			return &Acceptor{bug: bug}
		},
		Messages: []any{P1A{}, P1B{}, P2A{}, P2B{}, Nack{}, Done{}},
		Oracle:   func() node.Oracle { return &agreement{voters: map[Vote]int{}} },
	})
}
