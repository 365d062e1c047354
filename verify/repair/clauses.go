package repair

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/decide/mutate"
)

// This file has the edits that add, delete or change whole clauses.

// storage proposes edits that make a relation persistent, stable or synced.
func (g *generator) storage(r *relation) {
	if r.stored && !r.stable && g.restarts {
		kind := Stable
		if g.observed(r) {
			kind = StableOutcome
		}
		g.add(kind, 1, r.name, nil, "keep "+r.name+" across restarts", g.declare("stable", r.name))
	}
	if r.stable && g.restarts {
		g.synced(r)
	}
	// Persisting a message lets a node collect replies over time, which can only fix a missing
	// outcome.
	if r.kept || r.sorts[0] != 0 || g.isInput(r) || (r.message && !g.missing) || g.isView(r) {
		return
	}
	kind := Persist
	if g.missing && g.loses && !r.message && g.triggersMessage(r) {
		kind = Resend
	}
	g.add(kind, 1, r.name, nil, "make "+r.name+" persistent", g.declare("persistent", r.name))
	if g.restarts {
		title := "make " + r.name + " persistent and keep it across restarts"
		g.add(Persist, 2, r.name, nil, title, g.declare("stable persistent", r.name))
	}
	if columns := columnNames(len(r.sorts)); len(columns) > 1 && !r.message {
		item := atom(r.name, columns) + " " + atom("key", columns[:len(columns)-1])
		g.add(Persist, 2, r.name, nil, "keep the latest value of "+r.name, g.declare("persistent", item))
	}
}

// observed reports whether a property reads a relation or a copy of it. The loss of such data is
// often the fault that the spec models, so declaring it stable only removes that fault.
func (g *generator) observed(r *relation) bool {
	return g.Outcomes[r.name] || slices.ContainsFunc(g.Rules, func(rule *mutate.Rule) bool {
		return g.Outcomes[rule.Head.Name] && rule.Timing == "" && len(rule.Premises) == 1 && g.reads(rule, r.name)
	})
}

// triggersMessage reports whether a rule sends a message in each round in which a relation holds.
func (g *generator) triggersMessage(r *relation) bool {
	return slices.ContainsFunc(g.Rules, func(rule *mutate.Rule) bool { return rule.Timing == "async" && g.reads(rule, r.name) })
}

// isView reports whether a relation is recomputed from persistent state in every round.
func (g *generator) isView(r *relation) bool {
	return len(r.rules) > 0 && !slices.ContainsFunc(r.rules, func(rule *mutate.Rule) bool {
		return rule.Timing != "" || slices.ContainsFunc(rule.Atoms, func(a mutate.Atom) bool {
			// The Cone test skips recursive relations, on which isView would not terminate.
			from := g.named[a.Name]
			return from == nil || (!from.kept && (g.Cone(a.Name)[r.name] || !g.isView(from)))
		})
	})
}

// isInput reports whether may clauses define a relation. Persisting it would change the workload.
func (g *generator) isInput(r *relation) bool {
	p := g.Program.Datalog()
	return slices.ContainsFunc(p.Inputs, func(in datalog.Input) bool { return p.Relations[in.Relation].Name == r.name }) ||
		slices.ContainsFunc(r.rules, func(r *mutate.Rule) bool { return r.Keyword == "may" })
}

func columnNames(n int) []string {
	names := []string{"N", "X", "Y", "Z"}
	for i := len(names); i < n; i++ {
		names = append(names, "X"+strconv.Itoa(i))
	}
	return names[:n]
}

// synced proposes edits for a relation that is declared "synced by flush": a node either flushes
// each write, or waits for the flush before it sends a message that depends on the relation.
func (g *generator) synced(r *relation) {
	flush := ""
	for _, d := range g.Declarations {
		flush = cmp.Or(d.Synced[r.name], flush)
	}
	for _, w := range g.Rules {
		if flush == "" || g.location(w) == "" {
			continue
		}
		flushes := atom(flush, []string{g.location(w)})
		if w.Head.Name == r.name && w.Timing == "next" && !keeps(w) {
			rule := flushes + " :- " + g.withoutSingletons(oneLine(g.Text(w.Body()))+";", g.location(w))
			g.add(Sync, 1, r.name, nil, "sync each write of "+r.name, g.insert(w, rule))
		}
		if w.Timing == "async" && g.editable(w) && g.reads(w, r.name) {
			g.require(Sync, 1, w, flushes)
		}
	}
}

// withoutSingletons replaces each variable that occurs once in a rule body with a wildcard.
func (g *generator) withoutSingletons(body, location string) string {
	tokens := syntax.Parse("", body).Tokens
	for i, t := range slices.Backward(tokens[:len(tokens)-1]) {
		same := func(u syntax.Token) bool { return u.Value == t.Value && u.Pos != t.Pos }
		argument := i > 0 && strings.Contains("(,:", tokens[i-1].Value) && strings.Contains(",)", tokens[i+1].Value)
		if argument && g.isVariable(t.Value) && t.Value != location && !slices.ContainsFunc(tokens, same) {
			body = body[:t.Pos.Offset] + "_" + body[t.Pos.Offset+len(t.Value):]
		}
	}
	return body
}

// newRules proposes rules that derive a stored relation from one whose columns include its own.
func (g *generator) newRules(r *relation) {
	if !g.tries(AddRule) || !r.stored || len(r.rules) == 0 || !g.Sending[r.name] {
		return
	}
	head := columnNames(len(r.sorts))
	for _, from := range g.relations {
		if from == r || from.sorts[0] != 0 {
			continue
		}
		bodies := [][]string{append([]string{"N"}, slices.Repeat([]string{"_"}, len(from.sorts)-1)...)}
		for i, s := range r.sorts[1:] {
			var longer [][]string
			for _, body := range bodies {
				for j, arg := range body {
					if arg == "_" && from.sorts[j] == s {
						longer = append(longer, slices.Replace(slices.Clone(body), j, j+1, head[i+1]))
					}
				}
			}
			bodies = longer
		}
		for _, body := range bodies {
			for cost, timing := range []string{"", "@next"} {
				rule := atom(r.name, head) + timing + " :- " + atom(from.name, body)
				g.add(AddRule, 3+cost, r.name, nil, "add the rule "+rule, g.insert(r.rules[0], rule+";"))
			}
		}
	}
}

// namedConstants proposes changing by 1 each integer constant that only protocol rules use.
func (g *generator) namedConstants() {
	for file, f := range g.Files {
		for _, c := range f.Clauses {
			k := c.Tree().Const
			if k == nil || k.Minus != nil {
				continue
			}
			uses := g.uses(k.Name)
			site, ok := g.onlyInProtocol(uses)
			n, err := strconv.Atoi(k.Value.Value)
			for _, other := range []int{n + 1, n - 1} {
				if ok && err == nil && other >= 0 {
					title := fmt.Sprintf("change %s from %d to %d", k.Name.Value, n, other)
					edit := mutate.Edit{Span: tokenSpan(file, k.Value), Text: strconv.Itoa(other)}
					c := g.add(Constant, 1, site, nil, title, edit)
					c.changesLimit = other < n && slices.ContainsFunc(uses, g.inLimit)
				}
			}
		}
	}
}

// uses lists the occurrences of a constant outside its definition.
func (g *generator) uses(name syntax.Token) (list []mutate.Span) {
	for file, f := range g.Files {
		for _, t := range f.Tokens {
			if t.Value == name.Value && t.Pos != name.Pos {
				list = append(list, tokenSpan(file, t))
			}
		}
	}
	return list
}

// onlyInProtocol reports whether every use is in the head or a premise of an editable rule, and
// returns the head of one of them. This excludes the N of "up to N times", which bounds the inputs.
func (g *generator) onlyInProtocol(uses []mutate.Span) (site string, ok bool) {
	for _, at := range uses {
		i := slices.IndexFunc(g.Rules, func(r *mutate.Rule) bool {
			return r.Head.Contains(at) || slices.ContainsFunc(r.Premises, func(p mutate.Span) bool { return p.Contains(at) })
		})
		if i < 0 || !g.editable(g.Rules[i]) {
			return "", false
		}
		site = g.Rules[i].Head.Name
	}
	return site, site != ""
}

// declare returns the edit that adds a relation to a matching declaration of the main file, or
// adds a declaration.
func (g *generator) declare(words, item string) mutate.Edit {
	for _, d := range g.Declarations {
		last := d.Items[len(d.Items)-1]
		if d.File == 0 && strings.Join(d.Words, " ") == words && len(d.Synced) == 0 {
			return mutate.Edit{Start: last.End, End: last.End, Text: ", " + item}
		}
	}
	name, _, _ := strings.Cut(item, "(")
	var anchor *mutate.Rule
	if rules := g.named[name].rules; len(rules) > 0 {
		anchor = rules[len(rules)-1]
	}
	return g.insert(anchor, words+" "+item+";")
}

// insert adds a clause on the line after a rule of the main file, or else at the end of that file.
// Included files are left alone if possible, because other specs may share them.
func (g *generator) insert(after *mutate.Rule, clause string) mutate.Edit {
	text := g.Files[0].Text
	at := len(text)
	if after != nil && after.File == 0 {
		if i := strings.IndexByte(text[after.End:], '\n'); i >= 0 {
			at = after.End + i + 1
		}
	}
	if at > 0 && text[at-1] != '\n' {
		clause = "\n" + clause
	}
	return mutate.Edit{Start: at, End: at, Text: clause + "\n"}
}

// deleteClause deletes a clause, with its line if nothing else is on it.
func (g *generator) deleteClause(at mutate.Span) mutate.Edit {
	text := g.Files[at.File].Text
	if (at.Start == 0 || text[at.Start-1] == '\n') && strings.HasPrefix(text[at.End:], "\n") {
		at.End++
	}
	return mutate.Edit{Span: at}
}
