package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
)

// run tests the mutants of the packages that match the patterns, and prints the scores.
func run(ctx context.Context, o options, patterns []string) error {
	m, err := loadModule()
	if err != nil {
		return err
	}
	equivalents, err := readEquivalent(equivalentList)
	if err != nil {
		return err
	}
	names, err := m.matching(patterns)
	if err != nil {
		return err
	}
	all, err := m.mutants(names)
	if err != nil {
		return err
	}
	chosen := slices.DeleteFunc(choose(all, o), func(x *mutant) bool { return !strings.Contains(x.String(), o.only) })
	fmt.Fprintf(os.Stderr, "%d of %d mutants\n", len(chosen), len(all))
	if o.list {
		for _, x := range chosen {
			fmt.Println(x)
		}
		return nil
	}
	j, err := openJournal(o.journal)
	if err != nil {
		return err
	}
	defer j.close()
	pending := slices.DeleteFunc(slices.Clone(chosen), func(x *mutant) bool {
		e, known := j.known[x.key()]
		return known && e.Hash == x.file.hash() && !(e.Result == survived && o.again)
	})
	if err := testMutants(ctx, m, pending, o, j); err != nil {
		return err
	}
	if o.perPackage > 0 {
		patterns = names
	}
	var t table
	for _, pattern := range patterns {
		r := row{name: pattern}
		for _, x := range chosen {
			if matches(pattern, x.file.dir()) {
				fmt.Print(r.count(x, j.known[x.key()], equivalents))
			}
		}
		t = append(t, r)
	}
	fmt.Print(t)
	return t.check(o.minRate)
}

// testMutants records a result for each mutant in the journal.
func testMutants(ctx context.Context, m *module, mutants []*mutant, o options, j *journal) error {
	if len(mutants) == 0 {
		return nil
	}
	dir, err := os.MkdirTemp("", "mutants-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	b := &build{root: m.root, dir: dir, mutants: slices.Clone(mutants)}
	if err := b.compile(ctx); err != nil {
		return err
	}
	alive := slices.Clone(b.mutants)
	for _, p := range m.testOrder(b.packages()) {
		s := &suite{build: b, pkg: p, firstTier: o.firstTier}
		for _, x := range alive {
			if m.tests(p, x.file.dir(), o.own) {
				s.alive = append(s.alive, x)
			}
		}
		s.onKill = func(x *mutant, test string) error {
			alive = slices.DeleteFunc(alive, func(y *mutant) bool { return y == x })
			return j.add(x, killed, below(p.ImportPath)+"."+test)
		}
		if len(s.alive) == 0 {
			continue
		}
		if err := s.run(ctx, slices.Contains(b.packages(), below(p.ImportPath))); err != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "%s: %.0f s of CPU time, %d mutants left\n", below(p.ImportPath), s.seconds, len(alive))
	}
	for _, x := range mutants {
		if slices.Contains(alive, x) {
			err = j.add(x, survived, "")
		} else if !slices.Contains(b.mutants, x) {
			err = j.add(x, invalid, "")
		}
		if err != nil {
			return err
		}
	}
	return nil
}
