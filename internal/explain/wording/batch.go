package wording

import (
	"fmt"

	"molly/internal/explain/story"
)

// batchSamples is the most steps of a batch that are named.
const batchSamples = 3

// batchOf returns a key that steps share if they differ only in their values.
func batchOf(s *story.Step) string {
	sender := ""
	if s.Refusal().Ignored {
		sender = s.Trigger.Node
	}
	return fmt.Sprintln(s.Kind, s.Node, s.To, sender, s.Time, s.Message().Arrives,
		s.Tuple.Relation, s.Guard.Key(), s.Faults)
}

// abridge keeps a few items of each batch: the first, and the first ones that matter. Items of the kind ""
// are in no batch. It returns the others of a batch under the index of its last kept item.
func abridge[T any](items []T, kindOf func(T) string, matters func(T) bool) (kept []T, others map[int][]T) {
	if len(items) <= story.LargestGroup {
		return items, nil
	}
	type batch struct {
		size, samples, last int
		others              []T
	}
	byKind, batches := map[string]*batch{}, make([]*batch, len(items))
	for i, item := range items {
		kind := kindOf(item)
		if byKind[kind] == nil || kind == "" {
			byKind[kind] = &batch{}
		}
		batches[i] = byKind[kind]
		batches[i].size++
	}
	for i, item := range items {
		b := batches[i]
		if b.size <= story.LargestGroup || b.samples == 0 || (b.samples < batchSamples && matters(item)) {
			b.samples++
			b.last = len(kept)
			kept = append(kept, item)
		} else {
			b.others = append(b.others, item)
		}
	}
	others = map[int][]T{}
	for _, b := range byKind {
		others[b.last] = b.others
	}
	return kept, others
}

// Abridge leaves out most steps of each batch, except those that the author asks for. From then on, the label of a step
// counts those for which it stands.
func (w *Labeler) Abridge(steps []*story.Step) []*story.Step {
	return w.AbridgeBy(steps, w.repetition)
}

// AbridgeBy is like Abridge, for labels that end with a note. The steps of a batch have equal notes.
func (w *Labeler) AbridgeBy(steps []*story.Step, note func(*story.Step) string) []*story.Step {
	kindOf := func(s *story.Step) string {
		if w.IsKept(s) {
			return ""
		}
		return fmt.Sprint(batchOf(s), s.Conflict, note(s))
	}
	kept, others := abridge(steps, kindOf, (*story.Step).InDerivation)
	w.batches = map[*story.Step][]*story.Step{}
	for i, list := range others {
		w.batches[kept[i]] = list
	}
	return kept
}

// Batch returns the steps that [Labeler.Abridge] has left out in favor of a step.
func (w Labeler) Batch(s *story.Step) []*story.Step { return w.batches[s] }

// More writes the size of a step's batch, with a leading space, or returns "".
func (w Labeler) More(s *story.Step) string {
	if n := len(w.batches[s]); n > 0 {
		return fmt.Sprintf(w.Word(" and %d\u00a0more", " …\u00a0+%d"), n)
	}
	return ""
}

// groupBy splits some steps into those with equal keys, in the order of their first steps.
func groupBy(steps []*story.Step, keyOf func(*story.Step) any) (groups [][]*story.Step) {
	index := map[any]int{}
	for _, s := range steps {
		key := keyOf(s)
		if _, known := index[key]; !known {
			index[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], s)
	}
	return groups
}
