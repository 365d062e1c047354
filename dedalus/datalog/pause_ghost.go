package datalog

import (
	"slices"
)

// guardGhosts keeps ghost rules from recording one step of a node in every round of its pause. An
// instance of a rule waits while all nodes whose tuples it reads are paused. If firing it twice can
// differ from firing it once, it also waits while any node at which it reads an event is paused.
// Rules that ask whether a node is paused always fire, as do rules that record a lasting state once a
// clock passes some time or a timer expires.
func (p *pausing) guardGhosts() {
	notGhost := func(r *Rule, _ *Literal) bool { return !p.w.GhostRule(r) }
	aware, events := p.w.affected([]RelID{p.paused}, nil, notGhost), p.w.events(sendsMessage)
	var clocks, ghosts []RelID
	for id, r := range p.w.Relations {
		if RelID(id) == p.w.Now || r.Name == p.w.LocalTime {
			clocks = append(clocks, RelID(id))
		} else if r.Ghost {
			ghosts = append(ghosts, RelID(id))
		}
	}
	sameRound := func(r *Rule, _ *Literal) bool { return r.Timing == Deductive && !r.Everywhere && !p.w.GhostRule(r) }
	timed, historic := p.w.affected(clocks, nil, sameRound), p.w.affected(ghosts, nil, sameRound)
	// guardOf returns the guard for the premises of r, which is the writer or one of its branches.
	guardOf := func(writer, r *Rule) ghostGuard {
		served, _ := p.w.Lookup(p.w.SourceName(writer.Head.Relation))
		inserts := writer.Timing == Deductive && writer.Head.Relation == served && p.w.Relations[served].Key == nil
		premises := p.w.observedPremises(r)
		atEvents := slices.DeleteFunc(slices.Clone(premises), func(j int) bool { return !events[r.Body[j].Atom.Relation] })
		switch {
		case r.reads(aware):
			return ghostGuard{}
		case len(atEvents) > 0 && (!inserts || r.reads(timed) || r.reads(historic)):
			return ghostGuard{premises: atEvents, needed: true, all: true}
		case inserts && r.reads(timed) && !r.storesFrom(timed), p.w.Timed(r) && !p.w.rewritten.pausedGhostTimers:
			return ghostGuard{}
		}
		return ghostGuard{premises: premises, needed: true}
	}
	for i := range p.w.Rules {
		switch r := &p.w.Rules[i]; {
		case !p.w.records(r):
		case p.w.Expansion(r)[0] != r && !p.w.rewritten.unguardedBranches:
			p.guardBranches(r, guardOf)
		default:
			if g := guardOf(r, r); g.needed {
				p.requireRunning(i, g.premises, g.all)
			}
		}
	}
}

// ghostGuard lists the premises of a ghost rule whose nodes must run: all of them, or any.
type ghostGuard struct {
	premises    []int
	needed, all bool
}

// guardBranches guards each branch of a ghost rule with an aggregate like a rule of its own. The groups span
// all branches, so one that reads lasting state waits only if the others wait for the same node.
func (p *pausing) guardBranches(writer *Rule, guardOf func(writer, r *Rule) ghostGuard) {
	var group []string
	for _, h := range writer.Head.Args {
		if h.Aggregate == NoAggregate {
			group = append(group, h.Term.Format(writer.Vars))
		}
	}
	// nodeOf names the only node that a branch waits for, if it is the same in a whole group.
	nodeOf := func(r *Rule) (name string) {
		for _, j := range guardOf(writer, r).premises {
			node := r.Body[j].Atom.Args[0]
			text := node.Format(r.Vars)
			if (name != "" && name != text) || (node.Kind != Constant && !slices.Contains(group, text)) {
				return ""
			}
			name = text
		}
		return name
	}
	branches := p.w.Expansion(writer)
	together := !slices.ContainsFunc(branches, func(r *Rule) bool { return nodeOf(r) != nodeOf(branches[0]) })
	for _, r := range branches {
		if g := guardOf(writer, r); nodeOf(r) != "" && (together || g.all) {
			r.Body = append(slices.Clip(r.Body), not(holds(p.paused, r.Body[g.premises[0]].Atom.Args[0])))
		}
	}
}

// storesFrom reports whether a value in the head can come from one of the given relations, other
// than as its location.
func (r *Rule) storesFrom(relations []bool) bool {
	other := make([]bool, len(r.Vars))
	for _, l := range r.Body {
		for column, t := range l.Atom.Args {
			if l.Kind == Positive && t.Kind == Variable && (column == 0 || !relations[l.Atom.Relation]) {
				other[t.Var] = true
			}
		}
	}
	stores := false
	for _, t := range r.Head.terms() {
		t.Variables(func(v VarID) { stores = stores || !other[v] })
	}
	return stores
}

// records reports whether a rule stands for a source rule that writes or deletes a ghost's tuples.
func (p *Program) records(r *Rule) bool {
	writers := []Purpose{"", UpdateHelper, WriteHelper, StoredHelper, DeleteHelper, OptionHelper}
	purpose := p.Relations[r.Head.Relation].Purpose
	return (p.GhostRule(r) && !r.Generated() && slices.Contains(writers, purpose)) || purpose == RecordedHelper
}

func (r *Rule) reads(relations []bool) bool {
	return slices.ContainsFunc(r.Body, func(l Literal) bool { return l.Kind != Comparison && relations[l.Atom.Relation] })
}

// observedPremises lists the positive premises through which a ghost rule reads the current tuples
// of nodes. Built-in relations such as now count only if there is no other premise.
func (p *Program) observedPremises(r *Rule) []int {
	var own, builtins []int
	for j, l := range r.Body {
		if l.Kind != Positive || l.Atom.At > 0 {
			continue
		}
		id := l.Atom.Relation
		switch relation := &p.Relations[id]; {
		case !p.atNodes(id), id == p.Crash, id == p.Outage:
		case relation.Ghost && relation.Purpose != CountHelper && relation.Purpose != NonzeroHelper:
		case id == p.Now, id == p.Member, relation.Name == p.LocalTime:
			builtins = append(builtins, j)
		default:
			own = append(own, j)
		}
	}
	if own == nil {
		return builtins
	}
	return own
}

// requireRunning lets a rule fire only if the nodes of all, or of any, of some premises are not paused.
func (p *pausing) requireRunning(i int, premises []int, all bool) {
	r := *p.w.edit(i)
	var nodes []Term
	for _, j := range premises {
		if node := r.nameColumn(j, 0); !slices.Contains(nodes, node) {
			nodes = append(nodes, node)
		}
	}
	// Dropping some bindings of a group would falsify its aggregate.
	inGroup := func(node Term) bool {
		return node.Kind == Constant || slices.Contains(r.Head.Args, HeadTerm{Term: node})
	}
	if len(nodes) == 0 || (r.Aggregates() && (len(nodes) > 1 || !inGroup(nodes[0]))) {
		return
	}
	body := slices.Clip(r.Body)
	for k, node := range nodes {
		if !all {
			r.Body = body
		}
		r.Body = append(slices.Clip(r.Body), not(holds(p.paused, node)))
		if all || k == 0 {
			p.w.Rules[i] = r
		} else {
			p.w.Rules = append(p.w.Rules, r)
		}
	}
}

func sendsMessage(r *Rule) bool { return r.Timing == Asynchronous }

// events marks the relations whose tuples last one step: those of momentary rules, such as messages; inputs,
// boot, facts with a single time, and the relations in which every tuple needs such a premise.
func (p *Program) events(momentary func(*Rule) bool) []bool {
	lasting := make([]bool, len(p.Relations))
	for id, r := range p.Relations {
		lasting[id] = r.Ghost || r.Name == p.LocalTime || (p.BuiltIn(RelID(id)) && RelID(id) != p.Boot)
	}
	for i, ranged := range p.rangeFacts() {
		lasting[p.Facts[i].Relation] = lasting[p.Facts[i].Relation] || ranged
	}
	for _, f := range p.Lasting {
		lasting[f.Relation] = true
	}
	events := make([]bool, len(p.Relations))
	for changed := true; changed; {
		next := make([]bool, len(events))
		for id := range next {
			next[id] = !lasting[id]
		}
		for _, r := range p.Rules {
			triggered := momentary(&r) || (r.Everywhere && r.singleRound()) || slices.ContainsFunc(r.Body, func(l Literal) bool {
				return l.Kind == Positive && l.Atom.At == 0 && events[l.Atom.Relation]
			})
			next[r.Head.Relation] = next[r.Head.Relation] && triggered
		}
		changed, events = !slices.Equal(events, next), next
	}
	return events
}
