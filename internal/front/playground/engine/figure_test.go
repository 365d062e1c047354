package engine

import (
	"encoding/json"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/failure"
)

// readme has the two specs of the README.
var readme = map[string]string{
	"broadcast.ded": `// molly: nodes=a,b,c
bcast("a", "hello")@1;
log(N, P) :- bcast(N, P);
log(M, P)@async :- bcast(N, P), member(N, M), M != N;
log(N, P)@next :- log(N, P);
pre(M, P) :- log(N, P), member(N, M), notin crash(N, N, _), notin crash(M, M, _);
post(M, P) :- log(M, P);`,
	"relay.ded": `// molly: nodes=a,b,c crashes=1
include "broadcast.ded";
bcast(N, P) :- log(N, P);`,
}

// The lineage of a pass is that of molly draw --lineage post, and the run and its explanations have its rounds.
func TestLineageOfPass(t *testing.T) {
	var e Engine
	free := Execution{Main: "relay.ded", Files: readme}
	x := call[Executed](t, &e, "run", free)
	for _, want := range []string{"Goal at b: log(hello)", `data-label="log(&#34;b&#34;, &#34;hello&#34;)@2"`, "Proved: the protocol recovers within 1 round", "The drawn steps suffice"} {
		if !strings.Contains(strings.ReplaceAll(x.Lineage, "\u00a0", " "), want) {
			t.Errorf("the lineage lacks %q:\n%s", want, x.Lineage)
		}
	}
	because := call[Because](t, &Engine{}, "why", Why{free, `post("b", "hello")`, false})
	if x.EOT != 10 || because.Goal != `post("b", "hello")@10` {
		t.Errorf("the run has %d rounds, and the explanation is of %s", x.EOT, because.Goal)
	}
}

var itemWithTuples = regexp.MustCompile(`<g class="([a-z]+)[^>]* data-tuples="([^"]*)"`)

// Arrows, labels and boxes name their tuples, and each of those can be explained.
func TestDiagramsNameTheirTuples(t *testing.T) {
	lost := Execution{simple, failure.NewScenario(failure.Omit("a", "b", 1)).Faults()}
	for _, c := range []struct {
		execution Execution
		want      []string
	}{
		{lost, []string{
			`message log("b", "hello")@2`, `message log("c", "hello")@2`, `label log("b", "hello")@2`,
			`input bcast("a", "hello")@1`, `change log("a", "hello")@1`, `remark bcast("a", "hello")@4`,
		}},
		{Execution{Project: simple}, []string{`message log("b", "hello")@2`, `label log("c", "hello")@2`, `holds post("c", "hello")@4`}},
	} {
		var e Engine
		var got []string
		for _, item := range itemWithTuples.FindAllStringSubmatch(call[Executed](t, &e, "run", c.execution).Diagram, -1) {
			var tuples []string
			if err := json.Unmarshal([]byte(html.UnescapeString(item[2])), &tuples); err != nil {
				t.Fatal(err)
			}
			for _, tuple := range tuples {
				got = append(got, item[1]+" "+tuple)
				call[Because](t, &e, "why", Why{c.execution, tuple, false})
			}
		}
		for _, want := range c.want {
			if !slices.Contains(got, want) {
				t.Errorf("%q lacks %s", got, want)
			}
		}
	}
}

// The page selects the main file by this list, so a syntax error must not shorten it.
func TestFilesOfBrokenProgram(t *testing.T) {
	p := Project{Main: "relay.ded", Files: map[string]string{"relay.ded": readme["relay.ded"], "broadcast.ded": "p(", "other.ded": ""}}
	c := call[checked](t, &Engine{}, "check", Asked{p, p.Main})
	if c.Sound || !slices.Equal(c.Files, []string{"relay.ded", "broadcast.ded"}) {
		t.Errorf("%+v", c)
	}
}
