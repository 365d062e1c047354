package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// ownParts are the shards, keys or other instances of a protocol that take part in a violation. The steps of the others
// are foreign: a slice has them only if a step of its own depends on them. With the zero value, none is foreign.
type ownParts struct {
	partitions *facts.Partitions
	disputed   map[facts.PartKind]bool // the kinds that the conflict has
	used       map[facts.Part]bool     // by the conflict or its derivation
}

// findOwnParts finds none that are disputed in a run that waits or has FIFO links, because any instance can be in the way.
func (b *builder) findOwnParts() *ownParts {
	if b.parts == nil {
		b.parts = b.Partitions()
	}
	own := &ownParts{partitions: b.parts, disputed: map[facts.PartKind]bool{}, used: map[facts.Part]bool{}}
	if b.progress() || b.Run.Spec.FIFO {
		return own
	}
	for _, c := range b.story.Conflict {
		for _, part := range own.partitions.Of(c.Fact) {
			own.disputed[part.Kind], own.used[part] = true, true
		}
	}
	for _, s := range b.story.Steps {
		for _, part := range own.partitions.Of(s.Subject()) {
			own.used[part] = true
		}
	}
	return own
}

func (o *ownParts) isForeign(f datalog.Fact) bool {
	return len(o.disputed) > 0 &&
		slices.ContainsFunc(o.partitions.Of(f), func(p facts.Part) bool { return o.disputed[p.Kind] && !o.used[p] })
}

// isForeignHandler reports whether a handler has only foreign steps.
func (o *ownParts) isForeignHandler(h *Moment) bool {
	isOwn := func(s *Step) bool { return !o.isForeign(s.Subject()) }
	return !h.Restarts && !slices.ContainsFunc(h.Received, isOwn) && !slices.ContainsFunc(h.Steps, isOwn)
}

// mayBeForeign reports whether a pattern can match a foreign tuple.
func (o *ownParts) mayBeForeign(pattern datalog.Fact) bool {
	isKnown := func(p facts.Part) bool { return o.disputed[p.Kind] }
	isOpen := !slices.ContainsFunc(o.partitions.Of(pattern), isKnown) || (len(o.disputed) > 1 && slices.ContainsFunc(pattern.Args, facts.IsAny))
	return isOpen || o.isForeign(pattern)
}
