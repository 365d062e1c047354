package wording

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// Violation writes the name of the invariant and the conflict, or returns "" if there is none.
func (w Labeler) Violation() string { return w.attacking(w.violation()) }

// attacking puts the removed guard, if there is one, before the statement of a result.
func (w Labeler) attacking(result string) string {
	g := w.Run.Program().Without
	switch {
	case g == nil, result == "":
		return result
	case g.Quorum:
		return w.Word("Attack with the quorum “"+g.Plain+"” lowered by one. ", "("+g.Plain+")\u00a0−\u00a01: ") + result
	}
	return w.Word("Attack without the guard “"+g.Plain+"”. ", "−("+g.Plain+"): ") + result
}

func (w Labeler) violation() string {
	if w.Violated.Relation == datalog.NoRelation {
		return ""
	}
	if w.Outcome != nil {
		return w.outcome()
	}
	if w.Order != nil && !w.Neutral && len(w.Labels) == 0 {
		return "Not linearizable: " + w.Order.Reason
	}
	claims := w.claims(w.Conflict)
	for _, crash := range w.Crashes {
		if text := w.Name(crash.Args[1].Text()) + w.Word("\u00a0crashes", "†"); !slices.Contains(claims, text) {
			claims = append(claims, text)
		}
	}
	if w.Shortfall != nil {
		claims = append(claims, w.Guard(w.Shortfall, ""))
	}
	if w.Missed {
		return fmt.Sprint(w.Word("Goal not reached in round\u00a0", "× @"), w.Violated.Time) +
			": " + strings.Join(claims, ", ")
	}
	round := ""
	// The other violations are at the end of the run. A closure ends with the write, a round before the violation.
	if w.Violated.Holds && w.Transient == nil && !w.IsClosure() {
		round = fmt.Sprint(w.Word(" in round\u00a0", " @"), w.Violated.Time)
	}
	named := w.Word("Violation", "×") + w.invariant() + round
	if w.IsAttack() && w.Violated.Holds && w.invariant() != "" { // its subject is the guard, not the conflict
		return named
	}
	return named + ": " + strings.Join(claims, ", ")
}

// Stuck writes the tuple that keeps holding from some round on, or else the conflict.
func (w Labeler) Stuck(since int) string {
	start := fmt.Sprint(w.Word("Stuck, waiting since round\u00a0", "× @"), since, w.Word("", "…"))
	if w.Transient == nil {
		return w.attacking(start + w.Word(". ", " ") + w.violation())
	}
	text, nodes := w.claim(w.Violated)
	if nodes != nil {
		text += w.at(nodes[0])
	}
	return w.attacking(start + ": " + text)
}

// claims writes some claims, each once with all its nodes.
func (w Labeler) claims(list []story.Claim) []string {
	var claims []string
	nodesOf := map[string][]string{}
	for _, c := range list {
		text, nodes := w.claim(c)
		if _, known := nodesOf[text]; !known {
			claims = append(claims, text)
		}
		nodesOf[text] = append(nodesOf[text], nodes...)
	}
	for i, text := range claims {
		nodes := nodesOf[text]
		if nodes != nil {
			text += w.at(w.Word(numeral.And(nodes), strings.Join(nodes, ", ")))
		}
		if i == 0 && w.Transient != nil {
			text += w.Word(" still holds in round\u00a0", "\u00a0…\u00a0") + strconv.Itoa(list[0].Time)
		}
		claims[i] = text
	}
	return claims
}

func (w Labeler) claim(c story.Claim) (text string, nodes []string) {
	node := w.Index.NodeOf(c.Fact)
	for _, cause := range c.Causes {
		if cause.Conflict && facts.Covers(c.Fact, cause.Tuple) && cause.Node != node {
			node = "" // a ghost that another node's step records
		}
	}
	if node != "" {
		nodes = []string{w.Name(node)}
	}
	if !c.Holds {
		text = w.Word("no\u00a0", "¬")
	}
	return text + w.Tuple(c.Fact, node), nodes
}

// invariant returns the quoted name of the violated invariant, or "".
func (w Labeler) invariant() string {
	if t := w.Transient; t != nil {
		return w.Word(" of", "") + " “" + w.Run.Program().FormatTransient(t) + "”"
	}
	for _, property := range w.Run.Program().Invariants() {
		if property.Named() && (property.Kind == datalog.NeverProperty) == w.Violated.Holds &&
			property.Has(w.Violated.Args) {
			if w.Violated.Holds {
				return " “" + property.Name + "”"
			}
			return w.Word(" of", "") + " “" + property.Name + "”"
		}
	}
	return ""
}
