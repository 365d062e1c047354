package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// defaultValue reads the default of a declaration. The checks see it as a fact at every node.
func (ld *loading) defaultValue(d *declaration, r *syntax.Declared) {
	for _, n := range r.Defaults {
		values := n.Values()
		switch at := spanOf(values[0].Token); {
		case len(d.key) != 1 || len(d.columns) == 1:
			ld.broken = true
			ld.fail(at, d.word(), "a default requires that the location is the only key of "+d.name,
				fmt.Sprintf("write `%s %s(N, V) key(N) default 0;`; for a larger key, state facts such as `%[2]s(*, \"x\", 0)@1;`", d.word(), d.name))
		case len(values) != len(d.columns)-1:
			ld.broken = true
			ld.fail(at, d.word(), fmt.Sprintf("the default of %s has %s, but needs %d", d.name, columns(len(values)), len(d.columns)-1),
				"give one value for each column after the first, as in `default 0` or `default (0, \"none\")`")
		default:
			c := &clause{span: d.span, name: d.name, fact: true, defaultOf: d, when: timeSuffix{span: at, word: "1", time: 1}}
			c.cols = []column{ld.build.star(c, true, d.span)}
			for _, v := range values {
				c.cols = append(c.cols, column{expr: ld.build.expression(v)})
			}
			if n.At != nil {
				c.defaultAt = &named{spanOf(*n.At), n.At.Value}
			}
			d.initial, ld.list = append(d.initial, c), append(ld.list, c)
		}
	}
}

func (ch *checker) defaultShape(c *clause) {
	for _, col := range c.cols {
		if col.kind != datalog.Constant {
			ch.fail(col.span, c.defaultOf.word(), "a default must be a number, a string or a constant", "strings need double quotes")
		}
	}
}

// disjointDefaults checks that the roles of defaults exist, and that no node has two defaults.
func (ch *checker) disjointDefaults() {
	for _, d := range ch.declarations {
		for i, c := range d.initial {
			if at := c.defaultAt; at != nil && ch.roles.find(at.name) == nil && !ch.broken {
				message, hint := ch.roles.unknown(at.name)
				ch.fail(at.span, roleKey, message, hint)
			}
			if slices.ContainsFunc(d.initial[:i], func(earlier *clause) bool { return ch.overlap(earlier, c) }) {
				ch.fail(c.when.span, d.word(), d.name+" has two defaults",
					"a node has one default; for roles without a common node, write `default 1 at left default 2 at right`")
			}
		}
	}
}

// overlap reports whether two defaults apply to a common node.
func (ch *checker) overlap(a, b *clause) bool {
	if a.defaultAt == nil || b.defaultAt == nil {
		return true
	}
	x, y := ch.roles.find(a.defaultAt.name), ch.roles.find(b.defaultAt.name)
	return x != nil && y != nil && slices.ContainsFunc(x.Nodes, func(n string) bool { return slices.Contains(y.Nodes, n) })
}

// hasDefault returns the premises under which a default applies to the location of p.tuple.
func (p *storage) hasDefault(c *clause) []*literal {
	if c.defaultAt == nil {
		return nil
	}
	test := p.holds(c.defaultAt.name, p.tuple[:1])
	test.atom.role = true
	return []*literal{test}
}

// applyDefault turns the default D into a rule:
//
//	p.kept(N)@next :- N has a value that is not deleted, or an update;
//	p(N, D) :- member(N, N), notin p.kept(N), notin p.write(N, _);
func (p *storage) applyDefault(survives []*literal, update, write string) {
	kept, node := p.helper(p.name, datalog.KeptHelper), p.tuple[:1]
	reasons := [][]*literal{{p.isUp(node[0])}} // without deletion, a node that is up keeps some value
	if p.deleted || p.ghost {
		reasons[0] = survives
		if update != "" {
			reasons = append(reasons, []*literal{p.holds(update, p.pattern)})
		}
	}
	for _, body := range reasons {
		rule := p.rule(kept, node, body...)
		rule.timing, p.list = datalog.Inductive, append(p.list, rule)
	}
	if p.isStable(p.name) {
		p.stable = append(p.stable, named{p.span, kept})
	}
	for _, c := range p.initial {
		c.fact, c.everywhere, c.cols[0].expr = false, false, node[0]
		c.body = append([]*literal{p.isUp(node[0]), p.lacks(kept, node)}, p.hasDefault(c)...)
		if write != "" {
			c.body = append(c.body, p.lacks(write, p.pattern))
		}
	}
}
