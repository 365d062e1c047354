package provenance

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

// claim returns the text that states whether a goal holds, and at which times.
func (t *textWriter) claim(ids family) string {
	n := t.graph.Node(ids[0])
	tuple := t.tuple(ids)
	switch {
	case t.purpose(n) != "":
		return tuple + " " + helperClaim(t.graph.Program, n.Fact, n.Kind)
	case n.Kind == Holds:
		return tuple + " holds"
	case isPattern(n.Args):
		return "nothing matches " + tuple
	default:
		return tuple + " does not hold"
	}
}

// claimWithPast states whether a goal holds and when, and names the rule that persists it, if any.
// all is ids plus the goals for the same tuple in earlier rounds.
func (t *textWriter) claimWithPast(ids, all family) string {
	rule := ""
	for _, id := range all {
		if k, ok := t.persistedFrom(id); ok {
			rule = t.rule(t.graph.Node(k.derivation).Rule)
		}
	}
	start := t.when(all[0])
	switch {
	case rule == "":
		return t.claim(ids)
	case t.graph.Node(ids[0]).Kind == Missing && t.purpose(t.graph.Node(ids[0])) != "":
		return t.claim(all)
	case t.graph.Node(ids[0]).Kind == Missing:
		return t.claim(all) + ", so " + rule + " has nothing to persist"
	case t.when(ids[0]) > start:
		return fmt.Sprintf("%s, persisted since %d by %s", t.claim(ids), start, rule)
	default:
		return t.claim(ids) + ", persisted by " + rule
	}
}

// short returns a goal's explanation if it fits on the goal's own line.
func (t *textWriter) short(goals family, ways []family) (reason string, ok bool) {
	if len(ways) == 0 {
		for _, id := range goals {
			if n := t.graph.Node(id); n.Kind == Holds || n.Possible || n.Elided || !t.graph.Space {
				return " …", true
			}
		}
		if t.purpose(t.graph.Node(goals[0])) != "" { // "cannot" does not continue a claim such as "is not deleted"
			return ", as in every run of this failure model", true
		}
		return ", and cannot under this failure model", true
	}
	if len(ways) > 1 {
		return "", false
	}
	switch t.graph.Node(ways[0][0]).Kind {
	case Given, Crashed, NoRule, Unchosen, Down, Event:
		return ": " + t.leaf(ways[0]), true
	}
	return "", false
}

// heading returns the heading line of a derivation.
func (t *textWriter) heading(parent, n *Node) string {
	text := t.rule(n.Rule)
	switch {
	case n.Kind == Blocked && (parent.Kind == Regrouped || parent.Kind == Grouped):
		return "lacks " + t.binding(n) + ":"
	case parent.Kind == Grouped:
		return "counts " + t.binding(n)
	case n.Kind == Blocked && len(n.Children) > 0:
		return text + ", but"
	case n.Kind == Regrouped && len(n.Children) > 0:
		return text + ", but the group does not have this value"
	}
	return text
}

// binding shows the values of a rule's variables.
func (t *textWriter) binding(n *Node) string {
	rule := t.graph.Program.Rule(n.Rule)
	var parts []string
	for i, v := range n.Vars {
		if v.Type() != datalog.Unknown {
			parts = append(parts, rule.Vars[i]+" = "+v.String())
		}
	}
	return strings.Join(parts, ", ")
}

// rule shows a rule and its position.
func (t *textWriter) rule(id int) string {
	if id >= len(t.graph.Program.Rules) {
		return "stable storage during the outage"
	}
	r := &t.graph.Program.Rules[id]
	text := strings.TrimSuffix(t.graph.Program.SourceRule(r), ";")
	if r.Pos.IsValid() {
		return text + "  [" + r.Origin().Short() + "]"
	}
	return text
}

// leaf describes childless graph nodes that differ only in time.
func (t *textWriter) leaf(ids family) string {
	n := t.graph.Node(ids[0])
	switch n.Kind {
	case Given:
		return t.stated(n)
	case Stated:
		text := fmt.Sprintf("%s is a fact of the program%s", t.tuple(ids), cite(n.Fact))
		if n.missed {
			text += fmt.Sprintf(", but %s misses it while it is down", show(n.Args[0]))
		}
		return text
	case Crashed:
		if f := n.Fault; f.Kind == failure.Outage {
			return t.outage(f)
		}
		return fmt.Sprintf("%s crashes at %d", n.Fault.Node, n.Fault.Time)
	case Arrived:
		return t.arrives(ids)
	case OtherTime:
		one, many := t.lateness(n)
		return t.cross() + t.messages(ids, one, many)
	case Down:
		return t.cross() + t.outage(n.Fault)
	case Up:
		return fmt.Sprintf("%s is not down at %s, so stable storage does not apply", show(n.From), t.times(ids))
	case Unchosen:
		return "an input that was not supplied" + cite(n.Fact)
	case Lost:
		if n.Fault.Kind == failure.Outage {
			return t.cross() + t.messages(ids, fmt.Sprintf("would arrive at %d, when %s is down", n.At, show(n.To)), fmt.Sprintf("would arrive when %s is down", show(n.To)))
		}
		by := "to omissions"
		if n.Fault.Kind == failure.Lose {
			by = "in transit"
		} else if len(ids) == 1 || n.Fault.Kind == failure.Crash {
			by = "to " + describeFault(n.Fault)
		}
		return t.cross() + t.messages(ids, "is lost "+by, "are lost "+by)
	case Event:
		if n.Fault == (failure.Fault{}) {
			return n.Text
		}
		return t.cross() + n.Text
	case NoNode:
		return t.cross() + fmt.Sprintf("a message from %s to %s never arrives: sender or receiver is not a node", show(n.From), show(n.To))
	case False:
		return t.cross() + n.Text + " is false"
	case Undefined:
		return t.cross() + n.Text + " is undefined"
	case Unmatched:
		return fmt.Sprintf("nothing matches %s at %s", n.Text, t.times(ids))
	case NotYet:
		return t.tuple(ids[:1]) + ": that time is in the future"
	case NoRule:
		switch p := t.graph.Program; n.Relation {
		case p.Crash:
			return "no such crash happens"
		case p.Outage:
			return "no such outage happens"
		case p.Boot:
			return fmt.Sprintf("%s does not restart at %s", show(n.Args[0]), t.times(ids))
		}
		return t.noRule(ids)
	default:
		return "… (truncated)"
	}
}

// messages describes one or more messages in a sentence that ends with the verb phrase one
// (singular) or many (plural).
func (t *textWriter) messages(ids family, one, many string) string {
	n := t.graph.Node(ids[0])
	if len(ids) == 1 {
		return fmt.Sprintf("the message from %s to %s, sent at %d, %s", show(n.From), show(n.To), n.Time, one)
	}
	return fmt.Sprintf("the messages from %s to %s, sent at %s, %s", show(n.From), show(n.To), t.times(ids), many)
}

// stated describes the source of a base fact.
func (t *textWriter) stated(n *Node) string {
	p := t.graph.Program
	switch {
	case n.Fault.IsChoice():
		return n.Fault.Node + cite(n.Fact)
	case n.Fault.Kind.IsDeclared():
		return "the fault " + n.Fault.String() + cite(n.Fact)
	case n.Fault.Kind.OfInput():
		return "a supplied input" + cite(n.Fact)
	case n.Relation == p.Boot && n.Time == 1:
		return "initial boot"
	case n.Relation == p.Boot:
		return fmt.Sprintf("%s restarts", show(n.Args[0]))
	case n.Relation == p.Member:
		return "a node of the run"
	case n.Relation == p.Now:
		return "the current time"
	}
	return "a fact of the program" + cite(n.Fact)
}

// outage describes how long a node is down.
func (t *textWriter) outage(f failure.Fault) string {
	if f.Until == f.Time+1 {
		return fmt.Sprintf("%s is down at %d", f.Node, f.Time)
	}
	return fmt.Sprintf("%s is down from %d to %d", f.Node, f.Time, f.Until-1)
}

// arrives describes the arrival of messages, with the time if it is unusual.
func (t *textWriter) arrives(ids family) string {
	n := t.graph.Node(ids[0])
	if n.Fault == (failure.Fault{}) {
		return t.messages(ids, "arrives", "arrive")
	}
	one, many := arrival(n)
	return t.messages(ids, one, many)
}

// arrival returns the singular and plural verb phrases for a delayed or duplicated message.
func arrival(n *Node) (one, many string) {
	if n.Fault.Kind == failure.Twice {
		return fmt.Sprintf("arrives a second time at %d", n.At), "arrive a second time"
	}
	if n.Fault.Kind == failure.Arrive && n.Also.Kind != failure.Lose {
		return fmt.Sprintf("arrives again at %d", n.At), "arrive again"
	}
	held := ""
	if n.Fault.Kind == failure.Late && n.Fault.Time != n.Time {
		held = fmt.Sprintf(", queued behind a message sent at %d", n.Fault.Time)
	}
	late := numeral.Count(n.At-n.Time-1, "round")
	return fmt.Sprintf("arrives at %d, %s late%s", n.At, late, held), fmt.Sprintf("arrive %s late%s", late, held)
}

// lateness returns the singular and plural verb phrases for a message that arrives at the wrong time.
func (t *textWriter) lateness(n *Node) (one, many string) {
	switch {
	case n.Fault == (failure.Fault{}):
		return fmt.Sprintf("arrives at %d only", n.At), "arrive only on time"
	case n.At > t.graph.Spec.EOT:
		return fmt.Sprintf("would arrive at %d, after the end of the run", n.At), "would arrive after the end of the run"
	}
	return arrival(n)
}

// noRule explains why nothing derives a tuple.
func (t *textWriter) noRule(ids family) string {
	n := t.graph.Node(ids[0])
	p := t.graph.Program
	concluded, stated := false, false
	for i := range p.Rules {
		concluded = concluded || p.Rules[i].Head.Relation == n.Relation
	}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		stated = stated || f.Relation == n.Relation
	}
	for i := range p.Inputs {
		stated = stated || p.Inputs[i].Relation == n.Relation
	}
	name := p.Relations[n.Relation].Name
	switch {
	case t.purpose(n) != "":
		return "no clause applies"
	case n.Relation == p.Now:
		return "now holds only the current time, at each node that is up"
	case n.Relation == p.Member:
		return "member lists only the nodes, at each node that is up"
	case !concluded && !stated:
		return "no rule or fact defines " + name
	case !concluded:
		return "no rule derives " + name + ", and no fact matches"
	default:
		return fmt.Sprintf("no rule can derive this at %s, and no fact matches", t.times(ids))
	}
}

// tuple formats a tuple with its times. Crash tuples hold at all times, so a group of them differs
// in the crash time and the observing node instead.
func (t *textWriter) tuple(ids family) string {
	n := t.graph.Node(ids[0])
	if t.purpose(n) != "" {
		return helperSubject(t.graph.Program, n.Fact) + "@" + t.times(ids)
	}
	if n.Relation == t.graph.Program.Outage {
		return t.graph.Program.FormatFact(n.Fact)
	}
	if n.Relation == t.graph.Program.Crash {
		if len(ids) == 1 {
			return t.graph.Program.FormatFact(n.Fact)
		}
		observer := n.Args[0].String()
		for _, id := range ids {
			if t.graph.Node(id).Args[0] != n.Args[0] {
				observer = "_"
			}
		}
		return fmt.Sprintf("crash(%s, %v, %s)", observer, n.Args[1], t.times(ids))
	}
	return datalog.FormatTuple(t.graph.Program.Relations[n.Relation].Name, n.Args) + "@" + t.times(ids)
}
