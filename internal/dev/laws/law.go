package laws

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/volume"
)

// fullPrograms is the number of programs in a run that is not reduced.
const fullPrograms = 2000

// A Law is a property of every program.
type Law struct {
	preferences
	// programs, if set, replaces the generator, and so the preferences.
	programs func(*rand.Rand) *program
	check    func(*trial)
	share    float64 // the share of the programs that the law takes in a long run
	// sample, if not 0, is the number of programs in a reduced run, which then misses some pairs of features.
	sample   int
	decides  float64  // the smallest acceptable share of decided programs
	evidence []string // the cases that a run must have checked; see trial.checked
	// sampleDecides is the smallest acceptable number of decided programs in the sample.
	sampleDecides int
}

// Requiring returns the law for the programs that have some features, such as "parts".
func (l Law) Requiring(features ...string) Law {
	l.required = slices.Concat(l.required, features)
	return l
}

// A trial is one check of a law on one program.
type trial struct {
	*program
	*rand.Rand
	loader

	cases      []string // the program is decided if there is any
	violations []violation
}

// A violation is a counterexample to a law. Shrinking preserves its kind.
type violation struct{ kind, detail string }

// checked records that the law applied to the program in the named way.
func (t *trial) checked(name string) { t.cases = append(t.cases, name) }

func (t *trial) fail(kind, format string, args ...any) {
	t.violations = append(t.violations, violation{kind, fmt.Sprintf(format, args...)})
}

// load loads a program. It returns nil if the program is invalid.
func (t *trial) load(p *program) *subject {
	s, err := t.loader.subject(p)
	if err != nil {
		return nil
	}
	return s
}

// variant loads a variation of the program that must be valid. It returns nil if it is too large.
func (t *trial) variant(p *program) *subject {
	s, err := t.loader.subject(p)
	if tooLarge(err) {
		return nil
	}
	return must(s, err)
}

func (l Law) try(from loader, p *program, seed uint64) (t *trial) {
	t = &trial{program: p, Rand: rand.New(rand.NewPCG(seed, 1)), loader: from}
	defer func() {
		if cause := recover(); cause != nil {
			t.fail("panic", "%v\n%s", cause, debug.Stack())
		}
	}()
	l.check(t)
	return t
}

// Test checks the law on its share of a number of programs, or of the default if that is 0. It
// reports each kind of violation once, with a shrunk program.
//
// A run of at least one cycle of features also fails if it has gaps. It first tries to close them
// with more programs, so that an unrelated change to Molly does not fail the test.
func (l Law) Test(t *testing.T, firstSeed uint64, programs int) {
	const maxCycles = 20
	length := len(cycle(len(l.allowed())))
	count := volume.Of(cmp.Or(l.sample, length), int(math.Ceil(l.share*float64(cmp.Or(programs, fullPrograms)))))
	total := newTally()
	unfinished := func() bool {
		return count >= length && total.programs < maxCycles*length && l.gaps(total) != nil
	}
	for seed := firstSeed; total.programs < count || unfinished(); seed++ {
		if total.programs >= count && !l.closesGap(total, seed) {
			continue
		}
		l.testSeed(t, total, seed)
	}
	t.Log(total)
	if count >= l.sample && total.decided < l.sampleDecides {
		t.Errorf("only %d of %d programs were decided", total.decided, total.programs)
	}
	if count >= length {
		for _, gap := range l.gaps(total) {
			t.Error(gap)
		}
	}
}

// testSeed adds the trial of a seed to a tally, and reports each new kind of violation.
func (l Law) testSeed(t *testing.T, total *tally, seed uint64) {
	trial := l.trySeed(t.Context(), seed)
	for _, v := range total.add(trial, seed) {
		p, v := l.shrink(t.Context(), trial.program, seed, v)
		t.Errorf("%s (repeat with -seed %d -programs 1)\n%s\n\n%v", v.kind, seed, v.detail, p.files())
	}
}

// Rejects reports whether the law finds a violation whose kind contains a text. A test calls it on a
// law with a planted bug.
func (l Law) Rejects(ctx context.Context, kind string) bool {
	for seed := range uint64(200) {
		for _, v := range l.trySeed(ctx, seed).violations {
			if strings.Contains(v.kind, kind) {
				return true
			}
		}
	}
	return false
}

func (l Law) trySeed(ctx context.Context, seed uint64) *trial {
	from := newLoader(ctx)
	if l.programs != nil {
		return l.try(from, l.programs(randomFor(seed)), seed)
	}
	p, err := generate(from, seed, l.preferences)
	if err != nil {
		return &trial{program: p, violations: []violation{{"valid program rejected", err.Error()}}}
	}
	return l.try(from, p, seed)
}
