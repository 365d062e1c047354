package linearizable

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/check"
	"molly/dedalus/internal/unit"
	"molly/internal/base/numeral"
)

// monitor generates the rules of rules.go for one declaration.
type monitor struct {
	declaration
	t     unit.Template
	slots []*ast.Expr // two variables for each slot
	rules []*ast.Clause
	// strict means that the rules being added are those of crossingRules and of its second search.
	strict bool
}

// Rewrite adds a monitor for each declaration.
func Rewrite(s *unit.Desugaring, list []*ast.Clause) []*ast.Clause {
	for _, l := range s.Linearizables {
		m := newMonitor(s, l)
		m.recordHistory()
		m.describeOperations()
		m.seatOperations()
		m.add(verdictRules, m.searchOrders())
		if m.mayCross() {
			m.checkCrossings()
		}
		list = append(list, m.rules...)
	}
	return list
}

func newMonitor(s *unit.Desugaring, l *ast.Linearizable) *monitor {
	s.Quoted[l.Pos] = fmt.Sprintf("linearizable %s, %s as %s;", l.Call.Name, l.Done.Name, l.Object.Name)
	m := &monitor{declaration: declaration{l, s.Unit}}
	m.slots = l.Variables("Slot", 2*len(l.Clients)*l.Slots)
	m.t = unit.Template{Desugaring: s, At: l.Span, Relation: m.relation, Values: unit.Values{
		"K": l.Variables("Key", m.keyColumns()), "AnyK": wildcards(l.Span, m.keyColumns()),
		"A": l.Variables("Argument", len(m.arguments())), "AnyA": wildcards(l.Span, len(m.arguments())),
		"S": l.Variables("State", len(l.Initial)), "Zero": {zero(l.Span, m.result())},
	}}
	l.Helpers, l.Unseated = map[string]string{}, nil
	m.declare("invoked", datalog.Relation{Purpose: datalog.RecordedHelper})
	m.declare("answered", datalog.Relation{Purpose: datalog.RecordedHelper, For: l.Done.Name})
	m.declare("judged", datalog.Relation{Purpose: datalog.JudgedHelper})
	m.declare("violated", datalog.Relation{Purpose: datalog.UnorderedHelper})
	m.declareErrors()
	return m
}

// declare binds a name in the rules to a new helper.
func (m *monitor) declare(name string, h datalog.Relation) {
	if m.strict {
		h.Purpose = datalog.CrossingHelper
	}
	h.For, h.Purpose, h.Ghost = cmp.Or(h.For, m.Call.Name), cmp.Or(h.Purpose, datalog.MonitorHelper), true
	m.Helpers[name] = m.t.Declare(name, h)
}

func (m *monitor) relation(name string) (string, []*ast.Expr) {
	if own := map[string]string{"call": m.Call.Name, "done": m.Done.Name, "never": ast.NeverName}[name]; own != "" {
		return own, nil
	}
	if m.Helpers[name] == "" {
		m.declare(name, datalog.Relation{})
	}
	return m.Helpers[name], m.t.Number(0)
}

func (m *monitor) add(text string, values unit.Values) {
	m.rules = append(m.rules, m.t.With(values).Clauses(text)...)
}

func (m *monitor) declareErrors() {
	// tuple formats a call or return. The client and the ID are in columns 2 and 3 of a helper.
	tuple := func(relation string, from int) string {
		var text strings.Builder
		text.WriteString(relation + "(%[2]v, %[3]v")
		for i := range m.u.ByName[relation].Columns - operationColumn {
			text.WriteString(fmt.Sprintf(", %%[%d]v", from+i))
		}
		return text.String() + ")"
	}
	abort := func(name, format, fix string) {
		m.declare(name, datalog.Relation{Abort: &datalog.Abort{Code: code, Format: format, Fix: fix, Limit: name == "overfull"}})
	}
	const first = 4
	call := tuple(m.Call.Name, first)
	abort("uncalled", tuple(m.Done.Name, first)+" has no call", "a return needs the client and the ID of its call")
	abort("unknown", "unknown operation %[4]v in "+call,
		fmt.Sprintf("with %s, %s has %s", numeral.Count(len(m.arguments()), "argument"), m.Object.Name, numeral.And(m.operations())))
	abort("reused", call+" reuses the ID of "+tuple(m.Call.Name, first+m.u.ByName[m.Call.Name].Columns-operationColumn),
		"give each operation of a client its own ID; if the client can restart, keep its counter in a stable relation")
	abort("stranger", "%[2]v is not among the program's own nodes, but makes a call",
		"list the clients in a role or in the directive, and resize a role with --role")
	fix := fmt.Sprintf("let clients wait for their returns, or end the declaration with `up to %d open`", m.Slots+1)
	if m.Slots == maxOpen || len(m.Clients)*(m.Slots+1) > maxSlots {
		fix = "this is the limit; use fewer operations"
	}
	abort("overfull", "client %[2]v has more than "+numeral.Count(m.Slots, "open operation"), fix)
}

func (m *monitor) recordHistory() {
	m.add(historyRules, nil)
	width := m.u.ByName[m.Call.Name].Columns - operationColumn
	later, earlier := m.Variables("X", width), m.Variables("Y", width)
	for i := range width {
		m.add(reusedRule, unit.Values{"Later": later, "Earlier": earlier, "X": later[i:], "Y": earlier[i:]})
	}
	for _, client := range m.Clients {
		m.add(`client(C) :- 0 == 0;`, unit.Values{"C": m.t.Text(client)})
	}
}

func (m *monitor) describeOperations() {
	for _, name := range m.operations() {
		rules := checkedRule
		if slices.Contains(m.Unchecked, name) {
			rules = uncheckedRule
		}
		m.add(`known(Op) :- 0 == 0;`+rules, unit.Values{"Op": m.t.Text(name)})
	}
	object, _ := m.relation("object")
	for _, c := range m.Steps {
		s := m.split(c)
		if !slices.EqualFunc(s.state, s.next, ast.SameTerm) {
			m.add(changesRule, unit.Values{"Op": s.operation})
		}
		if !slices.Contains(m.Unchecked, s.name()) || m.canBlock(c) {
			m.add(observesRule, unit.Values{"Op": s.operation})
		}
		given := c.Premise(datalog.Positive, object, c.Body[0].Atom.Args)
		m.rules = append(m.rules, c.Rule(object, c.Args(), append([]*ast.Literal{given}, c.Body[1:]...)...))
	}
}

// canBlock reports whether a rule of the object applies only in some states.
func (m *monitor) canBlock(c *ast.Clause) bool {
	s, names := m.split(c), map[string]bool{"": true}
	return len(c.Body) > 1 || slices.ContainsFunc(slices.Concat(s.state, s.arguments), func(e *ast.Expr) bool {
		return ast.FreshName(names, e.Name) != e.Name // a constant, an expression or a repeated variable
	})
}

func (m *monitor) seatOperations() {
	const obvious = 2 // seatRules alone show that one ID needs no second slot
	if m.Slots > obvious {
		m.add(`total(C, K, count<Id>) :- operation(C, Id, _, K, AnyA);`, nil)
	}
	m.Helpers["passed"] = m.Helpers["begins"]
	for slot := 1; slot <= m.Slots; slot++ {
		values := unit.Values{"Slot": m.t.Number(slot)}
		m.Helpers["unseated"] = m.Helpers["passed"]
		if slot > obvious {
			delete(m.Helpers, "unseated")
			m.add(enoughRule, values)
		}
		delete(m.Helpers, "takes")
		delete(m.Helpers, "passed")
		m.add(seatRules, values)
		m.Unseated = append(m.Unseated, m.Helpers["passed"])
	}
	m.add(slotRules+`overfull(C) :- passed(C, AnyK, _);`, nil)
}

// mayCross reports whether there can be several clients and several keys.
func (m *monitor) mayCross() bool {
	if !m.PerKey || len(m.Clients) < 2 {
		return false
	}
	return m.types(m.Call.Name)[fixedColumns] != datalog.Text || len(m.Keys) > 1
}

// checkCrossings repeats the search for the keys between which clients cross; see crossingRules.
func (m *monitor) checkCrossings() {
	m.strict, m.Helpers["lenient"] = true, m.Helpers["kept"]
	delete(m.Helpers, "config")
	delete(m.Helpers, "kept")
	m.add(crossingRules, nil)
	m.add(strictVerdictRules, m.searchOrders())
}

// searchOrders adds the rules from config to out, and returns the values for the rules of the verdict.
func (m *monitor) searchOrders() unit.Values {
	m.Helpers["out"], _ = m.relation("config")
	initial := m.Initial
	for i := range len(m.Clients) * m.Slots {
		values := unit.Values{
			"Client": m.t.Text(m.Clients[i/m.Slots]), "Slot": m.t.Number(i%m.Slots + 1),
			"Before": m.slots[:2*i], "After": m.slots[2*i+2:],
		}
		for _, c := range m.Steps {
			m.inline(c, i, m.t.With(values))
		}
		m.Helpers["in"], m.Helpers["out"] = m.Helpers["out"], ""
		m.add(returnRules, values)
		initial = slices.Concat(initial, m.t.Number(0), m.t.Values["Zero"])
	}
	return unit.Values{
		"Initial": initial, "Slots": m.slots, "AnyConfig": wildcards(m.Span, len(initial)), "Name": m.neverColumns(),
	}
}

// inline adds the effectRules for a rule of the object and the i-th of all slots.
func (m *monitor) inline(c *ast.Clause, i int, t unit.Template) {
	c = renamed(c)
	s := m.split(c)
	t = t.With(unit.Values{"S": s.state, "Op": s.operation, "A": s.arguments, "R": s.result, "Next": s.next})
	for turn, text := range effectRules {
		text = strings.TrimSuffix(text, ";")
		for other := range m.Slots {
			if j := i - i%m.Slots + other; j != i {
				text += fmt.Sprintf(", notin blocked(Client, K, Slot, %d, %d, %s)", turn+1, other+1, m.slots[2*j].Name)
			}
		}
		for j := 0; m.strict && j < len(m.Clients)*m.Slots; j++ {
			if peer := fmt.Sprint("Peer", j/m.Slots); j/m.Slots != i/m.Slots {
				t = t.With(unit.Values{peer: m.t.Text(m.Clients[j/m.Slots])})
				text += fmt.Sprintf(", notin waits(Client, K, Slot, %d, %s, %d, %s)", turn+1, peer, j%m.Slots+1, m.slots[2*j].Name)
			}
		}
		rule := t.Clauses(text + ";")[0]
		rule.Body = append(rule.Body, c.Body...)
		m.rules = append(m.rules, rule)
	}
}

// renamed returns the head and the comparisons of an object's rule, with variables that the monitor does not use.
func renamed(c *ast.Clause) *ast.Clause {
	var rename func(*ast.Expr) *ast.Expr
	rename = func(e *ast.Expr) *ast.Expr {
		copied := *e
		if e.Kind == datalog.Variable {
			copied.Name += "_"
		} else if e.Kind == datalog.Expression {
			copied.Left, copied.Right = rename(e.Left), rename(e.Right)
		}
		return &copied
	}
	result := c.Rule(c.Name, nil)
	for _, col := range c.Cols {
		result.Cols = append(result.Cols, ast.Column{Expr: rename(col.Expr)})
	}
	for _, l := range c.Body[1:] {
		copied := *l
		copied.Left, copied.Right = rename(l.Left), rename(l.Right)
		result.Body = append(result.Body, &copied)
	}
	return result
}

// neverColumns returns the property's tuple. Beside an unnamed never rule, it needs the same columns.
func (m *monitor) neverColumns() []*ast.Expr {
	columns := m.t.Text(m.name())
	if m.u.HasNever() && !check.NamesEveryNever(m.u) {
		for _, t := range m.types(ast.NeverName)[1:] {
			columns = append(columns, zero(m.Span, t))
		}
	}
	return columns
}

// Lower records the declarations in the program, and moves the rules of their objects into them.
func Lower(u *unit.Unit, p *datalog.Program) {
	id := func(name string) datalog.RelID {
		id, _ := p.Lookup(name)
		return id
	}
	for _, l := range u.Linearizables {
		lowered := datalog.Linearizable{
			Name: declaration{l, u}.name(), Pos: l.Pos, Object: l.Object.Name, PerKey: l.PerKey, Open: l.Slots,
			Unchecked: l.Unchecked, Overfull: id(l.Helpers["overfull"]),
			Call: id(l.Call.Name), Done: id(l.Done.Name), Calls: id(l.Helpers["operation"]), Returns: id(l.Helpers["result"]),
		}
		if l.Open == nil {
			for _, name := range l.Unseated[:l.Slots-1] {
				lowered.Unseated = append(lowered.Unseated, id(name))
			}
		}
		_, builtIn := builtins[l.Object.Name]
		lowered.Custom = !builtIn
		for _, e := range l.Initial {
			lowered.Initial = append(lowered.Initial, e.Value)
		}
		object, all := id(l.Helpers["object"]), p.Rules
		p.Rules = nil
		for _, r := range all {
			if r.Head.Relation == object {
				lowered.Steps = append(lowered.Steps, r)
			} else {
				r.ID = len(p.Rules)
				p.Rules = append(p.Rules, r)
			}
		}
		p.Linearizables = append(p.Linearizables, lowered)
	}
}
