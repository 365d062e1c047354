package crosscheck

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/failure"
	"molly/internal/dev/scenes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
	"molly/verify/expect"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// The diagrams of the bundled protocols are readable, without faults and for the expected
// counterexamples, at natural, column and page width. No text is off the page, overlapping or below 7
// points, no boxes overlap, and every fault is clearly marked.
func TestPicturesOfTheLibrary(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	list, err := molly.Protocols()
	if err != nil {
		t.Fatal(err)
	}
	list = slices.DeleteFunc(list, func(p molly.Protocol) bool { return p.Spec.EOT == 0 }) // too large to ground
	drawn := 0
	for n, protocol := range list {
		for k, e := range spread(protocol.Expected) {
			p, err := molly.Load(t.Context(), protocol.Name)
			if err != nil {
				t.Fatal(err)
			}
			q, err := p.Question(options(e))
			if err != nil {
				t.Fatal(err)
			}
			for i, width := range []float64{0, 84 * 72 / 25.4, 178 * 72 / 25.4} {
				if volume.Reduced() && (n+k+i)%3 != 0 {
					continue
				}
				style := scene.Style{Width: width}
				name := fmt.Sprintf("%s %v %v, %.0f points", protocol.Name, e.Spec, e.Faults, width)
				how := molly.Picture{
					Diagram: lamport.Options{Style: style, Details: k%2 == 1}, Lineage: lineage.Options{Style: style, Fold: lineage.Readable}, Difference: len(e.Faults) > 0 && i == 2,
				}
				s, err := q.Draw(t.Context(), e.Faults, how)
				if err != nil {
					t.Fatalf("%s: %v", name, err)
				}
				readable(t, name, s, width)
				faultsShown(t, name, s, e.Faults)
				drawn++
				if len(e.Faults) == 0 {
					continue
				}
				if s, err = q.DrawLineage(t.Context(), e.Faults, how); err != nil {
					t.Fatalf("%s: %v", name, err)
				}
				readable(t, name+", lineage", s, width)
				faultsNamed(t, name+", lineage", s, e.Faults)
				drawn++
			}
		}
	}
	if drawn < volume.Of(60, 100) {
		t.Errorf("only %d pictures were drawn", drawn)
	}
}

// spread chooses some expectations: the first one, and those with faults of different kinds.
func spread(all []expect.Expectation) (list []expect.Expectation) {
	known := map[string]bool{}
	for i, e := range all {
		var kinds []string
		for _, f := range e.Faults {
			if kind := fmt.Sprint(f.Kind); !slices.Contains(kinds, kind) {
				kinds = append(kinds, kind)
			}
		}
		key := strings.Join(kinds, " ")
		if i > 0 && (key == "" || known[key]) {
			continue
		}
		known[key] = true
		list = append(list, e)
	}
	return list
}

func options(e expect.Expectation) molly.Options {
	s := e.Spec
	return molly.Options{
		EOT: &s.EOT, EFF: &s.EFF, Crashes: &s.Crashes, Nodes: e.Nodes, Delay: &s.Delay, Restarts: &s.Restarts, MaxFaults: &s.MaxFaults,
		CrashUntil: &s.CrashUntil, NoLoss: &s.NoLoss, Twice: &s.Twice, FIFO: &s.FIFO, Lossy: &s.Lossy, Crashable: &s.Crashable,
		Pauses: &s.Pauses, Pausable: &s.Pausable, Skew: &s.Skew,
	}
}

// readable fails if a diagram is unreadable or has the wrong width.
func readable(t *testing.T, name string, s *scene.Scene, width float64) {
	t.Helper()
	if width > 0 && (s.W < width-0.01 || s.W > width+0.01) {
		t.Errorf("%s: it is %.1f points wide", name, s.W)
	}
	for _, fault := range scenes.Unreadable(s) {
		t.Errorf("%s: %s", name, fault)
	}
}

// faultsShown fails if a fault has no mark in the diagram, or only a faint one.
func faultsShown(t *testing.T, name string, s *scene.Scene, faults failure.Scenario) {
	t.Helper()
	for _, f := range faults {
		shown := slices.ContainsFunc(s.Items, func(it scene.Item) bool {
			switch {
			case slices.ContainsFunc(it.Data, func(a scene.Attribute) bool {
				return a.Name == "faults" && strings.Contains(a.Value, f.String())
			}):
				return true // in a step chart
			case f.Kind == failure.Crash:
				return it.Class == "crash" && it.Title == fmt.Sprintf("† %s@%d", f.Node, f.Time)
			case f.Kind == failure.Outage:
				return it.Class == "outage" && strings.HasPrefix(it.Title, fmt.Sprintf("%s is down from %d,", f.Node, f.Time))
			case f.Kind.OfInput() && !f.Kind.OfMessage():
				return (it.Class == "fault" || (it.Class == "input" && !f.Kind.IsFault())) && strings.HasSuffix(it.Title, fmt.Sprintf("@%d", f.Time))
			}
			return strings.HasPrefix(it.Class, "message") && strings.Contains(it.Title, f.String()) && !strings.Contains(it.Class, "faint")
		})
		if !shown {
			t.Errorf("%s: %v has no mark", name, f)
		}
	}
}

// faultsNamed fails if a fault of the run appears in no box of the lineage.
func faultsNamed(t *testing.T, name string, s *scene.Scene, faults failure.Scenario) {
	t.Helper()
	named := ""
	for _, it := range s.Items {
		for _, a := range it.Data {
			if a.Name == "faults" {
				named += a.Value + " "
			}
		}
	}
	for _, f := range faults {
		if f.Kind != failure.Input && !strings.Contains(named, f.String()) {
			t.Errorf("%s: no box names %v", name, f)
		}
	}
}

// spaceTimeOf draws a counterexample for a column, and checks that the diagram is readable and has
// every fault, input and conflicting tuple.
func spaceTimeOf(t *testing.T, q *molly.Question, faults failure.Scenario, why *story.Story) *scene.Scene {
	t.Helper()
	name, style := fmt.Sprint(q.Program.Name(), faults), scene.Style{Width: 84 * millimetre}
	s, err := q.Draw(t.Context(), faults, molly.Picture{Diagram: lamport.Options{Style: style}})
	if err != nil {
		t.Fatal(err)
	}
	readable(t, name, s, style.Width)
	faultsShown(t, name, s, faults)
	if why.Order != nil { // the title names operations instead of tuples
		if !strings.Contains(s.Title, " returns ") {
			t.Errorf("%s: the title %q names no result", name, s.Title)
		}
		return s
	}
	for _, c := range why.Conflict {
		if !strings.Contains(s.Title, q.Datalog().SourceName(c.Relation)) {
			t.Errorf("%s: the conflicting %s has no mark", name, q.Datalog().FormatFact(c.Fact))
		}
	}
	return s
}
