package theorem

import (
	"context"
	"math/rand/v2"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"molly/internal/dev/randprog"
)

// The numbers of programs in a run.
const (
	Sample = 20 // each generator has a turn
	Full   = 2000
)

// The names of the counts that decide a program.
const (
	proofs          = "proofs"
	counterexamples = "counterexamples"
)

// Test checks the law on some programs, one on each core. It fails if too few checks have finished.
func Test(t *testing.T, molly Molly, firstSeed uint64, programs int) {
	for _, gap := range testAll(t, molly, generators, firstSeed, programs).gaps(programs) {
		t.Error(gap)
	}
}

// TestBoundaries is [Test] for programs whose pass is false without one of its conditions. Each takes every
// front end, so there are fewer of them than the given number.
func TestBoundaries(t *testing.T, molly Molly, firstSeed uint64, programs int) {
	programs = max(min(programs, len(boundaries)), programs/10)
	for _, gap := range testAll(t, molly, boundaryTurns, firstSeed, programs).boundaryGaps(programs) {
		t.Error(gap)
	}
}

// TestClocked is [Test] for programs whose safety depends on time.
func TestClocked(t *testing.T, molly Molly, firstSeed uint64, programs int) {
	testFamily(t, molly, clocked, firstSeed, programs)
}

// TestParts is [Test] for programs that send messages with parts.
func TestParts(t *testing.T, molly Molly, firstSeed uint64, programs int) {
	testFamily(t, molly, generator{"Parts", fromSource(randprog.Parts)}, firstSeed, programs)
}

// TestTimedParts is [Test] for programs whose headers or parts hold times.
func TestTimedParts(t *testing.T, molly Molly, firstSeed uint64, programs int) {
	testFamily(t, molly, generator{"TimedParts", timedPartsProgram}, firstSeed, programs)
}

func testFamily(t *testing.T, molly Molly, family generator, firstSeed uint64, programs int) {
	total := testAll(t, molly, []generator{family}, firstSeed, programs)
	if total[proofs] < programs/10 || total["decided"] < programs/2 {
		t.Errorf("of %d programs, only %d are proved and %d decided", programs, total[proofs], total["decided"])
	}
}

func testAll(t *testing.T, molly Molly, generators []generator, firstSeed uint64, programs int) tally {
	return testEach(t, molly, generators, firstSeed, programs, (*trial).runAll)
}

// testEach runs some steps on each program.
func testEach(t *testing.T, molly Molly, generators []generator, firstSeed uint64, programs int, steps func(*trial)) tally {
	var lock sync.Mutex
	var workers sync.WaitGroup
	seeds, total := make(chan uint64), tally{}
	for range runtime.GOMAXPROCS(0) {
		dir := t.TempDir()
		workers.Go(func() {
			for seed := range seeds {
				trial := try(t.Context(), molly, generators, dir, seed, steps)
				lock.Lock()
				total.add(trial)
				lock.Unlock()
				if trial.failures != nil {
					t.Errorf("a program of %s fails (repeat with -seed %d -programs 1)\n%v", trial.generator, seed, trial)
				} else if programs == 1 {
					t.Log(trial)
				}
			}
		})
	}
	for i := range uint64(programs) {
		seeds <- firstSeed + i
	}
	close(seeds)
	workers.Wait()
	t.Logf("of %d programs, this many have each of the following:\n%v", programs, total)
	return total
}

func try(ctx context.Context, molly Molly, generators []generator, parent string, seed uint64, steps func(*trial)) *trial {
	t := &trial{ctx: ctx, random: rand.New(rand.NewPCG(24, seed)), molly: molly, counts: map[string]int{}}
	t.shares = rand.New(rand.NewPCG(25, seed))
	var err error
	if t.program, err = generate(ctx, generators, seed, t.random); err != nil {
		t.fail("cannot generate the program: %v", err)
		return t
	}
	// A command that overruns its timeout must not write to the files of the next program.
	if t.dir, err = os.MkdirTemp(parent, ""); err != nil {
		t.fail("cannot create a directory: %v", err)
		return t
	}
	defer os.RemoveAll(t.dir)
	steps(t)
	return t
}

func (t *trial) runAll() {
	t.runCommands()
	if !t.onlyProve {
		t.readFrontEnds()
		t.confirmClaims()
	}
	t.judgeClaims()
	t.checkProofsAgainstFindings()
}

func (t *trial) String() string {
	lines := slices.Concat(t.failures, t.log, []string{"-- " + mainFile + " --", t.source})
	if t.library != "" {
		lines = append(lines, "-- "+libraryFile+" --", t.library)
	}
	return strings.Join(lines, "\n")
}
