package prototype

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly/viz/scene"
)

// An output directory is recognized by having runs.json and no unrelated files.
func TestLayout(t *testing.T) {
	const runs = `[{"iteration": 0}]`
	for _, c := range []struct {
		names   []string
		content string
		is      bool
	}{
		{[]string{"runs.json"}, runs, true},
		{[]string{"run_0_spacetime.dot", "runs.json", "run_12_pre_provenance.json", "run_1_provenance.svg"}, runs, true},
		{[]string{"runs.json"}, `[{"miles": 3}]`, false},
		{[]string{"run_0_spacetime.dot"}, runs, false},
		{[]string{"runs.json", "mine.txt"}, runs, false},
		{[]string{"runs.json", "run_x_spacetime.dot"}, runs, false},
	} {
		dir := t.TempDir()
		for _, name := range c.names {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(c.content), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		if err := Layout.Check(dir); (err == nil) != c.is {
			t.Errorf("%q with %s: %v", c.names, c.content, err)
		}
	}
}

func TestProcessIDsDoNotEndInATime(t *testing.T) {
	for name, want := range map[string]string{"n1": "proc_n1", "1": "proc__x31", "n_1": "proc_n_x5f1"} {
		if got := process(name); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

// The diagram has a vertex per node and time, dashed after a crash. A lost message ends at a
// separate vertex.
func TestSpaceTime(t *testing.T) {
	r := Run{
		FailureSpec: FailureSpec{EOT: 3, Nodes: []string{"a", `b"`}, Crashes: []Crash{{Node: "a", Time: 2}}},
		Messages: []Message{
			{Table: "log", From: "a", To: `b"`, SendTime: 1, ReceiveTime: 2}, {Table: "log", From: "a", To: `b"`, SendTime: 2, ReceiveTime: Never},
			{Table: "ack", From: `b"`, To: "a", SendTime: 2, ReceiveTime: Never}, {Table: "odd", From: "zz", To: "a", SendTime: 1, ReceiveTime: Never},
		},
	}
	const want = `digraph spacetime {
  rankdir=TD;
  splines=line;
  outputorder=nodesfirst;
  { rank=same; proc_a; proc_b_x22; }
  proc_a [label="a", group="a", shape=box];
  node_a_1 [label="1", group="a", shape=ellipse];
  proc_a -> node_a_1 [weight=10, arrowhead=none, style=solid];
  node_a_2 [label="CRASHED", group="a", shape=ellipse];
  node_a_1 -> node_a_2 [weight=10, arrowhead=none, style=dashed];
  node_a_3 [label="3", group="a", shape=ellipse];
  node_a_2 -> node_a_3 [weight=10, arrowhead=none, style=dashed];
  proc_b_x22 [label="b\"", group="b\"", shape=box];
  node_b_x22_1 [label="1", group="b\"", shape=ellipse];
  proc_b_x22 -> node_b_x22_1 [weight=10, arrowhead=none, style=solid];
  node_b_x22_2 [label="2", group="b\"", shape=ellipse];
  node_b_x22_1 -> node_b_x22_2 [weight=10, arrowhead=none, style=solid];
  node_b_x22_3 [label="3", group="b\"", shape=ellipse];
  node_b_x22_2 -> node_b_x22_3 [weight=10, arrowhead=none, style=solid];
  node_a_1 -> node_b_x22_2 [label="log", constraint=false, weight=0, style=solid];
  lost1 [label="LOST", shape=plaintext];
  node_a_2 -> lost1 [label="log", constraint=false, weight=0, style=dashed];
  lost2 [label="LOST", shape=plaintext];
  node_b_x22_2 -> lost2 [label="ack", constraint=false, weight=0, style=dashed];
}
`
	if got := string(spaceTime(r)); got != want {
		t.Errorf("got\n%s", got)
	}
}

// The writer creates each run's files and runs.json, and recognizes the directory later.
func TestWriter(t *testing.T) {
	path := filepath.Join(t.TempDir(), "out")
	for range 2 { // the second replaces the first
		w, err := NewWriter(path)
		if err != nil {
			t.Fatal(err)
		}
		picture := &scene.Scene{W: 20, H: 20, Face: scene.NewTypeface(scene.Sans)}
		for _, status := range []string{"success", "failure"} {
			x := Execution{Run: Run{Status: status, FailureSpec: FailureSpec{EOT: 1, Nodes: []string{"<a>"}}}, SpaceTime: picture}
			if status == "failure" {
				x.Lineage = picture
				x.Post.Goals = []Goal{{ID: "g", Label: "post(<a>)", Table: "post", Time: "1"}}
			}
			if err := w.Add(x); err != nil {
				t.Fatal(err)
			}
		}
		if w.Bytes() < 1000 {
			t.Errorf("%d bytes", w.Bytes())
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
	}
	entries, err := os.ReadDir(path)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	if len(names) != 13 || Layout.Check(path) != nil {
		t.Errorf("%q", names)
	}
	text, err := os.ReadFile(filepath.Join(path, "runs.json"))
	if err != nil {
		t.Fatal(err)
	}
	var runs []Run
	if err := json.Unmarshal(text, &runs); err != nil || len(runs) != 2 || runs[0].Iteration != 0 || runs[1].Iteration != 1 || runs[1].Status != "failure" || runs[0].FailureSpec.Nodes[0] != "<a>" {
		t.Errorf("%+v, %v", runs, err)
	}
	if !strings.HasPrefix(string(text), "[\n {\n  \"iteration\": 0,\n") || !strings.Contains(string(text), `"<a>"`) {
		t.Errorf("%s", text)
	}
	post, err := os.ReadFile(filepath.Join(path, "run_1_post_provenance.json"))
	if err != nil || !strings.Contains(string(post), `"label": "post(<a>)"`) {
		t.Errorf("%s, %v", post, err)
	}
}
