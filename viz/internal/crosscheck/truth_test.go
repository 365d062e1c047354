package crosscheck

import (
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/explain/waits"
	"molly/viz/scene"
)

// truthRuns has a violating run for each spec in testdata/truth, with texts that its cause and its
// lineage must have, and one that the cause must lack.
var truthRuns = map[string]struct {
	eot                  int
	faults               []string
	cause, figure, lacks string
}{
	"skip":        {eot: 4, cause: "because processed(1) holds", figure: "has processed(S=1)"},
	"two_heads":   {eot: 4, cause: "because sealed holds", figure: "has sealed"},
	"dead_commit": {eot: 8, faults: []string{"crash=l@2"}, cause: "l  receives agree from f"},
	"late_grant":  {eot: 6, faults: []string{"late=a:b:1:2"}, figure: "grant → b late @4"},
	"underscore":  {eot: 4, faults: []string{"omit=c:s:2"}, figure: "start_ts 1, primary_key x"},
	"untaken":     {eot: 4, faults: []string{"omit=c:s:1"}, cause: "never taken", lacks: "times out"},
	"rebalance":   {eot: 42, faults: []string{"omit=a:g:1", "omit=b:g:9"}, figure: "indirect"},
	"fifo":        {eot: 5, faults: []string{`hold=first("s") from c@1:2`}, figure: "first → s late @4"},
	"outage": {
		eot: 8, faults: []string{"outage=r@4..5"},
		cause: "time 3  r  deletes inbox(1)", lacks: "forgets inbox",
	},
	"beats": {
		eot: 7, faults: []string{`input=stands("a")@2`, `input=stands("b")@6`},
		cause: "ignores beat(0) from b and c", lacks: "from a and b",
	},
	"lock": {eot: 12, figure: "unlock → s", faults: []string{
		`input=wants("c1")@1`, `input=wants("c2")@1`, `input=wants("c3")@7`,
		"omit=c2:s:3", "omit=c2:s:5", "omit=c2:s:7",
	}},
	"collapse": {eot: 18, cause: "deletes rollback(plain)", figure: "−rollback(plain)", faults: []string{
		`input=reads("r")@1`, `lose=acquire("k1", "c") from c@1`,
		`input=k1 handles check("k1", "r", "k2")@5`, `lose=status("r", "k2", "aborted") from k1@5`,
		`input=collapse("k1")@6`, `arrive=status("r", "k2", "aborted") from k1@10`,
	}},
}

func explainTruth(t *testing.T, name string) *causes.Explanation {
	t.Helper()
	c := truthRuns[name]
	p := must(molly.Load(t.Context(), "testdata/truth/"+name+".ded"))
	q := must(p.Question(molly.Options{EOT: new(c.eot), EFF: new(min(c.eot, 12))}))
	q, scenario, err := q.Replay(c.faults...)
	if err != nil {
		t.Fatal(err)
	}
	e := must(causes.Explain(t.Context(), q, scenario, 0, waits.DefaultWork))
	if e == nil {
		t.Fatal("the run has no violation")
	}
	return e
}

func TestExplanationsAreTrue(t *testing.T) {
	tier.Slow(t, "follows growing runs")
	for name, c := range truthRuns {
		t.Run(name, func(t *testing.T) {
			e := explainTruth(t, name)
			for _, p := range e.Check(t.Context()) {
				t.Errorf("%s: %s", p.Kind, p.Detail)
			}
			cause := e.Cause.Text()
			if !strings.Contains(cause, c.cause) || (c.lacks != "" && strings.Contains(cause, c.lacks)) {
				t.Errorf("want a cause with %q and without %q:\n%s", c.cause, c.lacks, cause)
			}
			drawn := strings.ReplaceAll(strings.Join(texts(e.Lineage), " "), "\u00a0", " ")
			if !strings.Contains(drawn, c.figure) {
				t.Errorf("the lineage lacks %q: %s", c.figure, drawn)
			}
		})
	}
}

func TestFalseFiguresAreRejected(t *testing.T) {
	isLate := func(it scene.Item) bool { return it.Class == "edge late" }
	for kind, falsify := range map[string]func(*causes.Explanation){
		"remote state": func(e *causes.Explanation) {
			e.Lineage.Items[slices.IndexFunc(e.Lineage.Items, isLate)].Class = "edge state"
		},
		"repeated arrival": func(e *causes.Explanation) {
			items := e.Lineage.Items
			e.Lineage.Items = append(items, items[slices.IndexFunc(items, isLate)])
		},
		"dead end": func(e *causes.Explanation) {
			e.Lineage.Items = slices.DeleteFunc(e.Lineage.Items, isLate)
		},
		"overtaking": func(e *causes.Explanation) {
			for _, it := range e.Chart.Items {
				if it.Edge != nil && it.Edge.Label == "second" {
					it.Edge.Route.Steps = it.Edge.Route.Steps[:2] // a straight arrow
				}
			}
		},
	} {
		e := explainTruth(t, "fifo")
		falsify(e)
		if !slices.ContainsFunc(e.Check(t.Context()), func(p causes.Problem) bool { return p.Kind == kind }) {
			t.Errorf("the check does not report %q", kind)
		}
	}
}
