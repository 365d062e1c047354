package lamport

import (
	"fmt"
	"strings"
	"testing"

	"molly/viz"
)

// calls returns n messages with distinct names, each long enough to need its own line.
func calls(n int) (list []viz.Message) {
	for i := range n {
		list = append(list, sent(fmt.Sprintf("accepted_%c", 'a'+i), "a", "b", 1))
	}
	return list
}

// A label names relevant messages up to a high limit, and counts the rest.
func TestLongLabel(t *testing.T) {
	for _, c := range []struct {
		messages, relevant int
		end                string
	}{
		{1, 1, "accepted_a"}, {4, 0, "accepted_c, accepted_d"}, {5, 0, "accepted_c, 2 more"},
		{6, 6, "accepted_e, accepted_f"}, {7, 5, "accepted_e, 2 more"}, {12, 12, "accepted_h, 4 more"},
	} {
		trace := viz.Trace{Nodes: []string{"a", "b"}, First: 1, Last: 2, Messages: calls(c.messages)}
		for i := c.relevant; i < c.messages; i++ {
			trace.Messages[i].Faint = true
		}
		a := planned(trace, Options{}, natural(), busy(trace)).arrows[0]
		if !strings.HasSuffix(a.label, c.end) || strings.Join(a.lines, " ") != a.label {
			t.Errorf("%+v: the label is %q, wrapped as %q", c, a.label, a.lines)
		}
	}
}

// "×n" is the number of messages that a name stands for, and no other label uses the sign.
func TestTimesSignHasOneMeaning(t *testing.T) {
	resent, duplicate := lost("vote", "a", "b", 1, "O(a,b,1)"), sent("vote", "a", "b", 1)
	resent.Resent, duplicate.Copy, duplicate.Arrives = 2, true, 3
	for want, messages := range map[string][]viz.Message{
		"vote ×2":  {sent("vote", "a", "b", 1), sent("vote", "a", "b", 1)},
		"vote ×3":  {resent},
		"vote ×6":  {resent, resent},
		"vote, #2": {duplicate},
	} {
		trace := viz.Trace{Nodes: []string{"a", "b"}, First: 1, Last: 3, Messages: messages}
		o := Options{Neutral: true}
		if got := planned(trace, o, natural(), busy(trace)).arrows[0].label; got != want {
			t.Errorf("the label is %q, want %q", got, want)
		}
	}
}
