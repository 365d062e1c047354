package warn

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
)

// This file searches for the mistakes that one run shows. The probes of all suspects form one program. Each violating run
// convicts the suspects whose probes fire in it, and the search continues with the others until the work is spent.

// A suspect is a mistake that the rules do not rule out.
type suspect struct {
	code  string
	probe datalog.Probe
	// report receives a run in which the probe fires. It returns an error if a limit keeps it from judging that run.
	report func(*sighting) error
}

// The codes of the mistakes.
const (
	codeRace         = "racing-updates"
	codeKeyConflict  = "key-conflict"
	codeNoNode       = "no-node"
	codeRemainder    = "negative-remainder"
	codeNoHeader     = "no-header"
	codeHistory      = "history"
	codeHiddenWait   = "hidden-wait"
	codeCrashedState = "crashed-state"
)

// ShownByOneRun reports whether the warnings with some code also apply to all larger sets of runs.
func ShownByOneRun(code string) bool {
	return slices.Contains([]string{
		codeRace, codeKeyConflict, codeNoNode, codeRemainder, codeNoHeader, codeHistory, codeHiddenWait, codeCrashedState,
	}, code)
}

const (
	// sparePart divides the work, for what the searches do beyond their limits: they charge in installments, and a finding
	// is replayed in any case.
	sparePart = 12
	// samplingPart divides the work under given bounds, for the runs that follow an unfinished exact search.
	samplingPart = 4
)

// mistakes reports the mistakes that some work finds. It returns the codes of the others that are still possible, and the
// first limit or error that has left any open.
func (c *checker) mistakes(work meter.Work) (sampled []string, limit error) {
	outer := c.ctx
	defer func() { c.ctx = outer }()
	c.ctx, c.allowed = meter.Counting(outer, &c.spent), work-work/sparePart
	leaveOpen := func(code string, err error) {
		if err != nil {
			sampled, limit = append(sampled, code), cmp.Or(limit, err)
		}
	}
	leaveOpen(codeCrashedState, c.within(c.left()/2, c.crashedState)) // it is no never invariant

	open := slices.Concat(
		c.racingUpdates(), c.keyConflicts(), c.misdirected(), c.negativeRemainders(), c.orphanedParts(), c.reusedIDs(), c.hiddenWaits(),
	)
	for len(open) > 0 {
		found, err := c.seek(probesOf(c.probed, open), c.left())
		var innocent []suspect
		for i, s := range open {
			if seen := sightingOf(found, i); seen != nil {
				leaveOpen(s.code, s.report(seen))
			} else {
				innocent = append(innocent, s)
			}
		}
		if len(innocent) == len(open) {
			if found != nil {
				err = &verify.InternalError{Text: "a run violates the probes, but none of them fires"}
			}
			for _, s := range open {
				leaveOpen(s.code, err)
			}
			break
		}
		open = innocent
	}
	sampled = slices.DeleteFunc(sampled, func(code string) bool {
		return slices.ContainsFunc(c.found, func(w verify.Warning) bool { return w.Code == code && !w.Harmless })
	})
	slices.Sort(sampled)
	return slices.Compact(sampled), limit
}

func probesOf(p *datalog.Program, suspects []suspect) *datalog.Program {
	var probes []datalog.Probe
	for _, s := range suspects {
		probes = append(probes, s.probe)
	}
	return p.WithProbes(probes...)
}

// left returns the remaining work for mistakes.
func (c *checker) left() meter.Work { return max(c.allowed-c.spent, 0) }

// brief returns the work for a search that judges a sighting. It leaves some to the other suspects.
func (c *checker) brief() meter.Work { return min(c.left()/2, meter.Second) }

// within runs a search with a limit on its work.
func (c *checker) within(work meter.Work, search func() error) error {
	outer := c.ctx
	limited, cancel := meter.WithLimit(outer, work)
	defer cancel()
	defer func() { c.ctx = outer }()
	c.ctx = limited
	return search()
}

// seek gives a program with never invariants to the ordinary searches. It returns a violating run, or nil without an
// error only if there is none.
func (c *checker) seek(p *datalog.Program, work meter.Work) (found *verify.Judged, err error) {
	if err := cmp.Or(c.worldErr, context.Cause(c.ctx)); err != nil {
		return nil, err
	}
	if c.Proof != nil {
		p = p.WithoutTransients()
		w, err := decide.Seek(c.ctx, p, c.Proof, work)
		return c.shrunk(p, w, err)
	}
	p = p.WithoutUnreadViews()
	err = c.within(work-work/samplingPart, func() (err error) {
		found, err = c.counterexample(p)
		return err
	})
	if found != nil || err == nil || c.lint {
		return found, err
	}
	o := c.options(c.Spec)
	o.Spec.Inputs = p.Choices()
	w, err := decide.Sample(c.ctx, p, o, err, work/samplingPart)
	return c.shrunk(p, w, err)
}
