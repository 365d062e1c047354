package view

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/dev/scenes"
	"molly/internal/dev/volume"
	"molly/internal/explain/waits"
	"molly/provenance"
	"molly/verify"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
)

var drawnPrograms = flag.Int("programs", 250, "TestFaultsAreDrawn: how many random programs to try")

// Every fault of a minimal counterexample appears in verify's explanation, the terminal diagram, the
// space-time diagram and the lineage, even under tight size limits. The random programs have negation
// and aggregates.
//
//	go test ./viz/view -run FaultsAreDrawn -programs 10000
func TestFaultsAreDrawn(t *testing.T) {
	programs := *drawnPrograms
	if volume.Reduced() {
		programs = volume.Tiered(15, 60, 60)
	}
	r := rand.New(rand.NewPCG(19, 5))
	drawn := 0
	for range programs {
		task := randprog.NewTask(r, randprog.Options{NoOverflow: true}, 1000)
		drawn += faultsAreDrawn(t, "random.ded", task.Program, verify.Options{Spec: task.Spec, Nodes: task.Nodes})
		if t.Failed() {
			t.Fatalf("%v", task)
		}
	}
	if drawn < programs/4 {
		t.Errorf("only %d faults of %d programs were looked for", drawn, programs)
	}
	t.Logf("%d faults were looked for", drawn)
}

// These are the regression cases of TestFaultsAreDrawn.
func TestFaultsOfCasesAreDrawn(t *testing.T) {
	for name, faults := range map[string]int{"abd-regular": 4, "explain_max_hides_fault": 1, "saga": 1, "seen-crash": 1} {
		text, err := os.ReadFile(filepath.Join("..", "..", "cmd", "molly", "testdata", "cases", name+".ded"))
		if err != nil {
			t.Fatal(err)
		}
		if name == "saga" {
			text = bytes.Replace(text, []byte("crashes=0"), []byte("crashes=1"), 1)
		}
		p, o := load(t, name+".ded", string(text))
		if got := faultsAreDrawn(t, name, p, o); got < faults {
			t.Errorf("%s: %d faults were looked for", name, got)
		}
	}
}

// faultsAreDrawn checks that the faults of a program's first counterexample are drawn, and counts
// them.
func faultsAreDrawn(t *testing.T, name string, p *datalog.Program, o verify.Options) int {
	t.Helper()
	w, err := verify.NewSearchWorld(t.Context(), p, o)
	if err != nil {
		t.Fatal(err)
	}
	v, err := w.Verify(t.Context(), o)
	if wrong := (*verify.ProgramError)(nil); err != nil && !errors.As(err, &wrong) {
		t.Fatalf("%v\n%v", err, o.Spec)
	}
	if err != nil || len(v.Findings) == 0 {
		return 0 // it overflows, or there is nothing to draw
	}
	scenario := v.Findings[0].Scenario
	judged, err := w.Judge(t.Context(), scenario)
	if err != nil {
		t.Fatal(err)
	}
	graph, err := Outcome(t.Context(), judged, w.Space, waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	trace := Trace(name, judged, graph)
	for _, c := range trace.Changes {
		relation, _, _ := strings.Cut(c.Text, "(")
		id, _ := p.Lookup(relation)
		if c.Kind != viz.Missing && !slices.ContainsFunc(words{}.relationChanges(judged.Run, []datalog.RelID{id}, nil), sameChange(c)) {
			t.Errorf("%s: the marked change %+v does not occur in the run", name, c)
		}
	}
	for _, strong := range []bool{false, true} {
		o := lamport.Options{Strong: strong}
		if strong {
			o.Width = 240
		}
		s := lamport.Draw(trace, o)
		for _, fault := range scenes.Unreadable(s) {
			t.Errorf("%s: the space-time diagram (strong: %v): %s", name, strong, fault)
		}
		for _, f := range scenario {
			if !inDiagram(s, f) {
				t.Errorf("%s: the space-time diagram (strong: %v) does not show %v", name, strong, f)
			}
		}
	}
	for _, boxes := range []int{lineage.Readable, 5} {
		shown, _ := LineageWithin(boxes, name, judged.Run, graph.Graph)
		s := lineage.Draw(shown, lineage.Options{Fold: boxes, Width: float64(300 * (boxes % 2))})
		for _, fault := range scenes.Unreadable(s) {
			t.Errorf("%s: the lineage in %d boxes: %s", name, boxes, fault)
		}
		for _, f := range scenario {
			if !inLineage(s, f) {
				t.Errorf("%s: the lineage in %d boxes does not show %v", name, boxes, f)
			}
		}
	}
	reason := graph.Reason()
	seenInTerminal(t, judged.Run, reason)
	return len(scenario)
}

// inDiagram reports whether a space-time diagram shows a fault: as a lost, delayed or duplicated
// message that is not faint, as the dagger of a crash, or as the gap of an outage.
func inDiagram(s *scene.Scene, f failure.Fault) bool {
	return slices.ContainsFunc(s.Items, func(it scene.Item) bool {
		if f.Kind == failure.Crash {
			return it.Class == "crash" && attribute(it, "node") == f.Node && attribute(it, "time") == strconv.Itoa(f.Time)
		}
		switch f.Kind {
		case failure.Outage:
			return it.Class == "outage" && attribute(it, "node") == f.Node && attribute(it, "time") == strconv.Itoa(f.Time)
		case failure.Input:
			return (it.Class == "input" && attribute(it, "time") == strconv.Itoa(f.Time)) || strings.Contains(s.Title, f.String())
		}
		words := strings.Fields(it.Class)
		kind := map[failure.Kind]string{failure.Omission: "lost", failure.Late: "late", failure.Twice: "copy"}[f.Kind]
		if !slices.Contains(words, "message") || !slices.Contains(words, kind) || slices.Contains(words, "faint") {
			return false
		}
		if f.Kind == failure.Late && strings.Contains(it.Title, f.String()) {
			return true // it may delay later messages
		}
		return attribute(it, "from") == f.Node && attribute(it, "to") == f.To && attribute(it, "sent") == strconv.Itoa(f.Time)
	})
}

// inLineage reports whether a box of a lineage shows the fault.
func inLineage(s *scene.Scene, f failure.Fault) bool {
	return slices.ContainsFunc(s.Items, func(it scene.Item) bool {
		return strings.Contains(" "+attribute(it, "faults")+" ", " "+f.String()+" ")
	})
}

func attribute(it scene.Item, name string) string {
	for _, a := range it.Data {
		if a.Name == name {
			return a.Value
		}
	}
	return ""
}

// seenInTerminal checks that the terminal diagram shows the faults at several size limits.
func seenInTerminal(t *testing.T, run *eval.Run, reason *provenance.Graph) {
	t.Helper()
	for _, most := range []size{{24, 10}, {3, 10}, {3, 1}} {
		text, _ := terminal(run, reason, most)
		lines := strings.Split(text, "\n")
		heading := []rune(lines[0])
		column := func(line []rune, node string) rune {
			at := len([]rune(strings.SplitN(string(heading)+" ", " "+node+" ", 2)[0])) + 1
			if at >= len(line) {
				return ' '
			}
			return line[at]
		}
		for _, f := range run.Scenario {
			time, found := 0, false
			for _, text := range lines[1:] {
				if fields := strings.Fields(text); len(fields) > 0 {
					if n, err := strconv.Atoi(fields[0]); err == nil {
						time = n
					} else if fields[0] == "⋮" {
						time = 0
					}
				}
				line := []rune(text)
				if f.Kind == failure.Twice {
					found = found || strings.Contains(text, fmt.Sprintf("@%d again", f.Time))
				}
				if f.Kind == failure.Late && run.Spec.FIFO {
					found = found || (column(line, f.Node) == '●' && strings.ContainsRune("↘↙", column(line, f.To)))
				}
				if time != f.Time {
					continue
				}
				switch f.Kind {
				case failure.Crash:
					found = found || column(line, f.Node) == '†'
				case failure.Outage:
					found = found || column(line, f.Node) == '┴'
				case failure.Input:
					node, _, _ := About(run.Nodes(), run.Program().Inputs[f.D-1].Args)
					found = found || node == "" || column(line, node) == '◆'
				case failure.Late:
					found = found || (column(line, f.Node) == '●' && strings.ContainsRune("↘↙", column(line, f.To)))
				case failure.Omission:
					found = found || (column(line, f.Node) == '●' && column(line, f.To) == '✗')
				}
			}
			if !found {
				t.Errorf("the terminal's diagram in %v does not show %v:\n%s", most, f, text)
			}
		}
	}
}

// An omitted or delayed message is never faint. If no message lost to a crash is relevant, the first
// is still drawn in full.
func TestShowFaults(t *testing.T) {
	var faults [][]failure.Fault
	messages := func() (list []viz.Message) {
		faults = nil
		for _, m := range []struct {
			sent  int
			fault failure.Fault
		}{{1, failure.Fault{}}, {1, failure.Omit("a", "b", 1)}, {2, failure.CrashAt("a", 2)}, {2, failure.CrashAt("a", 2)}, {3, failure.CrashAt("a", 2)}, {1, failure.LateBy("a", "c", 1, 2)}} {
			list = append(list, viz.Message{Sent: m.sent, Faint: true})
			faults = append(faults, []failure.Fault{m.fault})
		}
		return list
	}
	faint := func(list []viz.Message) (text string) {
		for _, m := range list {
			text += map[bool]string{true: "faint ", false: "strong "}[m.Faint]
		}
		return text
	}
	scenario := failure.NewScenario(failure.Omit("a", "b", 1), failure.CrashAt("a", 2), failure.LateBy("a", "c", 1, 2))
	list := messages()
	showFaults(scenario, list, faults)
	if got := faint(list); got != "faint strong strong strong faint strong " {
		t.Errorf("of what does not matter, it is %s", got)
	}
	list = messages()
	list[4].Faint = false
	showFaults(scenario, list, faults)
	if got := faint(list); got != "faint strong faint faint strong strong " {
		t.Errorf("where something matters, it is %s", got)
	}
}
