package prove_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
	"molly/verify/prove"
)

// letter is a message m("s", value).
type letter struct {
	from        string
	value, sent int
}

// history has, for each round, the set of values that s handles.
type history [lastObserved + 1]uint8

// network interprets a reliable asynchronous network directly, as docs/failures.md defines it.
type network struct {
	fifo, queued bool
	histories    map[history]bool
}

// explore adds the histories that continue h at a time, given the letters in transit and in the queue.
func (n *network) explore(h history, time int, transit, queue []letter) {
	if time > lastObserved {
		n.histories[h] = true
		return
	}
	overtakes := func(l letter, others []letter) bool {
		return n.fifo && slices.ContainsFunc(others, func(k letter) bool { return k.from == l.from && k.sent < l.sent })
	}
	for subset := range 1 << len(transit) {
		var staying []letter
		present := slices.Clone(queue)
		for i, l := range transit {
			if subset>>i&1 == 1 {
				present = append(present, l)
			} else {
				staying = append(staying, l)
			}
		}
		if slices.ContainsFunc(present, func(l letter) bool { return l.sent >= time || overtakes(l, staying) }) {
			continue
		}
		h[time] = 0
		for i, l := range present {
			if !n.queued {
				h[time] |= 1 << l.value
			} else if !overtakes(l, present) {
				h[time] = 1 << l.value
				n.explore(h, time+1, staying, slices.Concat(present[:i], present[i+1:]))
			}
		}
		if !n.queued || len(present) == 0 {
			n.explore(h, time+1, staying, nil)
		}
	}
}

// program returns a spec that sends some letters and forbids a history.
func (n *network) program(r *rand.Rand, letters []letter, h history) string {
	settings := []string{"", "", "faults=9"}[r.IntN(3)]
	if n.fifo {
		settings = "fifo=yes"
	}
	if r.IntN(3) == 0 { // a slow sender adds no history, because it counts its own steps
		settings += " pauses=any pausable=a"
	}
	text := fmt.Sprintf("// molly: nodes=a,b,s eot=%d eff=%[1]d async=reliable %s\n", lastObserved+1, settings)
	text += `m("s", V)@async :- send(_N, V);`
	if n.queued {
		text += "queue m;"
	}
	if r.IntN(3) == 0 { // adds the rules of fairness
		text += "pre(N) :- m(N, _); post(N) :- m(N, _);"
	}
	observed := "m"
	if r.IntN(3) == 0 {
		observed = "item"
		text += `part item(N, V) of m(N, V); item("s", V)@async :- send(_N, V);`
	}
	text += "step(N, 1) :- boot(N); step(N, 2)@next :- step(N, 1); step(N, 3)@next :- step(N, 2);"
	for _, l := range letters {
		text += fmt.Sprintf("send(%q, %d) :- step(%[1]q, %[3]d);", l.from, l.value, l.sent)
	}
	text += `matched("s", 2)@next :- boot("s");`
	for time := 2; time <= lastObserved; time++ {
		text += fmt.Sprintf("\nmatched(N, %d)@next :- matched(N, %d)", time+1, time)
		for value := range 2 {
			text += fmt.Sprintf(", %s%s(N, %d)", []string{"notin ", ""}[h[time]>>value&1], observed, value)
		}
		text += ";"
	}
	return text + fmt.Sprintf(`never("history") :- matched(_, %d);`, lastObserved+1)
}

// The evaluator, the rules behind certificates and the transition system of proofs each implement the
// network. All must allow exactly the histories of the interpreter.
func TestNetworksAgreeWithInterpreter(t *testing.T) {
	count, possibles := volume.Tiered(4, 45, 1500), 0
	for seed := range count {
		r := rand.New(rand.NewPCG(74, uint64(seed)))
		var letters []letter
		for len(letters) < 4 {
			if l := (letter{[]string{"a", "a", "a", "b"}[r.IntN(4)], r.IntN(2), 1 + r.IntN(3)}); !slices.Contains(letters, l) {
				letters = append(letters, l)
			}
		}
		n := &network{fifo: seed%3 > 0, queued: seed%3 < 2, histories: map[history]bool{}}
		n.explore(history{}, 1, letters, nil)
		all := slices.SortedFunc(maps.Keys(n.histories), func(a, b history) int { return slices.Compare(a[:], b[:]) })
		h := all[r.IntN(len(all))]
		for tries := 20 * r.IntN(2); tries > 0 && n.histories[h]; tries-- { // walk to a near miss
			h[2+r.IntN(lastObserved-1)] = uint8(r.IntN(3))
		}
		if n.histories[h] {
			possibles++
		}
		text := n.program(r, letters, h)
		if err := decidesEverywhere(t, text, n.histories[h]); err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
	}
	if possibles < count/4 || possibles > count*3/4 {
		t.Errorf("%d of %d histories are possible", possibles, count)
	}
}

// decidesEverywhere checks the verdicts of verify and prove, and their certificates.
func decidesEverywhere(t *testing.T, text string, violated bool) error {
	p, found := dedalus.ParseString("history.ded", text)
	if p == nil {
		return fmt.Errorf("%v", found.Errors())
	}
	s, err := p.Setting(dedalus.Settings{})
	if err != nil {
		return err
	}
	o := verify.Options{Spec: s.Spec, Nodes: s.Nodes}
	v, err := verify.Verify(t.Context(), p.Datalog(), o)
	if err != nil || (v.Kind == verify.Counterexample) != violated {
		return fmt.Errorf("verify disagrees with violated = %t (error: %v)", violated, err)
	}
	bounded, err := verify.Certificate(t.Context(), p, o, v)
	if err != nil {
		return err
	}
	if err := certify.Check(t.Context(), p, bounded, nil); err != nil {
		return err
	}
	all := prove.Options{Spec: s.Spec, Nodes: s.Nodes, NoSearch: true}
	return errors.Join(proves(t, p, all, violated), proves(t, p, all.OnlyCircuit(), violated))
}

// proves checks the verdict of prove and its certificate.
func proves(t *testing.T, p *dedalus.Program, o prove.Options, violated bool) error {
	r, err := prove.Prove(t.Context(), p.Datalog(), o)
	switch {
	case violated && r.Verdict == prove.Counterexample:
		return nil
	case violated || r.Verdict != prove.Proved:
		return fmt.Errorf("prove: %s %s (error: %v)", r.Verdict, r.Reason, err)
	}
	c := r.Certificate(p)
	if err := c.Check(t.Context(), p); err != nil {
		return err
	}
	c.Capacity--
	if c.Capacity > 0 && c.Check(t.Context(), p) == nil {
		return fmt.Errorf("the capacity %d is too small, but was accepted", c.Capacity)
	}
	return nil
}
