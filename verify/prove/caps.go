package prove

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/random"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove/internal/translate"
)

// Caps holds the largest counter value that each named relation may store or send. It implements
// flag.Value.
type Caps map[string]int64

// InFlight is the name of the cap on the sendings that a FIFO link, or a queue for one message, holds.
const InFlight = translate.InFlight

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

// checkCaps tests a proof under caps against runs without them. It reports a violating run to the findings, and
// returns an error if the proof must be withdrawn for another reason.
func checkCaps(ctx context.Context, p *datalog.Program, o Options) error {
	if err := auditCaps(ctx, p, o); err != nil || o.found.refuted() {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(o.Caps)) {
		least, err := leastCap(ctx, p, o, name)
		if err != nil {
			return unsupported(obstacle.UncheckedCap.Because(err))
		}
		if o.Caps[name] < least {
			return unsupported(&obstacle.Obstacle{Kind: obstacle.LowCap, Name: name, Limit: o.Caps[name], Count: least})
		}
	}
	return nil
}

// suggestCap returns a cap that checkCaps accepts, with room for a few more steps of a counter.
func suggestCap(ctx context.Context, p *datalog.Program, o Options, name string) string {
	limit, _ := leastCap(ctx, p, o, name) // a proof under the cap reports the error
	if name != InFlight {
		limit = min(limit, math.MaxInt64-2) + 2
	}
	return Caps{name: max(3, limit)}.String()
}

// auditedRounds is how long the random runs of auditCaps have faults.
const auditedRounds = 24

// auditCaps looks for a violation among the runs that the caps of a proof exclude. They can include the
// failure-free run. Once it has seen a violation, it reports a witness or returns an error.
//
// Like leastCap, it has its own budget and ignores the end of the context.
func auditCaps(ctx context.Context, p *datalog.Program, o Options) error {
	if o.skipAudit {
		return nil
	}
	limited, cancel := meter.WithLimit(context.WithoutCancel(ctx), random.AuditWork(0))
	defer cancel()
	bounded := o.runOptions(auditedRounds, auditedRounds)
	var pending []random.Suspect
	for suspect := range random.Audit(limited, p, bounded, auditedRounds) {
		if !suspect.Final {
			pending = append(pending, suspect)
			continue
		}
		bounded.Spec = suspect.Spec
		w, err := confirmSuspect(ctx, p, bounded, suspect.Faults)
		switch {
		case err == nil:
			o.found.report(w)
		case !errors.As(err, new(*verify.InternalError)):
			err = unsupported(&obstacle.Obstacle{Kind: obstacle.UnreplayedAudit, Count: int64(suspect.Spec.EOT), Cause: err})
		}
		return err
	}
	return auditProgress(ctx, p, o, pending)
}

// auditProgress continues the audited runs that have not recovered when their faults stop, and reports one that
// is stuck. Until a longer run shows that, they contradict nothing, because they have had no time to recover.
func auditProgress(ctx context.Context, p *datalog.Program, o Options, pending []random.Suspect) error {
	limited, cancel := meter.WithLimit(context.WithoutCancel(ctx), random.AuditWork(0))
	defer cancel()
	for _, suspect := range pending {
		later, err := follow(limited, p, o, suspect.Spec, suspect.Faults)
		if err != nil || later.Clears > 0 {
			continue
		}
		bounded := o.runOptions(later.Lasts, auditedRounds)
		w, err := runAudited(ctx, p, bounded, suspect.Faults)
		if err == nil {
			o.found.reportWaiting(w)
		}
		return err
	}
	return nil
}

// runOptions returns the options for concrete runs with some bounds.
func (o Options) runOptions(eot, eff int) verify.Options {
	return verify.Options{Spec: o.Bounded(eot, eff), Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: o.MaxFacts}
}

// confirmSuspect minimizes and replays a violating run.
func confirmSuspect(
	ctx context.Context, source *datalog.Program, o verify.Options, faults []failure.Fault,
) (*Witness, error) {
	c, err := random.Shrink(ctx, source, o, faults, random.Fit{EOT: true, EFF: true})
	if err != nil {
		return nil, err
	}
	o.Spec = c.Spec
	return runAudited(ctx, source, o, c.Scenario)
}

// runAudited replays a violating run.
func runAudited(
	ctx context.Context, source *datalog.Program, o verify.Options, faults []failure.Fault,
) (*Witness, error) {
	p, err := source.ForRuns(ctx, o.Nodes, o.Spec, faults)
	if err != nil {
		return nil, err
	}
	o.Spec.Inputs = p.Choices()
	sc, err := o.Spec.Inputs.FindAll(faults)
	if err != nil {
		return nil, err
	}
	run, err := verify.Judge(context.WithoutCancel(ctx), p, o, sc) // it is no longer than the audited run
	if err != nil {
		return nil, err
	}
	if len(run.Violated) == 0 {
		return nil, &verify.InternalError{Text: "the audited run of " + sc.String() + " does not replay"}
	}
	return &Witness{Spec: o.Spec, Scenario: sc, Violated: run.Violated}, nil
}
