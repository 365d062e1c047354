package check

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Invariant checks the definition of the program's invariant: the relations `pre` and `post`, or the
// relation `never`. Without them, the persistent relations give a default invariant.
func Invariant(u *unit.Unit) {
	pre, post := u.ByName[ast.PreName], u.ByName[ast.PostName]
	hasPre, hasPost := u.Defined(ast.PreName), u.Defined(ast.PostName)
	switch {
	case hasPre && hasPost:
		compareOutcomes(u, pre, post)
	case hasPre && !u.Broken:
		unpaired(u, pre, ast.PostName, "the postcondition")
	case hasPost && !u.Broken:
		unpaired(u, post, ast.PreName, "the precondition")
	case u.HasNever(), u.DeclaresProperty():
	case !u.Broken:
		defaultInvariant(u)
	}
}

func compareOutcomes(u *unit.Unit, pre, post *unit.Relation) {
	if pre.Columns != post.Columns {
		u.Fail(post.First, "invariant",
			fmt.Sprintf("post has %s, but pre has %d", ast.Columns(post.Columns), pre.Columns),
			"every tuple of pre must be in post, so they have the same columns",
			u.Note(pre.First, fmt.Sprintf("pre has %s here", ast.Columns(pre.Columns))))
		return
	}
	for i := range pre.Types {
		x, y := u.Types.TypeOf(pre.Types[i]), u.Types.TypeOf(post.Types[i])
		if x != y && x != datalog.Unknown && y != datalog.Unknown {
			u.Warn(post.First, "invariant",
				fmt.Sprintf("column %d of post is %s, but that of pre is %s, so no tuple of pre can be in post", i+1, ast.WithArticle(y), ast.WithArticle(x)), "",
				u.Note(pre.First, "pre is defined here"))
		}
	}
}

func unpaired(u *unit.Unit, r *unit.Relation, missing, what string) {
	u.Fail(r.Defs[0].Span, "invariant", fmt.Sprintf("%s is defined, but %s is not", r.Name, missing),
		fmt.Sprintf("an invariant needs both pre and post: define `%s(%s)`, %s", missing, ast.Arguments(r.Columns), what))
}

func defaultInvariant(u *unit.Unit) {
	persistent := u.Persistent()
	if good := u.ByName[ast.GoodName]; u.Defined(ast.GoodName) {
		judged := "this program has no invariant"
		if len(persistent) > 0 {
			judged = "the invariant defaults to the persistent relations (" + strings.Join(persistent, ", ") + ")"
		}
		args := ast.Arguments(good.Columns)
		u.Warn(good.Defs[0].Span, "good", "good has no special meaning: "+judged,
			fmt.Sprintf("write the invariant as pre and post, such as `post(%s) :- good(%s);`, with `pre(%s) :- …;` as the precondition", args, args, args))
		return
	}
	switch {
	case len(persistent) > 0 || u.HasClaims() || u.Failed():
	case len(u.Clauses) == 0:
		u.Warn(beginning(u), "unjudged", "this program is empty: it has no facts or rules",
			"begin with a fact, such as `bcast(\"a\", \"hello\")@1;`")
	default:
		u.Warn(beginning(u), "unjudged", "this program has no invariant",
			"write a never rule, define pre and post, or persist a relation: `log(X, Y)@next :- log(X, Y);`")
	}
}

// beginning returns the position of the first clause, or of the first file.
func beginning(u *unit.Unit) ast.Span {
	if len(u.Clauses) > 0 {
		return u.Clauses[0].Span
	}
	if len(u.Files) > 0 {
		return ast.Span{Pos: datalog.Position{File: u.Files[0].Name, Line: 1, Column: 1}, Width: 1}
	}
	return ast.Span{}
}
