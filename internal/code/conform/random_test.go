package conform

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/explore/fuzz"
	"molly/internal/dev/volume"
	"molly/node"
	"molly/node/trace"
)

var (
	firstSeed = flag.Uint64("seed", 0, "the first seed of the random specs")
	programs  = flag.Int("programs", 0, "the number of random specs")
)

// Random specs conform to themselves. A mutant is rejected at exactly the event at which enumeration
// finds no explanation, and no way to confirm a mismatch rejects a history that has one.
func TestAgreesWithEnumeration(t *testing.T) {
	n := *programs
	if n == 0 {
		n = volume.Tiered(5, 20, 2000)
	}
	tally := map[string]int{}
	for i := range uint64(n) {
		seed := *firstSeed + i
		r := rand.New(rand.NewPCG(seed, 61))
		spec := newRandomSpec(r)
		p, problems := dedalus.ParseString("spec.ded", spec.String())
		if p == nil {
			t.Fatalf("seed %d: %v\n%v", seed, problems.Errors(), spec)
		}
		c, err := newChecker(p, randomNodes, Options{})
		if err != nil {
			t.Fatalf("seed %d: %v\n%v", seed, err, spec)
		}
		references := spec.references()
		for k, code := range []randomSpec{spec, spec.mutant(r), spec.mutant(r)} {
			comparison := comparison{c, references, tally}
			problem := comparison.run(code, r, k == 0)
			if problem != "" {
				t.Fatalf("seed %d: %s\nspec:\n%v\ncode:\n%v", seed, problem, spec, strings.Join(code.rules, "\n"))
			}
		}
	}
	t.Log(tally)
	least := n / 10
	if *programs == 0 {
		least = max(least, 1)
	}
	for _, outcome := range []string{"explained", "rejected", "out of bounds", "refuted in a slice"} {
		if tally[outcome] < least {
			t.Errorf("%d events of %d specs were %s, want at least %d", tally[outcome], n, outcome, least)
		}
	}
	if tally["unconfirmed"]*20 > tally["rejected"] {
		t.Errorf("too many mismatches are unconfirmed: %v", tally)
	}
}

type comparison struct {
	*checker
	references []*reference
	tally      map[string]int
}

// run returns the first disagreement in a random execution of the code, or "".
func (c comparison) run(code randomSpec, r *rand.Rand, original bool) (problem string) {
	references := code.references()
	o := &oracle{checker: c.checker}
	enumerations := []*enumeration{c.references[0].enumerate(), c.references[1].enumerate()}
	check := func(w *node.World, e *node.Event) *node.Violation {
		v := o.Check(w, e)
		if problem == "" && original && (v != nil || e.Undecided != nil) {
			problem = "the spec does not conform to itself"
		}
		if problem != "" || w.Violation() != nil || e.Node < 0 ||
			w.Status(e.Node) != node.Up || enumerations[e.Node] == nil {
			return v
		}
		explained, decided := enumerations[e.Node].advance(e, w.Node(e.Node).(*specNode).state.view)
		h := o.histories[e.Node]
		switch {
		case w.Err() != nil:
			problem = w.Err().Error()
		case !decided:
			enumerations[e.Node] = nil
			c.tally["too large"]++
		case explained && v != nil:
			problem = "false alarm: " + v.Text
		case !explained && !h.ended:
			problem = "false pass:"
			for _, o := range h.events {
				problem += fmt.Sprintf("\n%s: %s", trace.Words(randomNodes, o.event), o.state.body)
				for _, p := range o.sends {
					problem += " " + h.m.Format(p)
				}
			}
		case v == nil && h.ended:
			enumerations[e.Node] = nil
			c.tally["unconfirmed"]++
		default:
			problem = c.compareRefutations(h, explained)
		}
		return v
	}
	system := &node.System{
		Name: "random", Nodes: randomNodes, Oracle: func() node.Oracle { return checkFunc(check) },
		New:   func(i int) node.Node { return &specNode{reference: references[i]} },
		Setup: []node.Action{{Kind: node.Start, Node: 0}, {Kind: node.Start, Node: 1}},
	}
	w := must(node.BeginSeeded(system, r.Uint64()))
	defer w.Close()
	fuzz.Plan{Events: 24, Timer: 0.5, Duplicate: 0.05, Crash: 0.1, Restart: 2, Lose: 0.1, Clock: true}.Run(w, r)
	return problem
}

type checkFunc func(*node.World, *node.Event) *node.Violation

func (f checkFunc) Check(w *node.World, e *node.Event) *node.Violation { return f(w, e) }

// compareRefutations tries each argument against a history, even if the checker did not need it.
func (c comparison) compareRefutations(h *history, explained bool) string {
	last, start := &h.events[len(h.events)-1], h.m.At(h.m.Start(h.node), h.events[0].time)
	whole := h.searchHistory(nil)
	whole.prune = true
	whole.run(totalSteps)
	// These slices are for the tuples that the node has gained or lost since its start.
	sliced := h.refutedInSlice(h.newSearch([]observation{*last}, start, nil, nil))
	for argument, rejects := range map[string]bool{
		"out of bounds": h.outOfBounds(), "refuted in a slice": sliced, "refuted": whole.refuted(),
	} {
		if rejects && explained {
			return "a history with an explanation is " + argument
		} else if rejects {
			c.tally[argument]++
		}
	}
	if whole.end != nil && !explained {
		return "the search of the whole history finds a false explanation"
	}
	c.tally[map[bool]string{true: "explained", false: "rejected"}[explained]]++
	return ""
}
