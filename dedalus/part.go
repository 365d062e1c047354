package dedalus

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// partDeclarations checks declarations of the form `part p(…) of h(…)`.
func (ch *checker) partDeclarations() {
	for i, d := range ch.parts {
		isPart, isHeader := ch.messagePattern(d.Part), ch.messagePattern(d.Header)
		if ch.singleHeader(d, ch.parts[:i]) && isPart && isHeader {
			ch.sharedColumns(d)
		}
	}
}

// messagePattern checks one side of a part declaration, and reports whether it is valid.
func (ch *checker) messagePattern(n *syntax.Pattern) bool {
	name, at := n.Name.Value, spanOf(n.Name)
	sends := func(c *clause) bool { return c.name == name && c.timing == datalog.Asynchronous }
	aggregating := slices.IndexFunc(ch.clauses, func(c *clause) bool {
		return sends(c) && !c.chooses() && slices.ContainsFunc(c.cols, func(col column) bool { return col.aggregate != datalog.NoAggregate })
	})
	switch r := ch.byName[name]; {
	case ch.broken && !slices.ContainsFunc(ch.clauses, sends): // the rule may be in the text that was not read
	case !ch.defined(name) && ch.builtinOf(name) == nil:
		near := nearest.Similar(name, ch.definedNames())
		ch.fail(at, "part", "relation "+name+" is not defined", cmp.Or(didYouMean(near), "send it with an @async rule"))
		ch.fixWith(near, at.replace(near))
	case !slices.ContainsFunc(ch.clauses, sends):
		ch.fail(at, "part", name+" is not a message: no @async rule derives it", "both a part and its header must be messages")
	case len(n.Columns) != r.columns:
		ch.fail(at, "arity", fmt.Sprintf("%s has %s here, but %d elsewhere", name, columns(len(n.Columns)), r.columns),
			"", ch.note(r.first, columns(r.columns)+" here"))
	case aggregating >= 0:
		ch.fail(at, "part", name+" is aggregated at its receiver, so it cannot be a part or a header",
			"compute the aggregate in another rule, and send the result", ch.note(ch.clauses[aggregating].span, "aggregated here"))
	default:
		return ch.distinctVariables(n)
	}
	return false
}

func (ch *checker) distinctVariables(n *syntax.Pattern) bool {
	for i, c := range n.Columns {
		name, at := c.Name.Value, spanOf(c.Name)
		if slices.ContainsFunc(ch.consts, func(k *constant) bool { return k.Name == name }) {
			ch.fail(at, "part", name+" is a constant, but a part declaration needs a variable or `_`", "rename the variable")
			return false
		}
		if name != "_" && columnOf(n, name) < i {
			ch.fail(at, "part", fmt.Sprintf("the variable %s names two columns of %s", name, n.Name.Value), "write `_` for one of them")
			return false
		}
	}
	return true
}

// singleHeader checks that a part has one header, which is not a part itself.
func (ch *checker) singleHeader(d *syntax.Part, earlier []*syntax.Part) bool {
	part, header := d.Part.Name.Value, d.Header.Name.Value
	duplicate := slices.IndexFunc(earlier, func(e *syntax.Part) bool { return e.Part.Name.Value == part })
	outer := slices.IndexFunc(ch.parts, func(e *syntax.Part) bool { return e.Part.Name.Value == header })
	switch {
	case part == header:
		ch.fail(spanOf(d.Header.Name), "part", part+" cannot be a part of itself", "send a header in another relation")
	case duplicate >= 0:
		first := earlier[duplicate]
		ch.fail(spanOf(d.Part.Name), "part", fmt.Sprintf("%s is already a part of %s", part, first.Header.Name.Value),
			"a part has one header; use another relation for the parts of another header", ch.note(spanOf(first.Part.Name), "first declared here"))
	case outer >= 0:
		ch.fail(spanOf(d.Header.Name), "part", header+" is a part, so it cannot be a header",
			"declare all parts of a message with the same header", ch.note(spanOf(ch.parts[outer].Part.Name), "declared as a part here"))
	default:
		return true
	}
	return false
}

// sharedColumns checks the variables that connect a part with its header.
func (ch *checker) sharedColumns(d *syntax.Part) {
	part, header := ch.byName[d.Part.Name.Value], ch.byName[d.Header.Name.Value]
	if receiver := d.Part.Columns[0].Name; columnOf(d.Header, receiver.Value) != 0 {
		ch.fail(spanOf(receiver), "part", fmt.Sprintf("%s and %s must have the same receiver", part.name, header.name),
			"write the same variable in the first column of both")
		return
	}
	for i, c := range d.Part.Columns {
		j := columnOf(d.Header, c.Name.Value)
		if j < 0 {
			continue
		}
		own, other := ch.types.typeOf(part.types[i]), ch.types.typeOf(header.types[j])
		if own != other && own != datalog.Unknown && other != datalog.Unknown {
			ch.fail(spanOf(c.Name), "type", fmt.Sprintf("%s is %s in %s, but %s in %s",
				c.Name.Value, withArticle(own), part.name, withArticle(other), header.name), "")
		}
	}
	ch.unsharedVariables(d.Part, d.Header)
	ch.unsharedVariables(d.Header, d.Part)
}

func (ch *checker) unsharedVariables(n, other *syntax.Pattern) {
	for _, c := range n.Columns {
		if name, at := c.Name.Value, spanOf(c.Name); !strings.HasPrefix(name, "_") && columnOf(other, name) < 0 {
			ch.warn(at, "single-use", fmt.Sprintf("the variable %s is used only once", name),
				fmt.Sprintf("write `_` if %s does not have this column", other.Name.Value))
			ch.fixWith("_", at.replace("_"))
		}
	}
}

func (ch *checker) isHeader(name string) bool {
	return slices.ContainsFunc(ch.parts, func(d *syntax.Part) bool { return d.Header.Name.Value == name })
}

// columnOf returns the first column of a pattern that a variable names, or -1.
func columnOf(n *syntax.Pattern, variable string) int {
	return slices.IndexFunc(n.Columns, func(c *syntax.Name) bool { return c.Name.Value == variable && variable != "_" })
}

// lowerParts records the declarations in the program. Only an asynchronous network uses them.
func (ch *checker) lowerParts(p *datalog.Program) {
	for _, d := range ch.parts {
		part := datalog.Part{Pos: position(d.Part.Name.Pos)}
		part.Relation, _ = p.Lookup(d.Part.Name.Value)
		part.Header, _ = p.Lookup(d.Header.Name.Value)
		for _, c := range d.Header.Columns {
			part.Shared = append(part.Shared, columnOf(d.Part, c.Name.Value))
		}
		p.Parts = append(p.Parts, part)
	}
}
