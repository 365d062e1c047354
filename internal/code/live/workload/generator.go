package workload

import (
	"cmp"
	"math/bits"
	"math/rand/v2"

	"molly/internal/code/live/option"
)

// Mix describes the keys, values and transactions of a workload. A zero field selects the
// workload's default.
type Mix struct {
	KeyCount        int  `json:",omitempty"` // keys in use at a time
	MaxWritesPerKey int  `json:",omitempty"` // before a new key replaces it
	MaxTxnLength    int  `json:",omitempty"`
	Skewed          bool `json:",omitempty"` // each key is twice as likely as the next
	NoCAS           bool `json:",omitempty"` // lin-kv only reads and writes
	// Zeros adds the inputs that Maelstrom has because it counts from 0 and draws a cas blindly: the
	// key 0, the value 0, and a cas of a missing key. Unlike other values, 0 is not recognized in messages.
	Zeros bool `json:",omitempty"`
	// ShortKeys retires the keys of lin-kv sooner. If reads may be stale, only the last write of a key is
	// sure to be missed when it is lost.
	ShortKeys bool `json:",omitempty"`
	// Operations are the templates of the custom workload.
	Operations []string `json:",omitempty"`
}

// Validate reports the first invalid setting by the name of its flag.
func (m Mix) Validate() error {
	within := func(flag string, n, limit int) error {
		if n < 0 || n > limit {
			return option.Errorf(flag, " %d: must be between 1 and %d", n, limit)
		}
		return nil
	}
	return cmp.Or(within("key-count", m.KeyCount, 10_000), within("max-txn-length", m.MaxTxnLength, 1000),
		within("max-writes-per-key", m.MaxWritesPerKey, 10*MaxID))
}

// Stride returns the distance between operation IDs that keeps written values distinct.
func (m Mix) Stride() int { return max(1, (m.MaxTxnLength+valuesPerID-1)/valuesPerID) }

// Generator produces the operations of one run.
type Generator struct {
	*rand.Rand
	Mix
	workload *Workload
	id       int
	earlier  []Op
	keys     []activeKey
	lastKey  int
	expected map[int]int // by key of lin-kv with an update: the latest written value, or 0
}

type activeKey struct{ name, writes int }

// Generator returns a generator whose first operation is an update.
func (w *Workload) Generator(r *rand.Rand, m Mix) *Generator {
	g := &Generator{Rand: r, Mix: m, workload: w, expected: map[int]int{}}
	g.lastKey = g.firstKey() - 1
	return g
}

// Next returns the operation with an ID.
func (g *Generator) Next(id int) Op {
	g.id = id
	op := g.workload.generate(g)
	g.earlier = append(g.earlier, op)
	return op
}

func (g *Generator) firstKey() int {
	if g.Zeros {
		return 0
	}
	return 1
}

// slidingKey picks from a window that advances with the operations, which keeps the history of each
// key short.
func (g *Generator) slidingKey(window int) int {
	period := 50
	if g.ShortKeys {
		period = 8
	}
	return g.firstKey() + g.id/period + g.IntN(window)
}

// activeKeys returns the keys in use. count is the default of KeyCount.
func (g *Generator) activeKeys(count int) []activeKey {
	for len(g.keys) < cmp.Or(g.KeyCount, count) {
		g.lastKey++
		g.keys = append(g.keys, activeKey{name: g.lastKey})
	}
	return g.keys
}

// useKey picks an active key, and retires it after its last write.
func (g *Generator) useKey(count int, write bool) int {
	const defaultWrites = 128 // a poll of a whole log then fits the line buffer of any library
	keys := g.activeKeys(count)
	key := &keys[g.IntN(len(keys))]
	if g.Skewed {
		key = &keys[bits.TrailingZeros64(g.Uint64())%len(keys)]
	}
	name := key.name
	if write {
		key.writes++
		if key.writes == cmp.Or(g.MaxWritesPerKey, defaultWrites) {
			g.lastKey++
			*key = activeKey{name: g.lastKey}
		}
	}
	return name
}
