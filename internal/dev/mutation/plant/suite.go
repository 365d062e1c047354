package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// maxKilobytes limits the memory of one test process.
const maxKilobytes = 6_000_000

// limits bound the time of one test process.
type limits struct {
	seconds int           // CPU time
	elapsed time.Duration // a deadlock uses no CPU time
}

// defaultLimits apply to a test whose normal duration is unknown.
var defaultLimits = limits{seconds: 180, elapsed: 15 * time.Minute}

// suite runs the tests of one package against mutants.
type suite struct {
	*build
	pkg       *goPackage
	firstTier bool
	alive     []*mutant
	onKill    func(m *mutant, test string) error
	seconds   float64 // CPU time so far
}

// result is the outcome of one test process.
type result struct {
	test    string // the -test.run pattern
	failed  bool
	output  string
	seconds float64 // CPU time
	elapsed time.Duration
	reached []string // mutant IDs
}

// limitsFor returns the limits for repeating a passing run with mutants. A group gets little time,
// because an early timeout only causes another bisection. For a single mutant it would be a kill.
func (r result) limitsFor(group []*mutant) limits {
	l := limits{seconds: 3 + int(5*r.seconds), elapsed: time.Second + 3*r.elapsed}
	if len(group) == 1 {
		l.elapsed = 15*time.Second + 10*r.elapsed
	}
	return l
}

// split separates the mutants that a run executed from the others.
func (r result) split(mutants []*mutant) (reached, others []*mutant) {
	for _, m := range mutants {
		if slices.Contains(r.reached, strconv.Itoa(m.id)) {
			reached = append(reached, m)
		} else {
			others = append(others, m)
		}
	}
	return reached, others
}

// run tries all tests. If kills are likely, it measures every test first and starts with the
// quickest. Otherwise it runs them together with all mutants, and measures only the failed ones.
func (s *suite) run(ctx context.Context, killsLikely bool) error {
	if out, err := s.goCommand(ctx, "test", "-c", "-vet=off", "-ldflags=-s -w", "-o", s.path("test"), s.pkg.ImportPath); err != nil {
		return fmt.Errorf("the tests of %s do not build: %w\n%s", s.pkg.ImportPath, err, out)
	}
	if !killsLikely {
		r, err := s.execute(ctx, s.alive, defaultLimits, "")
		if err != nil || !r.failed {
			return err
		}
		if failed := failedTests(r.output); failed != nil {
			return s.tryTests(ctx, failed)
		}
	}
	list, err := s.execute(ctx, nil, defaultLimits, "", "-test.list", "^(Test|Fuzz|Example)")
	if err != nil {
		return err
	}
	return s.tryTests(ctx, strings.Fields(list.output))
}

var failure = regexp.MustCompile(`(?m)^(?:    )?--- FAIL: (\S+)`)

// failedTests lists the failed tests of a run that finished, each replaced by its failed subtests
// if it has any. After a crash it returns nil, because some tests did not run.
func failedTests(output string) (names []string) {
	if !strings.Contains(output, "\nFAIL\n") {
		return nil
	}
	for _, match := range failure.FindAllStringSubmatch(output, -1) {
		names = slices.DeleteFunc(names, func(parent string) bool { return strings.HasPrefix(match[1], parent+"/") })
		names = append(names, match[1])
	}
	return names
}

// tryTests runs each test without mutants, and then with the mutants that it reaches.
func (s *suite) tryTests(ctx context.Context, names []string) error {
	var baselines []result
	for _, name := range names {
		r, err := s.execute(ctx, nil, defaultLimits, name)
		if err != nil {
			return err
		}
		if r.failed {
			fmt.Fprintf(os.Stderr, "%s: skipping %s, which fails without mutants\n", below(s.pkg.ImportPath), name)
		} else {
			baselines = append(baselines, r)
		}
	}
	slices.SortStableFunc(baselines, func(a, b result) int { return cmp.Compare(a.seconds, b.seconds) })
	for _, baseline := range baselines {
		reached, _ := baseline.split(s.alive)
		if err := s.bisect(ctx, baseline, reached); err != nil {
			return err
		}
	}
	return nil
}

// bisect kills each mutant of a group that makes a test fail by itself.
func (s *suite) bisect(ctx context.Context, baseline result, group []*mutant) error {
	if len(group) == 0 {
		return nil
	}
	r, err := s.execute(ctx, group, baseline.limitsFor(group), baseline.test, "-test.failfast")
	if err != nil {
		return err
	}
	first, second := r.split(group)
	switch {
	case len(first) == 0: // no mutant ran, so a failure is a flake
		return nil
	case !r.failed: // the mutants that ran may have kept the others from running
		return s.bisect(ctx, baseline, second)
	case len(group) == 1:
		s.alive = slices.DeleteFunc(s.alive, func(m *mutant) bool { return m == group[0] })
		if !strings.Contains(r.output, "--- FAIL") {
			return s.onKill(group[0], baseline.test+" (crash or timeout)")
		}
		return s.onKill(group[0], baseline.test)
	case len(second) == 0:
		first, second = group[:len(group)/2], group[len(group)/2:]
	}
	if err := s.bisect(ctx, baseline, first); err != nil {
		return err
	}
	return s.bisect(ctx, baseline, second)
}

// execute runs a test, or all tests if the name is empty, with some mutants.
func (s *suite) execute(ctx context.Context, active []*mutant, l limits, test string, flags ...string) (result, error) {
	if err := s.activate(active); err != nil {
		return result{}, err
	}
	if test != "" {
		flags = append(flags, "-test.run", "^"+strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^")+"$")
	}
	limited, cancel := context.WithTimeout(ctx, l.elapsed)
	defer cancel()
	script := fmt.Sprintf(`ulimit -t %d; ulimit -v %d; exec "$@"`, l.seconds, maxKilobytes)
	cmd := exec.CommandContext(limited, "sh", append([]string{"-c", script, "sh", s.path("test"), "-test.short"}, flags...)...)
	cmd.Dir, cmd.WaitDelay = s.pkg.Dir, time.Second
	// With -short, MOLLY_ALL adds only the tests marked tier.Slow. The nightly run sets MOLLY_LONG,
	// which would make every test run at full size for every mutant.
	cmd.Env = append(os.Environ(), "MOLLY_ALL=1", "MOLLY_LONG=")
	if s.firstTier {
		cmd.Env = append(cmd.Env, "MOLLY_ALL=")
	}
	start := time.Now()
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil || ctx.Err() != nil {
		return result{}, cmp.Or(context.Cause(ctx), err)
	}
	r := result{test: test, failed: !cmd.ProcessState.Success(), output: string(out)}
	r.seconds = (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	r.elapsed = time.Since(start)
	s.seconds += r.seconds
	r.reached, err = s.reached()
	return r, err
}
