package prove

import (
	"fmt"
	"testing"

	"molly/dedalus/datalog"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// votes elects a candidate if its votes, doubled, compare with the number of servers as given.
func votes(servers int, comparison string) string {
	return fmt.Sprintf(`// molly: async=yes
		role server = "s1..s%d";
		queue ask;
		persistent voted, vote;
		may stands(server)@1..;
		ask(M, N)@async :- stands(N), server(M);
		voted(N, C)@next, vote(C, N)@async :- ask(N, C), notin voted(N, _);
		leader(C) :- vote(C, _), 2 * count<N : vote(C, N)> %s count<M : server(M)>;
		never("two leaders") :- leader(C), leader(D), C != D;`, servers, comparison)
}

func TestSeedsProveNothingFalse(t *testing.T) {
	var smaller *Result
	for _, size := range []struct {
		servers int
		want    Verdict
	}{{3, Proved}, {4, Counterexample}, {5, Proved}} {
		p := parse(t, votes(size.servers, ">="))
		o := optionsOfDirective(t, p)
		o.engines, o.Smaller = portfolio.OnlyLemmas, smaller
		r, err := Prove(t.Context(), p.Datalog(), o)
		must(t, err)
		if r.Verdict != size.want {
			t.Fatalf("%d servers: got %s (%s), want %s", size.servers, r.Verdict, r.NoLemmas, size.want)
		}
		if r.Verdict == Proved {
			smaller = r
			must(t, r.Certificate(p).Check(t.Context(), p))
		}
	}
	if n := len(smaller.harvests); n != 2 {
		t.Errorf("the last proof has the lemmas of %d sizes, want 2", n)
	}
}

// In a chain, all nodes have the same tuples, but a node gets the token only after the one before it.
const chain = `// molly: async=yes
	role link = "n1..n6";
	persistent has;
	previous(N, max<M>) :- member(N, M), M < N;
	may starts(link)@1..;
	tells(N) :- has(N);
	token(M, N)@async :- tells(N), link(M);
	has(N)@next :- starts(N), notin previous(N, _);
	has(N)@next :- starts(N), token(N, M), previous(N, M);
	never("skipped") :- has(N), previous(N, M), notin has(M);`

func TestFalseSymmetryOfSamplesFallsBack(t *testing.T) {
	p := parse(t, chain)
	m, err := newLemmaModel(p.Datalog(), optionsOfDirective(t, p))
	must(t, err)
	m.found = &findings{program: p.Datalog()}
	err = new(Result).induce(t.Context(), m, p.Datalog(), attempt{symmetry: sample.FromSamples})
	if wrong, is := err.(*asymmetryError); !is || wrong.guess != sample.FromSamples {
		t.Fatalf("got %v, want a false guess from the samples", err)
	}
	if r := byLemmas(t, p, nil); r.Verdict != Proved {
		t.Errorf("got %s (%s), want a proof", r.Verdict, r.NoLemmas)
	}
}

// The nodes differ only in the time for which they wait before they ask.
const staggered = `// molly: delay=1
	role peer = "a", "b", "c";
	persistent asked, heard;
	patience("a", 1)@1..;  patience("b", 2)@1..;  patience("c", 3)@1..;
	asked(N)@next, ask(M, N)@async :- patience(N, D), peer(M), notin asked(N) after D;
	heard(M, N)@next :- ask(M, N);
	never("unasked") :- heard(_, N), notin asked(N);`

func TestDurationsOfFreeTimersKeepTheSymmetry(t *testing.T) {
	p := parse(t, staggered)
	m, err := newLemmaModel(p.Datalog(), optionsOfDirective(t, p))
	must(t, err)
	for timing, want := range map[sentset.Timing]bool{sentset.Untimed: true, sentset.Timeouts: false} {
		abstract, err := m.abstraction(attempt{level: level{timing: timing}}, nil)
		must(t, err)
		s, err := sample.New(t.Context(), abstract, sample.Options{Symmetry: sample.FromSamples, MaxValues: DefaultMaxValues})
		must(t, err)
		must(t, s.Explore(t.Context(), 100))
		must(t, s.Widen(t.Context(), 100))
		if got := s.Symmetry.Class(datalog.String("c")) == datalog.String("a"); got != want {
			t.Errorf("timing %d: a and c are symmetric: %v, want %v", timing, got, want)
		}
	}
}
