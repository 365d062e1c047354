// Package shard divides work among machines.
package shard

import (
	"fmt"
	"strconv"
	"strings"
)

// Shard is one of Of parts of a list, numbered from 1. Each element is in exactly one shard, and
// shard sizes differ by at most one. The zero Shard has every element.
type Shard struct{ Index, Of int }

// Parse reads a shard, such as 2/4.
func Parse(text string) (s Shard, err error) {
	index, of, ok := strings.Cut(text, "/")
	if ok {
		s.Index, err = strconv.Atoi(index)
	}
	if ok && err == nil {
		s.Of, err = strconv.Atoi(of)
	}
	if !ok || err != nil {
		return Shard{}, fmt.Errorf("expected K/N, such as 2/4")
	}
	if s.Index < 1 || s.Index > s.Of {
		return Shard{}, fmt.Errorf("shard must be between 1/%d and %d/%d", max(s.Of, 1), max(s.Of, 1), max(s.Of, 1))
	}
	return s, nil
}

// String writes the shard as Parse reads it; the zero Shard is "".
func (s *Shard) String() string {
	if s.Of == 0 {
		return ""
	}
	return fmt.Sprintf("%d/%d", s.Index, s.Of)
}

// Set implements pflag.Value.
func (s *Shard) Set(text string) (err error) {
	*s, err = Parse(text)
	return err
}

// Type implements pflag.Value.
func (s *Shard) Type() string { return "K/N" }

// First reports whether this is the first shard, which does any work that is needed only once.
func (s Shard) First() bool { return s.Index <= 1 }

// Has reports whether element i, counted from 0, is in the shard.
func (s Shard) Has(i int) bool { return s.Of == 0 || i%s.Of == s.Index-1 }

// Range returns the shard's part of n consecutive runs, from first to end-1.
func (s Shard) Range(n int) (first, end int) {
	if s.Of == 0 {
		return 0, n
	}
	start := func(i int) int { return n/s.Of*i + min(i, n%s.Of) }
	return start(s.Index - 1), start(s.Index)
}
