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
