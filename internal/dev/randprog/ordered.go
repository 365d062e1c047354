package randprog

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
)

// Ordered makes up to two rules of a generated program depend on the order of node names, through a
// comparison, min or max.
func Ordered(r *rand.Rand, src string) string {
	clauses := strings.Split(strings.TrimSpace(src), "\n")
	added := 0
	for range 12 {
		if added > r.IntN(2) {
			break
		}
		i := r.IntN(len(clauses))
		more := orderRule(r, clauses[i], fmt.Sprintf("most%d", added+1))
		if len(more) == 0 {
			continue
		}
		changed := slices.Replace(slices.Clone(clauses), i, i+1, more...)
		if _, ok := Parse(strings.Join(changed, "\n")); ok {
			clauses = changed
			added++
		}
	}
	return strings.Join(clauses, "\n") + "\n"
}

// locationVariable matches variables for locations.
var locationVariable = regexp.MustCompile(`\b[NM]\d*\b`)

// orderRule returns the rule with an order-dependent premise, preceded by any rule that the premise
// needs. It returns nil if the rule is unsuitable.
func orderRule(r *rand.Rand, rule, relation string) []string {
	head, body, isRule := strings.Cut(strings.TrimSuffix(rule, ";"), " :- ")
	locations := locationVariable.FindAllString(body, -1)
	if !isRule || len(locations) == 0 || strings.Contains(body, relation[:4]) {
		return nil
	}
	v, w := locations[r.IntN(len(locations))], locations[r.IntN(len(locations))]
	if r.IntN(3) == 0 {
		group := w
		if group == v || r.IntN(2) == 0 {
			group = `"all"`
		}
		return []string{
			fmt.Sprintf("%s(%s, %s<%s>) :- %s;", relation, group, []string{"min", "max"}[r.IntN(2)], v, body),
			fmt.Sprintf("%s :- %s, %s(%s, %s);", head, body, relation, group, v),
		}
	}
	if w == v || r.IntN(2) == 0 {
		w = []string{`"a"`, `"aa"`, `"b"`, `"b"`, `"bb"`, `"c"`}[r.IntN(6)]
	}
	if r.IntN(2) == 0 {
		v, w = w, v
	}
	return []string{fmt.Sprintf("%s :- %s, %s %s %s;", head, body, v, []string{"<", "<=", ">", ">="}[r.IntN(4)], w)}
}
