package tuples

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/viz"
	"molly/viz/lineage"
	"molly/viz/scene"
)

func format(relation string, args []string) string {
	return relation + "(" + strings.Join(args, " ") + ")"
}

// graphOf reads paths of messages such as "got a 2 < put b 1". A single letter is a node.
func graphOf(paths ...string) (g Graph) {
	for _, path := range paths {
		head := -1
		for tuple := range strings.SplitSeq(path, "<") {
			words := strings.Fields(tuple)
			args := words[1 : len(words)-1]
			time, _ := strconv.Atoi(words[len(words)-1])
			n := Node{Tuple: format(words[0], args), Relation: words[0], Place: args[0], Time: time, Until: time}
			for _, a := range args {
				n.Args = append(n.Args, Arg{Text: a, IsNode: len(a) == 1})
			}
			i := slices.IndexFunc(g.Nodes, func(known Node) bool { return known.label() == n.label() })
			if i < 0 {
				i = len(g.Nodes)
				g.Nodes = append(g.Nodes, n)
			}
			if head >= 0 {
				g.Connect(Edge{From: head, To: i, Message: true})
			}
			head = i
		}
	}
	return g
}

func checkLabels(t *testing.T, g Graph, want string) {
	t.Helper()
	var labels []string
	for _, n := range g.Nodes {
		labels = append(labels, n.label())
	}
	if got := strings.Join(labels, " | "); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestMergeReplicas(t *testing.T) {
	for want, paths := range map[string][]string{
		"p({a,b})@2 | q(c)@1":               {"p a 2 < q c 1", "p b 2 < q c 1"},
		"p(a)@2 | q(c)@1 | p(b)@2 | r(c)@1": {"p a 2 < q c 1", "p b 2 < r c 1"},
		"p(a yes)@1 | p(b no)@1":            {"p a yes 1", "p b no 1"},
		"p(a)@1 | p(b)@2":                   {"p a 1", "p b 2"},
		"p(a a); p(b b)@1":                  {"p a a 1", "p b b 1"},
		"p({a,b} {c,d})@1":                  {"p a c 1", "p b d 1", "p a d 1", "p b c 1"},
		"p(a {c,d}); p(b d)@1":              {"p a c 1", "p b d 1", "p a d 1"},
	} {
		g := graphOf(paths...)
		g.MergeReplicas(2, format)
		checkLabels(t, g, want)
	}
}

func TestDistinguishedReplicaStaysApart(t *testing.T) {
	for _, distinguish := range []func(Graph){
		func(g Graph) { g.Nodes[0].Strong = true },
		func(g Graph) { g.Nodes[0].Lost = true },
		func(g Graph) { g.Nodes[0].Note = "slow" },
		func(g Graph) { g.Edges[0].Fault = "O(d,a,1)" },
	} {
		g := graphOf("p a 2 < q d 1", "p b 2 < q d 1", "p c 2 < q d 1")
		distinguish(g)
		g.MergeReplicas(2, format)
		checkLabels(t, g, "p(a)@2 | q(d)@1 | p({b,c})@2")
	}
}

func TestMergeRetransmissions(t *testing.T) {
	g := graphOf("p a 2 < q b 1", "p a 3 < q b 2", "p a 4 < q b 3", "p a 6 < q b 5")
	g.Edges[2].Fault = "O(b,a,3)"
	g.MergeRounds()
	checkLabels(t, g, "p(a)@2..3 | q(b)@1..3 | p(a)@4 | p(a)@6 | q(b)@5")
}

func TestDropImplied(t *testing.T) {
	for _, c := range []struct {
		via    string
		strong bool
		edges  int
	}{{"b", false, 2}, {"b", true, 3}, {"c", false, 3}} {
		g := graphOf("p a 3 < r b 1", "p a 3 < q "+c.via+" 2 < r b 1")
		g.Edges[0].Strong = c.strong
		g.DropImplied()
		if len(g.Edges) != c.edges {
			t.Errorf("%+v: the edges are %v", c, g.Edges)
		}
	}
}

func TestLongNamesFitUnbroken(t *testing.T) {
	const name, width = "acknowledgement_fromTheReplica", 238
	var paths []string
	for _, node := range []string{"a", "b", "c", "d"} {
		paths = append(paths, "done e 2 < "+name+" "+node+" 1")
	}
	g := graphOf(paths...)
	picture, _ := lineage.DrawTuples(g.AddTo(viz.Graph{}), lineage.Options{Width: width})
	whole := 0
	for _, it := range picture.Items {
		for _, shape := range it.Shapes {
			if text, ok := shape.(scene.Text); ok && strings.Contains(text.String, name) {
				whole++
			}
		}
	}
	if whole != len(paths) || picture.W > width+0.01 {
		t.Errorf("%d names are whole, at a width of %v", whole, picture.W)
	}
}
