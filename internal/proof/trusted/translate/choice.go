package translate

import (
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// A choice among tuples has an input for each value of each column, instead of one for each tuple. The
// inputs then name at most one option of a group. That loses no run, because only one is taken, and it
// lets IC3 explain a step without the state that decides which other options exist.

// ByColumns reports whether the choice of a relation has such inputs.
func ByColumns(r *datalog.Relation) bool {
	return r.Choice != nil && len(r.Choice.Columns) > 1 && r.Queue == 0 && !r.Choice.Outranked
}

// withDirectChoices returns an equivalent program for such inputs, in which the option that they name
// is taken without a comparison to the others. p(G, X) :- body, notin p.rejected(G, X) becomes:
//
//	p(G, X) :- body, p.choice(G, X);
//	p(G, X) :- body, notin p.rejected(G, X), notin p.named(G, _);
//	p.named(G, X) :- p.option(G, X), p.choice(G, X);
func withDirectChoices(p *datalog.Program) *datalog.Program {
	q := *p
	q.Relations, q.Rules = slices.Clone(p.Relations), slices.Clone(p.Rules)
	for _, r := range p.Rules {
		// p.rejected(G, X) :- p.option(G, X), p.option(G, Y), X < Y, p.choice(G, Y);
		if p.Relations[r.Head.Relation].Purpose != datalog.RejectedHelper {
			continue
		}
		last := r.Body[len(r.Body)-1]
		if last.Kind == datalog.Positive && ByColumns(&p.Relations[last.Atom.Relation]) {
			chooseDirectly(&q, r, last.Atom.Relation)
		}
	}
	if len(q.Rules) == len(p.Rules) {
		return p
	}
	for i := range q.Rules {
		q.Rules[i].ID = i
	}
	q.Strata, _ = datalog.Stratify(len(q.Relations), q.Dependencies())
	return &q
}

// chooseDirectly rewrites one choice, given a rule that rejects its options.
func chooseDirectly(p *datalog.Program, rejection datalog.Rule, choice datalog.RelID) {
	rejected, named := rejection.Head.Relation, datalog.RelID(len(p.Relations))
	helper := p.Relations[rejected]
	helper.Name += ".named"
	if slices.ContainsFunc(p.Relations, func(r datalog.Relation) bool { return r.Name == helper.Name }) {
		return // a comparison of tuples has several rules
	}
	p.Relations = append(p.Relations, helper)
	chosen := func(l datalog.Literal) datalog.Literal {
		l.Kind, l.Atom.Relation = datalog.Positive, choice
		return l
	}
	for i, r := range p.Rules {
		at := slices.IndexFunc(r.Body, func(l datalog.Literal) bool { return l.Kind == datalog.Negative && l.Atom.Relation == rejected })
		if at < 0 || r.Aggregates() {
			continue
		}
		unnamed := r.Body[at]
		unnamed.Atom.Relation, unnamed.Atom.Args = named, slices.Clone(unnamed.Atom.Args)
		for _, column := range p.Relations[choice].Choice.Columns {
			unnamed.Atom.Args[column] = datalog.Term{Kind: datalog.Wildcard}
		}
		p.Rules[i].Body = append(slices.Clip(r.Body), unnamed)
		r.Body = slices.Replace(slices.Clone(r.Body), at, at+1, chosen(r.Body[at]))
		p.Rules = append(p.Rules, r)
	}
	option := rejection.Body[0]
	rejection.Head.Relation, rejection.Body = named, []datalog.Literal{option, chosen(option)}
	p.Rules = append(p.Rules, rejection)
}

// request returns the condition that the circuit's inputs ask for an input of the program.
func (s *System) request(in datalog.Input) circuit.Lit {
	r := &s.Program.Relations[in.Relation]
	if !ByColumns(r) {
		return s.input(FreeInput, s.RequestName(in))
	}
	var selected []circuit.Lit
	for _, column := range r.Choice.Columns {
		name := fmt.Sprintf("column %d of %s", column+1, GroupName(r, in.Args))
		selected = append(selected, s.selects(name, in.Args[column]))
	}
	return s.Circuit.And(selected...)
}

// GroupName identifies the options that compete with one.
func GroupName(r *datalog.Relation, option []datalog.Value) string {
	group := slices.Clone(option)
	for _, column := range r.Choice.Columns {
		group[column] = datalog.Int(0)
	}
	return datalog.FormatTuple(r.Name, group)
}

// avoidDefaults makes IC3 name even the smallest option. As a default, it depends on all the others.
func (s *System) avoidDefaults(run *eval.Round) {
	c := s.Circuit
	for id, r := range s.Program.Relations {
		if !ByColumns(&r) {
			continue
		}
		options, _ := s.Program.Lookup(r.Choice.Options)
		offered, named := map[string][]circuit.Lit{}, map[string][]circuit.Lit{}
		for _, f := range run.Tuples(options) {
			group := GroupName(&r, f.Args)
			offered[group] = append(offered[group], f.Lit)
			named[group] = append(named[group], c.And(f.Lit, s.request(datalog.Input{Relation: datalog.RelID(id), Args: f.Args})))
		}
		for _, group := range slices.Sorted(maps.Keys(offered)) {
			s.Canonical = c.And(s.Canonical, c.Or(c.Or(offered[group]...).Not(), c.Or(named[group]...)))
		}
	}
}

// selector picks the first of a column's values whose input is true.
type selector struct {
	picks map[datalog.Value]circuit.Lit
	none  circuit.Lit // no value so far is picked
}

func (s *System) selects(column string, value datalog.Value) circuit.Lit {
	k := s.selectors[column]
	if k == nil {
		k = &selector{map[datalog.Value]circuit.Lit{}, circuit.True}
		s.selectors[column] = k
	}
	if _, known := k.picks[value]; !known {
		wanted := s.input(FreeInput, column+" is "+value.String())
		k.picks[value] = s.Circuit.And(k.none, wanted)
		k.none = s.Circuit.And(k.none, wanted.Not())
	}
	return k.picks[value]
}
