package randcircuit

import (
	"math/rand/v2"

	"molly/eval/circuit"
	"molly/failure"
)

// randomCondition returns a random condition that a rule could read: a delivery, a node fault or an
// input.
func (w *World) randomCondition(r *rand.Rand) circuit.Lit {
	n, m := w.Nodes[r.IntN(len(w.Nodes))], w.Nodes[r.IntN(len(w.Nodes))]
	t := 1 + r.IntN(w.Ground.EOT)
	if choices := w.Ground.Inputs.List(); len(choices) > 0 && r.IntN(4) == 0 {
		i := r.IntN(len(choices))
		times := choices[i].Times
		return w.net.Chosen(choices[i].Tuple, i+1, times[r.IntN(len(times))])
	}
	switch r.IntN(9) {
	case 0:
		return w.net.Crash(n, t)
	case 4: // rules do not read these variables, but a justification may
		if all := append(w.Ground.Latenesses(n, m, t), w.Ground.Copies(n, m, t)...); len(all) > 0 {
			if f := all[r.IntN(len(all))]; f.Kind != failure.Omission {
				return w.Var(f)
			}
		}
	case 1:
		return w.net.Outage(n, t, t+1+r.IntN(3))
	case 2:
		return w.net.Down(n, t)
	case 3:
		return w.net.Boots(n, t)
	}
	return w.Arrives(n, m, t, t+1+r.IntN(w.Ground.Delay+w.Ground.CopyDelay()+1))
}

// Arrives returns the condition that a node is up and that its message arrives at a given time.
func (w *World) Arrives(from, to string, sent, at int) circuit.Lit {
	return w.And(w.net.Down(from, sent).Not(), w.net.Arrives(from, to, sent, at))
}

// randomFault returns the condition of a random admissible fault or input.
func (w *World) randomFault(r *rand.Rand) circuit.Lit {
	all := w.Ground.Faults(w.Nodes)
	if len(all) == 0 {
		return w.randomCondition(r)
	}
	f := all[r.IntN(len(all))]
	switch {
	case f.Kind == failure.Crash:
		return w.net.Crash(f.Node, f.Time)
	case f.Kind == failure.Outage:
		if r.IntN(2) == 0 {
			return w.net.Down(f.Node, f.Time)
		}
		return w.net.Outage(f.Node, f.Time, f.Until)
	case f.Kind.OfInput():
		return w.net.Occurs(f)
	case f.Kind == failure.Omission:
		return w.Arrives(f.Node, f.To, f.Time, f.Time+1).Not()
	}
	return w.Arrives(f.Node, f.To, f.Time, f.Time+1+f.D)
}

// faultSets is Losses for failure models that are not classic.
func (w *World) faultSets(r *rand.Rand) circuit.Lit {
	all := make([]circuit.Lit, 1+r.IntN(3))
	for i := range all {
		some := make([]circuit.Lit, 2+r.IntN(7))
		for j := range some {
			some[j] = w.randomFault(r)
		}
		all[i] = w.Or(some...)
	}
	return w.And(all...)
}

// RandomSpec returns a random failure model with inputs, for the first nodes of [Names].
func RandomSpec(r *rand.Rand, nodes int) failure.Spec {
	s := failure.Spec{EOT: 1 + r.IntN(4), Crashes: r.IntN(min(nodes, 2) + 1)}
	s.EFF = s.EOT
	if r.IntN(2) == 0 {
		s.EFF = r.IntN(s.EOT + 1)
	}
	some := func() bool { return r.IntN(2) == 0 }
	if some() {
		s.Delay = 1 + r.IntN(2)
	}
	s.NoLoss = r.IntN(3) == 0
	s.Twice = r.IntN(3) == 0
	s.FIFO = r.IntN(3) == 0
	if s.Crashes > 0 && r.IntN(3) > 0 {
		s.Restarts = 1 + r.IntN(s.Crashes)
	}
	if s.RepeatsFailures() && !s.Twice { // two outages of one node need a longer run, which needs a quiet network
		s.EOT, s.EFF, s.NoLoss, s.Delay = s.EOT+2, s.EFF+2, true, 0
		if s.FIFO {
			s.Crashes++
		}
	}
	if r.IntN(4) == 0 {
		s.MaxFaults = 1 + r.IntN(3)
	}
	name := func() string { return Names[r.IntN(nodes)] }
	if r.IntN(4) == 0 {
		s.Lossy, _ = failure.ParseLinks([]string{name() + "->*", "*->" + name(), name() + "->" + name() + "," + name() + "->" + name()}[r.IntN(3)])
	}
	if r.IntN(5) == 0 {
		s.Crashable, _ = failure.ParseNodeSet(name())
	}
	if r.IntN(5) == 0 {
		s.CrashUntil = 1 + r.IntN(s.EOT)
	}
	if r.IntN(3) == 0 {
		list := []failure.Choice{{Tuple: `p("a")`, Times: []int{1 + r.IntN(3)}}}
		if some() {
			list = append(list, failure.Choice{Tuple: `q("b", 1)`, Times: []int{1, 2, 4}[r.IntN(2):]})
		}
		if some() {
			list = append(list, failure.Choice{Tuple: `p("b")`, Times: []int{2}})
		}
		s.Inputs = failure.NewInputs(list)
	}
	return s
}
