// Command plant is a mutation tester: it lists the mutants that the project's tests do not kill.
//
//	go run ./internal/dev/mutation/plant -sample 200 verify eval/...
//
// A mutant changes one expression or statement: it replaces an operator, constant or slice bound,
// negates a condition, or removes an operand or statement. Mutants are sampled by a hash of their
// text, so the sample is stable under unrelated edits.
//
// All mutants are compiled into one build (mutant schemata) through an overlay that leaves the
// working tree unchanged, and a file selects the active ones at run time. Each test runs with all
// surviving mutants active, and bisection isolates those that make it fail. A mutant counts as
// killed only if a test that passes without mutants fails, hangs or runs out of memory with that
// mutant alone. One mutant can mask another, so the score is a lower bound.
//
// equivalent.txt lists the mutants that cannot change behavior. See also docs/internals/testing.md.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
)

var defaultPackages = []string{
	"verify/internal/symmetry", "internal/proof/trusted/certify", "verify", "eval/...", "hazard/...",
	"sweep", "provenance", "internal/bdd", "verify/expect", "internal/output/asp", "viz/...",
}

type options struct {
	perFile    int
	perPackage int
	sample     int
	seed       uint64
	journal    string
	own        bool
	firstTier  bool
	again      bool
	list       bool
	only       string
	minRate    int // percent
}

func main() {
	var o options
	flag.IntVar(&o.perFile, "most", 4, "maximum number of mutants per file")
	flag.IntVar(&o.sample, "sample", 0, "sample `N` mutants uniformly from all packages instead of per file")
	flag.IntVar(&o.perPackage, "per-package", 0, "sample `N` mutants per package instead of per file")
	flag.Uint64Var(&o.seed, "seed", 1, "seed that selects the mutants")
	flag.StringVar(&o.journal, "journal", "", "record results in this file, and resume from it")
	flag.BoolVar(&o.own, "own", false, "run the package's own tests only")
	flag.BoolVar(&o.firstTier, "first-tier", false, "skip the tests marked tier.Slow")
	flag.BoolVar(&o.again, "again", false, "retry the surviving mutants in the journal")
	flag.BoolVar(&o.list, "list", false, "list the mutants without testing them")
	flag.StringVar(&o.only, "only", "", "test only mutants that contain this text")
	flag.IntVar(&o.minRate, "min-kill-rate", 100,
		"fail if the tests kill less than this `percentage` of the non-equivalent mutants")
	flag.Parse()
	if o.minRate < 0 || o.minRate > 100 {
		fmt.Fprintf(os.Stderr, "-min-kill-rate %d: must be between 0 and 100\n", o.minRate)
		os.Exit(2)
	}
	patterns := defaultPackages
	if flag.NArg() > 0 {
		patterns = flag.Args()
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o, patterns); err != nil {
		fmt.Fprintln(os.Stderr, strings.TrimSpace(err.Error()))
		os.Exit(1)
	}
}
