package text

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/verify"
)

// maxMessageLines limits the lines about messages for each role.
const maxMessageLines = 20

// rolesInWords describes each role, in output order.
func rolesInWords(p *datalog.Program) []roleInWords {
	obliges := "affects only the pre relation"
	switch {
	case p.Never != datalog.NoRelation && p.HasInvariant():
		obliges += " or the never relation"
	case p.Never != datalog.NoRelation:
		obliges = "affects only the never relation"
	}
	return []roleInWords{
		{verify.RoleObliges, obliges},
		{verify.RoleGuards, "guard: feeds only a negated premise or an aggregate"},
		{verify.RoleIdle, "dead: fires, but nothing depends on it"},
		{verify.RoleNever, "dead: does not fire in any admissible execution"},
	}
}

type roleInWords struct {
	role  verify.Role
	words string
}

// representsSource reports whether a rule can stand for its source clause: it is the first that
// desugaring made of the clause, and the others have the same role.
func representsSource(p *datalog.Program, r *verify.HazardReport, rule *datalog.Rule) bool {
	if rule.Source == "" {
		return true
	}
	if !rule.Pos.IsValid() {
		return false // it implements a fault or a built-in relation
	}
	first, roles := -1, map[verify.Role]bool{}
	for _, u := range r.Rules {
		other := &p.Rules[u.Rule]
		purpose := p.Relations[other.Head.Relation].Purpose
		if other.Pos == rule.Pos && (purpose == "" || purpose == datalog.StoredHelper) {
			roles[u.Role] = true
			if first < 0 {
				first = u.Rule
			}
		}
	}
	return first == rule.ID && len(roles) == 1
}

// roles writes which rules and messages support no outcome.
func (p *printer) roles(s Subject, r *verify.HazardReport) {
	p.section("Rules and messages that support no outcome")
	if r.Rules == nil {
		p.printf("  unknown: %s\n", r.Reason)
		return
	}
	some := false
	messages := messageLines(s.Program, r)
	for _, role := range rolesInWords(s.Program) {
		var lines []string
		for _, u := range r.Rules {
			if rule := &s.Program.Rules[u.Rule]; u.Role == role.role && representsSource(s.Program, r, rule) {
				lines = append(lines, fmt.Sprintf("%s  [%s]", strings.TrimSuffix(s.Program.SourceRule(rule), ";"), rule.Pos.Short()))
			}
		}
		of := messages[role.role]
		lines = append(lines, of[:min(len(of), maxMessageLines)]...)
		if more := len(of) - maxMessageLines; more > 0 {
			lines = append(lines, fmt.Sprintf("and %s about other messages (see --json)", numeral.Count(more, "line")))
		}
		if len(lines) > 0 {
			some = true
			p.printf("  %s\n    %s\n", role.words, strings.Join(lines, "\n    "))
		}
	}
	if !some {
		p.printf("  none: every rule and message supports an outcome in some execution\n")
	}
}

// messageLines lists the messages of each role. It omits the messages of dead rules, and those that
// have the same role as the rules that send them.
func messageLines(p *datalog.Program, r *verify.HazardReport) map[verify.Role][]string {
	roles := map[datalog.RelID][]verify.Role{} // by relation: the roles of its messages
	for _, m := range r.Messages {
		if !slices.Contains(roles[m.Relation], m.Role) {
			roles[m.Relation] = append(roles[m.Relation], m.Role)
		}
	}
	lines := map[verify.Role][]string{}
	for _, g := range verify.GroupMessages(r.Messages) {
		if g.Role == verify.RoleSupports || (len(roles[g.Relation]) == 1 && sendersHave(p, r, g.Relation, g.Role)) {
			continue
		}
		lines[g.Role] = append(lines[g.Role], fmt.Sprintf("the messages %s from %s to %s, sent at %s",
			p.SourceName(g.Relation), g.From.Text(), g.To.Text(), numeral.Ranges(g.Times)))
	}
	return lines
}

// sendersHave reports whether all rules that send a relation, and fire in some execution, have a
// role.
func sendersHave(p *datalog.Program, r *verify.HazardReport, relation datalog.RelID, role verify.Role) bool {
	for _, u := range r.Rules {
		rule := &p.Rules[u.Rule]
		if rule.Timing == datalog.Asynchronous && rule.Head.Relation == relation && u.Role != role && u.Role != verify.RoleNever {
			return false
		}
	}
	return true
}
