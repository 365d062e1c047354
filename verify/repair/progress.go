package repair

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/decide/tolerance"
	"molly/verify"
)

// progressProperties names the properties that require something to happen: progress invariants,
// deadlines and reachability claims.
func (s *search) progressProperties(o verify.Options) ([]string, error) {
	p := s.schema.Program.Datalog()
	_, names, err := tolerance.Classify(s.ctx, p, o)
	if err != nil {
		return nil, err
	}
	for _, q := range slices.Concat(p.Invariants(), p.Claims()) {
		deadline := slices.ContainsFunc(q.Rules, func(id int) bool { return isDeadline(p, q, p.Rule(id)) })
		if (deadline || q.Kind == datalog.SometimesProperty) && !slices.Contains(names, q.Name) {
			names = append(names, q.Name)
		}
	}
	if p.JudgesPersistence() && len(p.Persistent) > 0 {
		names = append(names, "default")
	}
	return names, nil
}

// isDeadline reports whether a rule of an invariant requires a tuple at a time that it reads from now.
func isDeadline(p *datalog.Program, q datalog.Property, r *datalog.Rule) bool {
	timed, requires := false, q.Kind == datalog.PostProperty
	for _, l := range r.Body {
		if l.Kind == datalog.Positive && l.Atom.Relation == p.Now {
			timed = timed || l.Atom.Args[1].Kind != datalog.Wildcard
		}
		if l.Kind == datalog.Negative && !p.BuiltIn(l.Atom.Relation) {
			requires = true
		}
	}
	return timed && requires
}
