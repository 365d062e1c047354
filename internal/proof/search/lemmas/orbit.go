package lemmas

import (
	"encoding/binary"
	"slices"

	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
)

// A lemma stands for all images of its cube under the symmetry, which form its orbit. A small group is listed, and
// the evidence tests a cube under each renaming. Otherwise swaps generate the orbit, and a sample can satisfy an
// image that the evidence has not tried. This file then renames that sample, so that it satisfies the cube itself.

// orbit has the distinct images of a cube, beginning with itself.
type orbit struct {
	cubes []cube
	// origins has, for each cube, the swap that turns an earlier one into it. It is nil if the group is listed.
	origins []origin
}

type origin struct{ from, swap int }

func (v *vocabulary) image(c cube, renaming int) cube {
	image := make(cube, len(c))
	for i, l := range c {
		image[i] = v.renamed(l, renaming)
	}
	slices.Sort(image)
	return slices.Compact(image)
}

func (c cube) key() string {
	key := make([]byte, 0, 4*len(c))
	for _, l := range c {
		key = binary.LittleEndian.AppendUint32(key, uint32(l))
	}
	return string(key)
}

// key identifies an orbit, whichever cube it begins with.
func (o orbit) key() string { return slices.MinFunc(o.cubes, slices.Compare).key() }

func (s *Search) orbitOf(c cube) (o orbit) {
	v, y, seen := s.vocabulary, s.sampler.Symmetry, map[string]bool{}
	add := func(image cube) (isNew bool) {
		key := image.key()
		if isNew = !seen[key]; isNew {
			seen[key], o.cubes = true, append(o.cubes, image)
		}
		return isNew
	}
	if y.Swaps == nil {
		for renaming := range y.Images {
			add(v.image(c, renaming))
		}
		return o
	}
	add(v.image(c, 0))
	o.origins = []origin{{}}
	for i := 0; i < len(o.cubes); i++ {
		for _, swap := range y.Swaps {
			if add(v.image(o.cubes[i], swap)) {
				o.origins = append(o.origins, origin{i, swap})
			}
		}
	}
	s.work += meter.Work(4 * len(o.cubes) * len(y.Swaps))
	return o
}

// recall takes a sample that satisfies the ith cube of an orbit, and keeps an image of it that satisfies the first.
// Otherwise the search could guess the same lemma again.
func (s *Search) recall(o orbit, i int, refuter *sample.Sample) {
	if i == 0 || o.origins == nil {
		return
	}
	for ; i > 0; i = o.origins[i].from { // a swap is its own inverse
		refuter = s.sampler.Symmetry.Renamed(refuter, o.origins[i].swap)
	}
	s.refuters = append(s.refuters, refuter)
	s.evidence.addHot(refuter)
}

// isRefuted reports whether a sample satisfies a cube of an orbit. Of a large one it tries about a hundred cubes,
// because later runs test them all.
func (s *Search) isRefuted(o orbit) bool {
	const tried = 100
	e := s.evidence
	if e.witness(e.rarestFirst(o.cubes[0])) != unseen {
		return true
	}
	for _, t := range []*table{&e.hot, &e.cold} {
		for i := len(o.cubes) - 1; i > 0 && o.origins != nil; i -= 1 + len(o.cubes)/tried {
			for k := range e.matches(t, e.rarestFirst(o.cubes[i]), 0, 1) {
				s.recall(o, i, t.samples[k])
				return true
			}
		}
	}
	return false
}
