package conform

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
)

// describeFailure returns a line for a failing premise, and one for each of its causes.
func (c *checker) describeFailure(f *machine.Failure) (lines []string) {
	p := c.spec.Program
	for ; f != nil; f = f.Because {
		if f.Premise == nil {
			switch head := f.Rule.Head.Relation; {
			case p.Relations[head].Purpose == datalog.DeleteHelper:
				lines = append(lines, f.Rule.Pos.Short()+" deletes only "+c.formatTuples(head, f.Instead))
			case p.Relations[head].Purpose.HasTuples():
				lines = append(lines, f.Rule.Pos.Short()+" derives only "+c.formatTuples(head, f.Instead))
			}
			continue
		}
		l := f.Premise
		at, read := l.Pos, datalog.Relation{}
		if l.Kind != datalog.Comparison {
			at, read = l.Atom.Pos, p.Relations[l.Atom.Relation]
		}
		text := c.premiseAt(at)
		switch {
		case read.Purpose == datalog.OccursHelper && f.Because != nil:
			continue
		case read.Purpose == datalog.OccursHelper:
			text = "the input " + read.For
		case read.Purpose == datalog.BeatenHelper:
			text = "a value that beats the current one"
		case text == "" && f.Because != nil, read.Purpose == datalog.LeadingHelper && f.Because != nil:
			continue
		case text == "":
			text = "another option or result"
		default:
			text += bindings(f, text)
		}
		if l.Kind == datalog.Positive && read.For == "" && f.Because == nil {
			text += c.instead(l.Atom.Relation, f.Instead)
		}
		lines = append(lines, at.Short()+" needs "+text)
		if f.Witness != nil && read.For == "" {
			lines = append(lines, describeWitness(f.Witness, read.Name))
		}
	}
	return slices.Compact(lines)
}

// boundNote returns a line of a violation if the cause of a failure is that a value has reached a
// named constant. Specs often have such bounds only to keep verification finite.
func (c *checker) boundNote(f *machine.Failure) string {
	for f.Because != nil {
		f = f.Because
	}
	l := f.Premise
	if l == nil || l.Kind != datalog.Comparison || l.Op == datalog.Equal || l.Op == datalog.NotEqual {
		return ""
	}
	bound := l.Right
	if l.Op == datalog.Greater || l.Op == datalog.GreaterEqual {
		bound = l.Left
	}
	words := syntax.Parse("", c.premiseAt(l.Pos)).Tokens
	for _, k := range c.source.Constants() {
		written := slices.ContainsFunc(words, func(t syntax.Token) bool { return t.Value == k.Name })
		if written && bound.Kind == datalog.Constant && bound.Value == k.Value {
			return row("note", fmt.Sprintf("if %s = %v only bounds verification, raise it with --spec-define %[1]s=N",
				k.Name, k.Value))
		}
	}
	return ""
}

func describeWitness(f *machine.Failure, relation string) string {
	var values []string
	for i, name := range f.Rule.Vars {
		if f.Rule.Source == "" || strings.Contains(f.Rule.Source, name) { // counts have generated names
			values = append(values, name+" = "+f.Values[i].String())
		}
	}
	text := f.Rule.Pos.Short() + " derives " + relation
	if values != nil {
		text += " with " + strings.Join(values, ", ")
	}
	return text
}

// instead describes the relation of a premise that matches nothing.
func (c *checker) instead(id datalog.RelID, tuples [][]datalog.Value) string {
	switch kind := machine.KindOf(c.spec.Program, id); {
	case kind == machine.InputKind && !c.observes(id):
		return "; the mapping does not observe " + c.spec.Program.SourceName(id)
	case kind != machine.StateKind || tuples == nil:
		return ""
	}
	return "; the spec has " + c.formatTuples(id, tuples)
}

func (c *checker) observes(id datalog.RelID) bool {
	return slices.ContainsFunc(c.rules, func(r *mapping.Rule) bool { return r.Relation == id })
}

// unobservedMessages returns a line of a violation for each hidden message on which a relation depends.
func (c *checker) unobservedMessages(blamed datalog.RelID) (text string) {
	p := c.spec.Program
	local := func(r *datalog.Rule, _ *datalog.Literal) bool {
		return r.Timing != datalog.Asynchronous || p.SourceName(r.Head.Relation) == p.SourceName(blamed)
	}
	for i, needed := range p.Cone([]datalog.RelID{blamed}, local) {
		if id := datalog.RelID(i); needed && c.spec.IsMessage(id) && !c.receives(id) {
			text += row("note", "the mapping does not observe "+p.SourceName(id)+
				" in code.message, so no spec node receives it from another")
		}
	}
	return text
}

func (c *checker) formatTuples(id datalog.RelID, tuples [][]datalog.Value) string {
	var list []string
	for _, tuple := range tuples {
		list = append(list, datalog.FormatTuple(c.spec.Program.SourceName(id), tuple))
	}
	return enumerate(list)
}

// bindings lists the values of the variables in a premise. Those that its text lacks are counts.
func bindings(f *machine.Failure, text string) string {
	words := syntax.Parse("", text).Tokens
	var named, counts []string
	note := func(v datalog.VarID) {
		name, value := f.Rule.Vars[v], f.Values[v]
		written := slices.ContainsFunc(words, func(t syntax.Token) bool { return t.Value == name })
		switch {
		case value.Type() == datalog.Unknown:
		case written && !slices.Contains(named, name+" = "+value.String()):
			named = append(named, name+" = "+value.String())
		case !written && f.Premise.Kind == datalog.Comparison:
			counts = append(counts, "count = "+value.String())
		}
	}
	terms := f.Premise.Atom.Args
	if f.Premise.Kind == datalog.Comparison {
		terms = []datalog.Term{f.Premise.Left, f.Premise.Right}
	}
	for _, t := range terms {
		t.Variables(note)
	}
	if named == nil && counts == nil {
		return ""
	}
	return fmt.Sprintf(" with %s", strings.Join(append(named, counts...), ", "))
}

// premiseAt returns the source text of the premise at a position, or "" if there is none.
func (c *checker) premiseAt(at datalog.Position) string {
	file := c.files[at.File]
	if file == nil {
		return ""
	}
	offset := file.Offset(at.Line, at.Column)
	clause := file.ClauseAt(offset)
	if clause == nil || clause.Tree().Body == nil {
		return ""
	}
	counts := clause.Tree().Body.Counts()
	start, depth := -1, 0
	for _, t := range append(slices.Clip(clause.Tokens), clause.End) {
		switch {
		case t.Value == "(" || slices.ContainsFunc(counts, func(n *syntax.Count) bool { return n.Open == t }):
			depth++
		case t.Value == ")" || slices.ContainsFunc(counts, func(n *syntax.Count) bool { return n.Close == t }):
			depth--
		case t.Type == syntax.Implies, start >= 0 && depth == 0 && (t.Value == "," || t.Value == ";"):
			if start >= 0 && start <= offset && offset < t.Pos.Offset {
				return strings.Join(strings.Fields(file.Text[start:t.Pos.Offset]), " ")
			}
			start = t.Pos.Offset + len(t.Value)
		}
	}
	return ""
}
