package conform

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"molly/dedalus"
)

// randomSpec is a small program on the nodes a and b, with finitely many states.
type randomSpec struct {
	declarations string
	rules        []string
	observed     []string // state relations
	parts        bool
	seen         bool // x is the largest value of seen
	clock        bool // the mapping observes the relation now
}

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

func newRandomSpec(r *rand.Rand) randomSpec {
	s := randomSpec{parts: r.IntN(4) == 0, seen: r.IntN(3) == 0, clock: r.IntN(3) == 0}
	stable := func() string { return pick(r, "", "stable ") }
	x := stable() + pick(r, "persistent x(N, V) key(N) default 0;", "persistent x(N, max<V>) default 0;")
	if s.seen {
		x = "seen(N, 0) :- boot(N); x(N, max<V>) :- seen(N, V); seen(N, V)@next :- x(N, V);" +
			pick(r, "", "stable seen;") + pick(r, "", "seen(N, V) :- m(N, V);")
	}
	s.declarations = strings.Join([]string{
		`role first = "a"; role second = "b"; may poke("a")@1..3;`, x,
		stable() + "persistent y(N, V), h(N, V) key(N);",
		pick(r, "may go(*)@1..;", `may go("a")@1..; may go("b")@1..;`, "may go(N) :- x(N, V), V < 2;"),
		pick(r, "", "queue m;", "queue m, k;"),
		pick(r, "total(N, sum<V>) :- y(N, V);", "total(N, count<V>) :- y(N, V);",
			"total(N, V) :- h(N, V); total(N, V - 1) :- total(N, V), V > 0;"),
		pick(r, "", `t("a", 1)@2;`, `t("b", 2)@3..;`),
	}, "\n")
	if s.parts {
		s.declarations += "\npart p(N, V, _) of m(N, V);"
	}
	if s.clock {
		s.declarations += "\nexpired(N, V) :- y(N, V), now(N, T), V < T;"
	}
	// Every relation has a rule, and the first rules start the protocol.
	for i := range 7 + r.IntN(3) {
		s.rules = append(s.rules, s.rule(r, i))
	}
	s.observed = slices.DeleteFunc([]string{"x", "y", "h", "total"}, func(string) bool { return r.IntN(5) < 2 })
	if s.clock && r.IntN(2) == 0 {
		s.observed = append(s.observed, "expired")
	}
	return s
}

func (s randomSpec) rule(r *rand.Rand, i int) string {
	triggers := []string{
		"go(N), x(N, V)", "m(N, V)", "k(N, _, V)", "m(N, V)", "y(N, V)", "t(N, V)", "h(N, V)", "poke(N), V == 1",
		"boot(N), V == 2", "now(N, T), T > 2, V == 1",
	}
	if s.parts {
		triggers = append(triggers, "p(N, _, V)", "m(N, V), notin p(N, V, _)")
	}
	if s.clock {
		triggers = append(triggers, "expired(N, V)", "go(N), now(N, V)", "m(N, V), now(N, T), T <= V")
	}
	body := pick(r, triggers...)
	if i < 2 {
		body = pick(r, triggers[:i+1]...)
	}
	for range r.IntN(min(i+1, 3)) {
		body += ", " + pick(r, "x(N, W), V > W", "x(N, W), V >= W", "notin y(N, V)", "count<Z : y(N, Z)> < 2",
			"V < 2", "first(N)", "notin h(N, _)", "total(N, U), U > 0", "notin x(N, V + 1)")
	}
	may, x := pick(r, "", "", "", "may "), map[bool]string{false: "x", true: "seen"}[s.seen]
	if i >= 6 {
		i = r.IntN(8)
	}
	switch i {
	case 0:
		return fmt.Sprintf("%s%s(N, V + 1)@next :- %s, V < 3;", may, x, body)
	case 1:
		if s.parts {
			return fmt.Sprintf("m(M, V)@async :- %s, member(N, M), M != N;\n"+
				"%sp(M, V, Y)@async :- %[1]s, member(N, M), M != N, y(N, Y);", body, may)
		}
		return fmt.Sprintf("%sm(M, V)@async :- %s, member(N, M), M != N;", may, body)
	case 2:
		return fmt.Sprintf("%sy(N, V)@next :- %s, V >= 0;", may, body)
	case 3:
		return pick(r, "k(choose<M>, N, V % 2)@async :- "+body+", member(N, M);",
			may+"k(M, N, V % 2)@async, t(N, V)@next :- "+body+", second(M);")
	case 4:
		return fmt.Sprintf("h(N, %s)@next :- %s;", pick(r, "choose<V>", "min<V>", "max<V>"), body)
	case 5:
		return fmt.Sprintf("t(N, V)@next :- %s;", body)
	case 6:
		return fmt.Sprintf("%sdelete y(N, %s)@next :- %s;", may, pick(r, "V", "_"), body)
	}
	return fmt.Sprintf("%s(N, V)@next :- %s;", x, body)
}

// mutant replaces one rule, and may toggle whether a relation is stable.
func (s randomSpec) mutant(r *rand.Rand) randomSpec {
	s.rules = slices.Clone(s.rules)
	i := r.IntN(len(s.rules))
	s.rules[i] = s.rule(r, i)
	if r.IntN(4) == 0 {
		s.declarations = strings.Replace(s.declarations, "stable persistent", "persistent", 1)
	}
	return s
}

// String returns the program with a mapping for specNode.
func (s randomSpec) String() string {
	lines := append([]string{s.declarations}, s.rules...)
	for _, name := range s.observed {
		lines = append(lines, fmt.Sprintf("observe %s(N, S.%[1]s[_]) :- code.state(N, S);", name))
	}
	if s.parts {
		lines = append(lines, `observe p(N, M.Args[1], M.Parts[_]) :- code.message(_, N, "m", M);`)
	}
	if s.clock {
		lines = append(lines, "observe now(N, T % 4) :- code.clock(N, T);")
	}
	return strings.Join(append(lines,
		`observe go(N) :- code.timer(N, "go", _);`,
		`observe m(N, M.Args[1]) :- code.message(_, N, "m", M);`,
		`observe k(N, From, M.Args[2]) :- code.message(From, N, "k", M);`,
	), "\n")
}

// references returns the nodes of the spec. An observed clock becomes a relation that reference.at sets.
func (s randomSpec) references() []*reference {
	text := s.String()
	if s.clock {
		text = strings.ReplaceAll(text, "now(", "time(") + "\ntime(N, T)@next :- time(N, T);"
	}
	p, _ := dedalus.ParseString("code.ded", text)
	return newReferences(p.Datalog(), s.observed)
}
