package molly_test

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/datalog"
	"molly/failure"
	"molly/internal/dev/volume"
	"molly/protocols"
	"molly/viz/lineage"
	"molly/viz/scene"
)

const millimetre = 72 / 25.4

// account is the cause and the lineage diagram of a counterexample.
type account struct {
	cause  string
	figure *scene.Scene
	run    *scene.Scene // the space-time diagram
}

// accountOf explains a program's counterexample, and checks that both forms have every fault,
// input and conflicting tuple. It returns nil if there is no counterexample.
func accountOf(t *testing.T, q *molly.Question, v *molly.Verdict) *account {
	t.Helper()
	if len(v.Findings) == 0 {
		return nil
	}
	why, err := q.Summarized(t.Context(), v)
	if err != nil {
		t.Fatal(err)
	}
	scenario, options := v.Findings[0].Scenario, lineage.Options{Fold: lineage.Readable}
	options.Width = 84 * millimetre
	figure, err := q.DrawLineage(t.Context(), scenario, molly.Picture{Lineage: options})
	if err != nil {
		t.Fatal(err)
	}
	cause, drawn := why.Summary.Cause(), ""
	for i, item := range figure.Items {
		if item.Node != nil {
			drawn += fmt.Sprintln(item.Node.Label, item.Data)
			for _, other := range figure.Items[:i] {
				if other.Node != nil && other.Node.Box.Overlaps(item.Node.Box) {
					t.Errorf("%q overlaps %q", item.Node.Label, other.Node.Label)
				}
			}
		}
	}
	var tuples []string
	for _, c := range why.Summary.Conflict[:min(len(why.Summary.Conflict), 6)] {
		tuples = append(tuples, datalog.FormatTuple(why.Summary.Program.Relations[c.Relation].Name, c.Args))
	}
	for _, f := range scenario {
		switch {
		case f.Kind == failure.Input && !f.IsChoice():
			tuples = append(tuples, f.Node)
		case f.Kind != failure.Input && !strings.Contains(drawn, f.String()):
			t.Errorf("the diagram lacks %v:\n%s", f, drawn)
		}
	}
	for _, tuple := range tuples {
		if !strings.Contains(cause, tuple) || !strings.Contains(drawn, tuple) {
			t.Errorf("%s is missing:\n%s\n%s", tuple, cause, drawn)
		}
	}
	if generatedName.MatchString(cause) {
		t.Errorf("a generated relation is visible:\n%s", cause)
	}
	return &account{cause, figure, spaceTimeOf(t, q, scenario, why.Summary)}
}

func explainProgram(t *testing.T, files fs.FS, name string) *account {
	t.Helper()
	p, err := molly.LoadFS(t.Context(), files, name)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	v, err := q.Verify(t.Context(), molly.Search{})
	if err != nil {
		t.Fatal(err)
	}
	return accountOf(t, q, v)
}

var tuplePattern = regexp.MustCompile(`\w+\(`)

// accountSizes counts the accounts that fit a slide or a column.
type accountSizes struct{ total, causes, figures, runs int }

func (s *accountSizes) add(t *testing.T, a *account) {
	s.total++
	if strings.Count(a.cause, "\n") <= 15 && len(tuplePattern.FindAllString(a.cause, -1)) <= 24 {
		s.causes++
	} else {
		t.Logf("a long cause:\n%s", a.cause)
	}
	if a.run.H <= 150*millimetre {
		s.runs++
	}
	if a.figure.W <= 84.01*millimetre && a.figure.H <= 150*millimetre {
		s.figures++
	} else {
		t.Logf("a figure of %.0f by %.0f mm:\n%s", a.figure.W/millimetre, a.figure.H/millimetre, a.cause)
	}
}

func (s accountSizes) check(t *testing.T) {
	t.Logf("of %d counterexamples, %d causes, %d lineage and %d space-time diagrams fit",
		s.total, s.causes, s.figures, s.runs)
	if s.total == 0 || min(s.causes, s.figures, s.runs)*10 < s.total*9 {
		t.Error("want 90% to fit")
	}
}

func TestCausesShowTheBug(t *testing.T) {
	var sizes accountSizes
	for name, patterns := range map[string][]string{
		"flush":  {`input flush\("f"\); stores saved\("f"\)`, `cannot store data\("f"\) because saved\("f"\) holds`},
		"remove": {`loses has\("a"\) because remove\("a"\) holds`},
		"redlock": {
			`the message to x is lost, so x lacks key\("x", "p"`, `y  goes down .* having lost key\("y", "p"`,
			`y  receives set from q.* sends ok\("q", "y"\)`,
		},
		"zab_sync":   {`time 5 +b .* sends ack\("a", "b", 1\)`, `so b lacks disk\("b", 1\)`},
		"stale_nack": {`stores length\("b", 1\), replacing length\("b", 2\)`},
		"kip279":     {`cannot derive drops\("b", 1\) because 1 > 1 is false`},
		"deadlock": {
			`cannot derive grants\("x", "b"\) because owner\("x", "a"\) holds`,
			`cannot derive grants\("y", "a"\) because owner\("y", "b"\) holds`,
		},
		"gap":        {`lost and never resent`, `has expects\("r", 1\);\s+cannot store expects\("r", 3\)`},
		"pause":      {`a  is paused`, `time 7  a  sends write\("s", 1\) to s`},
		"unsynced":   {`log\("f", 1\) is not synced`},
		"delete":     {`loses lock\("s", "a"\) because expire\("s"\) holds`},
		"fault":      {`fault corrupt\("a"\) occurs; stores value\("a", 0\)`, `receives report from a.* count 1 >= 1`},
		"chord_join": {`b  loses knows\("b", "c"\)`},
		"deaf_candidate": {
			`a  receives probe from c;.* cannot derive listens\("a"\) because candidate\("a", \d+\) holds`,
			`cannot derive grants\("c", \d+, "a"\) because 1 >= 2 is false, and this repeats every 3 rounds`,
		},
	} {
		a := explainProgram(t, os.DirFS("testdata/causes"), name+".ded")
		sizes.add(t, a)
		for _, pattern := range patterns {
			if !regexp.MustCompile(pattern).MatchString(a.cause) {
				t.Errorf("%s: no match for %s in\n%s", name, pattern, a.cause)
			}
		}
		if name == "deaf_candidate" && regexp.MustCompile(`time ([7-9]|\d\d) +b `).MatchString(a.cause) {
			t.Errorf("b acts after its crash:\n%s", a.cause)
		}
	}
	sizes.check(t)
}

// The invariant counts copies in a premise, and the bug is that one of them disappears.
func TestConflictHasLostBinding(t *testing.T) {
	cause := explainProgram(t, os.DirFS("examples/bugs"), "stale_nack_bug.ded").cause
	for _, want := range []string{`replacing length("b", 2)`, `but no length("b", 2)`} {
		if !strings.Contains(cause, want) {
			t.Errorf("missing %s in\n%s", want, cause)
		}
	}
}

var modelLine = regexp.MustCompile(`(?m)^// (?:molly: (.*)|expect: (.*)→ counterexample)`)

func TestCausesOfBundledCounterexamples(t *testing.T) {
	names, err := fs.Glob(protocols.Library(), "*/*.ded")
	if err != nil {
		t.Fatal(err)
	}
	var sizes accountSizes
	for i, name := range names {
		if volume.Reduced() && i%4 != 0 {
			continue
		}
		source, _ := protocols.Text(name)
		directive := ""
		for _, line := range modelLine.FindAllStringSubmatch(source, -1) {
			if directive += line[1]; line[1] != "" {
				continue
			}
			settings := map[string]string{}
			for _, setting := range strings.Fields(directive + " " + line[2]) {
				key, _, _ := strings.Cut(setting, "=")
				settings[key] = setting
			}
			protocol := strings.TrimSuffix(name, ".ded") + " " + strings.Join(slices.Sorted(maps.Values(settings)), " ")
			t.Run(protocol, func(t *testing.T) { sizes.add(t, explainProgram(t, protocolFiles(t, protocol), "main.ded")) })
		}
	}
	sizes.check(t)
}
