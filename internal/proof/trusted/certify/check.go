package certify

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
)

// InvalidError reports why a certificate is invalid.
type InvalidError struct{ Text string }

func (e *InvalidError) Error() string { return e.Text }

func invalid(format string, args ...any) error { return &InvalidError{fmt.Sprintf(format, args...)} }

// Check checks a certificate against a program, under today's meaning of the language. It fails with an
// *InvalidError, or inconclusively with a *SizeError or the context's error. If the certificate selects
// invariants, the program must have only those: see [Certificate.Select].
//
// If lrat is not nil, it receives the proof in LRAT format as it is checked, and write errors are
// returned too.
func Check(ctx context.Context, program *dedalus.Program, c *Certificate, lrat io.Writer) error {
	// The evidence applies only to the source and constants that it was issued for.
	err := cmp.Or(c.checkProgram(program), c.checkFields(), c.constants(program), CheckRoles(program, c.Nodes))
	if err != nil {
		return err
	}
	if err := c.checkSelection(program.Datalog()); err != nil {
		return err
	}
	if c.Inboxes != (program.Datalog().Queues != nil) {
		return invalid("the field inboxes does not match the program's queues")
	}
	return c.checkVerdict(ctx, program.Datalog(), lrat)
}

// CheckRoles returns an *InvalidError if the nodes of a certificate lack a node of a role. That node would take no
// step, so the evidence would be for a smaller system than the role states.
func CheckRoles(p *dedalus.Program, nodes []string) error {
	for _, r := range p.Roles() {
		for _, node := range r.Nodes {
			if !slices.Contains(nodes, node) {
				return invalid("the role %s has the node %s, but the certificate covers only the nodes %s",
					r.Name, failure.QuoteNode(node), failure.QuoteNodes(nodes))
			}
		}
	}
	return nil
}

// WithChoices returns a program with the inputs that the certificate's scenarios and clauses refer to.
func (c *Certificate) WithChoices(p *datalog.Program) (*datalog.Program, error) {
	if c.Verdict == Counterexample {
		return c.listing(p).ForRuns(context.Background(), c.Nodes, c.Spec, c.named())
	}
	return c.listing(p).WithChoices(context.Background(), c.Nodes, c.Spec)
}

// listing returns p, set to list its inputs as it did when the certificate was issued.
func (c *Certificate) listing(p *datalog.Program) *datalog.Program {
	// If the analysis of whole tuples has failed, it must not be tried again, because it can succeed in a later release.
	statesListing := c.Verdict == Certified && (c.OldVersion == 0 || c.OldVersion >= listingSince)
	if c.Refined || (c.Inboxes && !statesListing) {
		return p
	}
	return p.WithCoarseChoices()
}

// checkVerdict checks the verdict and its evidence.
func (c *Certificate) checkVerdict(ctx context.Context, p *datalog.Program, lrat io.Writer) error {
	if c.Invariant != InvariantOf(p) {
		return invalid("its invariant does not match the program")
	}
	// A transient relation is checked as a tuple of post, so it is exempt if the failure-free run violates it.
	if c.Verdict == Certified && c.Outcomes == FailureFree && p.Transients != nil {
		return invalid("a pass for the failure-free outcomes does not cover transient relations; verify the spec again")
	}
	k, err := c.newCheck(ctx, p)
	switch {
	case err != nil:
		return err
	case c.Vacuous != k.vacuous():
		return invalid("vacuous must be %t", k.vacuous())
	case c.Verdict == Counterexample:
		return k.counterexample(ctx, c)
	}
	return k.certified(ctx, c, lrat)
}

// constants returns an error if a constant differs between the program and the certificate.
func (c *Certificate) constants(program *dedalus.Program) error {
	all, replaced := Constants(program)
	for _, k := range c.Constants {
		i := slices.Index(all, k)
		if i < 0 {
			flag, value := dedalus.DefinitionFlag(k)
			return invalid("the certificate was issued with %s %s", flag, value)
		}
		all = all[i+1:] // the certificate must list them in the same order
	}
	// The identity covers only default values, so the certificate must list every override.
	for _, k := range replaced {
		if !slices.Contains(c.Constants, k) {
			flag, value := dedalus.DefinitionFlag(k)
			return invalid("the certificate was issued without %s %s", flag, value)
		}
	}
	return nil
}

// check is a verification problem with its failure-free run, which determines the required tuples.
type check struct {
	*Question
	program   *datalog.Program
	invariant string // as InvariantOf returns it
	free      *naive.Result
	prunes    func(*Fact) bool // reports whether a fact is claimed to hold in no run; may be nil
}

// newCheck lists only the inputs of a counterexample.
func (c *Certificate) newCheck(ctx context.Context, p *datalog.Program) (*check, error) {
	if c.Verdict != Counterexample {
		return newCheck(ctx, c.listing(p), &c.Question)
	}
	return c.checkWith(ctx, func() (*datalog.Program, error) { return p.WithScenario(c.Nodes, c.Spec, c.named()) })
}

func newCheck(ctx context.Context, p *datalog.Program, q *Question) (*check, error) {
	return q.checkWith(ctx, func() (*datalog.Program, error) { return p.WithChoices(ctx, q.Nodes, q.Spec) })
}

// checkWith calls list for the program with its inputs, once the problem is known to be valid.
func (q *Question) checkWith(ctx context.Context, list func() (*datalog.Program, error)) (*check, error) {
	if err := cmp.Or(q.checkFields(), q.tooLarge()); err != nil {
		return nil, err
	}
	p, err := list()
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), error(&SizeError{err.Error()}))
	}
	p = p.WithPool(q.Spec)
	k := &check{Question: q.of(p), program: p, invariant: InvariantOf(p)}
	k.free, err = k.run(ctx, nil)
	return k, err
}

func (k *check) run(ctx context.Context, s failure.Scenario) (*naive.Result, error) {
	within := naive.Work{MaxLooked: maxLooked / 10, MaxHolding: maxHeld, Context: ctx}
	r, err := naive.RunWithin(within, k.program, k.Nodes, k.Spec, s)
	if err != nil && context.Cause(ctx) == nil {
		return nil, &SizeError{err.Error()}
	}
	return r, context.Cause(ctx)
}

// vacuous reports whether the invariant is vacuous in the failure-free run. It returns false for
// every program with `never` rules.
func (k *check) vacuous() bool {
	if k.program.Never != datalog.NoRelation {
		return false
	}
	isRequired := func(t naive.Tuple) bool { return !k.program.HasInvariant() || k.required(t.Args) }
	return !slices.ContainsFunc(k.free.Outcomes(k.program), isRequired)
}

// required reports whether a pre tuple must be in post.
func (k *check) required(args []datalog.Value) bool {
	return k.Outcomes == AllOutcomes || k.free.Holds(k.program.Post, k.Spec.EOT, args)
}

// counterexample checks a counterexample by running its scenario.
func (k *check) counterexample(ctx context.Context, c *Certificate) error {
	s, err := k.scenario(c.Faults, c.Inputs)
	if err != nil {
		return err
	}
	r, err := k.run(ctx, s)
	if err != nil {
		return err
	}
	// The evaluator omits a head that overflows, which could itself cause the violation.
	if len(r.Overflows) > 0 {
		if rule := &k.program.Rules[r.Overflows[0].Rule]; rule.Aborts {
			return invalid("the run of %v has an error at %s: the program has no result", s, rule.Pos.Short())
		}
		return invalid("64-bit integer overflow or division by zero in the run of %v: the program has no result", s)
	}
	var violated []string
	for _, t := range k.violations(r) {
		violated = append(violated, factName(k.program, t))
	}
	slices.Sort(violated)
	if len(violated) == 0 {
		return invalid("the run of %v violates nothing", s)
	}
	// The list must be exact, because [Certificate.AnswersFor] relies on it without a run.
	if !slices.Equal(violated, c.Violated) {
		return invalid("the run of %v lacks %s", s, strings.Join(violated, ", "))
	}
	return nil
}

// violations lists a run's missing tuples, and its `never` tuples at their first times.
func (k *check) violations(r *naive.Result) (list []naive.Tuple) {
	if k.invariant == Persistent {
		return r.Lost(k.program, k.free)
	}
	if k.program.HasInvariant() {
		for _, args := range r.Violated(k.program) {
			if k.required(args) {
				list = append(list, naive.Tuple{Relation: k.program.Post, Time: k.Spec.EOT, Args: args})
			}
		}
	}
	return append(list, r.Never(k.program)...)
}

// certified derives the CNF again and checks its refutation.
func (k *check) certified(ctx context.Context, c *Certificate, lrat io.Writer) error {
	// The impossible facts need no trust. If a run derives some, the first of them depends on no
	// other, so the pruned encoding derives it too, and counts it as a violation.
	listed := map[string]bool{}
	for _, name := range c.Impossible {
		listed[name] = true
	}
	k.prunes = func(f *Fact) bool { return listed[f.Name] }
	e, err := k.plain(ctx)
	if err != nil {
		return err
	}
	if !slices.Equal(e.Impossible, c.Impossible) {
		return invalid("its impossible facts are out of order or do not match this program")
	}
	for i, l := range c.Loops {
		if err := e.AddLoop(l); err != nil {
			return invalid("loop %d: %v", i+1, err)
		}
	}
	// The proof is checked against the derived clauses. The stored ones must equal them, so that an
	// external proof checker reads the same formula.
	if cnf := e.DIMACS(); cnf != c.CNF {
		return invalid("its clauses do not match this program and failure model: they differ in line %d", firstDifference(cnf, c.CNF))
	}
	return e.CheckHintedProof(ctx, c.Proof, c.Hints, lrat)
}

// AskPruned encodes a verification problem as CNF. It derives nothing from the facts that are claimed to be impossible.
// Each of those facts counts as a violation, so a wrong claim makes the clauses satisfiable.
func AskPruned(
	ctx context.Context, p *datalog.Program, q *Question, impossible func(*Fact) bool,
) (*Plain, error) {
	k, err := newCheck(ctx, p, q)
	if err != nil {
		return nil, err
	}
	k.prunes = impossible
	return k.plain(ctx)
}
