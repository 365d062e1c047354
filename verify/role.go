package verify

import (
	"cmp"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// Role classifies how a rule or message affects the invariant, over all admissible executions.
type Role string

// The roles. If several apply, the first one is used.
const (
	// RoleSupports marks a rule or message in the lineage of a required tuple in some admissible run.
	RoleSupports Role = "supports"
	// RoleObliges marks a rule or message that, in some admissible run, is in the lineage of a pre
	// tuple, a `never` tuple or a premise of a `never` rule. The `never` rules also have this role.
	RoleObliges Role = "obliges"
	// RoleGuards marks a rule or message that fires and can block another derivation: it feeds a
	// relation that a rule with RoleSupports or RoleObliges negates or aggregates.
	RoleGuards Role = "guards"
	// RoleIdle marks a rule or message that fires, but on which the invariant does not depend.
	RoleIdle Role = "idle"
	// RoleNever marks a rule or message that fires in no admissible execution.
	RoleNever Role = "never fires"
)

// MarshalText writes the role as one word.
func (r Role) MarshalText() ([]byte, error) { return []byte(hyphenate(string(r))), nil }

func hyphenate(text string) string { return strings.ReplaceAll(text, " ", "-") }

// RuleRole is the role of a rule.
type RuleRole struct {
	Rule int // datalog.Rule.ID
	Role Role
}

// MessageRole is the role of a relation's messages on one link at one send time.
type MessageRole struct {
	Relation datalog.RelID
	From, To datalog.Value
	Sent     int
	Role     Role
}

// roles classifies each rule and each message that can be delivered. Deleting the rules with
// RoleIdle or RoleNever changes no required, pre or `never` tuple in any admissible execution.
func (s *search) roles() ([]RuleRole, []MessageRole, error) {
	lineage := newSupport(s.space)
	outcomes, obliging := lineage.reach(s.outcomeFacts()), lineage.reach(s.antecedentFacts())
	rules := make([]*usage, len(s.checker.program.Rules))
	for i := range rules {
		rules[i] = &usage{}
	}
	type message struct {
		relation datalog.RelID
		from, to datalog.Value
		sent     int
	}
	messages := map[message]*usage{}
	var order []message
	c := s.space.Circuit
	for p := range lineage.firings {
		if p.Rule >= len(rules) {
			continue // a built-in rule that carries stable tuples through an outage
		}
		supports, obliges := c.And(p.Lit, outcomes[p.serves]), c.And(p.Lit, obliging[p.serves])
		rules[p.Rule].add(p.Lit, supports, obliges)
		r := &s.checker.program.Rules[p.Rule]
		if r.Timing != datalog.Asynchronous {
			continue
		}
		m := message{r.Head.Relation, s.space.Sender(p.id), s.space.Args(p.head)[0], p.Time}
		if messages[m] == nil {
			messages[m] = &usage{}
			order = append(order, m)
		}
		messages[m].add(p.Lit, supports, obliges)
	}
	slices.SortFunc(order, func(a, b message) int {
		return cmp.Or(cmp.Compare(a.relation, b.relation), a.from.Compare(b.from), a.to.Compare(b.to), cmp.Compare(a.sent, b.sent))
	})
	var all []*possibility
	for _, u := range rules {
		all = append(all, &u.fires, &u.supports, &u.obliges)
	}
	for _, m := range order {
		u := messages[m]
		all = append(all, &u.fires, &u.supports, &u.obliges)
	}
	if err := s.decidePossibilities(all); err != nil {
		return nil, nil, err
	}
	guarding := s.guarding(rules)
	var ofRules []RuleRole
	for i, u := range rules {
		head := s.checker.program.Rules[i].Head.Relation
		role := u.role(guarding[head])
		if head == s.checker.program.Never {
			role = RoleObliges // a `never` rule is not supposed to fire
		}
		ofRules = append(ofRules, RuleRole{i, role})
	}
	var ofMessages []MessageRole
	for _, m := range order {
		if role := messages[m].role(guarding[m.relation]); role != RoleNever {
			ofMessages = append(ofMessages, MessageRole{m.relation, m.from, m.to, m.sent, role})
		}
	}
	return ofRules, ofMessages, nil
}

// outcomeFacts returns the facts at EOT that the invariant may require.
func (s *search) outcomeFacts() []eval.FactID {
	p := s.checker.program
	var list []eval.FactID
	if !p.HasInvariant() { // expected is empty if there are `never` rules
		for _, v := range s.checker.expected {
			if f, may := s.space.Find(v.Relation, v.Time, v.Args); may {
				list = append(list, f)
			}
		}
		return list
	}
	for _, f := range s.space.At(p.Post, s.checker.eot) {
		if s.checker.terms().Counts(s.space.Fact(f)) {
			list = append(list, f)
		}
	}
	return list
}

// antecedentFacts returns the pre facts at EOT, the `never` facts, and the facts of the positive
// premises of `never` rules.
func (s *search) antecedentFacts() (list []eval.FactID) {
	p := s.checker.program
	if p.HasInvariant() {
		list = append(list, s.space.At(p.Pre, s.checker.eot)...)
	}
	if p.Never == datalog.NoRelation {
		return list
	}
	relations := []datalog.RelID{p.Never}
	for i := range p.Rules {
		for _, l := range p.Rules[i].Body {
			if l.Kind == datalog.Positive && p.Rules[i].Head.Relation == p.Never && !slices.Contains(relations, l.Atom.Relation) {
				relations = append(relations, l.Atom.Relation)
			}
		}
	}
	for _, r := range relations {
		if r == p.Crash || r == p.Outage {
			list = append(list, s.space.At(r, 0)...)
			continue
		}
		for t := 1; t <= s.checker.eot; t++ {
			list = append(list, s.space.At(r, t)...)
		}
	}
	return list
}

// guarding marks the relations that can block a derivation: those negated or aggregated by a rule
// with RoleSupports or RoleObliges, and their dependencies through rules that fire.
func (s *search) guarding(rules []*usage) []bool {
	p := s.checker.program
	marked := make([]bool, len(p.Relations))
	var waiting []datalog.RelID
	mark := func(r datalog.RelID) {
		if !marked[r] {
			marked[r] = true
			waiting = append(waiting, r)
		}
	}
	for i, u := range rules {
		if !u.supports.happens && !u.obliges.happens && p.Rules[i].Head.Relation != p.Never {
			continue
		}
		for _, l := range p.Rules[i].Body {
			if l.Kind == datalog.Negative || (l.Kind == datalog.Positive && p.Rules[i].Aggregates()) {
				mark(l.Atom.Relation)
			}
		}
	}
	for len(waiting) > 0 {
		r := waiting[0]
		waiting = waiting[1:]
		for i := range p.Rules {
			if p.Rules[i].Head.Relation != r || !rules[i].fires.happens {
				continue
			}
			for _, l := range p.Rules[i].Body {
				if l.Kind != datalog.Comparison {
					mark(l.Atom.Relation)
				}
			}
		}
	}
	return marked
}

// usage records whether a rule or message can fire, derive a required tuple, and derive a pre tuple.
type usage struct {
	fires, supports, obliges possibility
}

func (u *usage) add(fires, supports, obliges circuit.Lit) {
	u.fires.when = append(u.fires.when, fires)
	u.supports.when = append(u.supports.when, supports)
	u.obliges.when = append(u.obliges.when, obliges)
}

func (u *usage) role(guards bool) Role {
	switch {
	case u.supports.happens:
		return RoleSupports
	case u.obliges.happens:
		return RoleObliges
	case !u.fires.happens:
		return RoleNever
	case guards:
		return RoleGuards
	}
	return RoleIdle
}

// A possibility records whether any of its conditions holds in some admissible scenario.
type possibility struct {
	when    []circuit.Lit
	happens bool
}

func (s *search) decidePossibilities(list []*possibility) error {
	functions := make([]circuit.Lit, len(list))
	for i, o := range list {
		functions[i] = s.space.Circuit.Or(o.when...)
	}
	possible, err := s.ask(circuit.True).Possible(s.ctx, functions)
	for i, o := range list {
		o.happens = possible[i]
	}
	return err
}
