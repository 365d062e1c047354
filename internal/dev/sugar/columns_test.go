package sugar

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"molly/dedalus/syntax"
)

// This file gives the interpreter and the generator named columns.

func (p *program) readColumns(list []*syntax.Pattern) {
	for _, r := range list {
		for _, c := range r.Columns {
			p.columns[r.Name.Value] = append(p.columns[r.Name.Value], c.Name.Value)
		}
	}
}

// sortColumns puts the named arguments of a head in the order of its declaration.
func (p *program) sortColumns(h *syntax.Head) {
	rank := func(c *syntax.Column) int {
		if c.Label == nil {
			return -1
		}
		return slices.Index(p.columns[h.Name.Value], c.Label.Name.Value)
	}
	slices.SortStableFunc(h.Args, func(a, b *syntax.Column) int { return cmp.Compare(rank(a), rank(b)) })
}

// mentioned returns the values of a tuple that the arguments of an atom refer to, in their order.
func (p *program) mentioned(a *syntax.Atom, t tuple) tuple {
	columns := p.columns[a.Name.Value]
	if columns == nil {
		return t
	}
	values := slices.Clone(t)
	for i, label := range a.Labels {
		if label != nil {
			values[i] = t[slices.Index(columns, label.Name.Value)]
		}
	}
	return values
}

func (s shape) columns() []string {
	if s.narrow {
		return []string{"node", "amount"}
	}
	return []string{"node", "slot", "amount"}
}

// nameColumns declares the columns of some relations.
func (g *generator) nameColumns() {
	for id := range g.shapes {
		if s := &g.shapes[id]; g.oneIn(4) {
			s.named = true
			g.clause("relation r%d(%s)", id, strings.Join(s.columns(), ", "))
		}
	}
}

// namedAtom writes the last arguments by name, in random order. A premise can omit wildcards. The
// location is always positional.
func (g *generator) namedAtom(id int, args []string, isPremise bool) string {
	columns, first := g.shapes[id].columns(), 1+g.IntN(len(args))
	if last := args[len(args)-1]; strings.HasSuffix(last, ">") && !strings.Contains(last, "<") {
		return fmt.Sprintf("r%d(%s, slot: %s, %s)", id, args[0], args[1], last) // slot: max<A, B>
	}
	var named []string
	for i := first; i < len(args); i++ {
		if !isPremise || args[i] != "_" || g.oneIn(4) {
			named = append(named, columns[i]+": "+args[i])
		}
	}
	g.Shuffle(len(named), reflect.Swapper(named))
	return fmt.Sprintf("r%d(%s)", id, strings.Join(slices.Concat(args[:first], named), ", "))
}
