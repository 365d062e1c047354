package verify

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/hazard/solver"
	"molly/provenance"
)

// Strategy is a way to choose the next scenario.
type Strategy uint8

// The strategies. Symbolic is the zero value, and Auto the default of the command line.
const (
	Symbolic Strategy = iota
	LDFI
	Exhaustive
	Random
	Auto
	Classes
	IC3
)

var strategyNames = [...]string{"symbolic", "ldfi", "exhaustive", "random", "auto", "classes", "ic3"}

func (s Strategy) String() string { return strategyNames[s] }

// MarshalText writes the strategy's name.
func (s Strategy) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// ParseStrategy reads a strategy's name.
func ParseStrategy(name string) (Strategy, error) {
	for i, n := range strategyNames {
		if n == name {
			return Strategy(i), nil
		}
	}
	return 0, fmt.Errorf("unknown strategy %q: choose auto, symbolic, classes, ic3, ldfi, exhaustive or random", name)
}

// Outcomes selects which post tuples an execution must have.
type Outcomes uint8

const (
	// AllRuns, the default, requires every pre tuple to be in post.
	AllRuns Outcomes = iota
	// FailureFree requires only the tuples that are in post in the failure-free run.
	FailureFree
)

// Check returns an error if the outcomes cannot apply to the program's invariants.
func (o Outcomes) Check(p *datalog.Program) error {
	// A transient relation is checked as a tuple of post, so the restriction would hide its violations.
	if o == FailureFree && p.Transients != nil {
		t := &p.Transients[0]
		return fmt.Errorf("--outcomes failure-free applies to pre and post, and cannot be combined with %s (%s); "+
			"select the other invariants with --invariant", p.FormatTransient(t), t.Pos.Short())
	}
	return nil
}

// DefaultMaxExecutions is the default limit for the Random strategy.
const DefaultMaxExecutions = 1000

// Options of a search. Spec and Nodes must be set.
type Options struct {
	Spec     failure.Spec
	Nodes    []string
	Strategy Strategy
	All      bool // every minimal counterexample, not just the first
	// Group, with All, reports one counterexample per symmetry class: the first by
	// failure.Scenario.Compare.
	Group    bool
	Solver   solver.Backend
	Outcomes Outcomes

	// Properties adds a verdict on each invariant and reachability claim.
	Properties bool
	// Earliest lets Symbolic stop at an early violation of a `never` rule if the remaining rounds are
	// expensive. See Verdict.MinimalUntil.
	Earliest bool
	// NoMinimize lets Symbolic report the first counterexample that the solver finds, after removing
	// unnecessary faults greedily. Verdict.Complete is then false. All overrides it.
	NoMinimize bool

	// Width sets how much LDFI learns from a run: an OR gate with at most Width children keeps all of
	// them, not only the true ones. 0 gives the paper's loop; a negative value means no limit.
	Width int
	// IgnoreNegation makes LDFI assume that notin premises stay true, like the first formula in
	// Appendix B of the paper. It may miss counterexamples, so it never certifies.
	IgnoreNegation bool
	Seed           uint64 // for Random, and for the guided runs of molly.Question.Verify
	// MaxExecutions limits the concrete runs. 0 means no limit, or DefaultMaxExecutions for Random.
	MaxExecutions int
	MaxFacts      int // as in eval.Options

	// Prover is required by IC3. Without it, Auto races only the other strategies.
	Prover Prover

	verdictOnly    bool // vacuity, warnings and the number of scenarios are not needed
	rival          bool // the search competes with a symbolic one; see race
	raceAlways     bool // for tests: start the rivals at once
	satSweepAlways bool // for tests: apply SAT sweeping and the symmetry of queues even to small problems

	// Progress, if set, receives progress events, one at a time.
	Progress func(Event)
}

// Event reports the progress of a search.
type Event struct {
	Kind EventKind
	// Executions is the number of concrete runs so far, including those for minimization.
	Executions int
	// Candidates is the number of scenarios that the solver has proposed so far.
	Candidates int
	// Scenario is the scenario that was run or is about to be. Exhaustive reports its runs in
	// batches and leaves it unset.
	Scenario failure.Scenario
	// Violated reports, for an Executed event, whether the scenario violated the invariant.
	Violated bool
	// Finding is the counterexample of a Confirmed event.
	Finding Finding
	// Growth is the current size of the symbolic evaluation, for a Grounding event.
	Growth eval.Growth
	// Lesson returns the formula of the remaining candidates, for a Learned event. Scenarios that
	// falsify it satisfy the invariant for the same reason as the run.
	Lesson func() string
	// DiagramNodes is the size of the BDD, for a Compiling event.
	DiagramNodes int
	// SafeUntil is as in [Partial].
	SafeUntil int
	// Ahead estimates the work of the rounds that the symbolic search of the strategy Auto has yet to evaluate.
	Ahead int64
}

// EventKind is the type of an Event.
type EventKind uint8

// The kinds of events.
const (
	Executed  EventKind = iota // a scenario was run
	Grounding                  // the symbolic evaluation is complete up to some time
	Grounded                   // the symbolic evaluation is complete
	Encoded                    // Symbolic: the query has been encoded as CNF
	Answered                   // Symbolic: the solver found a scenario, not yet minimized, or proved that there is none
	Proposed                   // the solver proposed a scenario
	Confirmed                  // a minimal counterexample was confirmed; in the order of Verdict.Findings
	Compiling                  // a decision diagram is growing
	Learned                    // LDFI: a run satisfied the invariant, which rules out similar scenarios
	Suspected                  // Symbolic: the solver found a violation, which is not yet minimized or confirmed
)

// ParseIgnoreNegation parses LDFI's negation mode, "exact" or "ignore".
func ParseIgnoreNegation(name string) (ignore bool, err error) {
	n, err := provenance.ParseNegation(name)
	if err != nil || n == provenance.Conservative {
		return false, fmt.Errorf("%q: choose exact or ignore (molly hazard also has conservative)", name)
	}
	return n == provenance.Ignore, nil
}
