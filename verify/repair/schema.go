package repair

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/lazy"
	"molly/internal/decide/mutate"
)

// sort identifies columns that hold the same kind of value, such as terms or node names. Edits
// connect only columns of one sort, which removes most meaningless candidates.
type sort int

// relation describes a source relation.
type relation struct {
	name    string
	sorts   []sort
	types   []datalog.Type
	key     []int
	builtIn bool
	stable  bool
	kept    bool // a declaration or a rule carries its tuples into the next round
	stored  bool // it is carried into the next round or written by an @next rule
	message bool
	rules   []*mutate.Rule
}

// schema is the static information from which candidates are generated.
type schema struct {
	*mutate.Source
	mutate.Roles
	relations []*relation // in order of appearance, without those that only state properties
	named     map[string]*relation
	constants map[string]bool
}

func newSchema(source *mutate.Source, roles mutate.Roles) *schema {
	s := &schema{Source: source, Roles: roles, named: map[string]*relation{}, constants: map[string]bool{}}
	p := source.Program.Datalog()
	sorts := inferSorts(p)
	for id, r := range p.Relations {
		if r.For != "" {
			continue
		}
		rel := &relation{name: r.Name, sorts: sorts[id], types: r.Types, key: r.Key, builtIn: p.BuiltIn(datalog.RelID(id))}
		rel.stable = slices.Contains(p.Stable, datalog.RelID(id))
		rel.kept = slices.ContainsFunc(p.Lasting, func(f datalog.Fact) bool { return int(f.Relation) == id })
		s.named[r.Name] = rel
		if !roles.Frozen[r.Name] && !rel.builtIn {
			s.relations = append(s.relations, rel)
		}
	}
	for _, d := range source.Declarations {
		for _, name := range d.Names {
			if r := s.named[name]; r != nil && slices.Contains(d.Words, "persistent") {
				r.kept, r.stored = true, true
			}
		}
	}
	for _, rule := range source.Rules {
		r := s.named[rule.Head.Name]
		r.rules = append(r.rules, rule)
		r.kept, r.stored = r.kept || keeps(rule), r.stored || rule.Timing == "next"
		r.message = r.message || rule.Timing == "async"
	}
	for _, k := range source.Program.Constants() {
		s.constants[k.Name] = true
	}
	return s
}

// keeps reports whether a rule derives a relation's next state from its current state.
func keeps(r *mutate.Rule) bool {
	return r.Timing == "next" && r.Keyword == "" &&
		slices.ContainsFunc(r.Atoms, func(a mutate.Atom) bool { return a.Name == r.Head.Name && !a.Negated })
}

// inferSorts joins columns that share a variable, are compared, or differ by an offset.
func inferSorts(p *datalog.Program) [][]sort {
	parent := []sort{0} // 0 is the sort of nodes
	fresh := func(n int) (list []sort) {
		for range n {
			list, parent = append(list, sort(len(parent))), append(parent, sort(len(parent)))
		}
		return list
	}
	find := func(s sort) sort {
		for parent[s] != s {
			s = parent[s]
		}
		return s
	}
	columns := make([][]sort, len(p.Relations))
	for id, r := range p.Relations {
		columns[id] = fresh(r.Arity())
	}
	for _, r := range p.Rules {
		vars := fresh(len(r.Vars))
		var join func(s sort, t datalog.Term)
		join = func(s sort, t datalog.Term) {
			switch {
			case t.Kind == datalog.Variable:
				a, b := find(s), find(vars[t.Var])
				parent[max(a, b)] = min(a, b)
			case t.Kind == datalog.Expression && (t.Op == datalog.Add || t.Op == datalog.Sub):
				join(s, *t.Left)
			}
		}
		head := r.Head.Relation
		for i, a := range r.Head.Args {
			property := head == p.Pre || head == p.Post || head == p.Never || p.Relations[head].Claims
			if !property && a.Aggregate != datalog.Count {
				join(columns[head][i], a.Term)
			}
		}
		if r.Timing != datalog.Deductive && r.Location != nil && !p.GhostRule(&r) {
			join(0, *r.Location)
			join(0, r.Head.Args[0].Term)
			// A constant location joins no variables, but its column holds a node all the same.
			parent[find(columns[head][0])] = 0
			for _, l := range r.Body {
				if l.Kind == datalog.Positive && l.Atom.Args[0] == *r.Location {
					parent[find(columns[l.Atom.Relation][0])] = 0
				}
			}
		}
		for _, l := range r.Body {
			for i, t := range l.Atom.Args {
				join(columns[l.Atom.Relation][i], t)
			}
			if l.Kind == datalog.Comparison {
				both := fresh(1)[0]
				join(both, l.Left)
				join(both, l.Right)
			}
		}
	}
	for _, list := range columns {
		for i, s := range list {
			list[i] = find(s)
		}
	}
	return columns
}

// plausible rejects an exchange of arguments unless it increases the number of inferred column
// sorts, because a mistaken exchange merges two sorts. Node names may always be exchanged.
func (s *schema) plausible(c *candidate, edited *datalog.Program) bool {
	if c.kind != Swap {
		return true
	}
	return countSorts(edited) > countSorts(s.Program.Datalog()) || c.exchangesNodes
}

func countSorts(p *datalog.Program) int {
	return len(slices.Compact(slices.Sorted(slices.Values(slices.Concat(inferSorts(p)...)))))
}

var identifier = lazy.Regexp(`^[\pL_][\pL\d_.?]*$`)

// variable is a variable that a positive premise binds.
type variable struct {
	name    string
	sort    sort
	integer bool
	count   bool      // a count aggregate computes it
	source  *relation // the relation of the first premise that binds it
}

// variables lists the bound variables of a rule.
func (s *schema) variables(r *mutate.Rule) (list []variable) {
	for _, a := range r.Atoms {
		rel := s.named[a.Name]
		for i, arg := range a.Args {
			name := s.Text(arg)
			known := slices.ContainsFunc(list, func(v variable) bool { return v.name == name })
			if rel != nil && !a.Negated && !known && s.isVariable(name) && name[0] != '_' {
				counts := func(r *mutate.Rule) bool { return strings.HasPrefix(s.Text(r.Head.Args[i]), "count<") }
				list = append(list, variable{
					name: name, sort: rel.sorts[i], integer: rel.types[i] == datalog.Integer,
					count: slices.ContainsFunc(rel.rules, counts), source: rel,
				})
			}
		}
	}
	return list
}

func (s *schema) isVariable(text string) bool {
	return text != "_" && !s.constants[text] && identifier().MatchString(text)
}

// location returns the text of a rule's location, or "" if it has no positive premise.
func (s *schema) location(r *mutate.Rule) string {
	for _, a := range r.Atoms {
		if !a.Negated {
			return s.Text(a.Args[0])
		}
	}
	return ""
}

// editable reports whether a rule belongs to the protocol. This excludes the relations that state
// properties, rules that only copy a relation for the invariant, and helpers of pre and post:
// editing those would hide the violation instead of preventing it.
func (s *schema) editable(r *mutate.Rule) bool {
	name := r.Head.Name
	if s.Frozen[name] || s.Sending[name] {
		return !s.Frozen[name]
	}
	if len(r.Premises) == 1 && len(r.Atoms) == 1 && !s.named[r.Atoms[0].Name].message {
		return false
	}
	return s.stateful(name) || !s.Cone("pre", "post")[name]
}

// stateful reports whether a message or a stored relation of the protocol depends on a relation.
func (s *schema) stateful(name string) bool {
	return s.Sending[name] || slices.ContainsFunc(s.relations, func(r *relation) bool {
		return r.stored && s.Cone(r.name)[name]
	})
}
