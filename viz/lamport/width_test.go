package lamport

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/scenes"
	"molly/internal/dev/tier"
	"molly/viz"
	"molly/viz/scene"
)

// traces returns the traces of the other tests and some crowded ones.
func traces() map[string]viz.Trace {
	all := cases()
	maps.Copy(all, asynchrony())
	for seed := range uint64(12) {
		all[fmt.Sprintf("rich %d", seed)] = rich(seed)
	}
	all["crowd"] = crowd([]string{"a", "b", "c", "d", "e", "f"}, 4)
	all["long names"] = crowd([]string{"coordinator", "participant-1", "participant-2"}, 4)
	return all
}

// A diagram is readable at any requested width, and exceeds that width only as much as necessary.
func TestWidths(t *testing.T) {
	tier.Slow(t, "draws many diagrams")
	for name, trace := range traces() {
		for _, width := range []float64{90, 130, 180, 240, 505} {
			for _, details := range []bool{false, true} {
				o := Options{Width: width, Details: details}
				s := Draw(trace, o)
				for _, fault := range scenes.Unreadable(s) {
					t.Errorf("%s in %v points: %s", name, width, fault)
				}
				if s.W < width-0.01 || (s.W > width+0.01 && width > 200) {
					t.Errorf("%s in %v points: it is %.1f wide", name, width, s.W)
				}
				o.Width = s.W
				if again := Draw(trace, o); math.Abs(again.W-s.W) > 0.01 {
					t.Errorf("%s: it fits in %.1f points, and then it does not", name, s.W)
				}
			}
		}
		for _, width := range []float64{150, 240} {
			s := Compare(trace, later(trace), Options{Width: width})
			for _, fault := range scenes.Unreadable(s) {
				t.Errorf("%s beside itself in %v points: %s", name, width, fault)
			}
		}
	}
}

// texts returns the lines of the items whose class starts with a prefix.
func texts(s *scene.Scene, class string) (lines []string) {
	for _, it := range s.Items {
		for _, shape := range it.Shapes {
			if text, ok := shape.(scene.Text); ok && strings.HasPrefix(it.Class, class) {
				lines = append(lines, text.String)
			}
		}
	}
	return lines
}

// Only the labels that do not fit get numbers, and no word is broken.
func TestLabelsDegradeOneAtATime(t *testing.T) {
	const long = "acknowledgement_of_every_single_entry"
	trace := viz.Trace{
		Nodes: []string{"a", "b", "c", "d", "e", "f"}, First: 1, Last: 4,
		Messages: []viz.Message{sent("ask", "a", "b", 1), sent(long, "c", "d", 2), sent("prewrite_done", "d", "c", 3)},
		Changes: []viz.Change{
			{Node: "b", Time: 2, Text: "version(t1, 5)"}, {Node: "c", Time: 2, Text: "snapshot(3)"},
			{Node: "d", Time: 3, Text: "log(" + long + ")"},
		},
		Outcomes: []viz.Outcome{{Name: "never", Cells: []viz.Cell{
			{Node: "e", Text: `"causal reversal" at time 4`, Missing: true}, {Node: "f", Text: `"causal reversal" at time 4`, Missing: true},
		}}},
	}
	s := Draw(trace, Options{Width: 238})
	if got, want := strings.Join(texts(s, "legend"), "|"), "[1] "+long+" → d|[2] + log("+long+")"; got != want {
		t.Errorf("the numbered labels are %q, want %q", got, want)
	}
	all := strings.Join(texts(s, ""), "|")
	for _, want := range []string{"|ask|", "prewrite_done", "version(t1, 5)", "snapshot(3)", "+ log [2]", `e, f: "causal reversal" at time 4`} {
		if !strings.Contains(all, want) {
			t.Errorf("the diagram lacks %q: %s", want, all)
		}
	}
	if s.W != 238 {
		t.Errorf("the width is %v", s.W)
	}
}

func TestLongNamesAreNumberedOneAtATime(t *testing.T) {
	trace := viz.Trace{Nodes: []string{"a", "transaction_coordinator", "resource_manager", "b"}, First: 1, Last: 2}
	s := Draw(trace, Options{Width: 170})
	if got := texts(s, "node"); !slices.Equal(got, []string{"a", "[1]", "resource_manager", "b"}) {
		t.Errorf("the names are %q", got)
	}
}

// A fold has its caption and no zigzag, whether or not its times have drawn events.
func TestFolds(t *testing.T) {
	late := sent("old", "c", "a", 1)
	late.Late, late.Arrives = 10, 12
	for name, others := range map[string][]viz.Message{"empty": nil, "partly drawn": {sent("x", "a", "b", 5)}, "crossed": {late}} {
		trace := viz.Trace{
			Nodes: []string{"a", "b", "c"}, First: 1, Last: 20, Quiet: 1,
			Messages: append(others, sent("ask", "a", "b", 1), sent("vote", "b", "a", 12)),
			Folds:    []viz.Fold{{First: 2, Last: 11, Text: "a and b replicate entries 1 to 3", Messages: 14}},
		}
		for _, width := range []float64{0, 130, 238} {
			s := Draw(trace, Options{Width: width})
			if got := strings.Join(texts(s, "fold"), " "); got != "times 2–11: a and b replicate entries 1 to 3; 14 messages" {
				t.Errorf("%s at %v: the caption is %q", name, width, got)
			}
			zigzags := slices.DeleteFunc(slices.Clone(s.Items), func(it scene.Item) bool { return it.Class != "break" })
			if len(zigzags) != len(trace.Nodes) { // for the idle times 14 to 19
				t.Errorf("%s at %v: %d zigzags", name, width, len(zigzags))
			}
			for _, fault := range scenes.Unreadable(s) {
				t.Errorf("%s at %v: %s", name, width, fault)
			}
		}
	}
}

// A lost message ends next to the line of its receiver, and its cross is on no other arrow.
func TestStops(t *testing.T) {
	for name, trace := range traces() {
		for _, width := range []float64{0, 240} {
			o := Options{Width: width}
			d := planned(o.part(trace), o, natural(), busy(trace))
			d.settle(d.heights())
			for _, a := range d.arrows {
				if !a.lost || a.ending != viz.OnItsWay || a.from == a.to {
					continue
				}
				from, to := d.ends(a, d.at)
				end := a.route[len(a.route)-1]
				if left := end.Distance(to); left < d.size || left > max(5*d.size, 0.46*from.Distance(to)) || from.Distance(end) < 0.5*from.Distance(to) {
					t.Errorf("%s: the cross from %s to %s at %d is %.1f from its end", name, d.Nodes[a.from], d.Nodes[a.to], a.sent, left)
				}
			}
		}
	}
}

// A time window shows the sends and events within it. Later arrivals leave the diagram, and faults
// outside the window are listed.
func TestTimes(t *testing.T) {
	trace := viz.Trace{
		Nodes: []string{"a", "b"}, First: 1, Last: 9, Quiet: 1, Crashes: []viz.Crash{{Node: "b", Time: 8}}, Outages: []viz.Outage{{Node: "a", From: 2, Until: 5}},
		Messages: []viz.Message{sent("x", "b", "a", 1), sent("y", "a", "b", 6), {Label: "z", From: "b", To: "a", Sent: 2, Arrives: 6, Late: 3, Cause: "L(b,a,2,3)"}, lost("w", "a", "b", 1, "O(a,b,1)")},
		Faults:   []viz.Fault{{Text: "O(a,b,1)", Time: 1}, {Text: "L(b,a,2,3)", Time: 2}, {Text: "D(a,2,5)", Time: 2, Place: "a"}, {Text: "C(b,8)", Time: 8, Place: "b", Crash: true}, {Text: "O(b,a,4)", Time: 4}},
		Outcomes: []viz.Outcome{{Name: "post", Cells: []viz.Cell{{Node: "a", Text: "x"}}}},
	}
	for _, c := range []struct {
		times       [2]int
		messages    int
		crash, post bool
		elsewhere   string
		withoutOne  string
	}{
		{[2]int{0, 0}, 4, true, true, "", "O(b,a,4)"},
		{[2]int{3, 9}, 2, true, true, "O(a,b,1), D(a,2,5)", "O(b,a,4)"},
		{[2]int{1, 3}, 3, false, false, "C(b,8), O(b,a,4)", ""},
		{[2]int{6, 0}, 1, true, true, "O(a,b,1), L(b,a,2,3), D(a,2,5), O(b,a,4)", ""},
	} {
		s := Draw(trace, Options{Times: c.times})
		count := map[string]int{}
		var unseen []string
		for _, it := range s.Items {
			kind, _, _ := strings.Cut(it.Class, " ")
			count[kind]++
			if it.Class == "unseen" {
				unseen = append(unseen, it.Shapes[0].(scene.Text).String)
			}
		}
		if count["message"] != c.messages || (count["crash"] > 0) != c.crash || (count["outcome"] > 0) != c.post {
			t.Errorf("%v: %v", c.times, count)
		}
		got := strings.Join(unseen, "|")
		for words, faults := range map[string]string{"at other times: ": c.elsewhere, "not shown: ": c.withoutOne} {
			if has := strings.Contains(got, words); has != (faults != "") || (has && !strings.Contains(strings.ReplaceAll(got, "|", " "), words+faults)) {
				t.Errorf("%v: it says %q, and not %q", c.times, got, words+faults)
			}
		}
		for _, fault := range scenes.Unreadable(s) {
			t.Errorf("%v: %s", c.times, fault)
		}
	}
}
