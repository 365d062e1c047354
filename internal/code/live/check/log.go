package check

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/history"
)

// Offsets maps keys to log offsets.
type Offsets = map[string]int

// Polled maps keys to [offset, message] pairs.
type Polled = map[string][][2]int

type logEntry struct {
	offset, message int
	witness         history.Operation
}

// A keyPoll is the part of a poll that concerns one key.
type keyPoll struct {
	op    history.Operation
	from  int
	pairs [][2]int
}

// Delivered checks that each node whose final polls cover a key returns every acknowledged message
// of that key.
func Delivered(ops, final []history.Operation) *Anomaly {
	type replica struct {
		messages map[int]bool
		lastPoll history.Operation
	}
	replicas := map[string]map[string]*replica{} // by key and node
	for _, poll := range final {
		for key := range Decode[Offsets](poll.Input) {
			if replicas[key] == nil {
				replicas[key] = map[string]*replica{}
			}
			r := cmp.Or(replicas[key][poll.Client], &replica{messages: map[int]bool{}})
			replicas[key][poll.Client], r.lastPoll = r, poll
			for _, pair := range Decode[Polled](poll.Output)[key] {
				r.messages[pair[1]] = true
			}
		}
	}
	var tally losses
	for _, op := range ops {
		if op.F != "send" || op.Outcome != history.OK {
			continue
		}
		tally.acknowledged++
		a := &Anomaly{Kind: LostValue, Ops: []history.Operation{op}, Key: op.Key, Transient: true}
		for _, node := range slices.Sorted(maps.Keys(replicas[op.Key])) {
			if r := replicas[op.Key][node]; !r.messages[Decode[int](op.Input)] {
				a.Nodes, a.Ops = append(a.Nodes, node), append(a.Ops, r.lastPoll)
			}
		}
		if a.Nodes != nil {
			a.Text = fmt.Sprintf("%s was acknowledged at offset %s of %s, but polls at %s do not return it",
				op.Input, op.Output, op.Key, strings.Join(a.Nodes, ", "))
			tally.add(a)
		}
	}
	return tally.anomaly()
}

// Logs checks Kafka-style logs with unique messages. Offsets may be sparse and polls may be stale.
func Logs(ops []history.Operation, accepted *Acceptance) *Anomaly {
	entries := map[string][]logEntry{}
	sends := map[int]history.Operation{}
	previous := map[[2]string]history.Operation{} // by client and key
	polls := map[string][]keyPoll{}
	commits := map[string][]history.Operation{} // and listings, by key
	for _, op := range ops {
		if op.F == "send" && op.Outcome != history.Fail {
			sends[Decode[int](op.Input)] = op
		}
		switch {
		case op.F == "commit_offsets":
			for key := range Decode[Offsets](op.Input) {
				commits[key] = append(commits[key], op)
			}
		case op.Outcome != history.OK:
		case op.F == "list_committed_offsets":
			for key := range Decode[Offsets](op.Output) {
				commits[key] = append(commits[key], op)
			}
		case op.F == "send":
			offset, producer := Decode[int](op.Output), [2]string{op.Client, op.Key}
			if p, ok := previous[producer]; ok && Decode[int](p.Output) > offset {
				a := anomaly("nonmonotonic-send", fmt.Sprintf("%s got offset %d of %s after offset %s",
					op.Client, offset, op.Key, p.Output), p, op)
				if accepted.Filter(a) != nil {
					a.Cause = reusedOffset(op.Key, ops)
					return a
				}
			}
			previous[producer] = op
			entries[op.Key] = append(entries[op.Key], logEntry{offset, Decode[int](op.Input), op})
		case op.F == "poll":
			from := Decode[Offsets](op.Input)
			for key, pairs := range Decode[Polled](op.Output) {
				polls[key] = append(polls[key], keyPoll{op, from[key], pairs})
				for _, pair := range pairs {
					entries[key] = append(entries[key], logEntry{pair[0], pair[1], op})
				}
			}
		}
	}
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		log := entries[key]
		slices.SortStableFunc(log, func(a, b logEntry) int { return cmp.Compare(a.offset, b.offset) })
		log = slices.CompactFunc(log, func(a, b logEntry) bool {
			return a.offset == b.offset && a.message == b.message
		})
		a := cmp.Or(checkEntries(key, log, sends, accepted), checkPolls(key, log, polls[key], accepted),
			checkCommits(key, log, commits[key], accepted))
		if a != nil {
			a.Key = key
			return a
		}
	}
	return nil
}

// reusedOffset finds two sends to a key that got the same offset.
func reusedOffset(key string, ops []history.Operation) *Anomaly {
	entries := map[int]logEntry{} // by offset
	for _, op := range ops {
		if op.F != "send" || op.Key != key || op.Outcome != history.OK {
			continue
		}
		e := logEntry{Decode[int](op.Output), Decode[int](op.Input), op}
		if first, ok := entries[e.offset]; ok && first.message != e.message {
			return inconsistentOffset(key, first, e)
		}
		entries[e.offset] = e
	}
	return nil
}

func inconsistentOffset(key string, a, b logEntry) *Anomaly {
	return anomaly("inconsistent-offset", fmt.Sprintf("offset %d of %s holds both %d and %d",
		a.offset, key, a.message, b.message), a.witness, b.witness)
}

func checkEntries(key string, log []logEntry, sends map[int]history.Operation, accepted *Acceptance) *Anomaly {
	seen := map[int]logEntry{}
	for i, e := range log {
		if send, ok := sends[e.message]; !ok || send.Key != key {
			text := fmt.Sprintf("%s contains %d, which was not sent to it", key, e.message)
			return anomaly("unexpected-value", text, e.witness)
		}
		if i > 0 && log[i-1].offset == e.offset {
			return inconsistentOffset(key, log[i-1], e)
		}
		if first, ok := seen[e.message]; ok {
			a := anomaly("duplicate-value", fmt.Sprintf("%s contains %d at offsets %d and %d",
				key, e.message, first.offset, e.offset), first.witness, e.witness)
			if accepted.Filter(a) != nil {
				return a
			}
		}
		seen[e.message] = e
	}
	return nil
}

func checkPolls(key string, log []logEntry, polls []keyPoll, accepted *Acceptance) *Anomaly {
	for _, p := range polls {
		poll, from := p.op, p.from
		next, _ := slices.BinarySearchFunc(log, from, func(e logEntry, offset int) int {
			return cmp.Compare(e.offset, offset)
		})
		for _, pair := range p.pairs {
			if next == len(log) || pair[0] < log[next].offset {
				return anomaly("nonmonotonic-poll", fmt.Sprintf(
					"a poll of %s from offset %d went back to offset %d", key, from, pair[0]), poll)
			}
			for ; pair[0] > log[next].offset; next++ { // the log has the offset of every pair
				e := log[next]
				a := anomaly("poll-skip", fmt.Sprintf(
					"a poll of %s from offset %d skipped %d at offset %d", key, from, e.message, e.offset),
					e.witness, poll)
				if accepted.Filter(a) != nil {
					return a
				}
			}
			next++
		}
	}
	return nil
}

// checkCommits finds a listed offset from which a consumer would miss an entry that no client has
// committed. A stale offset is legal, because it only makes the consumer repeat entries.
func checkCommits(key string, log []logEntry, ops []history.Operation, accepted *Acceptance) *Anomaly {
	lists := slices.DeleteFunc(slices.Clone(ops), func(op history.Operation) bool {
		return op.F != "list_committed_offsets" || op.Outcome != history.OK
	})
	slices.SortFunc(lists, func(a, b history.Operation) int { return a.Return - b.Return })
	for _, list := range lists {
		for ; len(ops) > 0 && ops[0].Call < list.Return; ops = ops[1:] {
			if op := ops[0]; op.F == "commit_offsets" && op.Outcome != history.Fail {
				committed, ok := Decode[Offsets](op.Input)[key]
				for ok && len(log) > 0 && log[0].offset <= committed {
					log = log[1:]
				}
			}
		}
		if listed, ok := Decode[Offsets](list.Output)[key]; ok && len(log) > 0 && log[0].offset < listed {
			a := anomaly("uncommitted-offset", fmt.Sprintf(
				"the committed offset of %s was listed as %d, but no client had committed %d at offset %d",
				key, listed, log[0].message, log[0].offset), log[0].witness, list)
			if accepted.Filter(a) != nil {
				return a
			}
		}
	}
	return nil
}
