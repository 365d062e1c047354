package rounds

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/runs/machine"
)

// Bag is an immutable set of tuples of several relations.
type Bag struct {
	Entries []Entry // by relation
	// Note caches whatever the user of the engine computes from the bag.
	Note any
	hash uint64
}

// Entry has the tuples of one relation, of which there is at least one.
type Entry struct {
	Relation datalog.RelID
	Set      *machine.Set
}

// Tuples decodes an entry.
func (e *Engine) Tuples(entry Entry) [][]datalog.Value { return e.machine.Tuples(entry.Set) }

// Mix adds a number to a hash. The first hash of a sequence must be a constant or a hash itself, and not
// a small number, because Mix(1, 0) equals Mix(0, 32).
func Mix(hash, n uint64) uint64 {
	hash = (hash<<5 | hash>>59) + n + 0x632BE59BD9B4E019
	hash = (hash ^ hash>>31) * 0x9E3779B97F4A7C15
	return hash ^ hash>>29
}

func hashOf(entries []Entry) uint64 {
	hash := uint64(1)
	for _, entry := range entries {
		hash = Mix(hash, uint64(entry.Relation)<<32|uint64(uint32(entry.Set.ID())))
	}
	return Mix(hash, 0)
}

// intern does not retain the entries.
func (e *Engine) intern(entries []Entry) *Bag {
	hash := hashOf(entries)
	b := e.memo.bags[hash]
	if b == nil {
		b = &Bag{Entries: slices.Clone(entries), hash: hash}
		e.memo.bags[hash] = b
		e.memo.bytes += recordBytes + entryBytes*len(entries)
	}
	return b
}

// collect returns the tuples of a database.
func (e *Engine) collect(db []*machine.Set) *Bag {
	entries := e.scratch.entries[:0]
	for id, set := range db {
		if set != nil {
			entries = append(entries, Entry{datalog.RelID(id), set})
		}
	}
	e.scratch.entries = entries
	return e.intern(entries)
}

// bagOf ignores the times of the facts, and the facts of NoRelation. It overwrites the list.
func (e *Engine) bagOf(facts ...datalog.Fact) *Bag {
	facts = slices.DeleteFunc(facts, func(f datalog.Fact) bool { return f.Relation == datalog.NoRelation })
	slices.SortStableFunc(facts, func(f, g datalog.Fact) int { return int(f.Relation - g.Relation) })
	var entries []Entry
	var tuples [][]datalog.Value
	for i, f := range facts {
		tuples = append(tuples, f.Args)
		if i+1 == len(facts) || facts[i+1].Relation != f.Relation {
			entries = append(entries, Entry{f.Relation, e.machine.SetOf(tuples...)})
			tuples = tuples[:0]
		}
	}
	e.work += stepWork * int64(len(facts))
	return e.intern(entries)
}

func fact(id datalog.RelID, args ...datalog.Value) datalog.Fact {
	return datalog.Fact{Relation: id, Args: args}
}

// load adds a bag to a database.
func (e *Engine) load(db []*machine.Set, b *Bag) {
	for _, entry := range b.Entries {
		db[entry.Relation] = e.machine.Union(db[entry.Relation], entry.Set)
	}
}
