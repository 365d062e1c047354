package prove

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/datalog"
	"molly/internal/base/meter"
	"molly/internal/simulate"
	"molly/verify"
)

// Caps holds the largest counter value that each named relation may store or send. It implements
// flag.Value.
type Caps map[string]int64

// Set adds a list such as "term=3,epoch=2".
func (c *Caps) Set(text string) error {
	for item := range strings.SplitSeq(text, ",") {
		name, value, _ := strings.Cut(item, "=")
		n, err := strconv.ParseInt(value, 10, 64)
		if name == "" || err != nil {
			return fmt.Errorf("%q is not a cap: expected RELATION=N, such as term=3", item)
		}
		if _, twice := (*c)[name]; twice {
			return fmt.Errorf("%s has two caps", name)
		}
		if *c == nil {
			*c = Caps{}
		}
		(*c)[name] = n
	}
	return nil
}

// String returns the list that Set reads.
func (c Caps) String() string {
	var items []string
	for _, name := range slices.Sorted(maps.Keys(c)) {
		items = append(items, fmt.Sprint(name, "=", c[name]))
	}
	return strings.Join(items, ",")
}

// initialValues returns, for each relation, the largest counter value that the failure-free run both begins
// with and stores for its second round.
func initialValues(ctx context.Context, p *datalog.Program, o Options) map[string]int64 {
	spec := o.Bounded(2, 0)
	bound, err := p.WithScenario(o.Nodes, spec, nil)
	if err != nil {
		return nil
	}
	spec.Inputs = bound.Choices()
	run, err := verify.Judge(ctx, bound, verify.Options{Spec: spec, Nodes: o.Nodes, MaxFacts: o.MaxFacts}, nil)
	if err != nil {
		return nil // the searches report such errors
	}
	first, kept := map[string]int64{}, map[string]int64{}
	raise := func(largest map[string]int64, c column, time int) {
		name := bound.SourceName(c.relation)
		for _, f := range run.Run.At(c.relation, time) {
			largest[name] = max(largest[name], run.Run.Args(f)[c.index].Number())
		}
	}
	for _, c := range slices.Concat(cycles(bound)...) {
		raise(first, c, 1)
		if stored(bound, c.relation) {
			raise(kept, c, 2)
		}
	}
	for name, value := range kept {
		kept[name] = min(value, first[name])
	}
	return kept
}

// checkInitialValues withdraws a proof whose cap is below the value with which a relation begins. Such a cap
// admits little more than the runs in which the node is paused.
func (r *Result) checkInitialValues(ctx context.Context, p *datalog.Program) {
	if r.Verdict != Proved || len(r.Options.Caps) == 0 {
		return
	}
	initial := initialValues(context.WithoutCancel(ctx), p, r.Options) // a timeout must not leave the proof unchecked
	for _, name := range slices.Sorted(maps.Keys(initial)) {
		if limit, capped := r.Options.Caps[name]; capped && initial[name] > limit {
			reason := fmt.Sprintf("%s begins with at least %d, so it exceeds the cap in its first round: raise the cap", name, initial[name])
			*r = Result{Verdict: Unknown, Options: r.Options, Reason: reason, Latches: r.Latches}
			return
		}
	}
}

// auditedRounds is how long the random runs of auditCaps have faults.
const auditedRounds = 24

// auditCaps looks for a violation among the runs that the caps of a proof exclude. They can include the
// failure-free run.
func (r *Result) auditCaps(ctx context.Context, p *datalog.Program) {
	o := r.Options
	if r.Verdict != Proved || len(o.Caps) == 0 || o.skipAudit {
		return
	}
	limited, cancel := meter.WithLimit(ctx, simulate.AuditWork(0))
	defer cancel()
	bounded := verify.Options{Spec: o.Bounded(auditedRounds, auditedRounds), Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: o.MaxFacts}
	for suspect := range simulate.Audit(limited, p, bounded, auditedRounds) {
		if !suspect.Final {
			continue // a cap says nothing about progress
		}
		bounded.Spec = suspect.Spec
		small, err := simulate.Shrink(ctx, p, bounded, suspect.Faults, simulate.Fit{EOT: true, EFF: true})
		if err != nil {
			continue
		}
		if w := confirmed(ctx, p, bounded, small); w != nil {
			*r = Result{Verdict: Counterexample, Options: o, Witness: w, Latches: r.Latches}
			return
		}
	}
}

// confirmed returns the witness for a shrunk run, or nil if a limit prevents that.
func confirmed(ctx context.Context, source *datalog.Program, o verify.Options, c simulate.Counterexample) *Witness {
	p, err := source.ForRuns(ctx, o.Nodes, c.Spec, c.Scenario)
	if err != nil {
		return nil
	}
	o.Spec, o.Spec.Inputs = c.Spec, p.Choices()
	sc, err := o.Spec.Inputs.FindAll(c.Scenario)
	if err != nil {
		return nil
	}
	run, err := verify.Judge(ctx, p, o, sc)
	if err != nil || len(run.Violated) == 0 {
		return nil
	}
	return &Witness{Spec: o.Spec, Scenario: sc, Violated: run.Violated}
}
