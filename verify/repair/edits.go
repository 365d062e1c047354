package repair

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/decide/mutate"
)

// generator lists the candidate edits. This file has the edits within one rule.
type generator struct {
	*schema
	restarts bool // the counterexample has a restart
	missing  bool // the violation is a missing tuple, which a retransmission could supply
	loses    bool // the counterexample loses a message
	tries    func(Kind) bool
	list     []*candidate
}

// add records an edit. The site is the relation that the edit concerns, and rule is the edited rule,
// which must still fire afterwards, or nil.
func (g *generator) add(kind Kind, cost int, site string, rule *mutate.Rule, title string, edits ...mutate.Edit) *candidate {
	return g.record(&candidate{kind: kind, cost: cost, site: site, rule: rule, title: title, edits: edits})
}

func (g *generator) record(c *candidate) *candidate {
	// Deletions are always tried: if the spec is then certified, it may lack a progress or validity
	// property.
	if g.tries(c.kind) || slices.Contains(deletions, c.kind) {
		g.list = append(g.list, c)
	}
	return c
}

// perHead keeps one copy of each edit of a body that several heads share. A premise can also be added
// or dropped for one head only, at a higher cost, unless the heads of an optional rule must stay together.
func (g *generator) perHead(all []*candidate) (list []*candidate) {
	seen := map[mutate.Edit]bool{}
	for _, c := range all {
		r, edit := c.rule, c.edits[0]
		if r == nil || len(r.Shared) == 1 || !r.Body().Contains(edit.Span) {
			list = append(list, c)
			continue
		}
		if g.EditableBody(r) && !seen[edit] {
			seen[edit] = true
			list = append(list, c)
		}
		if !r.Optional && slices.Contains([]Kind{Once, Fresh, Sync, AddPremise, DropPremise}, c.kind) {
			alone := *c
			alone.cost++
			alone.title += ", in a separate rule for " + oneLine(g.Text(r.Effect))
			alone.edits, alone.rule = g.Split(r, edit)
			list = append(list, &alone)
		}
	}
	return list
}

// replace records an edit that replaces a part of a rule.
func (g *generator) replace(kind Kind, cost int, r *mutate.Rule, context, at mutate.Span, text string) *candidate {
	before := g.Text(context)
	after := before[:at.Start-context.Start] + text + before[at.End-context.Start:]
	title := fmt.Sprintf("replace %s with %s", oneLine(before), oneLine(after))
	c := g.add(kind, cost, r.Head.Name, r, title, mutate.Edit{Span: at, Text: text})
	c.changesLimit = g.inLimit(at)
	return c
}

// require records an edit that appends premises to a rule and, at a higher cost, one for each of its
// branches, unless they repeat or contradict a premise.
func (g *generator) require(kind Kind, cost int, r *mutate.Rule, premises string) {
	present := func(at mutate.Span) bool {
		return strings.TrimPrefix(g.Text(at), "notin ") == strings.TrimPrefix(premises, "notin ")
	}
	if slices.ContainsFunc(r.Premises, present) {
		return
	}
	g.add(kind, cost, r.Head.Name, r, fmt.Sprintf("add %s to the rule for %s", premises, r.Head.Name), r.Append(premises))
	for _, b := range r.Branches {
		if len(b.Siblings) > 1 && !slices.ContainsFunc(b.Premises, present) {
			title := fmt.Sprintf("add %s to %s", premises, g.branchName(r, b))
			g.add(kind, cost+1, r.Head.Name, r, title, b.Append(premises))
		}
	}
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func atom(name string, args []string) string { return name + "(" + strings.Join(args, ", ") + ")" }

func tokenSpan(file int, t syntax.Token) mutate.Span {
	return mutate.Span{File: file, Start: t.Pos.Offset, End: t.Pos.Offset + len(t.Value)}
}

func (g *generator) generate() []*candidate {
	for _, r := range g.relations {
		g.storage(r)
		g.newRules(r)
	}
	g.namedConstants()
	for _, r := range g.Rules {
		if !g.editable(r) {
			continue
		}
		g.dropPremises(r)
		if keeps(r) && len(r.Premises) == 1 && g.Outcomes[r.Head.Name] {
			continue // an edit that forgets a result would hide the violation instead of fixing it
		}
		vars := g.variables(r)
		g.operators(r)
		g.arguments(r, vars)
		g.timing(r)
		g.otherRelations(r)
		g.templates(r, vars)
		g.anyPremise(r, vars)
		for _, b := range r.Branches {
			if len(b.Siblings) > 1 {
				g.add(DeleteRule, 2, r.Head.Name, r, "delete "+g.branchName(r, b), b.Delete())
			}
		}
		if head := oneLine(g.Text(r.Head.Span)); len(r.Shared) == 1 {
			g.add(DeleteRule, 2, r.Head.Name, nil, "delete the rule for "+head, g.deleteClause(r.Span))
		} else {
			g.add(DeleteHead, 2, r.Head.Name, nil, "delete the head "+head, r.DeleteHead())
		}
	}
	return g.perHead(g.list)
}

func (g *generator) dropPremises(r *mutate.Rule) {
	drop := func(premises []mutate.Span, from string) {
		for i := 0; i < len(premises) && len(premises) > 1; i++ {
			if !g.configures(premises[i]) {
				title := fmt.Sprintf("delete %s from %s", oneLine(g.Text(premises[i])), from)
				g.add(DropPremise, 1, r.Head.Name, r, title, mutate.DeleteItem(premises, i))
			}
		}
	}
	drop(r.Premises, "the rule for "+r.Head.Name)
	for _, b := range r.Branches {
		drop(b.Premises, g.branchName(r, b))
	}
}

func (g *generator) branchName(r *mutate.Rule, b mutate.Branch) string {
	return fmt.Sprintf("the branch %s of the rule for %s", oneLine(g.Text(b.Span)), r.Head.Name)
}

// configures reports whether a premise assigns roles to nodes, which is not part of the protocol's
// logic: it tests a role, or is a comparison with a string.
func (g *generator) configures(premise mutate.Span) bool {
	name, _, isAtom := strings.Cut(strings.TrimPrefix(g.Text(premise), "notin "), "(")
	return (!isAtom && strings.Contains(name, `"`)) || g.IsRole(mutate.Atom{Name: strings.TrimSpace(name)})
}

// neighbors lists the operators that are commonly confused with each operator, likeliest first.
var neighbors = map[string][]string{
	"<": {"<=", ">"}, "<=": {"<", "==", ">="}, ">": {">=", "<"}, ">=": {">", "==", "<="},
	"==": {">=", "<=", "!="}, "!=": {">", "<", "=="},
}

func (g *generator) operators(r *mutate.Rule) {
	for _, t := range r.Tokens {
		at := tokenSpan(r.File, t)
		premise, found := r.PremiseAt(at)
		if !found || g.configures(premise) {
			continue
		}
		for n, other := range neighbors[t.Value] {
			g.replace(g.comparisonKind(r, premise), 1+min(n, 1), r, premise, at, other)
		}
		if n, err := strconv.Atoi(t.Value); err == nil && t.Type == syntax.Int {
			g.replace(Number, 2, r, premise, at, strconv.Itoa(n+1))
			if n > 1 {
				g.replace(Number, 2, r, premise, at, strconv.Itoa(n-1))
			}
		}
	}
	for _, arg := range r.Head.Args {
		for _, pair := range [][2]string{{"min<", "max<"}, {"max<", "min<"}} {
			if rest, ok := strings.CutPrefix(g.Text(arg), pair[0]); ok {
				g.replace(Order, 1, r, arg, arg, pair[1]+rest)
			}
		}
	}
}

// comparisonKind classifies the edits of a comparison. A larger quorum or an order on node names
// removes many counterexamples only by making the protocol less available.
func (g *generator) comparisonKind(r *mutate.Rule, premise mutate.Span) Kind {
	kind, vars := Operator, g.variables(r)
	for _, t := range r.Tokens {
		if !premise.Contains(tokenSpan(r.File, t)) {
			continue
		}
		i := slices.IndexFunc(vars, func(v variable) bool { return v.name == t.Value })
		switch {
		case t.Value == "count", i >= 0 && vars[i].count:
			return Threshold
		case i >= 0 && !vars[i].integer:
			kind = Order
		}
	}
	return kind
}

// arguments proposes changing one argument of the head or of a premise, or exchanging two.
func (g *generator) arguments(r *mutate.Rule, vars []variable) {
	for n, a := range append([]mutate.Atom{r.Head}, r.Atoms...) {
		rel := g.named[a.Name]
		for i := 0; rel != nil && i < len(a.Args); i++ {
			arg, text := a.Args[i], g.Text(a.Args[i])
			if i == 0 && (n > 0 || r.Timing != "async") {
				continue // the first column is the location; only the receiver of a message may change
			}
			if rel.types[i] == datalog.Integer && n == 0 {
				g.increments(r, arg)
			}
			for _, v := range vars {
				switch {
				case v.sort != rel.sorts[i] || slices.ContainsFunc(a.Args, func(x mutate.Span) bool { return g.Text(x) == v.name }):
				case text == "":
					g.replace(Bind, 1, r, a.Span, arg, ", "+a.Columns[i]+": "+v.name)
				case text == "_":
					g.replace(Bind, 1, r, a.Span, arg, v.name)
				case g.isVariable(text):
					g.replace(Argument, 3, r, a.Span, arg, v.name)
				}
			}
			if a.Negated && g.isVariable(text) {
				g.replace(Argument, 2, r, a.Span, arg, "_")
			}
			for j := i + 1; j < len(a.Args); j++ {
				other := g.Text(a.Args[j])
				if rel.sorts[i] == rel.sorts[j] && other != text && text != "" && other != "" {
					g.swap(r, a, arg, a.Args[j]).exchangesNodes = rel.sorts[i] == 0
				}
			}
		}
	}
}

// swap records an edit that exchanges two arguments of an atom.
func (g *generator) swap(r *mutate.Rule, a mutate.Atom, first, second mutate.Span) *candidate {
	if second.Start < first.Start { // named arguments can have any order
		first, second = second, first
	}
	between := mutate.Span{File: r.File, Start: first.End, End: second.Start}
	both := mutate.Span{File: r.File, Start: first.Start, End: second.End}
	return g.replace(Swap, 2, r, a.Span, both, g.Text(second)+g.Text(between)+g.Text(first))
}

// increments proposes fixes for an off-by-one error in a column of the head.
func (g *generator) increments(r *mutate.Rule, arg mutate.Span) {
	text := g.Text(arg)
	var others []string
	if n, err := strconv.Atoi(text); err == nil {
		others = []string{strconv.Itoa(n + 1), strconv.Itoa(n - 1)}
	} else if words := strings.Fields(text); len(words) == 3 && words[2] == "1" {
		others = words[:1]
	} else if g.isVariable(text) {
		others = []string{text + " + 1", text + " - 1"}
	}
	for _, other := range others {
		g.replace(Number, 2, r, r.Head.Span, arg, other)
	}
}

func (g *generator) timing(r *mutate.Rule) {
	end := mutate.Span{File: r.File, Start: r.Head.End, End: r.Head.End}
	switch {
	case r.Keyword != "" || keeps(r):
	case r.Timing == "":
		g.replace(Timing, 2, r, r.Head.Span, end, "@next")
	case r.Timing == "next" && strings.HasPrefix(g.Files[r.File].Text[end.Start:], "@next"):
		end.End += len("@next")
		g.replace(Timing, 2, r, mutate.Span{File: r.File, Start: r.Head.Start, End: end.End}, end, "")
	}
}

// otherRelations proposes replacing a premise's relation by another with the same kinds of
// columns. If that turns the trigger of a message into persistent state, the message is
// retransmitted.
func (g *generator) otherRelations(r *mutate.Rule) {
	for _, a := range r.Atoms {
		old := g.named[a.Name]
		for _, other := range g.relations {
			if old == nil || other == old || !slices.Equal(other.sorts, old.sorts) {
				continue
			}
			kind := ReplaceRelation
			if r.Timing == "async" && !a.Negated && g.missing && other.kept && g.follows(other, old) {
				kind = Resend
			}
			g.replace(kind, 2, r, a.Span, mutate.Span{File: r.File, Start: a.Start, End: a.Start + len(a.Name)}, other.name)
		}
	}
}

// follows reports whether state records an event: a rule derives it from the event, or the event is
// transient and depends on the state.
func (g *generator) follows(state, event *relation) bool {
	return (!event.kept && g.Cone(event.name)[state.name]) ||
		slices.ContainsFunc(state.rules, func(r *mutate.Rule) bool { return len(r.Premises) == 1 && g.reads(r, event.name) })
}

// patterns lists candidate atoms for a relation at a rule's location. Each other column is a
// wildcard or a variable of the same sort, and at most limit columns are variables.
func (g *generator) patterns(r *mutate.Rule, rel *relation, vars []variable, limit int) [][]string {
	location := g.location(r)
	if location == "" || rel.sorts[0] != 0 {
		return nil
	}
	list := [][]string{{location}}
	for _, s := range rel.sorts[1:] {
		var longer [][]string
		for _, prefix := range list {
			longer = append(longer, append(slices.Clip(prefix), "_"))
			for _, v := range vars {
				if v.sort == s && !slices.Contains(prefix, v.name) && bound(prefix) < limit {
					longer = append(longer, append(slices.Clip(prefix), v.name))
				}
			}
		}
		list = longer
	}
	return list
}

// bound counts the variables of a pattern, except for its location.
func bound(pattern []string) (n int) {
	for _, arg := range pattern[1:] {
		if arg != "_" {
			n++
		}
	}
	return n
}

// templates proposes the two premises that protocols most often lack: act at most once, and reject
// stale messages.
func (g *generator) templates(r *mutate.Rule, vars []variable) {
	head := g.named[r.Head.Name]
	if keeps(r) && len(r.Premises) == 1 {
		return
	}
	for _, rel := range g.relations {
		// At most once per key: negate the stored relation that records the rule's own effect.
		records := slices.ContainsFunc(rel.rules, func(w *mutate.Rule) bool {
			return w.Timing == "next" && !keeps(w) && (w == r || g.triggers(head.name, w, 3) || g.sameTrigger(w, r))
		})
		if rel.kept && records {
			patterns := g.patterns(r, rel, vars, 2)
			for _, pattern := range patterns {
				cost := 2
				if bound(pattern) == 0 && len(patterns) > 1 {
					cost++ // if there is a key, acting only once in the whole run is rarely intended
				}
				g.require(Once, cost, r, "notin "+atom(rel.name, pattern))
			}
		}
		// Reject stale messages: compare a number in a message, such as a term, with the node's
		// own.
		if len(rel.sorts) != 2 || !g.singleValued(rel) || g.reads(r, rel.name) || g.location(r) == "" {
			continue
		}
		for _, v := range vars {
			if v.integer && v.source.message && !v.source.kept && v.sort == rel.sorts[1] {
				own := g.unused(r, "Current")
				current := atom(rel.name, []string{g.location(r), own})
				g.require(Fresh, 2, r, atom(rel.name, []string{g.location(r), v.name}))
				g.require(Fresh, 3, r, fmt.Sprintf("%s, %s >= %s", current, v.name, own))
				g.require(Fresh, 3, r, fmt.Sprintf("%s, %s > %s", current, v.name, own))
			}
		}
	}
}

func (g *generator) reads(r *mutate.Rule, name string) bool {
	return slices.ContainsFunc(r.Atoms, func(a mutate.Atom) bool { return a.Name == name && !a.Negated })
}

// triggers reports whether a rule reads a relation, directly or through a chain of at most depth
// transient relations.
func (g *generator) triggers(name string, r *mutate.Rule, depth int) bool {
	return g.reads(r, name) || (depth > 0 && slices.ContainsFunc(r.Atoms, func(a mutate.Atom) bool {
		rel := g.named[a.Name]
		return rel != nil && !a.Negated && !rel.kept && slices.ContainsFunc(rel.rules, func(d *mutate.Rule) bool {
			return d.Timing == "" && g.triggers(name, d, depth-1)
		})
	}))
}

// sameTrigger reports whether two rules react to the same transient relation.
func (g *generator) sameTrigger(a, b *mutate.Rule) bool {
	return slices.ContainsFunc(a.Atoms, func(x mutate.Atom) bool {
		rel := g.named[x.Name]
		return rel != nil && !x.Negated && !rel.kept && !rel.builtIn && g.reads(b, x.Name)
	})
}

// singleValued reports whether a relation looks like a variable: it has a key, is a maximum, or is
// overwritten by its @next rules.
func (g *generator) singleValued(rel *relation) bool {
	return len(rel.key) == 1 || slices.ContainsFunc(rel.rules, func(r *mutate.Rule) bool {
		return strings.HasPrefix(g.Text(r.Head.Args[1]), "max<") || (keeps(r) && len(r.Premises) > 1)
	})
}

// unused returns a variable name that neither the rule nor a constant has.
func (g *generator) unused(r *mutate.Rule, name string) string {
	for strings.Contains(g.Text(r.Span), name) || g.constants[name] {
		name += "2"
	}
	return name
}

func (g *generator) anyPremise(r *mutate.Rule, vars []variable) {
	if !g.tries(AddPremise) {
		return
	}
	for i, v := range vars {
		for _, w := range vars[:i] {
			operators := []string{"!=", "==", "<", "<=", ">", ">="}
			if !v.integer {
				operators = operators[:2]
			}
			for _, op := range operators {
				if v.sort == w.sort {
					g.require(AddPremise, 3, r, w.name+" "+op+" "+v.name)
				}
			}
		}
	}
	for _, rel := range g.relations {
		for _, pattern := range g.patterns(r, rel, vars, 1) {
			g.require(AddPremise, 3, r, atom(rel.name, pattern))
			g.require(AddPremise, 3, r, "notin "+atom(rel.name, pattern))
		}
	}
}
