package syntax

import (
	"slices"

	"molly/internal/base/nearest"
)

const (
	persistentHint = "write `persistent p, q;`, or with a key `persistent p(N, K, V) key(N, K);`"
	limitHint      = "a repeated input is written `may p(\"a\")@1..9 up to 3 times;`"
	defaultHint    = "write `persistent term(N, T) key(N) default 0;`, or `default (0, \"none\")` for several columns"
	extremeHint    = "write `persistent commit(N, max<I>);`"
	syncedHint     = "write `stable persistent log synced by flush;`"
	deleteHint     = "write `delete lock(S, C)@next :- lock(S, C), expire(S);`"
	tupleHint      = "a tuple can only be compared with another tuple: `(T, I) < (U, J)`"
)

// sugar explains an error in a declaration, an input limit, a count or a tuple comparison. Either
// result is empty if the general explanation applies.
func (s stuck) sugar() (expected, hint string) {
	t, p, inside := s.token(), s.previous(1), s.inside()
	if explain := standalone[s.declaration()]; explain != nil {
		return explain(s)
	}
	if expected, hint := s.inTimer(); hint != "" {
		return expected, hint
	}
	if expected, hint := s.inHeads(); expected+hint != "" && modifiers(s.before) == 0 {
		return expected, hint
	}
	if expected, hint := s.inArgument(); expected != "" && modifiers(s.before) == 0 {
		return expected, hint
	}
	if expected, hint := s.inDisjunction(); expected != "" {
		return expected, hint
	}
	switch n := modifiers(s.before); {
	case n > 1, n == 1 && s.before[0].Value != "stable":
		return s.inDeclaration()
	case n == 1 && t.Value == "synced":
		return "", syncedHint
	case len(s.before) == 1 && t.Type == Ident:
		if slices.Contains([]string{"persist", "persistant", "table", "state", "keyed", "key"}, p.Value) {
			return "", persistentHint
		}
		if slices.Contains([]string{"remove", "retract", "del", "erase", "drop"}, p.Value) {
			return "", deleteHint
		}
		if nearest.Typo(p.Value, []string{"linearizable"}) != "" || p.Value == "linearizability" {
			return "", "did you mean `linearizable`?"
		}
	case s.previous(2).Value == "delete" && p.Value == "may" && t.Type == Ident:
		return "", "write `may delete`"
	case t.Value == "*" && inside && s.inBody() && !s.operandBefore():
		return "", "write `_` for any value; `*` stands for every node only in the first column of a fact"
	case t.Value == ":" && s.inBody() && s.previous(2).Value == "<" && s.previous(3).Value != "count" && isAggregate(s.previous(3).Value):
		return "", "only count is allowed in a premise; derive other aggregates in a rule's head: `best(N, max<V>) :- value(N, V);`"
	case s.inCount() && ((t.Value == "=" && p.Value == ">=") || (t.Value == ">=" && p.Value == ")")):
		return "`>` after the premises of the count", countHint
	case s.inCount() && !inside && t.Value != "=":
		return "", countHint
	case isPrefix(s.declaration()) && !inside && len(s.before) > 2:
		switch {
		case p.Value == "up":
			return "`to`", limitHint
		case p.Value == "to":
			return "a number", limitHint
		case s.previous(2).Value == "to":
			return "`times`", limitHint
		case p.Value == "times":
			return "`;`", ""
		case !s.inBody() && p.Type == Int && t.Pos.Line == p.Pos.Line && (t.Type == Ident || t.Type == Int || t.Value == "*"):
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

func (s stuck) inDeclaration() (expected, hint string) {
	t, p, inside := s.token(), s.previous(1), s.inside()
	switch {
	case inside && s.opener() > 0 && s.before[s.opener()-1].Value == "default":
		return "values separated by `,`, and `)`", defaultHint
	case inside && s.previous(2).Value == "<":
		return "`>`", extremeHint
	case inside && t.Value == "(" && isAggregate(p.Value):
		return "`<`", extremeHint
	case inside && (p.Type == Ident || p.Value == ">"):
		return "`,` or `)`", persistentHint
	case inside:
		return "a column name", persistentHint
	case p.Value == ",":
		return "a relation", persistentHint
	case p.Value == "key":
		return "`(`", persistentHint
	case p.Value == "default":
		return "a value", defaultHint
	case p.Value == "at":
		return "a role", "write `default \"idle\" at writer`"
	case p.Value == "synced":
		return "`by`", syncedHint
	case p.Value == "by":
		return "a relation", syncedHint
	case t.Value == "at":
		return "`,` or `;`", "`at` applies only to a default: remove it, or write `default \"idle\" at writer`"
	case t.Value == "=" || (t.Value == "key" && p.Value != ")" && s.previous(2).Value == "default"):
		return "`,` or `;`", defaultHint
	}
	return "`,` or `;`", persistentHint
}
