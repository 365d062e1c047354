package support

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// Votes have random weights, so that only some groups are symmetric.
func TestSymmetricAgreesWithEverySubset(t *testing.T) {
	answers := map[bool]int{}
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 0))
		voters := []string{"a", "b", "c", "d", "e"}[:3+random.IntN(3)]
		source := fmt.Sprintf(`vote("l", N, W)@async :- weight(N, W);
			total(L, sum<W>) :- vote(L, _, W);
			elected(L) :- total(L, S), S >= %d;`, 10*(1+random.IntN(len(voters)))+random.IntN(2)*5)
		q := Quorum{
			Member: func(m eval.Message) int { return slices.Index(voters, m.From.Text()) },
			Lost:   func(eval.Message) bool { return false },
		}
		for i, voter := range voters {
			source += fmt.Sprintf("weight(%q, %d)@1;", voter, 10+i+10*(random.IntN(5)/4))
			q.Members = append(q.Members, failure.Omit(voter, "l", 1))
		}
		run, goal := election(t, source, append(slices.Clone(voters), "l"))
		for needed := 1; needed <= len(voters); needed++ {
			want := true
			for subset := range uint(1) << len(voters) {
				other, err := run.Restricted(t.Context(), func(m eval.Message) bool {
					return subset>>q.Member(m)&1 == 1
				})
				want = want && err == nil && goal.Holds(other) == (bits.OnesCount(subset) >= needed)
			}
			if got, err := q.Symmetric(t.Context(), run, goal, needed); err != nil || got != want {
				t.Errorf("seed %d: any %d suffice: got %v and %v, want %v\n%s",
					seed, needed, got, err, want, source)
			}
			answers[want]++
		}
	}
	if answers[true] < 10 || answers[false] < 10 {
		t.Errorf("too few answers of one kind: %v", answers)
	}
}

// election returns the failure-free run of a program, and the goal that l is elected in round 2.
func election(t *testing.T, source string, nodes []string) (*eval.Run, Goal) {
	program, problems := dedalus.ParseString("election", source)
	if program == nil {
		t.Fatal(problems)
	}
	evaluator, err := eval.New(program.Datalog(), nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := evaluator.Run(t.Context(), failure.Spec{EOT: 2, EFF: 2}, nil)
	if err != nil {
		t.Fatal(err)
	}
	elected, _ := run.Program().Lookup("elected")
	return run, Goal{{Relation: elected, Args: []datalog.Value{datalog.String("l")}, Time: 2}}
}
