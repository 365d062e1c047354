package failure

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/numeral"
)

// streaks divides sorted losses into those of one link in the same or consecutive rounds. The loss of a
// retransmission continues a streak too.
func streaks(losses []Fault) (list [][]Fault) {
	onLink := map[string][]int{} // indexes into list
	for _, f := range losses {
		link := f.link()
		candidates := onLink[link]
		i := slices.IndexFunc(candidates, func(streak int) bool {
			last := list[streak][len(list[streak])-1]
			resent := f.Kind == Lose && f.Node == last.Node
			return f.Kind == last.Kind && (f.Time <= last.Time+1 || resent)
		})
		if i < 0 {
			onLink[link] = append(candidates, len(list))
			list = append(list, []Fault{f})
		} else {
			list[candidates[i]] = append(list[candidates[i]], f)
		}
	}
	return list
}

// link names the link of an omission or of a lost message.
func (f Fault) link() string {
	if f.Kind == Omission {
		return quoted(f.Node) + " → " + quoted(f.To)
	}
	_, sender := f.tupleAndSender()
	return sender + " → " + quoted(f.Location())
}

func (f Fault) tupleAndSender() (tuple, sender string) {
	end := strings.LastIndex(f.Node, ")"+sentFrom) + 1
	return f.Node[:end], strings.TrimPrefix(f.Node[end:], sentFrom)
}

func describeStreak(streak []Fault) string {
	first := streak[0]
	if len(streak) == 1 {
		return first.Describe()
	}
	times := map[string][]int{}
	for _, f := range streak {
		times[f.Node] = append(times[f.Node], f.Time)
	}
	if first.Kind == Omission {
		return Cut{Sides: [][]string{{first.Node}, {first.To}}, Times: times[first.Node]}.Describe()
	}
	var messages []string
	for _, f := range streak {
		if tuple, _ := f.tupleAndSender(); f.Time == times[f.Node][0] {
			messages = append(messages, tuple+" sent at "+numeral.Ranges(times[f.Node]))
		}
	}
	return fmt.Sprintf("%s lost %s: %d losses", first.link(), strings.Join(messages, "; "), len(streak))
}
