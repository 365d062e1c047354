package crosscheck

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/dedalus/datalog"
	"molly/internal/dev/tier"
	"molly/internal/explain/story"
	"molly/viz/internal/figure"
)

// panel is a story with the steps that its half of a comparison draws.
type panel struct {
	*story.Story
	drawn []*story.Step
}

func beside(t *testing.T, bug, fixed *molly.Execution, edit story.Edit) [2]panel {
	t.Helper()
	s := tell(t, bug)
	if !s.Against(t.Context(), fixed.Run) {
		t.Fatal("there is no deciding step")
	}
	s.Apply(edit)
	s.Align()
	drawn := map[*story.Story][]*story.Step{}
	page := figure.Options{Width: 178 * millimetre}
	figure.BesideFix(s, page, func(s *story.Story, o figure.Options) figure.Figure {
		f := figure.Chart(s, o)
		drawn[s] = f.Steps
		return f
	})
	return [2]panel{{s, drawn[s]}, {s.Decision.Fixed, drawn[s.Decision.Fixed]}}
}

// events identifies the messages and changes among some steps, independently of their program.
func events(s *story.Story, steps []*story.Step) (list []string) {
	for _, step := range steps {
		if step.Kind != story.Message && !step.IsChange() {
			continue
		}
		tuple := datalog.FormatTuple(s.Run.Program().SourceName(step.Tuple.Relation), step.Tuple.Args)
		list = append(list, fmt.Sprint(step.Node, "@", step.Time, " ", step.Kind, " ", tuple, step.Late()))
	}
	return list
}

// checkAligned requires each panel to draw or fold each message and change that the other draws, if its run has it.
func checkAligned(t *testing.T, name string, panels [2]panel) {
	t.Helper()
	for side, p := range panels {
		other := panels[1-side]
		whole := must(story.Whole(t.Context(), other.Run))
		folded := slices.DeleteFunc(other.All(), func(s *story.Step) bool { return other.Look(s).Into == nil })
		happen, drawn := events(whole, whole.All()), events(other.Story, slices.Concat(other.drawn, folded))
		early := slices.DeleteFunc(slices.Clone(p.drawn), func(s *story.Step) bool {
			return s.Time >= other.Violated.Time || s.Conflict || p.IsMarked(s)
		})
		for _, event := range events(p.Story, early) {
			if slices.Contains(happen, event) && !slices.Contains(drawn, event) {
				t.Errorf("%s: both runs have %s, but only panel %d draws it", name, event, side)
			}
		}
	}
}

func TestPanelsOfBugsAreAligned(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	for _, b := range bugs() {
		_, x := b.replay(t, "bug")
		_, fixed := b.replay(t, "fixed")
		checkAligned(t, b.name, beside(t, x, fixed, story.Edit{}))
	}
}

func replayPair(t *testing.T, name string, faults ...string) (runs [2]*molly.Execution) {
	t.Helper()
	for i, variant := range []string{"bug", "fixed"} {
		p := must(molly.Load(t.Context(), "testdata/pairs/"+name+"_"+variant+".ded"))
		q, scenario, err := must(p.Question(molly.Options{})).Replay(faults...)
		if err != nil {
			t.Fatal(err)
		}
		runs[i] = must(q.Run(t.Context(), scenario))
	}
	return runs
}

// The scenarios of the pairs.
var (
	lostProbe = []string{"omit=r:s:5", "omit=s:r:8"}
	drops     = []string{`input=pass("a", "b", "obj")@1`, `input=drop("a", "obj")@2`, `input=drop("b", "obj")@4`}
)

func TestPanelsShowOnlyTrueDifferences(t *testing.T) {
	for _, c := range []struct {
		name      string
		faults    []string
		edit      story.Edit
		both, fix []string
	}{
		{"listing", drops, story.Edit{}, []string{"a@2 −holds(obj)", "o@5 listed(b,obj)"}, []string{"o@6 −listed(b,obj)"}},
		{"window", lostProbe, story.Edit{}, []string{"r@5 ack(2,1) → s lost"}, []string{"r@19 delivered(2)"}},
		{
			"window", lostProbe, story.Edit{Keep: []story.Selector{{Relation: "nxt"}}},
			[]string{"s@3 nxt: 2"}, []string{"s@17 nxt: 3"},
		},
	} {
		runs := replayPair(t, c.name, c.faults...)
		panels := beside(t, runs[0], runs[1], c.edit)
		checkAligned(t, c.name, panels)
		for side, p := range panels {
			lines := listing(p.Story, p.drawn)
			for _, line := range slices.Concat(c.both, c.fix) {
				if want := side == 1 || slices.Contains(c.both, line); slices.Contains(lines, line) != want {
					t.Errorf("%s: panel %d should have %q: %v\n%s", c.name, side, line, want, strings.Join(lines, "\n"))
				}
			}
		}
	}
}

// Before the first fault, a segment is accepted instead of being answered as a duplicate.
func TestRoutineBranchIsNoRefusal(t *testing.T) {
	s := tell(t, replayPair(t, "window", lostProbe...)[0])
	refusals := slices.DeleteFunc(s.All(), func(s *story.Step) bool { return s.Kind != story.Refusal || s.Refusal().Lasting })
	if got := listing(s, refusals); len(got) > 0 {
		t.Errorf("the refusals are %q, want none", got)
	}
	if got := listing(s, s.Waits); !slices.Contains(got, "s@22 no probe\u00a0→\u00a0r: has probed") {
		t.Errorf("the waits %q lack the guard of the probe", got)
	}
}

func TestTablesHaveTheSameRounds(t *testing.T) {
	runs := replayPair(t, "listing", drops...)
	s := beside(t, runs[0], runs[1], story.Edit{})[0].Story
	headings := slices.DeleteFunc(texts(figure.BesideFix(s, column, figure.Table)), func(text string) bool {
		return !strings.HasPrefix(text, "round ")
	})
	if half := len(headings) / 2; half < 2 || !slices.Equal(headings[:half], headings[half:]) {
		t.Errorf("the columns are %q", headings)
	}
}

func TestOverriddenDeletionDecides(t *testing.T) {
	runs := replayPair(t, "listing", drops...)
	s := beside(t, runs[0], runs[1], story.Edit{})[0].Story
	want := []string{"b@4 keeps holds(obj): insert overrides delete"}
	if got := listing(s, s.Decision.Taken()); !slices.Equal(got, want) {
		t.Errorf("the deciding step is %q, want %q", got, want)
	}
}
