package decide

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide/claim"
	"molly/verify/prove"
)

// A proof covers the delays of its failure model. This file has the two reasons to search slower networks: the user has
// not chosen one, or wants the margin of the chosen one. The search itself is in late_search.go.

const (
	// networkPart divides the work of a proof, for the test of an unstated network.
	networkPart = 4
	// testsPerTable is the number of tests whose least work the cells of a table share.
	testsPerTable = 2
	// delaysPart divides the work of that test, for the finite delays that precede an unbounded one.
	delaysPart = 3
	// narrowingWork multiplies it, for the search of a shorter delay. There is no pass to wait for by then.
	narrowingWork = 4
	// fallbackDelay replaces unbounded delays if the forms of a spec rule those out.
	fallbackDelay = 6
	// widestMargin is the most rounds that a search of finite delays adds to the stated one.
	widestMargin = 32
)

type tableCells struct{}

// SharingNetworkWork returns a context in which the cells of a table divide one budget for [Answer.TestNetwork]. Each
// has an equal part, so that no result depends on the order of the cells.
func SharingNetworkWork(ctx context.Context, cells int) context.Context {
	return context.WithValue(ctx, tableCells{}, cells)
}

// NetworkWork returns the work for one slower network in [Answer.TestNetwork].
func (a *Answer) NetworkWork(ctx context.Context) meter.Work {
	least := meter.Second
	if cells, _ := ctx.Value(tableCells{}).(int); cells > testsPerTable {
		least = least * testsPerTable / meter.Work(cells)
	}
	if a.Asked.beyondGiven { // the user has a verdict, and waits only for a note
		least /= 2
	}
	if a.Attempt == nil && a.Whole() == nil { // the searches for the other proofs may have used up the effort
		b := budget{effort: workOf(a.Effort), spent: a.spent}
		least = min(least, max(b.left()/2, b.effort/sparePart))
	}
	return max(least, a.proofWork/networkPart)
}

// TestNetwork searches with late messages for a failure of the invariants that the answer has theorems about, unless
// those cover delays. Without such a run, it returns the answers that prove some of them for any delay. A reliable
// network neither loses nor duplicates single messages.
func (a *Answer) TestNetwork(ctx context.Context, reliable bool) (run *prove.LateRun, proved []*Answer) {
	names, applies := a.punctualInvariants()
	if !applies {
		return nil, nil
	}
	ctx, end := worktrace.Begin(ctx, "late messages")
	defer end()
	p, work := a.Asked, a.NetworkWork(ctx)
	s, networks := newLateSearch(p, names, true), p.slowerNetworks(reliable)
	// Without a timeout, a long finite delay is only a costly way to reorder messages.
	widest := 1
	if measuresTime(p.Program) {
		widest = widestMargin
	}
	s.searchDelays(ctx, widest, work/delaysPart)
	if s.run == nil {
		proved = s.searchNetworks(ctx, networks, work)
	}
	if s.run == nil {
		if a.Attempt != nil && !a.Attempt.Options.Settle {
			for _, further := range proved {
				further.proveWithLateCrashes(ctx, work/2)
			}
		}
		return nil, proved
	}
	if !HasDuplicate(s.run.Scenario) {
		s.searchDelays(ctx, max(widestMargin, s.run.Spec.Delay), narrowingWork*work)
	}
	s.run.Settings = advisedNetwork(p.Program, s.run, networks[0])
	return s.run, nil
}

// proveWithLateCrashes tries to replace a proof in which crashes stop, because by default molly prove does not assume that.
func (a *Answer) proveWithLateCrashes(ctx context.Context, work meter.Work) {
	o := ProofOptions(a.Asked)
	if !o.Settle {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	o.Settle, o.Eventually = false, lacksRecovery(a.WholeProof())
	if r, _ := prove.Prove(ctx, a.Asked.Program, o); r.Verdict == prove.Proved { // a limit leaves the weaker proof
		a.Theorems = []*Theorem{a.Asked.state(&Theorem{Proof: r, Decided: r.Properties})}
	}
}

// statements returns all theorems of an answer, including those of its proof attempt.
func (a *Answer) statements() []*Theorem {
	list := slices.Clone(a.Theorems)
	if r := a.Attempt; r != nil && r.Verdict == prove.Proved {
		list = append(list, Stated(a.Asked.Program, r))
	} else if r != nil {
		list = append(list, PartsProved(a.Asked.Program, r)...)
	}
	if a.Instances != nil {
		list = append(list, a.Instances.Theorems...)
	}
	return list
}

// punctualInvariants returns the invariants of the theorems that cover no delay. The default invariant has no name.
func (a *Answer) punctualInvariants() (names []string, applies bool) {
	p := a.Asked
	if p.Program.OnlyClaims() || !claim.SendsToOthers(p.Program, p.Nodes) {
		return nil, false
	}
	for _, t := range a.statements() {
		if spec := t.Claim.Extent().Spec; spec.Async || spec.Delay > 0 {
			continue
		}
		applies = applies || p.Program.JudgesPersistence()
		for _, q := range p.Program.Invariants() {
			isAboutAll := t.Goal == Everything && !t.Smaller
			if (isAboutAll || t.Covers(q.Name)) && !slices.Contains(names, q.Name) {
				names = append(names, q.Name)
			}
		}
	}
	return names, applies || names != nil
}

// SetNetwork records what is known about late messages, and states every theorem again.
func (a *Answer) SetNetwork(n prove.Network) {
	a.network = n
	for _, t := range a.Theorems {
		t.Proof.Network = n
		a.Asked.state(t)
	}
	if r := a.Attempt; r != nil {
		r.Network = n
		if r.OnlyProgress != nil {
			r.OnlyProgress.Network = n
		}
	}
	if a.Instances != nil {
		a.Instances.SetNetwork(n)
	}
}

// Network returns the argument of [Answer.SetNetwork].
func (a *Answer) Network() prove.Network { return a.network }

// LateRun returns the run of [Answer.TestNetwork], or nil. The answer may be nil.
func (a *Answer) LateRun() *prove.LateRun {
	if a == nil {
		return nil
	}
	return a.network.Late
}

// slowerNetworks lists the failure models with unbounded delays that suit a program. The first is the one to adopt.
func (p Problem) slowerNetworks(reliable bool) (list []failure.Spec) {
	own := p.unbounded(nil).Spec
	once := own
	once.Async, once.Reliable = true, true
	if own.FIFO {
		once.NoLoss, once.Twice = true, false
	}
	switch {
	case reliable:
		list = []failure.Spec{once}
	case own.MaxFaults > 0: // only a reliable network counts a delay as one fault
		list = []failure.Spec{once, own.AddAsync()}
	default:
		list = []failure.Spec{own.WithAsync(), once}
	}
	list = slices.DeleteFunc(list, func(spec failure.Spec) bool {
		_, err := p.Program.WithFaults(p.Nodes, spec)
		return err != nil || spec.Validate(len(p.Nodes)) != nil
	})
	if len(list) == 0 {
		own.Delay = fallbackDelay
		return []failure.Spec{own}
	}
	return list
}

// advisedNetwork returns the settings under which the author should fix the protocol. They admit the run. No timeout
// survives an unbounded delay, so a protocol that measures time gets the delay of the run.
func advisedNetwork(p *datalog.Program, run *prove.LateRun, widest failure.Spec) string {
	spec := widest
	needsDelay := run.Spec.Delay > 0 && (measuresTime(p) || !widest.Async)
	if needsDelay || (run.Spec.Async && !run.Spec.Reliable) {
		spec = run.Spec
	}
	switch {
	case !spec.Async:
		return fmt.Sprint("delay=", spec.Delay)
	case !spec.Reliable:
		return "async=yes"
	case len(run.Scenario.Of(failure.Omission)) == 0:
		return "async=reliable"
	case spec.FIFO: // that network has no omissions
		return fmt.Sprint("delay=", run.Spec.Delay)
	}
	return "async=reliable loss=yes"
}

// Margin returns a run that fails under the shortest delay that it finds to have one, or nil. It applies if the problem
// has a finite delay, and its protocol measures time. proved means that the stated delay has a proof.
func Margin(ctx context.Context, p Problem, proved bool, work meter.Work) *prove.LateRun {
	if p.Spec.Async || !measuresTime(p.Program) || p.Program.OnlyClaims() || !claim.SendsToOthers(p.Program, p.Nodes) {
		return nil
	}
	ctx, end := worktrace.Begin(ctx, "longer delays")
	defer end()
	var names []string
	for _, q := range p.Program.Invariants() {
		names = append(names, q.Name)
	}
	s := newLateSearch(p, names, proved)
	s.searchDelays(ctx, p.Spec.Delay+widestMargin, work)
	return s.run
}

// measuresTime reports whether a rule of the protocol has a timeout, or reads a clock.
func measuresTime(p *datalog.Program) bool {
	isTimeout := func(t datalog.Timer) bool { return t.After > 0 || t.Every == 0 }
	return p.LocalTime != "" || slices.ContainsFunc(p.Timers(), isTimeout) || slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
		return !r.Generated() && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Positive && l.Atom.Relation == p.Now && l.Atom.Args[1].Kind == datalog.Variable
		})
	})
}
