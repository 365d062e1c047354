// Package unionfind partitions elements into disjoint sets.
package unionfind

// Sets maps an element to its parent, and has no entry for a root. So each element starts in a set of its own.
type Sets[T comparable] map[T]T

// Find returns the root of an element's set.
func (s Sets[T]) Find(x T) T {
	parent, ok := s[x]
	if !ok {
		return x
	}
	s[x] = s.Find(parent)
	return s[x]
}

// Union merges the sets of two elements. The root of b becomes that of both.
func (s Sets[T]) Union(a, b T) {
	a, b = s.Find(a), s.Find(b)
	if a != b {
		s[a] = b
	}
}
