package timer

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// The rules of a timer. Key is its location and the variables of the heads. The rule's own body derives
// armed, with the durations if they vary, and gets the premise timeout(Key).
// An age of Last wraps around to After.
const (
	ticks = `
age(Key, 0) :- period(Key, Period), notin elapsed(Key, _);
age(Key, T) :- period(Key, Period), elapsed(Key, T), T < Last;
age(Key, After) :- period(Key, Period), elapsed(Key, T), T >= Last;
elapsed(Key, T + 1)@next :- age(Key, T);
timeout(Key) :- period(Key, Period), age(Key, After);`

	varying = `
shortest(Key, min<A>, min<E>) :- armed(Key, A, E);
period(Key, A, A + E) :- shortest(Key, A, E), A >= 0, A <= Limit, E >= 1, E <= Limit;
invalid_after(Key, A) :- armed(Key, A, _), (A < 0 or A > Limit);
invalid_every(Key, E) :- armed(Key, _, E), (E < 1 or E > Limit);`
)

// timer holds the helpers that all heads and branches of a rule share.
type timer struct {
	names    map[string]string // by the names in the rules above
	observer bool              // it belongs to no node, and faults do not affect it
}

// Rewrite replaces each timer by a premise, and adds the rules that derive it.
func Rewrite(s *unit.Desugaring, list []*ast.Clause) []*ast.Clause {
	timers := map[datalog.Position]*timer{}
	return ast.Expand(list, func(c *ast.Clause) []*ast.Clause {
		if c.Timer == nil {
			return []*ast.Clause{c}
		}
		var generated []*ast.Clause
		t := timers[c.Timer.Pos]
		if t == nil {
			t = &timer{names: map[string]string{}, observer: !s.NodeTimer(c)}
			timers[c.Timer.Pos], generated = t, t.rules(s, c)
		}
		key := t.key(c)
		if c == c.AllHeads()[0] {
			armed := c.Rule(t.names["armed"], key, c.Body...)
			if c.Timer.Varies() {
				armed.Cols = append(armed.Cols, ast.Column{Expr: c.Timer.After}, ast.Column{Expr: c.Timer.Every})
			}
			armed.Counts, generated = c.Counts, append(generated, armed)
		}
		c.Body = append(slices.Clip(c.Body), c.Timer.Premise(datalog.Positive, t.names["timeout"], key))
		c.Timer = nil
		return append([]*ast.Clause{c}, generated...)
	})
}

// key returns the columns that identify one timer of a rule.
func (t *timer) key(c *ast.Clause) []*ast.Expr {
	at, variables := node(c), headVariables(c)
	isLocation := func(v *ast.Expr) bool { return ast.SameTerm(v, at) }
	elsewhere := func(variant *ast.Clause) bool { return !isLocation(node(variant)) }
	if t.observer && (!slices.ContainsFunc(variables, isLocation) || slices.ContainsFunc(c.Combinations(), elsewhere)) {
		at = c.Constant(datalog.Int(0))
	}
	return slices.Insert(slices.DeleteFunc(variables, isLocation), 0, at)
}

// rules declares the helpers of a timer, and returns the rules that do not depend on the body.
func (t *timer) rules(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	heads, columns := c.AllHeads(), len(t.key(c))
	owner := heads[max(0, slices.IndexFunc(heads, func(h *ast.Clause) bool { return !s.OnlyObserves(h) }))].Name
	s.Quoted[c.Timer.Pos] = "the timer of " + owner + ";"
	declare := func(name string, purpose datalog.Purpose, abort *datalog.Abort) {
		t.names[name] = s.Declare(name, datalog.Relation{For: owner, Purpose: purpose, Ghost: t.observer, Abort: abort})
	}
	declare("armed", datalog.ArmedHelper, nil)
	declare("timeout", datalog.TimeoutHelper, nil)
	template := unit.Template{Desugaring: s, At: c.Timer.Span, Values: unit.Values{"Key": c.Timer.Variables("X", columns)}}
	template.Relation = func(name string) (string, []*ast.Expr) {
		if t.names[name] == "" {
			declare(name, datalog.TickHelper, nil)
		}
		return t.names[name], nil
	}
	if !c.Timer.Varies() {
		after, _ := c.Timer.After.Number()
		every, _ := c.Timer.Every.Number()
		t.names["period"] = t.names["armed"]
		return template.With(unit.Values{
			"Period": nil, "After": template.Number(int(after)), "Last": template.Number(int(after + every)),
		}).Clauses(ticks)
	}
	for least, word := range []string{"after", "every"} {
		declare("invalid_"+word, datalog.TickHelper, &datalog.Abort{
			Code: code, Format: fmt.Sprintf("invalid duration %%[%d]v", columns+1), Fix: validRange(word, int64(least)),
		})
	}
	return template.With(unit.Values{
		"Period": {c.Timer.Variable("After"), c.Timer.Variable("Last")}, "Limit": template.Number(maxDuration),
	}).Clauses(varying + ticks)
}
