package check

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/internal/base/nearest"
)

// disabledClaims warns about the clause that keeps an unused relation "sometimes" from stating
// reachability claims.
func disabledClaims(u *unit.Unit) {
	c := u.Clauses[slices.IndexFunc(u.Clauses, u.DisablesClaims)]
	if c.ClaimShaped() {
		u.Warn(c.Cols[0].Span, "unread",
			fmt.Sprintf("%v is a node, so sometimes is an unused relation instead of a claim", c.Cols[0].Value),
			"give the claim a name that is not a node name")
	} else {
		u.Warn(c.Span, "unread", "unused relation sometimes",
			"a reachability claim is a deductive rule with a name: `sometimes(\"name\") :- …;`")
	}
}

// unread warns about a relation that nothing reads, which may have been meant as a property.
func unread(u *unit.Unit, r *unit.Relation) {
	at, message := r.Defs[0].Span, "unused relation "+r.Name
	meant := nearest.Typo(r.Name, []string{ast.NeverName, ast.SometimesName})
	switch english := []string{"ever", "fever", "lever", "newer", "sever"}; {
	case u.Language >= 2 && r.Name == ast.SometimesName && slices.ContainsFunc(u.Clauses, u.DisablesClaims):
		disabledClaims(u)
	case u.Language < 2 || meant == "" || meant == r.Name || slices.Contains(english, strings.ToLower(r.Name)):
		hint := ""
		if u.Language >= 2 && u.InvariantShaped(r) {
			hint = "it is not checked: only `never`, `pre` and `post` state invariants"
		}
		u.Warn(at, "unread", message, hint)
	default:
		u.Warn(at, "unread", message, ast.DidYouMean(meant))
		if !inDeclaration(u, r.Name) {
			u.FixWith(meant, r.Rename(meant)...)
		}
	}
}

// OrdinaryNever warns about the first clause that uses the invariant `never` as protocol state.
func OrdinaryNever(u *unit.Unit) {
	if !u.HasNever() {
		return
	}
	warn := func(at ast.Span, use string) {
		u.Warn(at, "never", "never is "+use+", but it is an invariant: every tuple in it is a violation",
			"rename the relation, or add `// molly: language=1` to make it an ordinary relation")
	}
	for _, c := range u.Clauses {
		if c.Name == ast.NeverName && c.Fact {
			warn(c.Span, "stated as a fact")
			return
		}
		for _, l := range c.Body {
			if c.Name != ast.NeverName && l.Atom != nil && l.Atom.Name == ast.NeverName {
				warn(l.Span, "used to derive "+c.Name)
				return
			}
		}
	}
}
