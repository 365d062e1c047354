package certify

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
)

// timeless adds the crash and outage facts, which every node sees at all times if the fault occurs.
func (g *grounder) timeless() {
	add := func(relation datalog.RelID, fault failure.Fault, times ...int) {
		for _, o := range g.Nodes {
			args := []datalog.Value{datalog.String(o), datalog.String(fault.Node)}
			for _, t := range times {
				args = append(args, datalog.Int(int64(t)))
			}
			f, _ := g.fact(naive.Tuple{Relation: relation, Args: args})
			f.is = fault
		}
	}
	for _, fault := range g.Spec.Faults(g.Nodes) {
		switch {
		case fault.Kind == failure.Crash && g.program.Crash != datalog.NoRelation:
			add(g.program.Crash, fault, fault.Time)
		case fault.Kind == failure.Outage && g.program.Outage != datalog.NoRelation:
			add(g.program.Outage, fault, fault.Time, fault.Until)
		}
	}
}

// addBaseFacts adds the base facts of a time: program facts, inputs and built-in relations.
func (g *grounder) addBaseFacts(now int) {
	p := g.program
	for _, f := range p.Facts {
		if f.Time == now {
			g.addBaseFact(f.Relation, now, f.Args)
		}
	}
	for _, f := range p.Lasting {
		if f.Time <= now {
			g.addBaseFact(f.Relation, now, f.Args)
		}
	}
	for i, in := range p.Inputs {
		if slices.Contains(in.Times, now) {
			g.addInput(i, now)
		}
	}
	for _, name := range g.Nodes {
		n := datalog.String(name)
		switch {
		case p.Boot == datalog.NoRelation:
		case now == 1:
			g.addBaseFact(p.Boot, now, []datalog.Value{n})
		case g.network.mayRestart(name, now):
			f, s := g.support(naive.Tuple{Relation: p.Boot, Time: now, Args: []datalog.Value{n}})
			s.needs = []need{{kind: restarts, node: name, time: now}}
			f.stated = s
		}
		for _, m := range g.Nodes {
			if p.Member != datalog.NoRelation {
				g.addBaseFact(p.Member, now, []datalog.Value{n, datalog.String(m)})
			}
		}
		if p.Now != datalog.NoRelation {
			g.addBaseFact(p.Now, now, []datalog.Value{n, datalog.Int(int64(now))})
		}
	}
}

// addBaseFact adds a fact that holds if its node is up.
func (g *grounder) addBaseFact(relation datalog.RelID, now int, args []datalog.Value) {
	t := naive.Tuple{Relation: relation, Time: now, Args: args}
	needs := g.network.ifUp(locationOf(args), now)
	switch f, _ := g.fact(t); {
	case len(needs) == 0:
		f.Given = true
	case f.stated == nil:
		f, s := g.support(t)
		s.needs = needs
		f.stated = s
	}
}

// addInput adds an input's fact, which holds if the input occurs and its node is up.
func (g *grounder) addInput(number, now int) {
	in, fault := g.program.Inputs[number], g.Spec.Inputs.At(number, now)
	if fault.Kind.IsFault() && !g.Spec.InBounds(fault) {
		return
	}
	f, s := g.support(naive.Tuple{Relation: in.Relation, Time: now, Args: in.Args})
	s.needs = []need{{kind: chosen, fact: fault}}
	if !g.program.HoldsWhileDown(in.Relation) {
		s.needs = append(s.needs, g.network.ifUp(locationOf(in.Args), now)...)
	}
	f.input = s
}

// carryStable copies the previous round's tuples on stable storage at nodes that may be down.
func (g *grounder) carryStable(now int) {
	for _, relation := range g.program.Stable {
		for _, t := range g.tuples[naive.Where{Relation: relation, Time: now - 1}] {
			before := g.facts[t.Key()]
			// Only a tuple that was written survives. [Plain.stated] requires one of these supports
			// to hold, not merely the fact.
			kept := slices.ContainsFunc(before.Supports, func(s *Support) bool { return s.keeps })
			if !kept || !g.network.mayBeDown(locationOf(t.Args), now-1) {
				continue
			}
			t.Time = now
			f, s := g.support(t)
			s.Premises = []*Fact{before}
			s.keeps = true
			s.needs = []need{{kind: isDown, node: locationOf(t.Args), time: now - 1}}
			f.kept = s
		}
	}
}

// support adds an empty derivation to a tuple's fact, and returns both.
func (g *grounder) support(t naive.Tuple) (*Fact, *Support) {
	s := &Support{}
	f, _ := g.fact(t)
	f.Supports = append(f.Supports, s)
	return f, s
}

// receive adds the aggregate rows of the @async and @next rules whose heads hold now.
func (g *grounder) receive(now int) {
	for i := range g.program.Rules {
		if r := &g.program.Rules[i]; r.Timing != datalog.Deductive {
			g.addRows(r, now)
		}
	}
}

// addRows adds the possible results of a rule's aggregate groups at a time.
func (g *grounder) addRows(r *datalog.Rule, headTime int) {
	for _, group := range g.batch(r.ID, headTime).groups {
		for _, row := range g.rows(r, group) {
			row.keeps = g.keeps(r)
			g.add(naive.Tuple{Relation: r.Head.Relation, Time: headTime, Args: row.args}, &row.Support)
		}
	}
}
