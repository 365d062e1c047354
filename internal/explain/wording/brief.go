package wording

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
)

// Again writes the sorted rounds in which a step recurs, or returns "". An ellipsis stands only for rounds
// at equal distances.
func (w Labeler) Again(rounds []int) string {
	const mostListed = 4
	n, again := len(rounds), w.Word("again", "+")
	isRegular := true
	for i := 2; i < n; i++ {
		isRegular = isRegular && rounds[i]-rounds[i-1] == rounds[1]-rounds[0]
	}
	switch {
	case n == 0:
		return ""
	case n > 2 && rounds[n-1]-rounds[0] == n-1:
		return fmt.Sprintf("%s\u00a0@%d–%d", again, rounds[0], rounds[n-1])
	case n <= mostListed:
		return again + "\u00a0" + roundList(rounds)
	case isRegular:
		return fmt.Sprintf("%s\u00a0%s,\u00a0…,\u00a0%d", again, roundList(rounds[:2]), rounds[n-1])
	}
	return fmt.Sprintf(w.Word("again\u00a0%d× in\u00a0@%d–%d", "+%d× @%d–%d"), n, rounds[0], rounds[n-1])
}

func roundList(rounds []int) string {
	var list []string
	for _, round := range rounds {
		list = append(list, strconv.Itoa(round))
	}
	return "@" + strings.Join(list, ",\u00a0")
}

// BriefRedundancy writes the sentences that replace the labels of a brief lineage, given the steps that it
// draws. Either may be "".
func (w Labeler) BriefRedundancy(drawn []*story.Step) (resent, replaceable string) {
	messages := slices.DeleteFunc(slices.Clone(drawn), func(s *story.Step) bool { return !s.Travels() })
	slices.SortStableFunc(messages, func(a, b *story.Step) int { return a.Time - b.Time })
	having := func(trait func(*story.Redundancy) bool) func(*story.Step) bool {
		return func(s *story.Step) bool {
			r := s.Message().Redundancy
			return r != nil && r.Needed > 0 && trait(r)
		}
	}
	isResent := having(func(r *story.Redundancy) bool { return r.Resent })
	if list := w.messagesWith(messages, isResent); list != "" {
		resent = w.Word("Resent if lost: ", "n×: ") + list
	}
	if list := w.messagesWith(messages, having(w.isReplaceable)); list != "" {
		replaceable = w.Word("Replaceable by other messages: ", "∨ …: ") + list
	}
	return resent, replaceable
}

// messagesWith names the relations of the sorted messages that have a trait. If only some of a relation
// have it, the name has their rounds, or the word "some" if the rounds do not identify them.
func (w Labeler) messagesWith(messages []*story.Step, has func(*story.Step) bool) string {
	var relations []datalog.RelID
	with, without := map[datalog.RelID][]int{}, map[datalog.RelID][]int{}
	for _, m := range messages {
		r := m.Tuple.Relation
		if !has(m) {
			without[r] = append(without[r], m.Time)
			continue
		}
		if with[r] == nil {
			relations = append(relations, r)
		}
		with[r] = append(with[r], m.Time)
	}
	if len(relations) > 1 && len(without) == 0 {
		return w.Word("all messages", "→")
	}
	var names []string
	for _, r := range relations {
		name, rounds := w.Relation(r), slices.Compact(with[r])
		const mostRounds = 2
		isShared := func(round int) bool { return slices.Contains(without[r], round) }
		switch {
		case without[r] == nil:
		case len(rounds) > mostRounds || slices.ContainsFunc(rounds, isShared):
			name = w.Word("some\u00a0", "…\u00a0") + name
		default:
			name += "\u00a0" + roundList(rounds)
		}
		names = append(names, name)
	}
	return strings.Join(names, ", ")
}
