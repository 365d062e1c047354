package lemmas

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/check"
)

var fiveServers = []string{"a", "b", "c", "d", "e"}

func permutations(names []string) (all [][]string) {
	if len(names) == 0 {
		return [][]string{nil}
	}
	for i, first := range names {
		for _, rest := range permutations(slices.Delete(slices.Clone(names), i, i+1)) {
			all = append(all, append([]string{first}, rest...))
		}
	}
	return all
}

// permuted renames the tuples of a cube's patterns by name, without the tables of the symmetry.
func permuted(s *Search, c cube, images []string) (image cube) {
	model, v := s.sampler.System.Model, s.vocabulary
	for _, l := range c {
		var tuples []uint16
		for _, index := range v.patterns[l.pattern()].tuples {
			tuple := model.Universe[index]
			tuple.Args = slices.Clone(tuple.Args)
			for i, value := range tuple.Args {
				if k := slices.Index(fiveServers, value.Text()); k >= 0 {
					tuple.Args[i] = datalog.String(images[k])
				}
			}
			renamed, _ := model.Index(tuple)
			tuples = append(tuples, uint16(renamed))
		}
		image = append(image, literal(2*v.bySet[setKey(tuples)])|l&1)
	}
	slices.Sort(image)
	return slices.Compact(image)
}

func TestSwapsGenerateTheImagesOfAllPermutations(t *testing.T) {
	s := electionSearch(t, sample.FromRules, fiveServers...)
	inv, err := s.Prove(t.Context())
	if err != nil || s.sampler.Symmetry.Swaps == nil {
		t.Fatalf("got %v, want a proof with a group that is not listed", err)
	}
	if err := check.Check(t.Context(), s.sampler.System, inv.Invariant); err != nil {
		t.Errorf("after pruning: %v", err)
	}
	random, largest := rand.New(rand.NewPCG(1, 2)), 0
	for range 40 {
		var c cube
		for range 1 + random.IntN(4) {
			c = append(c, literal(random.IntN(2*len(s.vocabulary.patterns))))
		}
		var want []cube
		for _, images := range permutations(fiveServers) {
			want = append(want, permuted(s, c, images))
		}
		want = slices.CompactFunc(slices.SortedFunc(slices.Values(want), slices.Compare), slices.Equal)
		got := slices.SortedFunc(slices.Values(s.orbitOf(c).cubes), slices.Compare)
		if !slices.EqualFunc(got, want, slices.Equal) {
			t.Fatalf("the orbit of %v has %d cubes, want %d", c, len(got), len(want))
		}
		largest = max(largest, len(got))
	}
	if largest <= 24 {
		t.Errorf("the largest orbit has only %d cubes", largest)
	}
}

func TestSeedsReplaceGuesses(t *testing.T) {
	smaller, err := electionSearch(t, sample.FromRules, "a", "b", "c").Prove(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	guesses := func(seeds Seeds) int {
		s := electionSearch(t, sample.FromRules, fiveServers...)
		s.Seeds = seeds
		inv, err := s.Prove(t.Context())
		if err == nil {
			err = check.Check(t.Context(), s.sampler.System, inv.Invariant)
		}
		if err != nil {
			t.Fatal(err)
		}
		return s.guesses
	}
	seeded, unseeded := guesses(Seeds{Harvests: []*Harvest{smaller.Harvest}, Role: fiveServers}), guesses(Seeds{})
	if 2*seeded > unseeded {
		t.Errorf("the search guesses %d lemmas with seeds, and %d without", seeded, unseeded)
	}
}
