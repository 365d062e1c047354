// Package mapping compiles and applies observe rules, which turn the JSON states and messages of
// running code into the tuples of a spec.
package mapping

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// Source is the built-in relation that a rule reads.
type Source int

// The sources.
const (
	State Source = iota
	Message
	Timer
	Command
	Clock
)

// signatures has the form of each source.
var signatures = []string{
	"code.state(Node, State)", "code.message(From, To, Type, Body)",
	"code.timer(Node, Type, Body)", "code.command(Node, Type, Body)", "code.clock(Node, Milliseconds)",
}

func (s Source) String() string {
	name, _, _ := strings.Cut(signatures[s], "(")
	return name
}

func sourceNames() []string {
	return []string{State.String(), Message.String(), Timer.String(), Command.String(), Clock.String()}
}

// Typed reports whether the source has a column for a type.
func (s Source) Typed() bool { return s != State && s != Clock }

// Rule is a compiled observe rule.
type Rule struct {
	Pos      datalog.Position
	Relation datalog.RelID
	Source   Source
	// Type is the type of the messages, timers or commands that the rule reads, or "" for all.
	Type string
	// Names lists that type, and the field names in the rule's paths.
	Names []Name

	name      string
	types     []datalog.Type
	pattern   []*expr // the arguments of the source
	steps     []step
	head      []*expr
	variables int
}

// Name is a word that the code must spell in the same way.
type Name struct {
	Text     string
	Pos      datalog.Position
	Type     bool // it is a type, not a field
	Optional bool // it is a field with a default
}

// expr is an expression.
type expr struct {
	op          operator
	slot        int // of a variable; for a field or a type, its index in Rule.Names
	constant    Value
	left, right *expr
	pos         datalog.Position
}

type operator byte

// The operators, besides those of arithmetic.
const (
	variable operator = iota
	constant
	field
	index
	otherwise
)

// step binds a variable or tests a premise.
type step struct {
	kind        stepKind
	slot        int
	left, right *expr
	op          datalog.CompareOp
	nodes       []string // of a role
}

type stepKind int

const (
	eachIndex stepKind = iota // slot ranges over the indexes of left
	eachNode                  // slot ranges over a role
	assign
	test
	inRole
	notInRole
)

// Compile returns the observe rules of a program. respell replaces some names, and can be nil.
func Compile(p *dedalus.Program, respell map[datalog.Position]string) ([]*Rule, dedalus.Diagnostics) {
	var rules []*Rule
	var problems dedalus.Diagnostics
	for _, s := range p.Sources() {
		for clause := range syntax.ScanClauses(s.Name, s.Text) {
			if t, found := sourceWithoutObserve(clause.Tokens); found {
				problems = append(problems, Problem(p, position(t), needsObserve(t), observeHint))
			}
			if len(clause.Tokens) == 0 || clause.Tokens[0].Value != "observe" {
				continue // avoids parsing the spec again
			}
			if n := clause.Tree().Observe; n != nil {
				c := &compiler{program: p, respell: respell, slots: map[string]int{}}
				rules, problems = append(rules, c.compile(n)), append(problems, c.problems...)
			}
		}
	}
	return rules, problems
}

// Problem returns an error at a position of a program.
func Problem(p *dedalus.Program, at datalog.Position, message, hint string) dedalus.Diagnostic {
	return dedalus.Diagnostic{
		Severity: dedalus.Error, Code: "observe", Pos: at, Line: p.Line(at), Width: 1, Message: message, Hint: hint,
	}
}

type compiler struct {
	Rule
	program  *dedalus.Program
	respell  map[datalog.Position]string
	slots    map[string]int
	bound    []bool
	problems dedalus.Diagnostics
}

func position(t syntax.Token) datalog.Position {
	return datalog.Position{File: t.Pos.Filename, Line: t.Pos.Line, Column: t.Pos.Column}
}

// fail records the first problem of a rule.
func (c *compiler) fail(t syntax.Token, hint, format string, args ...any) {
	if c.problems == nil {
		d := Problem(c.program, position(t), fmt.Sprintf(format, args...), hint)
		d.Width = syntax.Width(t)
		c.problems = append(c.problems, d)
	}
}

func suggest(word string, candidates []string, otherwise string) string {
	if near := nearest.Similar(word, candidates); near != "" {
		return "did you mean " + near + "?"
	}
	return otherwise
}

func (c *compiler) compile(n *syntax.Observe) *Rule {
	c.Pos = position(n.Head.Token)
	c.resolveHead(n.Head)
	var pending []step
	for _, premise := range n.Body {
		switch t := premise.Token; {
		case premise.Atom && strings.HasPrefix(t.Value, "code."):
			c.readSource(premise)
		case premise.Atom:
			pending = append(pending, c.role(premise, inRole))
		case t.Value == "notin":
			pending = append(pending, c.role(premise.Args[0], notInRole))
		default:
			op := datalog.CompareOp(slices.Index([]string{"==", "!=", "<", "<=", ">", ">="}, t.Value))
			left, right := c.expr(premise.Args[0]), c.expr(premise.Args[1])
			pending = append(pending, step{kind: test, op: op, left: left, right: right})
		}
	}
	if c.pattern == nil {
		c.fail(n.Head.Token, "add one of "+strings.Join(signatures, ", "), "this observe rule reads nothing from the code")
	}
	for _, arg := range n.Head.Args {
		c.head = append(c.head, c.expr(arg))
	}
	if c.problems == nil {
		c.checkClock(n.Head.Token)
		c.plan(pending)
		c.checkBound(n)
		c.checkSingleUse(n)
	}
	c.variables = len(c.bound)
	return &c.Rule
}

func (c *compiler) resolveHead(head *syntax.Term) {
	p := c.program.Datalog()
	var names []string
	for _, r := range p.Relations {
		if r.For == "" {
			names = append(names, r.Name)
		}
	}
	c.name = head.Token.Value
	if !slices.Contains(names, c.name) && (c.name == "now" || c.name == "localtime") {
		c.fail(head.Token, "observe the clock that the spec reads, now or localtime, or remove this rule",
			"the spec does not read %s", c.name)
	}
	if !slices.Contains(names, c.name) {
		c.fail(head.Token, suggest(c.name, names, "include the spec, or define the relation with a rule"),
			"the spec has no relation %s", c.name)
		return
	}
	c.Relation, _ = p.Lookup(c.name)
	r := &p.Relations[c.Relation]
	c.types = r.Types
	switch {
	case len(head.Args) != r.Arity():
		c.fail(head.Token, "", "%s has %d columns in the spec, but %d here", c.name, r.Arity(), len(head.Args))
	case r.Ghost:
		c.fail(head.Token, "observe the state that its rules read", "cannot observe ghost relation %s", c.name)
	case (p.BuiltIn(c.Relation) && c.Relation != p.Now) || c.Relation == p.Never || r.Claims:
		c.fail(head.Token, "", "cannot observe %s, which is not a part of the protocol", c.name)
	}
}

// ClockRule returns the rule that gives the spec's clock the code's time in milliseconds.
func ClockRule(p *datalog.Program) string {
	return "observe " + cmp.Or(p.LocalTime, "now") + "(N, T) :- code.clock(N, T);"
}

// checkClock requires that the code's clock and the spec's occur only together.
func (c *compiler) checkClock(head syntax.Token) {
	p := c.program.Datalog()
	hint := "write `" + ClockRule(p) + "`"
	switch isClock := c.Relation == p.Now || c.name == p.LocalTime; {
	case isClock && c.Source != Clock:
		c.fail(head, hint, "%s can come only from code.clock", c.name)
	case !isClock && c.Source == Clock:
		c.fail(head, hint+", and read the time in an ordinary rule", "code.clock can define only now or localtime")
	}
}

func (c *compiler) readSource(atom *syntax.Term) {
	names := sourceNames()
	i := slices.Index(names, atom.Token.Value)
	switch {
	case i < 0:
		c.fail(atom.Token, suggest(atom.Token.Value, names, "use one of "+strings.Join(names, ", ")),
			"unknown relation %s", atom.Token.Value)
		return
	case c.pattern != nil:
		hint := "write one rule for each"
		if c.Source == Clock || Source(i) == Clock {
			hint = "observe the deadline, and compare it with now in an ordinary rule"
		}
		c.fail(atom.Token, hint, "an observe rule reads the code only once")
	case len(atom.Args) != strings.Count(signatures[i], ",")+1:
		c.fail(atom.Token, "write "+signatures[i], "wrong number of columns for %s", atom.Token.Value)
	}
	c.Source = Source(i)
	for k, arg := range atom.Args {
		e := c.expr(arg)
		switch {
		case e.op == variable:
			c.bound[e.slot] = true
		case e.op != constant:
			c.fail(arg.Token, "bind a variable, and compare it in another premise", "expected a variable or a constant")
		case c.Source.Typed() && k == len(atom.Args)-2:
			c.Type = c.addName(e, e.constant.text, true)
			e.constant.text = c.Type
		}
		c.pattern = append(c.pattern, e)
	}
}

// addName records the name that an expression reads, and returns it as respelled.
func (c *compiler) addName(e *expr, text string, isType bool) string {
	if other, ok := c.respell[e.pos]; ok {
		text = other
	}
	e.slot = len(c.Names)
	c.Names = append(c.Names, Name{Text: text, Pos: e.pos, Type: isType})
	return text
}

func (c *compiler) role(atom *syntax.Term, kind stepKind) step {
	roles := map[string][]string{}
	for _, r := range c.program.Roles() {
		roles[r.Name] = r.Nodes
	}
	name := atom.Token.Value
	if roles[name] == nil || len(atom.Args) != 1 {
		hint := "an observe rule can read the code, roles and comparisons; join other relations in an ordinary rule"
		c.fail(atom.Token, suggest(name, slices.Collect(maps.Keys(roles)), hint), "%s is not a role with one column", name)
	}
	return step{kind: kind, left: c.expr(atom.Args[0]), nodes: roles[name]}
}

func (c *compiler) expr(n *syntax.Term) *expr {
	t := n.Token
	e := &expr{op: constant, pos: position(t)}
	var err error
	switch {
	case n.Args == nil && t.Type == syntax.Int:
		e.constant.kind = integer
		e.constant.number, err = strconv.ParseInt(t.Value, 10, 64)
	case n.Args == nil && t.Type == syntax.String:
		e.constant.kind = text
		e.constant.text, err = strconv.Unquote(t.Value)
	case n.Args == nil:
		c.resolve(e, t.Value)
	case t.Value == ".":
		name := n.Args[1].Token
		e.op, e.left, e.pos = field, c.expr(n.Args[0]), position(name)
		c.addName(e, name.Value, false)
	default:
		first := len(c.Names)
		e.left = c.expr(n.Args[0])
		for i := first; t.Value == "??" && i < len(c.Names); i++ {
			c.Names[i].Optional = true
		}
		e.right = c.expr(n.Args[1])
		e.op = operator(t.Value[0])
		if t.Value == "[" {
			e.op = index
		} else if t.Value == "??" {
			e.op = otherwise
		}
	}
	if err != nil {
		c.fail(t, "", "invalid constant %s", t.Value)
	}
	return e
}

// resolve makes e the constant or the variable with a name. Each wildcard is a new variable.
func (c *compiler) resolve(e *expr, name string) {
	if name == "true" || name == "false" || name == "null" {
		e.constant = Parse(name)
		return
	}
	for _, k := range c.program.Constants() {
		if k.Name == name {
			encoded, _ := k.Value.MarshalJSON() // integers and strings always encode
			e.constant = Parse(string(encoded))
			return
		}
	}
	if _, known := c.slots[name]; !known || name == "_" {
		c.slots[name], c.bound = len(c.bound), append(c.bound, false)
	}
	e.op, e.slot = variable, c.slots[name]
}

// find returns the first part of an expression that satisfies a test, innermost first.
func (e *expr) find(skipDefaults bool, is func(*expr) bool) *expr {
	if e == nil || (skipDefaults && e.op == otherwise) {
		return nil
	}
	for _, part := range []*expr{e.left, e.right} {
		if found := part.find(skipDefaults, is); found != nil {
			return found
		}
	}
	if is(e) {
		return e
	}
	return nil
}

func (c *compiler) free(e *expr) bool { return e.op == variable && !c.bound[e.slot] }

func (c *compiler) known(e *expr) bool { return e.find(false, c.free) == nil }

// plan orders the premises, and lets unbound indexes range over their lists.
func (c *compiler) plan(pending []step) {
	for {
		i := slices.IndexFunc(pending, func(s step) bool { return c.ready(&s) })
		s := step{}
		if i >= 0 {
			s = pending[i]
			c.ready(&s)
			pending = slices.Delete(pending, i, i+1)
		} else if path := c.unboundIndex(pending); path != nil {
			s = step{kind: eachIndex, slot: path.right.slot, left: path.left}
		} else {
			return
		}
		if s.kind <= assign {
			c.bound[s.slot] = true
		}
		c.steps = append(c.steps, s)
	}
}

// ready reports whether a premise can be evaluated, and makes it bind a variable if it must.
func (c *compiler) ready(s *step) bool {
	equality := s.kind == test && s.op == datalog.Equal
	switch {
	case s.kind == inRole && c.free(s.left):
		s.kind, s.slot = eachNode, s.left.slot
	case equality && c.free(s.left) && c.known(s.right):
		s.kind, s.slot, s.left = assign, s.left.slot, s.right
	case equality && c.free(s.right) && c.known(s.left):
		s.kind, s.slot = assign, s.right.slot
	default:
		return c.known(s.left) && c.known(s.right)
	}
	return true
}

// unboundIndex prefers a path without a default, because its list must exist anyway.
func (c *compiler) unboundIndex(pending []step) *expr {
	all := slices.Clone(c.head)
	for _, s := range pending {
		all = append(all, s.left, s.right)
	}
	for _, skipDefaults := range []bool{true, false} {
		for _, e := range all {
			path := e.find(skipDefaults, func(e *expr) bool { return e.op == index && c.free(e.right) && c.known(e.left) })
			if path != nil {
				return path
			}
		}
	}
	return nil
}

func (c *compiler) checkBound(n *syntax.Observe) {
	var visit func(t *syntax.Term, parent string)
	visit = func(t *syntax.Term, parent string) {
		slot, isVariable := c.slots[t.Token.Value]
		if t.Token.Value == "_" && parent != "[" && !strings.HasPrefix(parent, "code.") {
			c.fail(t.Token, "write a value", "a wildcard is allowed only in a column of the code or as an index")
		} else if t.Args == nil && isVariable && !c.bound[slot] {
			c.fail(t.Token, constantHint(t.Token.Value, "bind it in a premise or as an index"),
				"unbound variable %s", t.Token.Value)
		}
		for i, arg := range t.Args {
			if t.Token.Value != "." || i == 0 {
				visit(arg, t.Token.Value)
			}
		}
	}
	for _, t := range append([]*syntax.Term{n.Head}, n.Body...) {
		visit(t, "")
	}
	if slices.Contains(c.bound, false) {
		c.fail(n.Head.Token, "", "this rule has an unbound wildcard")
	}
}
