// Package timer implements rules with `after` and `every`.
package timer

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/internal/base/numeral"
)

const (
	code      = "timer"
	codeReset = "timer-reset"
)

// maxDuration limits each duration, because every age is a state of its own.
const maxDuration = 500

// Check checks the durations of each timer, and that a node's timer reads only that node.
func Check(u *unit.Unit) {
	for _, c := range u.Clauses {
		if c.Timer == nil || len(c.Cols) == 0 {
			continue
		}
		checkDuration(u, c, "after", c.Timer.After, 0)
		checkDuration(u, c, "every", c.Timer.Every, 1)
		if u.NodeTimer(c) {
			checkLocal(u, c)
		}
		checkClocks(u, c)
		checkOwnUpdates(u, c)
	}
}

func validRange(word string, least int64) string {
	return fmt.Sprintf("`%s` takes a number of rounds from %d to %d", word, least, maxDuration)
}

func checkDuration(u *unit.Unit, c *ast.Clause, word string, duration *ast.Expr, least int64) {
	bound, constant := ast.BoundVariables(c), true
	duration.Leaves(func(e *ast.Expr) {
		constant = constant && e.Value.Type() == datalog.Integer
		if e.Kind == datalog.Wildcard {
			u.Fail(e.Span, "wildcard", "wildcard not allowed in a duration", validRange(word, least))
		} else if e.Kind == datalog.Variable && !bound[e.Name] {
			u.Fail(e.Span, "unbound", fmt.Sprintf("unbound variable %s in a duration", e.Name),
				fmt.Sprintf("bind it in a premise, or declare `const %s = 3;`", e.Name))
		}
	})
	if n, ok := duration.Number(); constant && !ok {
		u.Fail(duration.Span, code, "this duration overflows or divides by zero", validRange(word, least))
	} else if constant && (n < least || n > maxDuration) {
		u.Fail(duration.Span, code, fmt.Sprintf("invalid duration %d", n), validRange(word, least))
	}
}

// node returns the location at which a rule runs.
func node(c *ast.Clause) *ast.Expr {
	if at := c.Location(); at != nil {
		return at
	}
	return c.AllHeads()[0].Cols[0].Expr
}

func checkLocal(u *unit.Unit, c *ast.Clause) {
	c.Atoms(func(a *ast.Atom, _ bool) {
		if !a.Role && len(a.Args) > 0 && len(c.AllHeads()[0].Cols) > 0 && !ast.SameTerm(a.Args[0], node(c)) {
			u.Fail(a.Args[0].Span, code, "a timer runs on one node, but this premise reads another",
				"send the data in a message; to time a condition for an invariant, put the timer on the `never` rule",
				u.Note(node(c).Span, "the timer runs here"))
		}
	})
}

// checkClocks warns if a head has the current time, because each time then has a timer of its own.
func checkClocks(u *unit.Unit, c *ast.Clause) {
	times := map[string]bool{}
	c.Atoms(func(a *ast.Atom, negated bool) {
		clock := (a.Name == ast.NowName || a.Name == ast.LocalTimeName) && u.BuiltinOf(a.Name) != nil
		if clock && !negated && len(a.Args) == 2 && !a.When.Given() {
			times[a.Args[1].Name] = true
		}
	})
	for _, v := range headVariables(c) {
		if times[v.Name] {
			u.Warn(v.Span, codeReset, v.Name+" changes in every round, so the timer restarts in every round",
				"put the timer on a rule without the time, as in `tick(N) :- leader(N) every 3;`, and read tick here")
		}
	}
}

// checkOwnUpdates warns if a periodic rule replaces the value of one of its heads' variables. The new value
// has a timer of its own, so `every` never applies.
func checkOwnUpdates(u *unit.Unit, c *ast.Clause) {
	after, _ := c.Timer.After.Number()
	every, _ := c.Timer.Every.Number()
	if c.Timer.Varies() || every <= after+1 {
		return
	}
	for _, v := range headVariables(c) {
		if slices.ContainsFunc(c.AllHeads(), func(head *ast.Clause) bool { return replaces(u, c, head, v) }) {
			u.Warn(v.Span, codeReset,
				fmt.Sprintf("this rule changes %s, which restarts its timer: without faults it fires again after %s, not %d",
					v.Name, numeral.Count(int(after)+1, "round"), every),
				fmt.Sprintf("put the timer on a rule without %s, as in `tick(N) :- leader(N) every %d;`, and read tick here", v.Name, every))
			return
		}
	}
}

// replaces reports whether a head of a rule computes a new value for the column of a keyed relation from
// which the rule reads a variable.
func replaces(u *unit.Unit, c, head *ast.Clause, variable *ast.Expr) (found bool) {
	declared := u.Declared[head.Name]
	if declared == nil || declared.Key == nil || head.Timing != datalog.Inductive || head.Deletes {
		return false
	}
	written := head.Args()
	c.Atoms(func(a *ast.Atom, negated bool) {
		if negated || a.Name != head.Name || len(a.Args) != len(written) {
			return
		}
		sameKey := !slices.ContainsFunc(declared.Key, func(i int) bool { return i >= len(written) || !ast.SameTerm(a.Args[i], written[i]) })
		for i, read := range a.Args {
			found = found || (sameKey && ast.SameTerm(read, variable) && written[i].Kind == datalog.Expression)
		}
	})
	return found
}

// headVariables returns the distinct variables of all heads of a rule.
func headVariables(c *ast.Clause) (list []*ast.Expr) {
	for _, h := range c.AllHeads() {
		(&ast.Clause{Cols: h.Cols}).EachVariable(func(v *ast.Expr) {
			if !slices.ContainsFunc(list, func(other *ast.Expr) bool { return other.Name == v.Name }) {
				list = append(list, v)
			}
		})
	}
	return list
}

// WarnEvents warns about a timer whose body needs an event, as if that could start it.
func WarnEvents(u *unit.Unit, p *datalog.Program) {
	for _, a := range p.WithoutFaults().TimedEvents() {
		if a.MayRecur {
			continue // left to the search after a pass
		}
		name := p.SourceName(a.Relation)
		u.Warn(ast.Span{Pos: a.Pos, Width: len(name)}, codeReset,
			name+" holds for one round, but a timer runs only while its premises keep holding",
			"store the event in a persistent relation, and read that here; ignore this warning if it recurs in every round")
	}
}
