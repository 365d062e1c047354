package check

import (
	"fmt"
	"maps"
	"slices"

	"molly/history"
)

// LostCommit is the kind of anomaly whose first witness committed an offset that no node lists.
const LostCommit = "lost-commit"

// Commit is an offset that a client has committed for one key.
type Commit struct {
	Offset int
	op     history.Operation
}

// RequiredCommits returns, by key, the least committed offset that must remain. A log may keep the
// highest commit or the last, so this is the least of those that may have been applied last.
//
// Only the commit of an existing entry must take effect. Offset 0 is never required, because a
// consumer without a committed offset starts there too.
func RequiredCommits(ops []history.Operation) map[string]Commit {
	exists := entryTimes(ops)
	binding := func(key string, c Commit) bool {
		seen, ok := exists[entry{key, c.Offset}]
		return c.op.Outcome == history.OK && ok && seen < c.op.Call
	}
	commits, latest := map[string][]Commit{}, map[string]Commit{}
	for _, op := range ops {
		if op.F != "commit_offsets" || op.Outcome == history.Fail {
			continue
		}
		for key, offset := range Decode[Offsets](op.Input) {
			c := Commit{offset, op}
			commits[key] = append(commits[key], c)
			if binding(key, c) {
				latest[key] = c
			}
		}
	}
	required := map[string]Commit{}
	for key, last := range latest {
		least := last
		for _, c := range commits[key] {
			overwritten := c.op.Outcome == history.OK && c.op.Return < last.op.Call
			if !overwritten && c.Offset < least.Offset {
				least.Offset = c.Offset
			}
		}
		if least.Offset > 0 {
			required[key] = least
		}
	}
	return required
}

type entry struct {
	key    string
	offset int
}

// entryTimes returns the position in the history at which each entry was first known to exist.
func entryTimes(ops []history.Operation) map[entry]int {
	times := map[entry]int{}
	note := func(e entry, op history.Operation) {
		if first, ok := times[e]; !ok || op.Return < first {
			times[e] = op.Return
		}
	}
	for _, op := range ops {
		switch {
		case op.Outcome != history.OK:
		case op.F == "send":
			note(entry{op.Key, Decode[int](op.Output)}, op)
		case op.F == "poll":
			for key, pairs := range Decode[Polled](op.Output) {
				for _, pair := range pairs {
					note(entry{key, pair[0]}, op)
				}
			}
		}
	}
	return times
}

// Committed checks that some node's final listing has each required commit, or a higher offset. The
// other nodes may be stale, so it decides only if it has a listing from the given number of nodes.
func Committed(ops, final []history.Operation, nodes int) *Anomaly {
	lists := slices.DeleteFunc(slices.Clone(final), func(op history.Operation) bool {
		return op.F != "list_committed_offsets"
	})
	if len(lists) < max(1, nodes) {
		return nil
	}
	required := RequiredCommits(ops)
	for _, key := range slices.Sorted(maps.Keys(required)) {
		c := required[key]
		has := func(list history.Operation) bool { return Decode[Offsets](list.Output)[key] >= c.Offset }
		if !slices.ContainsFunc(lists, has) {
			text := fmt.Sprintf("the commit of offset %d of key %s was acknowledged, but no node lists it",
				Decode[Offsets](c.op.Input)[key], key)
			a := anomaly(LostCommit, text, append([]history.Operation{c.op}, lists...)...)
			a.Key, a.Transient = key, true
			return a
		}
	}
	return nil
}
