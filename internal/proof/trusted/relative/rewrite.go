package relative

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obstacle"
)

// maxBranches limits the rules that replace one.
const maxBranches = 512

// rewriter collects the rules that replace those with times.
type rewriter struct {
	*Times
	rules []*rule
	added []datalog.Rule
}

// add adds a rule with some premises. It runs at the location of its first positive atom.
func (w *rewriter) add(r datalog.Rule, premises ...datalog.Literal) {
	r.Body = slices.Clone(premises)
	if i := slices.IndexFunc(r.Body, func(l datalog.Literal) bool { return l.Kind == datalog.Positive }); i >= 0 {
		r.Location = &r.Body[i].Atom.Args[0]
	}
	w.added = append(w.added, r)
}

// replace replaces some rules by the rewritings of their normal forms.
func (t *Times) replace(rules []*rule) error {
	w, p := &rewriter{Times: t, rules: rules}, t.program
	replaced := map[int]bool{}
	for _, r := range rules {
		replaced[r.ID] = true
		for _, check := range r.durationChecks() {
			w.add(check, check.Body...)
		}
	}
	// A rule can cover the negated atoms of later ones, so all branches come first.
	heads, branches := make([][]datalog.Term, len(rules)), make([][]branch, len(rules))
	for i, r := range rules {
		heads[i], branches[i] = w.branchesOf(r)
		if branches[i] == nil {
			return obstacle.ManyTimeCases.At(r.Pos)
		}
	}
	for i, r := range rules {
		if r.Aggregates() {
			w.deriveAggregate(r, heads[i], branches[i])
		} else {
			w.derive(r, r.Rule, heads[i], branches[i])
		}
	}
	p.Rules = append(slices.DeleteFunc(p.Rules, func(r datalog.Rule) bool { return replaced[r.ID] }), w.added...)
	for i := range p.Rules {
		p.Rules[i].ID = i
	}
	p.Strata, _ = datalog.Stratify(len(p.Relations), p.Dependencies())
	return nil
}

// branchesOf returns the image of a rule's head, and the branches of its body, or nil if there are too many.
func (w *rewriter) branchesOf(r *rule) (head []datalog.Term, list []branch) {
	list = []branch{when(certain)}
	for _, l := range homeFirst(r.Body) {
		switch {
		case r.isContest(l):
			list = both(list, r.contest(l))
		case r.comparesTimes(l):
			list = both(list, r.comparison(l))
		case l.Kind == datalog.Negative && slices.ContainsFunc(l.Atom.Args, r.mentionsTime):
			list = both(list, w.negation(r, l.Atom))
		default:
			list = both(list, []branch{when(certain, l)})
		}
		if len(list) > maxBranches {
			return nil, nil
		}
	}
	for _, h := range r.Head.Args {
		head = append(head, h.Term)
	}
	head, binding := r.images(r.Head.Relation, head)
	return head, both(list, append(binding, r.largeSteps()...))
}

// homeFirst moves the first positive atom to the front. It decides whether a rule fires during an outage, so
// the atom that a branch adds for an earlier negated one must not take its place.
func homeFirst(body []datalog.Literal) []datalog.Literal {
	home := slices.IndexFunc(body, func(l datalog.Literal) bool { return l.Kind == datalog.Positive })
	if home <= 0 {
		return body
	}
	return slices.Concat(body[home:home+1], body[:home], body[home+1:])
}

// derive adds the rules by which some branches derive a head. Its relation and timing are those of target.
func (w *rewriter) derive(r *rule, target datalog.Rule, head []datalog.Term, branches []branch) {
	possible := datalog.NoRelation
	into := func(id datalog.RelID, args ...datalog.Term) datalog.Rule {
		return datalog.Rule{Head: headOf(id, args...), Vars: r.Vars, Pos: r.Pos}
	}
	for _, b := range branches {
		switch b.confidence {
		case certain:
			target.Head, target.Vars = headOf(target.Head.Relation, head...), r.Vars
			w.add(target, b.premises...)
			for _, covered := range r.coverings {
				w.add(into(covered, head...), b.premises...)
			}
		case doubtful:
			if possible == datalog.NoRelation {
				possible = w.offer(target)
			}
			w.add(into(possible, head...), b.premises...)
		case vague:
			w.add(into(w.Vague, number(0)), b.premises...)
		}
	}
}

// offer returns a new relation, of whose tuples an input picks those that a rule like target derives.
func (w *rewriter) offer(target datalog.Rule) (possible datalog.RelID) {
	id := target.Head.Relation
	types := w.program.Relations[id].Types
	possible, guess := w.helper(id, types), w.helper(id, types)
	w.program.Relations[guess].Choice = &datalog.ChoicePoint{
		Options: w.program.Relations[possible].Name, Optional: true, Repeats: failure.Unlimited, WhileDown: true,
	}
	var args []datalog.Term
	args, target.Vars = columnVariables(len(types))
	target.Head = headOf(id, args...)
	w.add(target, holds(possible, args...), holds(guess, args...))
	return possible
}

// deriveAggregate first collects the images of all instances of a rule, and then aggregates those.
func (w *rewriter) deriveAggregate(r *rule, head []datalog.Term, branches []branch) {
	id := r.Head.Relation
	types, variables := slices.Clone(w.program.Relations[id].Types), w.program.VariableTypes(&r.Rule)
	result := r.Rule
	var args []datalog.Term
	args, result.Vars = columnVariables(len(types))
	result.Head = headOf(id, args...)
	var exact, old []datalog.Literal // for each time by which the rule groups
	for i, h := range r.Head.Args {
		result.Head.Args[i].Aggregate = h.Aggregate
		floor, isTime := w.Floor(Column{Relation: id, Index: i})
		if h.Aggregate == datalog.Count {
			types[i] = h.Term.Type(variables)
		} else if isTime && h.Aggregate == datalog.NoAggregate {
			exact = append(exact, compare(args[i], datalog.Greater, number(floor)))
			old = append(old, compare(args[i], datalog.LessEqual, number(floor)))
		}
	}
	instances := holds(w.helper(id, types), args...)
	w.derive(r, datalog.Rule{Head: headOf(instances.Atom.Relation), Pos: r.Pos}, head, branches)
	w.add(result, append([]datalog.Literal{instances}, exact...)...)
	if old != nil {
		w.offerOldGroups(result, instances, old)
	}
}

// offerOldGroups covers the groups with an old time. Each stands for several real ones, which have some of
// its instances. So a max or min is any of its values, and a count is any number up to its own.
func (w *rewriter) offerOldGroups(result datalog.Rule, instances datalog.Literal, old []datalog.Literal) {
	args, possible := instances.Atom.Args, w.offer(result)
	offers := datalog.Rule{Head: headOf(possible, args...), Vars: result.Vars, Pos: result.Pos}
	counted := slices.IndexFunc(result.Head.Args, func(h datalog.HeadTerm) bool { return h.Aggregate == datalog.Count })
	if counted < 0 {
		for _, condition := range old {
			w.add(offers, instances, condition)
		}
		return
	}
	largest, smaller := offers, offers
	largest.Head.Relation = w.helper(possible, w.program.Relations[possible].Types)
	largest.Head.Args = result.Head.Args
	for _, condition := range old {
		w.add(largest, instances, condition)
	}
	w.add(offers, holds(largest.Head.Relation, args...))
	smaller.Head = headOf(possible, args...)
	smaller.Head.Args[counted].Term = apply(args[counted], datalog.Sub, number(1))
	w.add(smaller, holds(possible, args...), compare(args[counted], datalog.Greater, number(1)))
}
