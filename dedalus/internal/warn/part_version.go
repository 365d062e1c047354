package warn

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
)

// A header that is sent again with other parts needs a column that tells its copies apart. Molly cannot
// add one silently: if two copies arrive in one round, the receiver's rules must know which parts belong
// to which.

// VersionParts returns the clauses that change if the header of the part declaration at a position gets a
// column with its send time, and the edits that make this change. Both are empty if the relations are
// also used in a way that it cannot rewrite.
func VersionParts(d *datalog.Program, sources []*report.File, at datalog.Position) (clauses []string, fix report.Fix) {
	i := slices.IndexFunc(d.Parts, func(part datalog.Part) bool { return part.Pos == at })
	if i < 0 {
		return nil, report.Fix{}
	}
	names := []string{d.Relations[d.Parts[i].Header].Name}
	for _, part := range d.Parts {
		if part.Header == d.Parts[i].Header {
			names = append(names, d.Relations[part.Relation].Name)
		}
	}
	taken := map[string]bool{}
	for _, name := range names {
		id, _ := d.Lookup(name)
		for _, column := range d.Relations[id].Columns {
			taken[column] = true
		}
	}
	column := ast.FreshName(taken, "sent")
	fix.Title = "add the send time to " + names[0] + " and its parts (can prevent a proof)"
	for _, s := range sources {
		for c := range syntax.ScanClauses(s.Name, s.Text) {
			v := &versioning{
				Clause: c, program: d, roles: c.Roles(), names: names, column: column,
				added: map[int]string{},
			}
			if !v.rewrite() {
				return nil, report.Fix{}
			}
			if len(v.added) > 0 {
				clauses, fix.Edits = append(clauses, v.text()), append(fix.Edits, v.edits()...)
			}
		}
	}
	return clauses, fix
}

// versioning adds the column to one clause.
type versioning struct {
	*syntax.Clause
	program *datalog.Program
	roles   []syntax.Role
	names   []string       // of the header and its parts
	column  string         // the name of the new column
	added   map[int]string // the text that follows a token
}

// rewrite reports whether the clause can take the column.
func (v *versioning) rewrite() bool {
	taken := map[string]bool{}
	for _, t := range v.Tokens {
		taken[t.Value] = true
	}
	sent := ast.FreshName(taken, "Sent")
	uses := func(roles ...syntax.Role) (list []int) {
		for i, t := range v.Tokens {
			if slices.Contains(roles, v.roles[i]) && slices.Contains(v.names, t.Value) {
				list = append(list, i)
			}
		}
		return list
	}
	switch declared := uses(syntax.RoleStable); v.Tokens[0].Value {
	case "part":
		v.extend(declared, sent)
	case "relation":
		v.extend(declared, v.column)
	case "queue":
	default:
		if declared != nil {
			return false
		}
	}
	reads := uses(syntax.RolePremise, syntax.RoleNegated) != nil
	if reads && (v.Tree().Body == nil || !v.extendPremises(v.Tree().Body, taken)) {
		return false
	}
	heads := uses(syntax.RoleHead)
	if heads == nil {
		return true
	}
	v.extend(heads, sent)
	sender := senderOf(v.program, ast.SpanOf(v.Tokens[heads[0]]).Pos)
	v.added[len(v.Tokens)-1] += ", now(" + sender + ", " + sent + ")"
	return sender != "" && v.Tree().LastLimit == nil && v.Tree().Timer == nil
}

// extend appends an argument to the atoms that begin at some tokens.
func (v *versioning) extend(atoms []int, argument string) {
	for _, i := range atoms {
		text, depth, end := ", "+argument, 0, i+1
		for ; end < len(v.Tokens); end++ {
			switch {
			case v.Tokens[end].Value == "(":
				depth++
			case v.Tokens[end].Value == ")":
				depth--
			case v.roles[end] == syntax.RoleColumn && v.Tokens[0].Value != "relation":
				text = ", " + v.column + ": " + argument
			}
			if depth == 0 {
				break
			}
		}
		v.added[end-1] += text
	}
}

// senderOf returns the sender of the @async rule with a head at a position, or "".
func senderOf(d *datalog.Program, head datalog.Position) string {
	for _, r := range d.Rules {
		if r.Pos == head && r.Timing == datalog.Asynchronous && !strings.HasPrefix(r.Location.Format(r.Vars), "_Sender") {
			return r.Location.Format(r.Vars)
		}
	}
	return ""
}

func (v *versioning) text() string {
	var b strings.Builder
	for i, t := range v.Tokens {
		if i > 0 && t.Pos.Offset > v.Tokens[i-1].Pos.Offset+len(v.Tokens[i-1].Value) {
			b.WriteByte(' ')
		}
		b.WriteString(t.Value + v.added[i])
	}
	return b.String() + ";"
}

func (v *versioning) edits() (list []ast.Edit) {
	for i, t := range v.Tokens {
		if v.added[i] != "" {
			list = append(list, ast.SpanOf(t).InsertAfter(v.added[i]))
		}
	}
	return list
}
