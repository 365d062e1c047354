package translate

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// Column is an argument position of a relation.
type Column struct {
	Relation datalog.RelID
	Index    int
}

// Name identifies a column in certificates. Positions count from 1.
func (c Column) Name(p *datalog.Program) string {
	return fmt.Sprintf("%s/%d", p.Relations[c.Relation].Name, c.Index+1)
}

// ParseColumn returns the integer column with a name.
func ParseColumn(p *datalog.Program, name string) (c Column, found bool) {
	for id, r := range p.Relations {
		for i, t := range r.Types {
			if c = (Column{datalog.RelID(id), i}); t == datalog.Integer && c.Name(p) == name {
				return c, true
			}
		}
	}
	return Column{}, false
}

// occurrences returns the columns of the body atoms of one kind that consist of the variable.
func occurrences(r *datalog.Rule, v datalog.VarID, kind datalog.LiteralKind) (list []Column) {
	for _, l := range r.Body {
		for i, t := range l.Atom.Args {
			if l.Kind == kind && t.Kind == datalog.Variable && t.Var == v {
				list = append(list, Column{l.Atom.Relation, i})
			}
		}
	}
	return list
}

// Mentions reports whether a term has a variable.
func Mentions(t datalog.Term, v datalog.VarID) (found bool) {
	t.Variables(func(w datalog.VarID) { found = found || w == v })
	return found
}

// Flow records that a rule copies or computes the values of one column from another.
type Flow struct {
	From, To Column
	computes bool
}

// Flows returns the flows from the premises of a rule to its head.
func Flows(r *datalog.Rule) (list []Flow) {
	for i, head := range r.Head.Args {
		to := Column{r.Head.Relation, i}
		seen := map[datalog.VarID]bool{}
		var follow func(t datalog.Term, computes bool)
		follow = func(t datalog.Term, computes bool) {
			computes = computes || t.Kind == datalog.Expression
			t.Variables(func(v datalog.VarID) {
				if seen[v] {
					return
				}
				seen[v] = true
				sources := occurrences(r, v, datalog.Positive)
				for _, from := range sources {
					list = append(list, Flow{from, to, computes})
				}
				for _, l := range r.Body {
					if len(sources) == 0 && l.Kind == datalog.Comparison && l.Op == datalog.Equal &&
						(Mentions(l.Left, v) || Mentions(l.Right, v)) {
						follow(l.Left, computes)
						follow(l.Right, computes)
					}
				}
			})
		}
		follow(head.Term, head.Aggregate == datalog.Count)
		for _, l := range r.Body {
			for j := range l.Atom.Args {
				if head.Aggregate == datalog.Sum && l.Kind == datalog.Positive {
					list = append(list, Flow{Column{l.Atom.Relation, j}, to, true})
				}
			}
		}
	}
	return list
}

// Cycles returns the sets of columns whose values are computed from their own earlier values.
// Only these and the built-in times can produce new values forever.
func Cycles(p *datalog.Program) (list [][]Column) {
	var columns []Column
	number := map[Column]int{}
	for r, relation := range p.Relations {
		for i := range relation.Types {
			number[Column{datalog.RelID(r), i}] = len(columns)
			columns = append(columns, Column{datalog.RelID(r), i})
		}
	}
	out := make([][]Flow, len(columns))
	for i := range p.Rules {
		for _, f := range Flows(&p.Rules[i]) {
			out[number[f.From]] = append(out[number[f.From]], f)
		}
	}
	datalog.Components(len(columns), func(v int, yield func(int)) {
		for _, f := range out[v] {
			yield(number[f.To])
		}
	}, func(members []int) {
		var cycle []Column
		computes := false
		for _, v := range slices.Sorted(slices.Values(members)) {
			cycle = append(cycle, columns[v])
			for _, f := range out[v] {
				computes = computes || (f.computes && slices.Contains(members, number[f.To]))
			}
		}
		if computes {
			list = append(list, cycle)
		}
	})
	return list
}

// stored reports whether a rule carries tuples of the relation into a later round.
func stored(p *datalog.Program, relation datalog.RelID) bool {
	return slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
		return r.Head.Relation == relation && r.Timing != datalog.Deductive
	})
}

// readBeforeEnd marks the relations whose tuples matter before EOT, because the next round, an atom
// with an absolute time, an overflow or one of the roots depends on them.
func readBeforeEnd(p *datalog.Program, roots ...datalog.RelID) map[datalog.RelID]bool {
	read := map[datalog.RelID]bool{}
	for known := -1; known < len(read); {
		known = len(read)
		for _, r := range p.Rules {
			early := r.Timing != datalog.Deductive || r.MayOverflow() ||
				read[r.Head.Relation] || slices.Contains(roots, r.Head.Relation)
			for _, l := range r.Body {
				if l.Kind != datalog.Comparison && (early || l.Atom.At > 0) {
					read[l.Atom.Relation] = true
				}
			}
		}
	}
	return read
}
