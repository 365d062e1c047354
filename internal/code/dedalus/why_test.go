package dedalus_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/explore/fuzz"
	"molly/internal/code/dedalus"
	"molly/internal/dev/bundled"
	"molly/internal/dev/volume"
	"molly/node"
	"molly/provenance"
)

// explanation returns the text that explains a tuple.
func explanation(t *testing.T, w *node.World, tuple string) string {
	t.Helper()
	var text strings.Builder
	if err := dedalus.Explain(w, tuple, &text); err != nil {
		t.Fatalf("%s: %v", tuple, err)
	}
	return text.String()
}

func historyOf(t *testing.T, w *node.World) *dedalus.History {
	t.Helper()
	h, err := dedalus.NewHistory(w)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// ask returns the graph that explains a tuple, and whether the tuple holds.
func ask(t *testing.T, h *dedalus.History, tuple string) (_ *provenance.Graph, holds bool) {
	t.Helper()
	g, err := h.Ask(tuple)
	if err != nil {
		t.Fatalf("%s: %v", tuple, err)
	}
	return g, g.Node(g.Roots[0]).Kind == provenance.Holds
}

// A small execution has the expected explanations.
func TestAsk(t *testing.T) {
	s := system(t, "delivery/simple", node.Any)
	w, err := node.Begin(s)
	if err != nil {
		t.Fatal(err)
	}
	fire := func(i int) *node.Event {
		for _, it := range w.Pending() {
			if it.Timer && it.To == i {
				e, err := w.Do(node.Action{Kind: node.Fire, Item: it.ID})
				if err != nil {
					t.Fatal(err)
				}
				return e
			}
		}
		t.Fatal("no tick")
		return nil
	}
	sent := fire(0).Sent
	do := func(a node.Action) {
		if _, err := w.Do(a); err != nil {
			t.Fatal(err)
		}
	}
	do(node.Action{Kind: node.Deliver, Item: sent[0].ID})
	fire(1)
	fire(1)
	fire(2)
	for tuple, want := range map[string][]string{
		`log("b", "hello")`: {
			`log("b", "hello")@2 holds, persisted since 1 by log(N, P)@next :- log(N, P)`,
			"the message from a to b, sent at 1, arrived in event 4", `bcast("a", "hello")@1 holds: a fact of the program`,
		},
		`log("b", "hello")@1`: {"arrived in event 4"},
		`log("c", "hello")`:   {`log("c", "hello")@1 does not hold`, "the message from a to c, sent at 1, is pending", `bcast("c", "hello")@1 does not hold`},
		`post("b", "hello")`:  {`post("b", "hello")@2 holds`, "arrived in event 4"},
		`log("c", _)@7`:       {"c took no step at time 7; its next step is at time 2"},
	} {
		text := explanation(t, w, tuple)
		for _, part := range want {
			if !strings.Contains(text, part) {
				t.Errorf("%s: no %q in\n%s", tuple, part, text)
			}
		}
	}
	do(node.Action{Kind: node.Drop, Item: sent[1].ID})
	for tuple, want := range map[string]string{
		`log("c", "hello")`:  "was dropped in event 8",
		`bcast("c", _)`:      "no rule derives bcast",
		`nothing("c")`:       "nothing",
		`post("c", "hello")`: "was dropped in event 8",
		`log("z", "hello")`:  "has no location",
		`log("c")`:           `for example, log("a", _)` + "\n",
		`log("c", _)@0`:      "expected a time of 1 or more after @",
	} {
		var text strings.Builder
		err := dedalus.Explain(w, tuple, &text)
		if got := text.String() + fmt.Sprintln(err); !strings.Contains(got, want) {
			t.Errorf("%s: no %q in\n%s", tuple, want, got)
		}
	}
}

// Every tuple of a random execution is explained down to true leaves. So is the absence of the same
// tuple at the other nodes.
func TestExplanationsAreComplete(t *testing.T) {
	explained, missed := 0, 0
	for i, proto := range volume.Sample(8, bundled.Bounded()) {
		p, err := molly.Load(t.Context(), proto.Name)
		if err != nil {
			t.Fatal(err)
		}
		q, err := p.Question(molly.Options{})
		if err != nil {
			t.Fatal(err)
		}
		s, err := dedalus.System(proto.Name, q.Datalog(), q.Nodes, dedalus.Options{})
		if err != nil && q.Datalog().HasUnsynced() {
			continue // asynchronous nodes refuse `synced by`
		} else if err != nil {
			t.Fatal(err)
		}
		w, err := node.Begin(s)
		if err != nil {
			t.Fatal(err)
		}
		r := rand.New(rand.NewPCG(uint64(i), 5))
		fuzz.Plan{Events: 60, Timer: 0.7, Drop: 0.1, Duplicate: 0.05, Crash: 0.02, Restart: 0.2}.Run(w, r)
		h, program := historyOf(t, w), q.Datalog().WithoutLinearizables().WithoutTransients().WithoutPartChecks().GhostsAsStable()
		observed := eval.Observed(program)
		all := map[string]datalog.Fact{}
		for n := range s.Nodes {
			for _, f := range dedalus.Of(w, n).Holds() {
				if program.Relations[f.Relation].Purpose == datalog.RoleHelper {
					continue // a query cannot name a node's copy of a role
				}
				all[fmt.Sprint(f.Relation, f.Args[1:])] = f
				if w.Status(n) != node.Up {
					continue
				}
				g, holds := ask(t, h, program.FormatFact(f))
				if !holds {
					t.Fatalf("%s: %s holds, but the explanation is\n%s", proto.Name, program.FormatFact(f), brief(g))
				}
				explained++
				grounded(t, proto.Name, w, g)
			}
		}
		for _, f := range all { // the same tuple at another node
			for n, name := range s.Nodes {
				if w.Status(n) != node.Up || dedalus.Of(w, n).Time() < 1 || observed[f.Relation] {
					continue
				}
				f.Args, f.Time = append([]datalog.Value{datalog.String(name)}, f.Args[1:]...), 0
				if g, holds := ask(t, h, program.FormatFact(f)); !holds {
					missed++
					grounded(t, proto.Name, w, g)
				}
			}
		}
	}
	if want := volume.Tiered(50, 300, 300); explained < want || missed < want {
		t.Errorf("explained %d tuples and %d missing ones, want at least %d each", explained, missed, want)
	}
	t.Logf("%d tuples explained, %d missing ones", explained, missed)
}

func brief(g *provenance.Graph) string {
	text, _ := g.Reason().Brief(30, provenance.TextOptions{}, nil)
	return text
}

var citedEvent = regexp.MustCompile(`from (\S+) to ([^\s,]+).* (arrived|dropped) in event (\d+)`)

// grounded checks that the root of an explanation has a derivation from leaves, that every absence has a
// reason, and that the events that it cites are in the execution.
func grounded(t *testing.T, name string, w *node.World, g *provenance.Graph) {
	t.Helper()
	solid := make([]bool, len(g.Nodes))
	isSolid := func(id provenance.NodeID) bool { return solid[id] }
	for again := true; again; {
		again = false
		for i, n := range slices.Backward(g.Nodes) {
			ok := true
			switch n.Kind {
			case provenance.Holds: // any derivation
				ok = n.Elided || slices.ContainsFunc(n.Children, isSolid)
			case provenance.Fired, provenance.Grouped: // all premises
				ok = !slices.ContainsFunc(n.Children, func(id provenance.NodeID) bool { return !solid[id] })
			}
			if ok && !solid[i] {
				solid[i], again = true, true
			}
		}
	}
	text := brief(g)
	if !solid[g.Roots[0]] {
		t.Errorf("%s: the explanation has no ground:\n%s", name, text)
	}
	for _, n := range g.Nodes {
		if (n.Kind == provenance.Missing || n.Kind == provenance.Blocked) && len(n.Children) == 0 && !n.Elided {
			t.Errorf("%s: %+v is not explained in\n%s", name, n, text)
		}
		if strings.Contains(n.Text, "state was replaced") { // the executions have no edits
			t.Errorf("%s: all premises of a blocked rule hold in\n%s", name, text)
		}
		if strings.Contains(n.Text, "is pending") && !slices.ContainsFunc(w.Pending(), func(it *node.Item) bool {
			return !it.Timer && strings.Contains(n.Text, "from "+w.System.Nodes[it.From]+" to "+w.System.Nodes[it.To])
		}) {
			t.Errorf("%s: %s, but it is not", name, n.Text)
		}
		if cited := citedEvent.FindStringSubmatch(n.Text); cited != nil {
			index, _ := strconv.Atoi(cited[4])
			e, kind := w.Events()[index], map[string]node.Kind{"arrived": node.Deliver, "dropped": node.Drop}[cited[3]]
			if e.Kind != kind || w.System.Nodes[e.Item.From] != cited[1] || w.System.Nodes[e.Item.To] != cited[2] {
				t.Errorf("%s: %s, but the event is %+v", name, n.Text, e)
			}
		}
	}
}
