package openflow

import (
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"time"

	"molly/internal/code/live/openflow/ofp"
)

type entry struct {
	ofp.Flow
	space         ofp.Space // of Match
	outputs       []uint16
	rank          uint64
	created, used time.Duration
}

// table is a flow table.
type table struct {
	seed    uint64
	entries []*entry
}

// apply executes a FlowMod, or returns why it is refused.
func (t *table) apply(f ofp.Flow, outputs []uint16, now time.Duration) *ofp.Failure {
	t.expire(now)
	space := f.Match.Space()
	deletes := f.Command == ofp.Delete || f.Command == ofp.DeleteStrict
	overlaps := func(e *entry) bool {
		return priority(e.Flow) == priority(f) && e.space.Overlaps(space)
	}
	selected := func(e *entry) bool {
		if f.Command == ofp.Modify || f.Command == ofp.Delete {
			return space.Covers(e.space)
		}
		return space == e.space && priority(e.Flow) == priority(f)
	}
	switch {
	case f.Command > ofp.DeleteStrict:
		return &ofp.BadCommand
	case f.Flags&ofp.Emergency != 0: // the emergency table has no capacity
		if !deletes {
			return &ofp.TablesFull
		}
	case deletes:
		t.entries = slices.DeleteFunc(t.entries, func(e *entry) bool {
			return selected(e) && (f.OutPort == ofp.PortNone || slices.Contains(e.outputs, f.OutPort))
		})
	case f.Command != ofp.Add && slices.ContainsFunc(t.entries, selected):
		for _, e := range t.entries {
			if selected(e) {
				e.outputs = outputs
			}
		}
	case f.Flags&ofp.CheckOverlap != 0 && slices.ContainsFunc(t.entries, overlaps):
		return &ofp.Overlap
	default:
		// The specification leaves ties undefined, so the seed decides them.
		tie := rand.NewPCG(t.seed, uint64(crc32.ChecksumIEEE(ofp.Pack(f.Match)))).Uint64() >> 32
		t.entries = append(slices.DeleteFunc(t.entries, selected),
			&entry{f, space, outputs, priority(f)<<32 | tie, now, now})
	}
	return nil
}

func priority(f ofp.Flow) uint64 {
	if f.Match.Wildcards&ofp.Any == 0 {
		return 1 << 16 // exact matches always win
	}
	return uint64(f.Priority)
}

func (t *table) expire(now time.Duration) {
	over := func(seconds uint16, since time.Duration) bool {
		return seconds > 0 && now-since >= time.Duration(seconds)*time.Second
	}
	t.entries = slices.DeleteFunc(t.entries, func(e *entry) bool {
		return over(e.Idle, e.used) || over(e.Hard, e.created)
	})
}

// lookup returns the entry for a packet, or nil.
func (t *table) lookup(packet ofp.Space, now time.Duration) (best *entry) {
	t.expire(now)
	for _, e := range t.entries {
		if e.space.Covers(packet) && (best == nil || e.rank > best.rank) {
			best = e
		}
	}
	return best
}
