package mutate

import (
	"cmp"
	"slices"
)

// Kind is the part of the source that a mutation removes.
type Kind string

// The kinds of mutations.
const (
	OfRule        Kind = "rule"
	OfHead        Kind = "head" // of a rule with several
	OfPremise     Kind = "premise"
	OfQuorum      Kind = "quorum" // a premise that compares a count; it is lowered by one
	OfDeclaration Kind = "declaration"
	OfStable      Kind = "stable" // that word, for one relation that stays persistent
	OfSync        Kind = "sync"   // all syncs of a relation that is declared with "synced by"
	OfBranch      Kind = "branch" // of a disjunction
)

// OfDeclaration reports whether the part belongs to a declaration.
func (k Kind) OfDeclaration() bool { return k == OfDeclaration || k == OfStable || k == OfSync }

// Mutation removes one part of the protocol. The result may be an invalid program.
type Mutation struct {
	Kind         Kind
	Clause, Part Span
	Edits        []Edit
	// Sends means that a message depends on the clause.
	Sends bool
	// Guard is the text of the part if it is a guard: a premise, a quorum or the word stable. Otherwise it is "".
	Guard string
	// Rule is that of a premise or a quorum, and otherwise nil.
	Rule *Rule
}

// Mutations lists the mutations of the protocol, in the order of their clauses.
func (s *Source) Mutations(roles Roles) (list []Mutation) {
	for _, r := range s.Rules {
		if !roles.Frozen[r.Head.Name] {
			list = append(list, s.headMutation(r, roles))
		}
		if r == r.Shared[len(r.Shared)-1] && roles.EditableBody(r) {
			list = append(list, s.bodyMutations(r, roles)...)
		}
	}
	for _, d := range s.Declarations {
		for i, name := range d.Names {
			if !roles.Frozen[name] {
				list = append(list, s.declarationMutations(d, i, roles)...)
			}
		}
	}
	for _, part := range s.Parts {
		list = append(list, Mutation{Kind: OfDeclaration, Clause: part, Part: part, Edits: []Edit{{Span: part}}, Sends: true})
	}
	slices.SortStableFunc(list, func(m, n Mutation) int {
		return cmp.Or(m.Clause.File-n.Clause.File, m.Clause.Start-n.Clause.Start)
	})
	return list
}

func (s *Source) headMutation(r *Rule, roles Roles) Mutation {
	m := Mutation{Kind: OfRule, Clause: r.Span, Part: r.Span, Edits: s.Disable(r), Sends: roles.Sending[r.Head.Name]}
	if len(r.Shared) > 1 {
		m.Kind, m.Part = OfHead, r.Effect
	}
	return m
}

func (s *Source) bodyMutations(r *Rule, roles Roles) (list []Mutation) {
	sends := slices.ContainsFunc(r.Shared, func(h *Rule) bool { return roles.Sending[h.Head.Name] })
	add := func(kind Kind, part Span, guard string, edit Edit) {
		list = append(list, Mutation{Kind: kind, Clause: r.Span, Part: part, Edits: []Edit{edit}, Sends: sends, Guard: guard, Rule: r})
	}
	for _, premises := range r.Conjunctions() {
		for i, premise := range premises {
			guard := s.OneLine(premise)
			if edit, isQuorum := s.lowerQuorum(r, premise); isQuorum {
				add(OfQuorum, premise, guard, edit)
				guard = "" // the quorum is the guard, so that its text names only one
			}
			if len(premises) > 1 {
				add(OfPremise, premise, guard, DeleteItem(premises, i))
			}
		}
	}
	for _, b := range r.Branches {
		if len(b.Siblings) > 1 { // as for a rule, deleting it could turn other rules into observer rules
			add(OfBranch, b.Span, "", b.Append("0 > 1"))
		}
	}
	return list
}

func (s *Source) declarationMutations(d *Declaration, i int, roles Roles) (list []Mutation) {
	add := func(kind Kind, guard string, edits ...Edit) {
		sends := roles.Sending[d.Names[i]]
		list = append(list, Mutation{Kind: kind, Clause: d.Span, Part: d.Items[i], Edits: edits, Sends: sends, Guard: guard})
	}
	stable := "stable " + d.Names[i]
	if slices.Equal(d.Words, []string{"stable"}) {
		add(OfDeclaration, stable, d.Delete(i))
	} else {
		add(OfDeclaration, "", d.Delete(i))
	}
	if edits, ok := s.Volatile(d, i); ok {
		add(OfStable, stable, edits...)
	}
	if edits, ok := s.Unsynced(d, i); ok {
		add(OfSync, "", edits...)
	}
	return list
}
