package linearizable

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/check"
	"molly/dedalus/internal/unit"
	"molly/internal/base/nearest"
)

// builtin is an object that programs need not define.
type builtin struct {
	// rules has the operations that take no argument, one, and two. Rest stands for the unused arguments.
	rules [3]string
	// values means that arguments and results are states. Yes and No are 1 and 0, or "ok" and "fail".
	values  bool
	integer bool // the state is an integer
}

var builtins = map[string]builtin{
	"register": {values: true, rules: [3]string{
		`step(S, "read", Rest, S, S);`,
		`step(S, "write", V, Rest, _, V);`,
		`step(S, "cas", S, New, Rest, Yes, New);  step(S, "cas", Old, _, Rest, No, S) :- S != Old;`,
	}},
	"counter": {values: true, integer: true, rules: [3]string{
		`step(S, "read", Rest, S, S);  step(S, "increment", Rest, S + 1, S + 1);`,
		`step(S, "add", N, Rest, _, S + N);`,
	}},
	"lock": {integer: true, rules: [3]string{
		`step(0, "acquire", Rest, Yes, 1);  step(1, "acquire", Rest, No, 1);  step(1, "release", Rest, _, 0);`,
	}},
}

// TakeObjects moves the rules of custom objects from the program to their declarations. They have no
// location and no time, so the checks of other clauses do not apply.
func TakeObjects(u *unit.Unit) {
	if u.Linearizables == nil {
		return
	}
	u.ExpandRows(func(string) bool { return true })
	u.Clauses = slices.DeleteFunc(u.Clauses, func(c *ast.Clause) (taken bool) {
		for _, l := range u.Linearizables {
			if _, builtIn := builtins[c.Name]; c.Name == l.Object.Name && !builtIn {
				l.Steps, taken = append(l.Steps, c), true
				delete(u.Schemas, c.Name)
			}
		}
		return taken
	})
}

// step is the head of an object's rule.
type step struct {
	state, operation, arguments, result, next []*ast.Expr
}

func (d declaration) split(c *ast.Clause) step {
	args, width := c.Args(), len(d.Initial)
	result := len(args) - width - 1
	return step{args[:width], args[width:][:1], args[width+1 : result], args[result:][:1], args[result+1:]}
}

func (s step) name() string { return s.operation[0].Value.Text() }

// operations lists the names of the object's operations.
func (d declaration) operations() (names []string) {
	for _, c := range d.Steps {
		if name := d.split(c).name(); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func (d declaration) checkObject() {
	if b, builtIn := builtins[d.Object.Name]; builtIn {
		d.instantiate(b)
	} else if d.Steps == nil {
		d.u.Fail(d.Object.Span, code, "unknown object "+d.Object.Name,
			cmp.Or(ast.DidYouMean(nearest.Word(d.Object.Name, slices.Sorted(maps.Keys(builtins)))),
				"use register, lock or counter, or define "+d.signature()))
	}
	for _, c := range d.Steps {
		d.checkShape(c)
	}
	if d.u.Failed() {
		return
	}
	for _, c := range d.Steps {
		if s := d.split(c); s.result[0].Kind == datalog.Wildcard && !slices.Contains(d.Unchecked, s.name()) {
			d.Unchecked = append(d.Unchecked, s.name())
		}
	}
	for i, c := range d.Steps {
		d.Steps[i] = d.bind(c)
	}
	object := &unit.Unit{Reporter: d.u.Reporter, Clauses: append([]*ast.Clause{d.sample()}, d.Steps...)}
	for _, pass := range []func(*unit.Unit){check.Shapes, check.Collect, check.Arities, check.Rules, check.InferTypes} {
		if !object.Ended {
			pass(object)
		}
	}
}

func (d declaration) signature() string {
	return fmt.Sprintf("`%s(%sOperation, %sResult%s)`", d.Object.Name, strings.Repeat("State, ", len(d.Initial)),
		strings.Repeat("Argument, ", len(d.arguments())), strings.Repeat(", Next", len(d.Initial)))
}

// instantiate sets the rules of a built-in object, for the operations whose arguments the calls have.
func (d declaration) instantiate(b builtin) {
	arguments, initial := d.arguments(), d.Initial[0]
	state := initial.Value.Type()
	most := 0 // the arguments that a call can use; any other may be a key
	t := unit.Template{Desugaring: d.u.NewDesugaring(), At: d.Object.Span, Values: unit.Values{}}
	t.Relation = func(string) (string, []*ast.Expr) { return d.Object.Name, nil }
	t.Values["Yes"], t.Values["No"] = t.Number(1), t.Number(0)
	if d.result() == datalog.Text {
		t.Values["Yes"], t.Values["No"] = t.Text("ok"), t.Text("fail")
	}
	for used, rules := range b.rules {
		if used <= len(arguments) && rules != "" {
			d.Steps = append(d.Steps, t.With(unit.Values{"Rest": wildcards(t.At, len(arguments)-used)}).Clauses(rules)...)
			most = used
		}
	}
	other := func(t datalog.Type) bool { return t != state }
	switch name := d.Object.Name; {
	case len(d.Initial) > 1:
		d.u.Fail(d.Initial[1].Span, code, "the state of a "+name+" is one value", "")
	case b.integer && state != datalog.Integer:
		d.u.Fail(initial.Span, code, "the state of a "+name+" is an integer", "write `from 0`")
	case !b.values && initial.Value != datalog.Int(0) && initial.Value != datalog.Int(1):
		d.u.Fail(initial.Span, code, "a lock is free (0) or held (1)", "write `from 0`")
	case len(arguments) > max(most, 1):
		d.u.Fail(d.Call.Span, code, fmt.Sprintf("%s has %d arguments, too many for a %s", d.Call.Name, len(arguments), name), keyHint)
	case b.values && other(d.result()):
		d.u.Fail(initial.Span, code,
			fmt.Sprintf("the state of the %s is %s, but the result in %s is not", name, ast.WithArticle(state), d.Done.Name),
			"state the initial value after `from`")
	case b.values && slices.ContainsFunc(arguments, other):
		d.u.Fail(d.Call.Span, code,
			fmt.Sprintf("the state of the %s is %s, but an argument in %s is not", name, ast.WithArticle(state), d.Call.Name), keyHint)
	}
}

const keyHint = "if the first argument is a key, add `per key` to the declaration"

func wildcards(at ast.Span, n int) []*ast.Expr {
	return slices.Repeat([]*ast.Expr{{Span: at, Kind: datalog.Wildcard}}, n)
}

func (d declaration) checkShape(c *ast.Clause) {
	if _, builtIn := builtins[c.Name]; builtIn {
		return
	}
	hint := "an object's rules have the form " + d.signature() + ", with comparisons as their premises"
	switch want := 2*len(d.Initial) + len(d.arguments()) + 2; {
	case len(c.Cols) != want:
		d.u.Fail(c.Span, code, fmt.Sprintf("%s has %s, but needs %d", c.Name, ast.Columns(len(c.Cols)), want), hint,
			d.u.Note(d.Object.Span, "the initial state and the calls determine its columns"))
	case c.When.Given() || c.May || c.Deletes || c.Everywhere || c.Timer != nil || c.Heads != nil || c.Aggregates():
		d.u.Fail(c.Span, code, "a rule of an object has one plain head, without a time", hint)
	case d.split(c).name() == "":
		d.u.Fail(d.split(c).operation[0].Span, code, "the operation must be a string in double quotes", hint)
	}
	c.Atoms(func(a *ast.Atom, _ bool) {
		d.u.Fail(a.Span, code, "a rule of an object cannot read relation "+a.Name, hint)
	})
}

// bind returns a rule of the object as an ordinary rule. Its first premise, on the object itself, binds the
// state, the operation and the arguments. An unchecked result becomes a constant.
func (d declaration) bind(c *ast.Clause) *ast.Clause {
	s, taken := d.split(c), c.VariableNames()
	given := slices.Concat(s.state, s.operation, s.arguments)
	for i, e := range given {
		if e.Kind == datalog.Wildcard {
			given[i] = e.Variable(ast.FreshName(taken, "_Any"))
		}
	}
	if result := s.result[0]; result.Kind == datalog.Wildcard {
		s.result[0] = zero(result.Span, d.result())
	} else if slices.Contains(d.Unchecked, s.name()) {
		d.u.Fail(result.Span, code, fmt.Sprintf("only some rules for %q ignore its result", s.name()), "write `_` in all of them, or in none")
	}
	premise := c.Premise(datalog.Positive, c.Name, slices.Concat(given, wildcards(c.Span, 1+len(s.next))))
	return c.Span.Rule(c.Name, slices.Concat(given, s.result, s.next), append([]*ast.Literal{premise}, c.Body...)...)
}

// sample returns a fact that gives the object's columns the types of the history.
func (d declaration) sample() *ast.Clause {
	args := append(slices.Clone(d.Initial), zero(d.Call.Span, datalog.Text))
	for _, t := range d.arguments() {
		args = append(args, zero(d.Call.Span, t))
	}
	c := d.Object.Rule(d.Object.Name, append(append(args, zero(d.Done.Span, d.result())), d.Initial...))
	c.Fact, c.When = true, ast.TimeSuffix{Word: "1", Time: 1}
	return c
}
