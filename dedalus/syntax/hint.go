package syntax

import (
	"slices"
	"strings"
)

// mistake is a row in a table of hints.
type mistake struct {
	when func(stuck) bool
	// hint says what to write instead. It can name the tokens {found} and {previous}.
	hint string
	// explain computes a hint that needs more than those tokens.
	explain func(stuck) string
	// fix returns the edits that carry out the hint. It may be nil, or return nil.
	fix func(stuck) []Fix
}

// hint guesses what the author intended. The first row that matches applies.
func (s stuck) hint() (hint string, fixes []Fix) {
	for _, m := range slices.Concat(declarationMistakes, foreignSyntax, commonMistakes) {
		if !m.when(s) {
			continue
		}
		if m.fix != nil {
			fixes = m.fix(s)
		}
		if m.explain != nil {
			return m.explain(s), fixes
		}
		tokens := strings.NewReplacer("{found}", s.token().Value, "{previous}", s.previous(1).Value)
		return tokens.Replace(m.hint), fixes
	}
	return "", nil
}

const (
	equalityHint  = "equality is written `==`"
	commaHint     = "premises are separated by `,`"
	ruleHint      = "a rule is written `head :- premises;`"
	signHint      = "only a number can have a sign: write `0 - X`"
	semicolonHint = "missing `;` at the end of the previous clause?"
)

var commonMistakes = []mistake{
	{
		when: func(s stuck) bool { return s.wantsPremise() && s.at("!", `\`, "~") },
		hint: "write `notin`, not `{found}`",
		fix:  stuck.fixNegation,
	},
	{
		when: func(s stuck) bool { return strings.EqualFold(s.previous(1).Value, "not") && s.atName() },
		hint: "write `notin`, not `{previous}`",
		fix:  func(s stuck) []Fix { return write("notin", s.previous(1), len("not")) },
	},
	{when: stuck.atOtherQuote, hint: straightQuotes, fix: stuck.fixQuotes},
	{when: found("="), hint: equalityHint, fix: replaceBy("==", 1)},
	{when: foundPair("<", "-"), hint: ruleHint, fix: replaceBy(":-", 2)},
	{when: func(s stuck) bool { return s.at("<") && s.following(1).Value == "-" }, hint: ruleHint},
	{
		when: func(s stuck) bool { return s.at("<=") && !s.inside() && !s.inBody() },
		hint: ruleHint,
		fix:  replaceBy(":-", 2),
	},
	{
		when: func(s stuck) bool { return s.at(".") && s.betweenNumbers() },
		hint: "numbers are integers",
	},
	{
		when: func(s stuck) bool { return s.at(".") && !s.inside() },
		hint: "a clause ends with `;`",
		fix:  replaceBy(";", 1),
	},
	{when: foundPair("&", "&"), hint: commaHint, fix: replaceByComma(2)},
	{when: found("&"), hint: commaHint, fix: replaceByComma(1)},
	{when: found("|"), hint: disjunctionHint},
	{
		when: func(s stuck) bool { return s.at("%") && (len(s.before) == 0 || s.beginsLine() || s.follows(",", ":-")) },
		hint: commentHint,
		fix:  replaceBy("//", 1),
	},
	{when: found("#"), hint: commentHint, fix: replaceBy("//", 1)},
	{
		when: func(s stuck) bool { return s.at("@") && s.inside() },
		hint: "the time comes after the closing `)`",
	},
	{
		when: func(s stuck) bool { return s.token().Type == Keyword },
		hint: "`{found}` is a reserved word",
	},
	{
		when: func(s stuck) bool { return s.follows("include") && s.at("(") },
		hint: "`include` is a reserved word; a relation needs another name",
	},
	{
		when: func(s stuck) bool { return s.follows("count") && s.at("<", "(") && s.inBody() },
		hint: countHint,
	},
	{
		when: func(s stuck) bool { return s.followsAggregate() && s.at("<", "(") && s.inBody() },
		hint: "aggregates are only for heads",
	},
	{
		when: func(s stuck) bool { return s.followsAggregate() && s.at("(") },
		hint: "aggregates are written `{previous}<X>`",
		fix:  stuck.fixAggregate,
	},
	{
		when:    func(s stuck) bool { return !s.inBody() && s.openAggregate() != "" },
		explain: func(s stuck) string { return "an aggregate takes a variable: `" + s.openAggregate() + "<X>`" },
	},
	{
		when: func(s stuck) bool { return s.token().Type == Compare && s.afterComparison() && !s.inside() },
		hint: "comparisons cannot be chained: write `A < B, B < C`",
		fix:  stuck.fixChain,
	},
	{when: func(s stuck) bool { return s.at("-") && !s.operandBefore() }, hint: signHint},
	{
		when: func(s stuck) bool { return s.follows("-") && s.token().Type != Int && !s.operandBeforeSign() },
		hint: signHint,
		fix:  stuck.fixSign,
	},
	{
		when: func(s stuck) bool { return s.previous(1).Type == Int && s.atName() && s.touchesPrevious() },
		hint: "a name begins with a letter",
	},
	{
		when: func(s stuck) bool { return s.beginsLine() && s.atName() && !s.inside() && !s.wantsPremise() },
		hint: semicolonHint,
		fix:  func(s stuck) []Fix { return insert(";", s.previous(1)) },
	},
	{when: func(s stuck) bool { return s.at(":-") && s.inBody() && !s.inside() }, hint: semicolonHint},
	{
		when: func(s stuck) bool { return s.inside() && (s.at(":-") || s.atEnd()) },
		hint: "missing `)`?",
		fix:  func(s stuck) []Fix { return insert(")", s.previous(1)) },
	},
	{
		when: func(s stuck) bool { return s.follows(",") && s.atEnd() },
		hint: "remove the last `,`",
		fix:  func(s stuck) []Fix { return remove("remove the last `,`", s.previous(1)) },
	},
	{
		when: func(s stuck) bool { return s.follows(":-") && s.atEnd() },
		hint: "a fact has no `:-`",
		fix:  func(s stuck) []Fix { return remove("remove `:-`", s.previous(1)) },
	},
	{
		when: func(s stuck) bool { return s.follows(")") && s.at("next", "async") && !s.inBody() },
		hint: "write `@{found}`",
		fix:  stuck.fixTiming,
	},
}

// found is the condition that the parser rejects a given token.
func found(token string) func(stuck) bool {
	return func(s stuck) bool { return s.at(token) }
}

// foundPair is like found, for two tokens without a space between them.
func foundPair(first, second string) func(stuck) bool {
	return func(s stuck) bool { return adjacent(s.token(), first, s.following(1), second) }
}
