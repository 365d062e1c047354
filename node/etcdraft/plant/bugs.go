package plant

import (
	"encoding/json"
	"fmt"
	"strings"

	"molly/explore/fuzz"
	"molly/node/etcdraft"
)

// Bug is a mutant of raft.
type Bug struct {
	// Name matches the name in package node/sample/raft if that has the same bug. Numbers are
	// akka-raft issues (Scott et al. 2016, table 1).
	Name  string
	About string
	Edits []Edit
	// Plan is a fuzzing plan that exposes the bug with few kinds of faults: client requests and
	// restarts, as in DEMi (§6), and whatever else the bug needs.
	Plan fuzz.Plan
	// Flags are the flags of molly-etcdraft that expose the bug: a large enough cluster, and a disk
	// model if the bug is in the storage layer.
	Flags []string
}

// Edit is a text replacement in a source file of raft.
type Edit struct {
	File    string
	Find    string // must occur exactly once
	Replace string
}

// plan is the plan for most bugs.
func plan() fuzz.Plan {
	return fuzz.Plan{
		Events: 2500, Timers: map[string]float64{etcdraft.Elect: 0.03, etcdraft.Beat: 0.03}, Crash: 0.003, Restart: 0.2,
		Command: 0.05, Commands: []fuzz.Command{{Type: "propose", Body: json.RawMessage(`{"data":"c$n"}`)}},
	}
}

// duplicating returns a plan that also duplicates messages.
func duplicating() fuzz.Plan {
	p := plan()
	p.Duplicate = 0.02
	return p
}

// crashing is a plan with more crashes.
func crashing() fuzz.Plan {
	p := plan()
	p.Crash = 0.02
	return p
}

// apply applies the edit to the text of its file.
func (e Edit) apply(text string) (string, error) {
	if n := strings.Count(text, e.Find); n != 1 {
		return "", fmt.Errorf("%s: %q occurs %d times, expected once: the patch is for another version", e.File, e.Find, n)
	}
	return strings.Replace(text, e.Find, e.Replace, 1), nil
}

// Bugs returns all bugs.
func Bugs() []Bug {
	return []Bug{
		{
			Name: "45", About: "a duplicated vote counts twice", Plan: duplicating(), Flags: []string{"--nodes=4"},
			Edits: []Edit{{"tracker/tracker.go", "_, ok := p.Votes[id]", `_, ok := p.Votes[id]
	for _, other := range p.VoterNodes() {
		if _, voted := p.Votes[other]; ok && v && !voted {
			p.Votes[other] = true
			break
		}
	}`}},
		},
		{
			Name: "46", About: "votes of earlier terms count", Plan: plan(), Flags: []string{"--nodes=4"},
			Edits: []Edit{{"raft.go", "case m.GetTerm() < r.Term:", "case m.GetTerm() < r.Term && m.GetType() != pb.MsgVoteResp:"}},
		},
		{
			Name: "42", About: "an entry is committed with one acknowledgement too few", Plan: plan(), Flags: []string{"--nodes=5"},
			Edits: []Edit{{"quorum/majority.go", "pos := n - (n/2 + 1)", "pos := n - max(n/2, 1)"}},
		},
		{
			Name: "66", About: "a late, shorter append truncates the log", Plan: plan(), Flags: []string{"--nodes=4"},
			Edits: []Edit{{"log.go", "case ci == 0:", `case ci == 0 && len(a.entries) > 0 && lastnewi < l.lastIndex():
		l.unstable.truncateAndAppend(a.entries)
	case ci == 0:`}},
		},
		{
			Name: "log-check", About: "a vote is granted without checking the candidate's log", Plan: plan(), Flags: []string{"--nodes=4"},
			Edits: []Edit{{"log.go", "their.term > our.term ||", "true || their.term > our.term ||"}},
		},
		{
			Name: "old-term", About: "an entry of an earlier term is committed by counting (Ongaro and Ousterhout 2014, figure 8)", Plan: plan(), Flags: []string{"--nodes=3", "--single"},
			Edits: []Edit{{"log.go", "at.index > l.committed && l.matchTerm(at)", "at.index > l.committed"}},
		},
		{Name: "lazy-disk", About: "the last write is lost at a restart", Plan: plan(), Flags: []string{"--nodes=3", "--disk=lazy"}},
		{Name: "56", About: "a vote is forgotten at a restart", Plan: crashing(), Flags: []string{"--nodes=3", "--disk=no-vote"}},
	}
}

// Find returns the named bug. The error lists the valid names.
func Find(name string) (Bug, error) {
	var names []string
	for _, b := range Bugs() {
		if b.Name == name {
			return b, nil
		}
		names = append(names, b.Name)
	}
	return Bug{}, fmt.Errorf("unknown bug %q: expected one of %s", name, strings.Join(names, ", "))
}
