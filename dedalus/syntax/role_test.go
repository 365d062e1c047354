package syntax

import (
	"strings"
	"testing"
)

var roleNames = map[Role]string{
	RoleHead: "head", RolePremise: "premise", RoleNegated: "negated", RoleStable: "stable", RoleVariable: "variable",
	RoleWildcard: "wildcard", RoleAggregate: "aggregate", RoleConstant: "constant", RoleNumber: "number", RoleText: "text",
	RoleTime: "time", RoleFile: "file", RoleWord: "word", RoleNodeSet: "nodes", RoleColumn: "column",
}

// Tokens get their roles in both complete and incomplete clauses.
func TestRoles(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{`p("a", 1)@1..3;`, `p:head "a":text 1:number 1:time 3:time`},
		{`may p("a", -1)@1..;`, `may:word p:head "a":text 1:number 1:time`},
		{`p(N, count<X>)@next :- q(N, _, X), notin r(X), X + 1 < K;`,
			`p:head N:variable count:aggregate X:variable next:time q:premise N:variable _:wildcard X:variable notin:word r:negated X:variable X:variable 1:number K:variable`},
		{`const K = 3; p(N) :- q(N)@2, K < (N - 1);`,
			`const:word K:constant 3:number p:head N:variable q:premise N:variable 2:time K:constant N:variable 1:number`},
		{`stable p, q; stable("a")@1; may(X) :- const(X);`, `stable:word p:stable q:stable stable:head "a":text 1:time may:head X:variable const:premise X:variable`},
		{`role w = "a"; p(w)@1; role(N, "b") :- w(N);`,
			`role:word w:nodes "a":text p:head w:nodes 1:time role:head N:variable "b":text w:premise N:variable`},
		{`queue at, queue;`, `queue:word at:stable queue:stable`},
		{`persistent at default K at w synced by at;`,
			`persistent:word at:stable default:word K:constant at:word w:nodes synced:word by:word at:premise`},
		{`p(max<T, I>), delete q(T)@next :- r(T);`,
			`p:head max:aggregate T:variable I:variable delete:word q:head T:variable next:time r:premise T:variable`},
		{`relation p(to, key); p(to: to) :- relation(key: K);`,
			`relation:word p:stable to:column key:column p:head to:column to:variable relation:premise key:column K:variable`},
		{`or(or) :- (or(or)@1 or or(X) or X > or or 1 < count<M : or(M)> or notin or(X));`,
			`or:head or:variable or:premise or:variable 1:time or:word or:premise X:variable or:word X:variable or:variable or:word ` +
				`1:number count:aggregate M:variable or:premise M:variable or:word notin:word or:negated X:variable`},
		{`include "a.ded";`, `include:word "a.ded":file`},
		{`p(X) :- q`, `p:head X:variable q:premise`},
		{`p(X) :- q(`, `p:head X:variable q:premise`},
		{`p(X) :- q(X), notin`, `p:head X:variable q:premise X:variable notin:word`},
		{`p(X) :- q(X), notin r`, `p:head X:variable q:premise X:variable notin:word r:negated`},
		{`p(X)@`, `p:head X:variable`},
		{`p(X)@as`, `p:head X:variable as:time`},
		{`p(X, max<`, `p:head X:variable max:aggregate`},
		{`p`, `p:head`},
		{`stable `, `stable:word`},
	} {
		var got []string
		for _, clause := range Parse("x", c.text).Clauses {
			for i, r := range clause.Roles() {
				if r != NoRole {
					got = append(got, clause.Tokens[i].Value+":"+roleNames[r])
				}
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.text, strings.Join(got, " "), c.want)
		}
	}
}
