package syntax

import "slices"

const (
	persistentHint = "write `persistent p, q;`, or with a key `persistent p(N, K, V) key(N, K);`"
	limitHint      = "a repeated input is written `may p(\"a\")@1..9 up to 3 times;`"
	tupleHint      = "a tuple can only be compared with another tuple: `(T, I) < (U, J)`"
)

// sugar explains an error in a declaration, an input limit or a tuple comparison. Either result is
// empty if the general explanation applies.
func (s stuck) sugar() (expected, hint string) {
	t, p, inside := s.token(), s.previous(1), s.opener() >= 0
	switch n := modifiers(s.before); {
	case n > 1, n == 1 && s.before[0].Value != "stable":
		return s.inDeclaration(), persistentHint
	case len(s.before) == 1 && t.Type == Ident:
		if slices.Contains([]string{"persist", "persistant", "table", "state", "keyed", "key"}, p.Value) {
			return "", persistentHint
		}
	case s.declaration() == "may" && !inside && !s.inBody() && len(s.before) > 2:
		switch {
		case p.Value == "up":
			return "`to`", limitHint
		case p.Value == "to":
			return "a number", limitHint
		case s.previous(2).Value == "to":
			return "`times`", limitHint
		case p.Value == "times":
			return "`;`", ""
		case p.Type == Int && t.Pos.Line == p.Pos.Line && (t.Type == Ident || t.Type == Int || t.Value == "*"):
			return "`up to` or `;`", limitHint
		}
	case t.Value == "," && s.inGroup():
		return "", tupleHint
	case p.Type == Compare && s.previous(2).Value == ")":
		left := stuck{before: s.before[:len(s.before)-2]}
		if left.inGroup() && slices.ContainsFunc(left.before[left.opener():], func(t Token) bool { return t.Value == "," }) {
			return "a tuple", tupleHint
		}
	}
	return "", ""
}

func (s stuck) inDeclaration() string {
	switch p, inside := s.previous(1), s.opener() >= 0; {
	case inside && p.Type == Ident:
		return "`,` or `)`"
	case inside:
		return "a column name"
	case p.Value == ",":
		return "a relation"
	case p.Value == "key":
		return "`(`"
	}
	return "`,` or `;`"
}
