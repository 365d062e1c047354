package prove

import (
	"fmt"
	"slices"

	"molly/datalog"
)

// column is an argument position of a relation.
type column struct {
	relation datalog.RelID
	index    int
}

// name identifies a column in certificates. Positions count from 1.
func (c column) name(p *datalog.Program) string {
	return fmt.Sprintf("%s/%d", p.Relations[c.relation].Name, c.index+1)
}

// parseColumn returns the integer column with a name.
func parseColumn(p *datalog.Program, name string) (c column, found bool) {
	for id, r := range p.Relations {
		for i, t := range r.Types {
			if c = (column{datalog.RelID(id), i}); t == datalog.Integer && c.name(p) == name {
				return c, true
			}
		}
	}
	return column{}, false
}

// occurrences returns the columns of the body atoms of one kind that consist of the variable.
func occurrences(r *datalog.Rule, v datalog.VarID, kind datalog.LiteralKind) (list []column) {
	for _, l := range r.Body {
		for i, t := range l.Atom.Args {
			if l.Kind == kind && t.Kind == datalog.Variable && t.Var == v {
				list = append(list, column{l.Atom.Relation, i})
			}
		}
	}
	return list
}

func mentions(t datalog.Term, v datalog.VarID) (found bool) {
	t.Variables(func(w datalog.VarID) { found = found || w == v })
	return found
}

// flow records that a rule copies or computes the values of one column from another.
type flow struct {
	from, to column
	computes bool
}

func flows(r *datalog.Rule) (list []flow) {
	for i, head := range r.Head.Args {
		to := column{r.Head.Relation, i}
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
					list = append(list, flow{from, to, computes})
				}
				for _, l := range r.Body {
					if len(sources) == 0 && l.Kind == datalog.Comparison && l.Op == datalog.Equal &&
						(mentions(l.Left, v) || mentions(l.Right, v)) {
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
					list = append(list, flow{column{l.Atom.Relation, j}, to, true})
				}
			}
		}
	}
	return list
}

// cycles returns the sets of columns whose values are computed from their own earlier values.
// Only these and the built-in times can produce new values forever.
func cycles(p *datalog.Program) (list [][]column) {
	var columns []column
	number := map[column]int{}
	for r, relation := range p.Relations {
		for i := range relation.Types {
			number[column{datalog.RelID(r), i}] = len(columns)
			columns = append(columns, column{datalog.RelID(r), i})
		}
	}
	out := make([][]flow, len(columns))
	for i := range p.Rules {
		for _, f := range flows(&p.Rules[i]) {
			out[number[f.from]] = append(out[number[f.from]], f)
		}
	}
	datalog.Components(len(columns), func(v int, yield func(int)) {
		for _, f := range out[v] {
			yield(number[f.to])
		}
	}, func(members []int) {
		var cycle []column
		computes := false
		for _, v := range slices.Sorted(slices.Values(members)) {
			cycle = append(cycle, columns[v])
			for _, f := range out[v] {
				computes = computes || (f.computes && slices.Contains(members, number[f.to]))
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
