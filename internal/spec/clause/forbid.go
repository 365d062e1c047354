package clause

import (
	"slices"

	"molly/dedalus/datalog"
)

// Forbidding returns a program with the same runs, whose only property is that the bodies of some rules never hold.
// p must be the program before its faults are added.
func Forbidding(p *datalog.Program, rules []*datalog.Rule) *datalog.Program {
	q := *p.WithoutTransients()
	q.Pre, q.Post, q.Never = datalog.NoRelation, datalog.NoRelation, datalog.RelID(len(q.Relations))
	q.Relations = append(slices.Clip(q.Relations), datalog.Relation{Name: "#reached", Types: []datalog.Type{datalog.Integer}})
	if claims := q.Sometimes(); claims != datalog.NoRelation {
		q.Relations[claims].Claims = false
	}
	q.Rules = slices.Clip(q.Rules)
	nowhere := datalog.HeadTerm{Term: datalog.Term{Kind: datalog.Constant, Value: datalog.Int(0)}}
	for _, r := range rules {
		q.Rules = append(q.Rules, datalog.Rule{
			ID: len(q.Rules), Head: datalog.Head{Relation: q.Never, Args: []datalog.HeadTerm{nowhere}},
			Body: r.Body, Vars: r.Vars, Location: r.Location, Pos: r.Pos,
		})
	}
	q.Strata, _ = datalog.Stratify(len(q.Relations), q.Dependencies())
	return &q
}

// Removing returns a program with the same runs, in which a delete rule fires only if its tuple is there.
func Removing(p *datalog.Program) *datalog.Program {
	q := *p
	q.Rules = slices.Clone(p.Rules)
	for i, r := range q.Rules {
		if !Deletes(p, &r) {
			continue
		}
		present := datalog.Literal{Kind: datalog.Positive, Pos: r.Pos}
		present.Atom.Relation, _ = p.Lookup(p.SourceName(r.Head.Relation))
		for _, t := range r.Head.Args {
			present.Atom.Args = append(present.Atom.Args, t.Term)
		}
		q.Rules[i].Body = append(slices.Clip(r.Body), present)
	}
	q.Strata, _ = datalog.Stratify(len(q.Relations), q.Dependencies())
	return &q
}

// Deletes reports whether a rule stands for a delete rule of the source.
func Deletes(p *datalog.Program, r *datalog.Rule) bool {
	return p.Relations[r.Head.Relation].Purpose == datalog.DeleteHelper
}
