package mutate

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// Roles separates the protocol from its specification. The sets hold names of source relations.
type Roles struct {
	// Sending relations are messages, or relations on which a message depends.
	Sending map[string]bool
	// Frozen relations state properties or the failure model, and must not be edited.
	Frozen map[string]bool
	// Outcomes are the protocol's relations that a property reads.
	Outcomes map[string]bool

	ghosts map[string]bool
}

// observable lists the built-in relations that only properties may read.
var observable = []string{"crash", "outage", "paused"}

// Roles classifies the relations. A relation that no message depends on belongs to the
// specification if it is a property or a ghost, joins several nodes, reads the specification, or is
// empty in every correct execution of the model: it then describes a forbidden state.
func (s *Source) Roles(ctx context.Context, m *Model) (Roles, error) {
	return s.roles(m.Program, func(id datalog.RelID) (bool, error) { return m.forbidden(ctx, id) })
}

// RolesInRuns is [Source.Roles] if only some correct runs are known. There must be at least one.
func (s *Source) RolesInRuns(runs []*eval.Run) Roles {
	roles, _ := s.roles(runs[0].Program(), func(id datalog.RelID) (bool, error) { // it cannot fail
		derives := func(run *eval.Run) bool { return len(tuples(run.Lineage, id)) > 0 }
		return !slices.ContainsFunc(runs, derives), nil
	})
	return roles
}

// StaticRoles is [Source.Roles] without any run. It takes no relation for a forbidden state.
func (s *Source) StaticRoles() Roles {
	roles, _ := s.roles(s.Program.Datalog(), func(datalog.RelID) (bool, error) { return false, nil }) // it cannot fail
	return roles
}

func (s *Source) roles(p *datalog.Program, isForbidden func(datalog.RelID) (bool, error)) (Roles, error) {
	roles := Roles{Frozen: map[string]bool{}, Outcomes: map[string]bool{}, ghosts: map[string]bool{}}
	var messages, properties []string
	for _, r := range s.Rules {
		if r.Timing == "async" {
			messages = append(messages, r.Head.Name)
		}
	}
	roles.Sending = s.Cone(messages...)
	for _, r := range p.Relations {
		property := slices.Contains([]string{"pre", "post", "never"}, r.Name) || r.Claims || p.TransientNamed(r.Name) != nil
		roles.Frozen[r.Name], roles.ghosts[r.Name] = r.Ghost || (property && !roles.Sending[r.Name]), r.Ghost
		if property {
			properties = append(properties, r.Name)
		}
	}
	for _, l := range p.Linearizables {
		for _, name := range []string{p.SourceName(l.Call), p.SourceName(l.Done)} {
			properties, roles.Outcomes[name] = append(properties, name), true
		}
	}
	read := s.Cone(properties...)
	decided := map[string]bool{}
	for _, r := range s.Rules {
		name := r.Head.Name
		if roles.Sending[name] || roles.Frozen[name] {
			continue
		}
		roles.Frozen[name] = r.Keyword != "fault" && s.joinsNodes(r)
		if id, ok := p.Lookup(name); ok && read[name] && !decided[name] && !roles.Frozen[name] && r.Keyword == "" {
			forbidden, err := isForbidden(id)
			if err != nil {
				return roles, err
			}
			roles.Frozen[name], decided[name] = forbidden, true
		}
	}
	for changed := true; changed; {
		changed = false
		for _, r := range s.Rules {
			name := r.Head.Name
			if !roles.Sending[name] && !roles.Frozen[name] &&
				slices.ContainsFunc(r.Atoms, func(a Atom) bool { return roles.Frozen[a.Name] }) {
				roles.Frozen[name], changed = true, true
			}
		}
	}
	for _, r := range s.Rules {
		for _, a := range r.Atoms {
			if roles.Frozen[r.Head.Name] && !roles.EditableBody(r) && !roles.Frozen[a.Name] && !slices.Contains(observable, a.Name) {
				roles.Outcomes[a.Name] = true
			}
		}
	}
	for _, r := range s.Rules {
		if roles.ghosts[r.Head.Name] && roles.EditableBody(r) { // it records an effect, not a premise
			roles.Outcomes[r.Head.Name] = true
		}
	}
	for _, t := range p.Transients {
		roles.Outcomes[p.Relations[t.Relation].Name] = true
	}
	if p.JudgesPersistence() {
		for _, id := range p.Persistent {
			roles.Outcomes[p.Relations[id].Name] = true
		}
	}
	for _, r := range s.Rules {
		if r.Keyword == "fault" {
			roles.Frozen[r.Head.Name] = true
		}
	}
	return roles, nil
}

// Cone returns the roots and all relations on which they depend.
func (s *Source) Cone(roots ...string) map[string]bool {
	reads := map[string][]string{}
	for _, r := range s.Rules {
		for _, a := range r.Atoms {
			reads[r.Head.Name] = append(reads[r.Head.Name], a.Name)
		}
	}
	cone := map[string]bool{}
	for todo := slices.Clone(roots); len(todo) > 0; todo = todo[1:] {
		if !cone[todo[0]] {
			cone[todo[0]], todo = true, append(todo, reads[todo[0]]...)
		}
	}
	return cone
}

func (s *Source) joinsNodes(r *Rule) bool {
	return slices.ContainsFunc(r.Atoms, func(a Atom) bool {
		builtIn := slices.Contains(observable, a.Name) &&
			!slices.ContainsFunc(s.Rules, func(r *Rule) bool { return r.Head.Name == a.Name })
		return builtIn || s.Text(a.Args[0]) != s.Text(r.Head.Args[0])
	})
}

// forbidden reports whether no correct execution is known in which a relation has a tuple.
func (m *Model) forbidden(ctx context.Context, id datalog.RelID) (bool, error) {
	for _, sc := range m.Samples()[:16] {
		run, err := m.Judge(ctx, sc)
		if err != nil {
			return false, err
		}
		if len(run.Violated) == 0 && len(tuples(run.Run.Lineage, id)) > 0 {
			return false, nil
		}
	}
	space, err := m.CheapSpace(ctx)
	if space == nil {
		return true, err
	}
	space = space.Fresh()
	c := space.Circuit
	_, answer, err := m.Solve(ctx, c, c.And(c.Or(tuples(&space.Lineage, id)...), Violation(space, nil).Not()))
	return answer != Satisfiable, err
}

// tuples returns the conditions of a relation's tuples at all times.
func tuples(l *eval.Lineage, id datalog.RelID) (lits []circuit.Lit) {
	for t := 1; t <= l.EOT(); t++ {
		for _, f := range l.At(id, t) {
			lits = append(lits, l.Lit(f))
		}
	}
	return lits
}
