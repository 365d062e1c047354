package serial

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obstacle"
)

// This file states everything that happens at a node as rules over constant facts. It starts from the
// rewriting of pauses, so that a paused node shows exactly the tuples that it has in a run.

// copyRules takes the rules of the program. Messages bypass the helpers in which they wait, and the rules that
// freeze a paused node are omitted.
func (r *reducer) copyRules() error {
	p := r.source
	observed := p.Observed()
	for _, rule := range p.Rules {
		head := rule.Head.Relation
		freezes := rule.Timing == datalog.Inductive && !p.GhostRule(&rule) && requires(&rule, r.Paused)
		if freezes || p.Relations[head].Purpose == datalog.CarriedHelper {
			continue
		}
		if rule.Timing == datalog.Asynchronous {
			if err := r.deliverDirectly(&rule); err != nil {
				return err
			}
		}
		r.checkTime(&rule)
		r.firesIfDown[&rule] = p.GhostRule(&rule) || (rule.Timing == datalog.Deductive && observed[head])
		r.rules = append(r.rules, &rule)
	}
	return nil
}

func (r *reducer) deliverDirectly(rule *datalog.Rule) error {
	p, helper := r.source, rule.Head.Relation
	message := p.Delivered(helper)
	gathers := func(h datalog.Relation) bool { // for the largest or smallest tuple that arrives
		return h.For == p.Relations[message].Name && h.Purpose == datalog.ArrivedHelper && h.Envelope == 0
	}
	if slices.ContainsFunc(p.Relations, gathers) {
		return obstacle.AsyncAggregate.At(rule.Pos)
	}
	if p.Relations[message].Ghost || p.Relations[message].For != "" {
		return obstacle.NoPlainMessage.At(rule.Pos)
	}
	rule.Head.Relation = message
	rule.Head.Args = rule.Head.Args[:p.Relations[message].Arity()]
	for i := range rule.Head.Args {
		if limit, capped := r.Caps[Column{helper, i}]; capped {
			r.Caps[Column{message, i}] = limit
		}
	}
	return nil
}

// checkTime checks the premises of a rule against [NoGlobalTime].
func (r *reducer) checkTime(rule *datalog.Rule) {
	p := r.source
	for _, a := range atoms(rule) {
		// A sequence has no rounds, so it cannot supply a time. Without such faults, crash and outage are empty.
		timesCrash := a.Relation == p.Crash && r.Spec.Crashes > 0 && a.Args[2].Kind != datalog.Wildcard
		readsOutage := a.Relation == p.Outage && r.Spec.Restarts > 0
		readsClock := a.Relation == p.Now && a.Args[1].Kind != datalog.Wildcard && !r.isInitial(rule)
		if a.At > 0 || timesCrash || readsOutage || readsClock {
			r.violates(rule.Head.Relation, NoGlobalTime, rule.Pos)
		}
	}
}

// isInitial reports whether a rule stands for a fact or input such as p(*)@1. A node that begins with a
// pause keeps such a fact until its first step, and misses such an input, which it can also decline.
func (r *reducer) isInitial(rule *datalog.Rule) bool {
	p := r.source
	optional := p.IsMayRule(rule) || p.Relations[rule.Head.Relation].Purpose == datalog.PossibleHelper
	standsForFact := rule.Generated() && (rule.Everywhere || optional)
	if !standsForFact || p.GhostRule(rule) {
		return false
	}
	isAtom := func(l datalog.Literal) bool { return l.Kind != datalog.Comparison }
	comparisons := slices.DeleteFunc(slices.Clone(rule.Body), isAtom)
	return len(comparisons) == 1 && comparisons[0].Op == datalog.LessEqual && comparisons[0].Right == constant(datalog.Int(1))
}

// addFacts supplies the facts and the built-in relations. A node's time is 1 until its first step, and then 2.
func (r *reducer) addFacts() error {
	p, node := r.source, variable(0)
	for _, f := range p.Lasting {
		if p.Relations[f.Relation].Purpose == datalog.RoleHelper {
			r.Roles = append(r.Roles, f)
			r.given[f.Relation] = true
		} else if r.admits(f) {
			r.fact(f.Relation, f.Args...)
		}
	}
	for _, f := range p.Facts {
		if r.admits(f) {
			r.initially(f.Relation, constants(f.Args)...)
		}
	}
	for i, name := range r.Nodes {
		r.Facts[i] = append(r.Facts[i], r.Roles...)
		r.fact(r.self, datalog.String(name))
		for _, other := range r.Nodes {
			r.fact(p.Member, datalog.String(name), datalog.String(other))
		}
	}
	r.add(datalog.Inductive, holds(r.Started, node), holds(r.self, node))
	if p.Crash != datalog.NoRelation {
		r.given[p.Crash] = r.Spec.Crashes > 0
	}
	r.initially(p.Boot, node)
	r.initially(p.Now, node, constant(datalog.Int(1)))
	if p.Now != datalog.NoRelation {
		r.add(datalog.Deductive, holds(p.Now, node, constant(datalog.Int(2))), holds(r.Started, node))
	}
	return nil
}

// admits reports whether a fact or input begins at time 1 at a node. Otherwise it records the problem.
func (r *reducer) admits(f datalog.Fact) bool {
	r.given[f.Relation] = true
	switch {
	case f.Time > 1:
		r.violates(f.Relation, NoGlobalTime, f.Pos)
	case r.node(f.Args[0]) < 0:
		r.problems[f.Relation] = obstacle.TupleAtNoNode.At(f.Pos)
	default:
		return true
	}
	return false
}

// addInputs turns each may fact into a may rule, and enforces the limits of may rules.
func (r *reducer) addInputs() error {
	p := r.source
	for id, h := range p.Relations {
		switch c, id := h.Choice, datalog.RelID(id); {
		case c == nil:
		case c.Fault.IsDeclared():
			r.addDeclared(id, c)
		case c.Optional && p.OffersOnce(id):
			r.restrict(id, r.receivesNothing())
		case c.Optional:
			r.limit(id)
		}
	}
	for _, in := range p.Inputs {
		if p.Relations[in.Relation].Choice != nil || in.Fault != (failure.Fault{}) {
			continue
		}
		if !in.Open && len(in.Times) > 1 {
			r.violates(in.Relation, NoGlobalTime, in.Pos)
		}
		if r.admits(datalog.Fact{Relation: in.Relation, Args: in.Args, Time: in.Times[0], Pos: in.Pos}) {
			r.addInput(in)
		}
	}
	return nil
}

func (r *reducer) addInput(in datalog.Input) {
	types, tuple := r.source.Relations[in.Relation].Types, constants(in.Args)
	options, occurs := r.relation(types...), r.relation(types...)
	h := &r.Program.Relations[occurs]
	h.For = r.source.Relations[r.source.Delivered(in.Relation)].Name
	h.Choice = &datalog.ChoicePoint{Options: r.Program.Relations[options].Name, Optional: true, Repeats: in.Repeats, Pos: in.Pos}
	r.add(datalog.Deductive, holds(in.Relation, tuple...), holds(occurs, tuple...))
	if in.Open {
		r.fact(options, in.Args...)
		r.limit(occurs)
	} else {
		r.initially(options, tuple...)
		r.restrict(occurs, r.receivesNothing())
	}
}

// receivesNothing is a premise of the inputs of round 1, which must not reach a later first step together with
// a message.
func (r *reducer) receivesNothing() datalog.Literal { return not(holds(r.Receiving, variable(0))) }

// restrict adds a premise to the options of a may rule. Their columns are the variables from 0 on.
func (r *reducer) restrict(occurs datalog.RelID, premise datalog.Literal) {
	point, x := *r.Program.Relations[occurs].Choice, r.tuple(occurs)
	left := r.relation(r.Program.Relations[occurs].Types...)
	r.addEvenIfDown(datalog.Deductive, holds(left, x...), holds(r.options(occurs), x...), premise)
	point.Options = r.Program.Relations[left].Name
	r.Program.Relations[occurs].Choice = &point
}

// limit withdraws an option of a may rule once it has been taken as often as the rule allows:
//
//	uses(X, 1)@next :- occurs(X), notin uses(X, _);
//	uses(X, K + 1)@next :- uses(X, K), occurs(X);
//	uses(X, K)@next :- uses(X, K), notin occurs(X);
func (r *reducer) limit(occurs datalog.RelID) {
	h, x := r.Program.Relations[occurs], r.tuple(occurs)
	if h.Choice.Repeats >= failure.Unlimited {
		return
	}
	counter := r.relation(append(slices.Clip(h.Types), datalog.Integer)...)
	r.bookkeeping = append(r.bookkeeping, counter)
	uses := func(n datalog.Term) datalog.Literal { return holds(counter, append(slices.Clip(x), n)...) }
	k, one, taken := variable(len(x)), constant(datalog.Int(1)), holds(occurs, x...)
	r.addEvenIfDown(datalog.Inductive, uses(one), taken, not(uses(wildcard)))
	more := datalog.Term{Kind: datalog.Expression, Op: datalog.Add, Left: &k, Right: &one}
	r.addEvenIfDown(datalog.Inductive, uses(more), uses(k), taken)
	r.addEvenIfDown(datalog.Inductive, uses(k), uses(k), not(taken))
	r.restrict(occurs, not(uses(constant(datalog.Int(int64(h.Choice.Repeats+1))))))
}

// tuple returns a variable for each column of a relation.
func (r *reducer) tuple(id datalog.RelID) (list []datalog.Term) {
	for i := range r.Program.Relations[id].Types {
		list = append(list, variable(i))
	}
	return list
}

// node returns the index of a location among the nodes, or -1.
func (r *reducer) node(location datalog.Value) int {
	return slices.IndexFunc(r.Nodes, func(name string) bool { return datalog.String(name) == location })
}

// relation adds a relation, with a name that no program can have.
func (r *reducer) relation(types ...datalog.Type) datalog.RelID {
	id := len(r.Program.Relations)
	r.Program.Relations = append(r.Program.Relations, datalog.Relation{Name: fmt.Sprint("#", id), Types: types})
	r.given = append(r.given, false)
	return datalog.RelID(id)
}

// fact adds a tuple that its node always has.
func (r *reducer) fact(id datalog.RelID, args ...datalog.Value) {
	if id != datalog.NoRelation {
		node := r.node(args[0])
		r.Facts[node] = append(r.Facts[node], datalog.Fact{Relation: id, Args: args})
		r.given[id] = true
	}
}

// initially adds a tuple that its node has up to its first step.
func (r *reducer) initially(id datalog.RelID, args ...datalog.Term) {
	if id != datalog.NoRelation {
		r.add(datalog.Deductive, holds(id, args...), holds(r.self, args[0]), not(holds(r.Started, args[0])))
	}
}

// add adds a rule whose first premise is positive.
func (r *reducer) add(timing datalog.Timing, head datalog.Literal, body ...datalog.Literal) {
	rule := &datalog.Rule{Timing: timing, Head: datalog.Head{Relation: head.Atom.Relation}, Body: body}
	for _, t := range head.Atom.Args {
		rule.Head.Args = append(rule.Head.Args, datalog.HeadTerm{Term: t})
	}
	rule.Location = &body[0].Atom.Args[0]
	count := 0
	rule.EachVariable(func(v datalog.VarID) { count = max(count, int(v)+1) })
	rule.Vars = slices.Repeat([]string{"X"}, count)
	r.rules = append(r.rules, rule)
}

// addEvenIfDown is add for a rule that also fires at a node that is down.
func (r *reducer) addEvenIfDown(timing datalog.Timing, head datalog.Literal, body ...datalog.Literal) {
	r.add(timing, head, body...)
	r.firesIfDown[r.rules[len(r.rules)-1]] = true
}

var wildcard = datalog.Term{Kind: datalog.Wildcard}

func variable(i int) datalog.Term { return datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(i)} }

func constant(v datalog.Value) datalog.Term { return datalog.Term{Kind: datalog.Constant, Value: v} }

func constants(tuple []datalog.Value) (list []datalog.Term) {
	for _, v := range tuple {
		list = append(list, constant(v))
	}
	return list
}

func holds(id datalog.RelID, args ...datalog.Term) datalog.Literal {
	return datalog.Literal{Kind: datalog.Positive, Atom: datalog.Atom{Relation: id, Args: args}}
}

func not(l datalog.Literal) datalog.Literal {
	l.Kind = datalog.Negative
	return l
}

// atoms returns the positive and negated atoms of a rule's body.
func atoms(r *datalog.Rule) (list []datalog.Atom) {
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison {
			list = append(list, l.Atom)
		}
	}
	return list
}

// requires reports whether a rule has a positive premise on a relation.
func requires(r *datalog.Rule, id datalog.RelID) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Kind == datalog.Positive && l.Atom.Relation == id })
}
