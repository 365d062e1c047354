package dedalus_test

import (
	"fmt"
	"strings"
	"testing"

	"molly/failure"
)

func TestChoiceInputs(t *testing.T) {
	for _, c := range []struct {
		source string
		spec   failure.Spec
		want   string
	}{
		{`p(choose<M>, N)@async :- boot(N), member(N, M), N == "a";`,
			failure.Spec{EOT: 3}, `[{a chooses p("b", "a") [1] *}]`},
		{`m("a", N)@async :- boot(N); p(N, choose<M>) :- m(N, M);`,
			failure.Spec{EOT: 9, EFF: 2, Delay: 1, Twice: true}, `[{a chooses p("a", "b") [2 3 4] *}]`},
		{`persistent t; t("a", T) :- now("a", T); p(N, choose<T>) :- t(N, T);`,
			failure.Spec{EOT: 3}, `[{a chooses p("a", 2) [2 3] *} {a chooses p("a", 3) [3] *}]`},
		{`c("a", 0)@1; c(N, K + 1)@next :- c(N, K), K < 1; p(N, choose<K>) :- c(N, K);`,
			failure.Spec{}, `[{a chooses p("a", 1) [1] *}]`},
		{`c("a", 0)@1; c(N, K + 1)@next :- c(N, K); p(N, choose<K>) :- c(N, K);`,
			failure.Spec{}, `t:1:43: too many options for choose`},
	} {
		p, err := mustParse(t, c.source).Datalog().WithChoices(t.Context(), []string{"a", "b"}, c.spec)
		got := fmt.Sprint(err)
		if err == nil {
			var list []string
			for _, in := range p.Choices().List() {
				list = append(list, fmt.Sprintf("{%s %v %d}", in.Tuple, in.Times, in.Repeats))
			}
			got = strings.ReplaceAll(fmt.Sprint(list), fmt.Sprint(failure.Unlimited), "*")
		}
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%s\ngot  %s\nwant %s", c.source, got, c.want)
		}
	}
}
