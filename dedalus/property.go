package dedalus

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/datalog"
	"molly/internal/base/nearest"
)

const sometimesName = "sometimes"

// hasClaims reports whether the relation "sometimes" states reachability claims: no rule reads it,
// and only deductive rules define it, with a name in the first column. Otherwise it is an ordinary
// relation.
func (ch *checker) hasClaims() bool {
	if ch.language < 2 || !ch.defined(sometimesName) || len(ch.byName[sometimesName].reads) > 0 {
		return false
	}
	return !slices.ContainsFunc(ch.clauses, ch.disablesClaims)
}

// claimShaped reports whether a clause is a deductive rule with the head sometimes("name", …).
func (c *clause) claimShaped() bool {
	return c.name == sometimesName && !c.fact && c.timing == datalog.Deductive &&
		len(c.cols) > 0 && c.cols[0].value.Type() == datalog.Text
}

func (ch *checker) disablesClaims(c *clause) bool {
	return c.name == sometimesName && (!c.claimShaped() || ch.isNode(c.cols[0].value))
}

// disabledClaims warns about the clause that keeps an unused relation "sometimes" from stating
// reachability claims.
func (ch *checker) disabledClaims() {
	c := ch.clauses[slices.IndexFunc(ch.clauses, ch.disablesClaims)]
	if c.claimShaped() {
		ch.warn(c.cols[0].span, "unread",
			fmt.Sprintf("%v is a node, so sometimes is an unused relation instead of a claim", c.cols[0].value),
			"give the claim a name that is not a node name")
	} else {
		ch.warn(c.span, "unread", "unused relation sometimes",
			"a reachability claim is a deductive rule with a name: `sometimes(\"name\") :- …;`")
	}
	// Count this as a broken reachability claim unless the program may predate claims: such a
	// program has no syntactic sugar, and derives "sometimes" at the rule's own node.
	sugared := ch.sugared()
	if slices.ContainsFunc(ch.clauses, func(c *clause) bool {
		return c.claimShaped() && (sugared || c.home() == nil || !sameTerm(c.home().args[0], c.cols[0].expr))
	}) {
		ch.markMisspelled()
	}
}

// unread warns about a relation that nothing reads, which may have been meant as a property.
func (ch *checker) unread(r *relation) {
	at, message := r.defs[0].span, "unused relation "+r.name
	meant := nearest.Typo(r.name, []string{neverName, sometimesName})
	switch english := []string{"ever", "fever", "lever", "newer", "sever"}; {
	case ch.language >= 2 && r.name == sometimesName && slices.ContainsFunc(ch.clauses, ch.disablesClaims):
		ch.disabledClaims()
	case ch.language < 2 || meant == "" || meant == r.name || slices.Contains(english, strings.ToLower(r.name)):
		hint := ""
		if ch.language >= 2 && ch.invariantShaped(r) {
			hint = unusedInvariantHint
		}
		ch.warn(at, "unread", message, hint)
	default:
		ch.warn(at, "unread", message, didYouMean(meant))
		if !ch.inDeclaration(r.name) {
			ch.fixWith(meant, r.rename(meant)...)
		}
		ch.markMisspelled()
	}
}

const unusedInvariantHint = "it is not checked: only `never`, `pre` and `post` state invariants"

// invariantShaped reports whether a relation was probably meant as an invariant: a deductive rule
// defines it, and it has a name such as "violation" or a phrase in its location column.
func (ch *checker) invariantShaped(r *relation) bool {
	names := []string{"always", "assert", "bad", "forbidden", "invariant", "unsafe", "violated", "violation"}
	return slices.ContainsFunc(ch.clauses, func(c *clause) bool {
		return c.name == r.name && !c.fact && c.timing == datalog.Deductive && (slices.Contains(names, r.name) ||
			len(c.cols) > 0 && strings.Contains(c.cols[0].value.Text(), " ") && !ch.isNode(c.cols[0].value))
	})
}

// DeadInvariant describes the first warning that proves that an invariant's rule cannot fire, or
// returns "".
func (ds Diagnostics) DeadInvariant() string {
	return ds.filter(func(d Diagnostic) bool { return d.Code == "swapped" }).Doubt()
}

// Doubt describes the first warning about a possible mistake that would hide a violation, or returns
// "". Unlike the warnings of [Program.Unchecked], it can also apply to a correct program.
func (ds Diagnostics) Doubt() string {
	doubtful := []string{
		"swapped", "lost-history", "no-node", "crashed-state", codeHiddenWait,
		codeNoEffect, codeInadmissible, codeMisspelled, codeNoMatch, codeNoSkew, codeNodeName, codeWrongRole,
	}
	for _, d := range ds {
		if slices.Contains(doubtful, d.Code) || d.Hint == unusedInvariantHint {
			if !d.Pos.IsValid() {
				return d.Message
			}
			return fmt.Sprintf("%s (%s)", d.Message, d.Pos.Short())
		}
	}
	return ""
}

// misspelledPremises finds the rules of invariants that a spelling mistake keeps from firing.
func (ch *checker) misspelledPremises(p *datalog.Program) {
	checked := p.Cone([]datalog.RelID{p.Never, p.Pre}, func(r *datalog.Rule, l *datalog.Literal) bool {
		return l.Kind == datalog.Positive && (r.Timing == datalog.Deductive || p.GhostRule(r))
	})
	values := p.ColumnStrings(ch.nodeNames())
	for i := range p.Rules {
		r := &p.Rules[i]
		if !checked[r.Head.Relation] || ch.canceled() {
			continue
		}
		m, found := p.Unmatchable(r, nil)
		if !found {
			ch.swappedColumns(p, r, values)
			continue
		}
		read := ch.byName[p.Relations[m.Relation].Name]
		switch {
		case read == nil:
		case m.Meant != "":
			ch.warn(span{m.Pos, utf8.RuneCountInString(read.name)}, codeMisspelled, m.Text, fmt.Sprintf("did you mean %q?", m.Meant))
			ch.markMisspelled()
		case m.Undefined && (r.Head.Relation == p.Never || r.Head.Relation == p.Pre || nearest.Typo(read.name, ch.definedNames()) != ""):
			// Other undefined relations may be hooks that an including file need not define.
			for _, d := range ch.list {
				if d.Code == "undefined" && d.Pos == read.reads[0].pos {
					ch.misspelled = append(ch.misspelled, d)
				}
			}
		}
	}
}

// Misspelled returns the warnings that show that an invariant or claim is not checked as intended,
// because a name in it is wrong or a ghost declaration is missing.
func (p *Program) Misspelled() Diagnostics { return p.InOrder(p.Unignored(p.misspelled)) }

// Unchecked describes the first warning of [Program.Misspelled], or returns "". Such a warning
// makes a search that finds no violation inconclusive.
func (p *Program) Unchecked() string {
	list := p.Misspelled()
	if len(list) == 0 {
		return ""
	}
	return fmt.Sprintf("a property is not checked as written: %s (%s)", list[0].Message, list[0].Pos.Short())
}

// Select returns the program with only the named invariants and claims: see [datalog.Program.Select].
func (p *Program) Select(names ...string) (*Program, error) {
	selected, err := p.program.Select(names...)
	if err != nil || selected == p.program {
		return p, err
	}
	q := *p
	q.program, q.loaded, q.order, q.selected = selected, selected, nil, names
	if p.loaded != p.program {
		q.loaded, err = p.loaded.Select(names...)
	}
	return &q, err
}

// Selected returns the names that were passed to Select.
func (p *Program) Selected() []string { return p.selected }

// markMisspelled records that the last diagnostic shows a property is not checked as intended.
func (ch *checker) markMisspelled() { ch.misspelled = append(ch.misspelled, ch.list[len(ch.list)-1]) }
