package replay

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/explore/schedule"
	"molly/node"
	"molly/node/trace"
)

// renames guesses which message and timer types were renamed since a trace was recorded.
type renames struct {
	recorded map[string]bool   // the types in the trace
	guessed  map[string]string // the new type, by recorded type
	apply    bool              // follow the guesses
	used     map[string]bool   // descriptions of the guesses that were followed
}

func newRenames(t *trace.Trace, apply bool) *renames {
	n := &renames{map[string]bool{}, map[string]string{}, apply, map[string]bool{}}
	for _, r := range t.Records {
		for _, made := range slices.Concat(r.Sent, r.Set) {
			n.recorded[made.Type] = true
		}
	}
	return n
}

// learn pairs, in order, the recorded items that an event no longer creates with new items of
// unrecorded types.
func (n *renames) learn(was []trace.Made, now []*node.Item) {
	fresh := slices.DeleteFunc(slices.Clone(now), func(it *node.Item) bool { return n.recorded[it.Type] })
	for _, made := range was {
		if len(fresh) > 0 && !slices.ContainsFunc(now, func(it *node.Item) bool { return it.Type == made.Type }) {
			n.guessed[made.Type], fresh = fresh[0].Type, fresh[1:]
		}
	}
}

// do runs a step under its new type, and reports whether it could.
func (n *renames) do(m *schedule.Matcher, w *node.World, s schedule.Step) bool {
	was := s.Type
	s.Type = n.guessed[was]
	if !n.apply || s.Type == "" || !m.Do(w, &s) {
		return false
	}
	n.used[fmt.Sprintf("%q replayed as %q", was, s.Type)] = true
	return true
}

// replayFile follows a trace. If the violation may have disappeared only because a type was
// renamed, it tries again with the new types. A wrong guess is harmless, because the second
// execution is a real one too.
func replayFile(ctx context.Context, s *node.System, f File) (*Result, error) {
	first, names := &Result{File: f}, newRenames(f.Trace, false)
	err := first.follow(ctx, s, names)
	if err != nil || first.Violation != nil || first.recorded() == nil || first.Skipped == 0 || len(names.guessed) == 0 {
		return first, err
	}
	second, names := &Result{File: f}, newRenames(f.Trace, true)
	if second.follow(ctx, s, names) != nil {
		return first, context.Cause(ctx)
	}
	second.renamed = strings.Join(slices.Sorted(maps.Keys(names.used)), ", ")
	// A fingerprint can contain the renamed type.
	recurs := second.same() || (second.Violation != nil && second.At == f.Trace.Violation().N)
	if recurs || (first.classify() == OK && second.classify() == OK) {
		return second, nil
	}
	return first, nil
}
