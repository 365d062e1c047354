package serial

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/obstacle"
)

// slice keeps the rules that can fire and that can matter: to a property, a message or an error. The
// rules of queues and of held messages cannot fire, because nothing enters their helpers.
func (r *reducer) slice() error {
	live := r.nonempty()
	r.rules = slices.DeleteFunc(r.rules, func(rule *datalog.Rule) bool { return !canFire(rule, live) })
	roots := slices.Concat(r.Probes, r.Unmet, []datalog.RelID{r.Budgets[RestartBudget].Relation})
	for _, rule := range r.rules {
		dropTruePremises(rule, live)
		if rule.Timing == datalog.Asynchronous {
			roots = append(roots, rule.Head.Relation)
		}
	}
	if !r.Progress {
		roots = append(roots, r.findErrors()...)
	}
	r.modeled = r.cone(roots)
	for id, needed := range r.modeled {
		if err := r.problems[datalog.RelID(id)]; needed && err != nil {
			return err
		}
		r.modeled[id] = needed && live[id]
		// A helper that is empty here can have tuples in a run, and so can a relation that cannot be modeled.
		isHelper := r.Program.Relations[id].For != ""
		r.empty = append(r.empty, !live[id] && !isHelper && r.problems[datalog.RelID(id)] == nil)
	}
	r.rules = slices.DeleteFunc(r.rules, func(rule *datalog.Rule) bool { return !r.modeled[rule.Head.Relation] })
	if !r.modeled[r.Started] {
		r.Started = datalog.NoRelation
	}
	if crash := r.source.Crash; crash != datalog.NoRelation && r.modeled[crash] {
		r.crash = crash
	}
	return nil
}

// findErrors sets Errors, and returns the relations that safety depends on.
func (r *reducer) findErrors() (roots []datalog.RelID) {
	if r.source.Never != datalog.NoRelation {
		r.Errors = []datalog.RelID{r.source.Never}
	}
	for _, rule := range r.rules {
		head := rule.Head.Relation
		if rule.Aborts {
			r.Errors = append(r.Errors, head)
		}
		if rule.MayOverflow() && int(head) < len(r.source.Relations) {
			roots = append(roots, head)
		}
	}
	return append(roots, r.source.Never, r.source.Sometimes())
}

// options returns the options of a relation with a choice point, and otherwise NoRelation.
func (r *reducer) options(id datalog.RelID) datalog.RelID {
	c := r.Program.Relations[id].Choice
	if c == nil {
		return datalog.NoRelation
	}
	options, _ := r.Program.Lookup(c.Options)
	return options
}

// nonempty marks the relations that may have tuples.
func (r *reducer) nonempty() []bool {
	live := slices.Clone(r.given)
	for before := []bool(nil); !slices.Equal(before, live); {
		before = slices.Clone(live)
		for _, rule := range r.rules {
			live[rule.Head.Relation] = live[rule.Head.Relation] || canFire(rule, live)
		}
		for id := range live {
			if options := r.options(datalog.RelID(id)); options != datalog.NoRelation && live[options] {
				live[id] = true
			}
		}
	}
	return live
}

func canFire(r *datalog.Rule, live []bool) bool {
	return !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Kind == datalog.Positive && !live[l.Atom.Relation] })
}

// dropTruePremises removes the negations of empty relations, such as notin crash(_, N, _), which would make a
// rule read other nodes. It leaves a rule without positive premises as it is.
func dropTruePremises(r *datalog.Rule, live []bool) {
	if !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Kind == datalog.Positive }) {
		return
	}
	r.Body = slices.DeleteFunc(slices.Clone(r.Body), func(l datalog.Literal) bool {
		computes := slices.ContainsFunc(l.Atom.Args, func(t datalog.Term) bool { return t.Kind == datalog.Expression })
		return l.Kind == datalog.Negative && !live[l.Atom.Relation] && !computes
	})
}

// cone marks the roots and the relations on which they depend.
func (r *reducer) cone(roots []datalog.RelID) []bool {
	marked := make([]bool, len(r.Program.Relations))
	for todo := roots; len(todo) > 0; todo = todo[1:] {
		id := todo[0]
		if id == datalog.NoRelation || marked[id] {
			continue
		}
		marked[id] = true
		todo = append(todo, r.options(id))
		for _, rule := range r.rules {
			if rule.Head.Relation != id {
				continue
			}
			for _, a := range atoms(rule) {
				todo = append(todo, a.Relation)
			}
		}
	}
	return marked
}

// placement finds the rules that a node can evaluate alone.
type placement struct {
	reducer *reducer
	// shared marks the relations of which a node may lack tuples with its own location, or have others.
	shared []bool
	// observed marks those of them that have a rule which no node can evaluate.
	observed []bool
}

// site returns the location of all premises of a rule, if they have one and a positive premise binds it.
func (r *reducer) site(rule *datalog.Rule) (site datalog.Term, found bool) {
	located := slices.DeleteFunc(slices.Clone(rule.Body), func(l datalog.Literal) bool {
		return l.Kind == datalog.Comparison || r.Program.TestsRole(l)
	})
	i := slices.IndexFunc(located, func(l datalog.Literal) bool { return l.Kind == datalog.Positive })
	if i < 0 {
		return site, false
	}
	site = located[i].Atom.Args[0]
	if site.Kind == datalog.Wildcard {
		return site, len(located) == 1
	}
	return site, !slices.ContainsFunc(located, func(l datalog.Literal) bool { return l.Atom.Args[0] != site })
}

// atNode reports whether a rule derives the same tuples if each node evaluates it on its own tuples, and
// whether their location is then that node.
func (p *placement) atNode(rule *datalog.Rule) (evaluable, stays bool) {
	site, found := p.reducer.site(rule)
	if !found || slices.ContainsFunc(atoms(rule), func(a datalog.Atom) bool { return p.shared[a.Relation] }) {
		return false, false
	}
	if rule.Timing == datalog.Asynchronous {
		return *rule.Location == site, true
	}
	stays = rule.Head.Args[0].Term == site
	return stays || !rule.Aggregates(), stays
}

// keepsShare reports whether a rule is the frame rule of a ghost that only grows, by rules that each read
// one node. Every node can then keep the tuples that it has added.
func (p *placement) keepsShare(rule *datalog.Rule) bool {
	return p.reducer.Program.GhostRule(rule) && !p.observed[rule.Head.Relation] && isFrame(rule)
}

// isFrame reports whether a rule is p(X1, …, Xk)@next :- p(X1, …, Xk).
func isFrame(r *datalog.Rule) bool { return r.Keeps() && len(r.Body) == 1 }

func (r *reducer) place() *placement {
	n := len(r.Program.Relations)
	p := &placement{r, make([]bool, n), make([]bool, n)}
	if r.crash != datalog.NoRelation {
		p.shared[r.crash] = true // only the observer has its tuples
	}
	for before := []bool(nil); !slices.Equal(before, slices.Concat(p.shared, p.observed)); {
		before = slices.Concat(p.shared, p.observed)
		for _, rule := range r.rules {
			if isFrame(rule) {
				continue // it moves no tuple
			}
			head := rule.Head.Relation
			evaluable, stays := p.atNode(rule)
			p.observed[head] = p.observed[head] || !evaluable
			p.shared[head] = p.shared[head] || !evaluable || !stays
		}
	}
	return p
}

// monitors reports whether a rule belongs to the monitor of a linearizable declaration, other than to
// record a call or a return.
func (r *reducer) monitors(rule *datalog.Rule) bool {
	declares := func(l datalog.Linearizable) bool { return l.Pos == rule.Pos }
	return slices.ContainsFunc(r.source.Linearizables, declares) && !r.records(rule)
}

func (r *reducer) records(rule *datalog.Rule) bool {
	return r.Program.Relations[rule.Head.Relation].Purpose == datalog.RecordedHelper
}

// split gives each rule to the nodes, the observer or the monitor.
func (r *reducer) split() error {
	p := r.place()
	r.localizeTransients(p)
	for _, rule := range r.rules {
		evaluable, stays := p.atNode(rule)
		ghost := r.Program.GhostRule(rule)
		needsUp := r.Spec.Restarts > 0 && !r.firesIfDown[rule] // only its own node knows whether it is up
		// If such a rule derives a tuple for another node, its relation is shared, so only the observer reads it.
		onlyObserved := ghost || rule.Timing == datalog.Deductive
		var err error
		switch {
		case rule.Aborts && rule.Timing != datalog.Deductive:
			err = obstacle.LaterError.At(rule.Pos)
		case needsUp && !(evaluable && stays):
			err = obstacle.ReadsGlobally.At(rule.Pos)
		case r.monitors(rule):
			r.addToMonitor(rule)
		case evaluable && (stays || onlyObserved), p.keepsShare(rule):
			err = p.addToNodes(rule)
		case rule.Timing == datalog.Deductive && !r.records(rule):
			err = r.addToObserver(rule) // it keeps no state, so the order of moves cannot matter
		case !ghost:
			err = obstacle.WritesGlobally.At(rule.Pos)
		case r.Waived != CommutingGhosts:
			err = &ConditionError{CommutingGhosts, rule.Pos}
		}
		if err != nil {
			return err
		}
	}
	if r.Paused == datalog.NoRelation {
		r.Pause = nil
	}
	return nil
}

func (p *placement) addToNodes(rule *datalog.Rule) error {
	head, ghost := rule.Head.Relation, p.reducer.Program.GhostRule(rule)
	for _, a := range atoms(rule) {
		options := p.reducer.options(a.Relation)
		if options == datalog.NoRelation {
			continue
		}
		// A pause does not always stop a ghost rule, but it has no inputs.
		optionalGhost := ghost && p.reducer.Program.Relations[a.Relation].Choice.Optional
		if p.shared[options] || optionalGhost {
			return obstacle.ChoiceAtNoNode.At(rule.Pos)
		}
	}
	p.reducer.Step = append(p.reducer.Step, rule)
	if p.reducer.Spec.Restarts > 0 && p.reducer.firesIfDown[rule] {
		p.reducer.Down = append(p.reducer.Down, rule)
	}
	if (rule.Timing == datalog.Deductive || ghost) && !p.reducer.Program.IsMayRule(rule) {
		p.reducer.Pause = append(p.reducer.Pause, rule)
	}
	if rule.Timing == datalog.Inductive {
		p.reducer.State = with(p.reducer.State, head)
	}
	if p.reducer.records(rule) {
		p.reducer.Recorded = with(p.reducer.Recorded, head)
	}
	returns := func(l datalog.Linearizable) bool { return requires(rule, l.Done) }
	if p.reducer.records(rule) && slices.ContainsFunc(p.reducer.source.Linearizables, returns) {
		p.reducer.Returns = with(p.reducer.Returns, head)
	}
	return nil
}

func (r *reducer) addToObserver(rule *datalog.Rule) error {
	for _, a := range atoms(rule) {
		h := &r.Program.Relations[a.Relation]
		if h.Choice != nil {
			return obstacle.ChoiceAtNoNode.At(rule.Pos)
		}
		if h.Purpose != datalog.RoleHelper {
			r.Visible = with(r.Visible, a.Relation)
		}
	}
	r.Observer = append(r.Observer, rule)
	return nil
}

func (r *reducer) addToMonitor(rule *datalog.Rule) {
	r.Monitor = append(r.Monitor, rule)
	if rule.Timing == datalog.Inductive {
		r.Memory = with(r.Memory, rule.Head.Relation)
	}
}

// orderChoices lists the choices after those on which their options depend.
func (r *reducer) orderChoices() error {
	var edges []datalog.Dependency
	for _, rule := range r.Step {
		for _, a := range atoms(rule) {
			if rule.Timing == datalog.Deductive {
				edges = append(edges, datalog.Dependency{Head: rule.Head.Relation, Body: a.Relation})
			}
			if options := r.options(a.Relation); options != datalog.NoRelation {
				edges = append(edges, datalog.Dependency{Head: a.Relation, Body: options})
			}
		}
	}
	strata, _ := datalog.Stratify(len(r.Program.Relations), edges)
	for _, stratum := range strata {
		for _, id := range stratum.Relations {
			c := r.Program.Relations[id].Choice
			if c == nil || !r.modeled[id] {
				continue
			}
			if stratum.Recursive {
				return obstacle.CyclicChoice.At(c.Pos)
			}
			r.Choices = append(r.Choices, id)
		}
	}
	return nil
}

// with adds a relation to a list that lacks it.
func with(list []datalog.RelID, id datalog.RelID) []datalog.RelID {
	if slices.Contains(list, id) {
		return list
	}
	return append(list, id)
}
