package serialcheck

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
	"molly/internal/proof/trusted/serial"
)

// rules is a set of rules as a program that runs for one round. Its @next and @async rules are deductive, and
// derive copies of their relations.
type rules struct {
	program   *datalog.Program
	relations datalog.RelID // of the system; the copies for @next, and then for @async, follow them
	choices   []datalog.RelID
}

func newRules(s *serial.System, list []*datalog.Rule) *rules {
	p, all := datalog.NewProgram(), s.Program.Relations
	p.Relations = slices.Concat(all, all, all)
	r := &rules{program: p, relations: datalog.RelID(len(all))}
	used := make([]bool, len(p.Relations))
	for i, source := range list {
		rule := *source
		switch rule.Timing {
		case datalog.Inductive:
			rule.Head.Relation += r.relations
		case datalog.Asynchronous:
			rule.Head.Relation += 2 * r.relations
		}
		rule.ID = i
		rule.Timing = datalog.Deductive
		p.Rules = append(p.Rules, rule)
		used[rule.Head.Relation] = true
		for _, l := range rule.Body {
			if l.Kind != datalog.Comparison {
				used[l.Atom.Relation] = true
			}
		}
	}
	strata, _ := datalog.Stratify(len(p.Relations), p.Dependencies())
	p.Strata = slices.DeleteFunc(strata, func(t datalog.Stratum) bool { return !used[t.Relations[0]] })
	r.choices = slices.DeleteFunc(slices.Clone(s.Choices), func(id datalog.RelID) bool { return !used[id] })
	return r
}

// round has the tuples that some rules derive.
type round struct {
	now, next, sent []datalog.Fact
	violates        bool // it overflows or has a tuple in Errors
	unmet           bool // it has a tuple in Unmet
}

// run evaluates rules on some facts.
func (c *checker) run(r *rules, facts []datalog.Fact) (out round) {
	const costOfRule = 10
	if !c.spend(costOfRule * len(r.program.Rules)) {
		return out
	}
	p := *r.program
	for _, f := range facts {
		p.Facts = append(p.Facts, datalog.Fact{Relation: f.Relation, Args: f.Args, Time: 1})
	}
	result, err := naive.Run(&p, nil, failure.Spec{EOT: 1}, nil)
	if err != nil {
		c.fail(err)
		return out
	}
	lists := []*[]datalog.Fact{&out.now, &out.next, &out.sent}
	for _, t := range result.Tuples {
		list := lists[t.Relation/r.relations]
		*list = append(*list, datalog.Fact{Relation: t.Relation % r.relations, Args: t.Args})
	}
	out.violates = len(result.Overflows) > 0 || len(only(out.now, c.Errors...)) > 0
	out.unmet = len(only(out.now, c.Unmet...)) > 0
	return out
}

// eachRound yields the result of some rules for each selection of options, of the choices from one on. Without
// an input, a choice takes its default.
func (c *checker) eachRound(r *rules, facts []datalog.Fact, from int, yield func(round)) {
	result := c.run(r, facts)
	yield(result)
	for i := from; i < len(r.choices); i++ {
		for _, inputs := range c.alternatives(r.choices[i], result.now) {
			c.eachRound(r, slices.Concat(facts, inputs), i+1, yield)
		}
	}
}

// alternatives lists the nonempty sets of inputs for a choice: any options of a may rule, and at most one
// from each group of a choose rule.
func (c *checker) alternatives(choice datalog.RelID, now []datalog.Fact) [][]datalog.Fact {
	point := c.Program.Relations[choice].Choice
	id, _ := c.Program.Lookup(point.Options)
	var groups numbered[[]datalog.Fact]
	for _, option := range only(now, id) {
		rest := slices.Clone(option.Args)
		for _, column := range point.Columns {
			rest[column] = datalog.Value{}
		}
		i := groups.number(datalog.FormatArgs(rest), nil)
		groups.items[i] = append(groups.items[i], datalog.Fact{Relation: choice, Args: option.Args})
	}
	if !point.Optional {
		groups.items = slices.DeleteFunc(groups.items, func(group []datalog.Fact) bool { return len(group) == 1 })
	}
	sets, err := atMostOneOfEach(groups.items)
	c.fail(err)
	return sets[1:]
}

// only returns the facts of some relations.
func only(facts []datalog.Fact, relations ...datalog.RelID) (list []datalog.Fact) {
	for _, f := range facts {
		if slices.Contains(relations, f.Relation) {
			list = append(list, f)
		}
	}
	return list
}

func (c *checker) format(f datalog.Fact) string {
	return datalog.FormatTuple(c.Program.Relations[f.Relation].Name, f.Args)
}

// database returns the number of a set of facts. That of the empty set is 0.
func (c *checker) database(facts []datalog.Fact) int {
	var lines []string
	for _, f := range facts {
		lines = append(lines, c.format(f))
	}
	slices.Sort(lines)
	return c.databases.number(strings.Join(slices.Compact(lines), "\n"), facts)
}

func (c *checker) union(databases ...int) (facts []datalog.Fact) {
	for _, number := range databases {
		facts = append(facts, c.databases.items[number]...)
	}
	return facts
}
