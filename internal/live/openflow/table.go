package openflow

import (
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"time"

	"molly/internal/live/openflow/ofp"
)

type entry struct {
	ofp.Flow
	outputs       []uint16
	rank          uint64
	created, used time.Duration
}

// table is a flow table.
type table struct {
	seed    uint64
	entries []*entry
}

func (t *table) apply(f ofp.Flow, outputs []uint16, now time.Duration) {
	t.expire(now)
	selected := func(e *entry) bool {
		loose := f.Command == ofp.Modify || f.Command == ofp.Delete
		return f.Match.Covers(e.Match) && (loose || e.Priority == f.Priority && e.Match.Covers(f.Match))
	}
	switch {
	case f.Command == ofp.Delete || f.Command == ofp.DeleteStrict:
		t.entries = slices.DeleteFunc(t.entries, func(e *entry) bool {
			return selected(e) && (f.OutPort == ofp.PortNone || slices.Contains(e.outputs, f.OutPort))
		})
	case f.Command != ofp.Add && slices.ContainsFunc(t.entries, selected):
		for _, e := range t.entries {
			if selected(e) {
				e.outputs = outputs
			}
		}
	default:
		// The specification leaves ties undefined, so the seed decides them.
		tie := rand.NewPCG(t.seed, uint64(crc32.ChecksumIEEE(ofp.Pack(f.Match)))).Uint64() >> 32
		priority := uint64(f.Priority)
		if f.Match.Wildcards == 0 {
			priority = 1 << 16 // exact matches always win
		}
		t.entries = append(slices.DeleteFunc(t.entries, selected),
			&entry{f, outputs, priority<<32 | tie, now, now})
	}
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
func (t *table) lookup(packet ofp.Match, now time.Duration) (best *entry) {
	t.expire(now)
	for _, e := range t.entries {
		if e.Match.Covers(packet) && (best == nil || e.rank > best.rank) {
			best = e
		}
	}
	return best
}
