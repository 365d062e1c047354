package tolerance

import (
	"slices"

	"molly/dedalus/datalog"
)

// exemptingCrashes returns p with invariants that apply only to runs without a permanent crash. A
// failure model cannot allow restarts without such crashes, and a protocol that waits for a node to
// restart does not tolerate them.
func exemptingCrashes(p *datalog.Program) *datalog.Program {
	q := *p
	q.Relations, q.Rules = slices.Clone(p.Relations), slices.Clone(p.Rules)
	if q.Crash == datalog.NoRelation {
		q.Crash = datalog.RelID(len(q.Relations))
		columns := []datalog.Type{datalog.Text, datalog.Text, datalog.Integer}
		q.Relations = append(q.Relations, datalog.Relation{Name: "crash", Types: columns})
	}
	anyCrash := datalog.Atom{Relation: q.Crash, Args: slices.Repeat([]datalog.Term{{Kind: datalog.Wildcard}}, 3)}
	for i := range q.Rules {
		if r := &q.Rules[i]; r.Head.Relation == q.Pre || r.Head.Relation == q.Never {
			r.Body = append(slices.Clip(r.Body), datalog.Literal{Kind: datalog.Negative, Atom: anyCrash})
		}
	}
	q.Strata, _ = datalog.Stratify(len(q.Relations), q.Dependencies())
	return &q
}

// factsLostInRestart names the relations whose facts a node keeps in memory and cannot restore.
func factsLostInRestart(p *datalog.Program) (names []string) {
	if p.Boot != datalog.NoRelation {
		return nil
	}
	for _, f := range p.Facts {
		relation := p.Relations[f.Relation]
		volatile := slices.Contains(p.Persistent, f.Relation) && !slices.Contains(p.Stable, f.Relation)
		if volatile && !relation.Ghost && relation.For == "" && !slices.Contains(names, relation.Name) {
			names = append(names, relation.Name)
		}
	}
	return names
}
