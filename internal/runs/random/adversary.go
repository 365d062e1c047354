package random

import (
	"math/bits"
	"math/rand/v2"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify"
)

// The probabilities are fixed, because varying them between runs finds no more bugs.
const (
	messageRate = 0.2  // a message, or a link in one round, has a fault
	pauseRate   = 0.05 // a pause begins at a node in a round
	inputRate   = 0.25 // a may or fault rule takes an option
	failureRate = 0.75 // each crash that the failure model allows occurs
	unsentRate  = 0.25 // a pause falls between a step and its messages
)

// adversary implements [eval.Adversary].
//
// Invariant: the faults and inputs that it has returned since Failures form an admissible scenario.
type adversary struct {
	program    *datalog.Program
	spec       failure.Spec
	nodes      []string
	quiet      int // see New
	random     *rand.Rand
	optionRate float64 // with which a may or fault rule takes an option
	once       []bool  // by relation: see [datalog.Program.OffersOnce]

	failures failure.Scenario
	faults   int            // toward spec.MaxFaults
	used     map[string]int // the occurrences of each budget or input that has a limit
	resumes  map[string]int // by node: the end of its latest pause
}

func newAdversary(p *datalog.Program, o verify.Options, quiet int) *adversary {
	a := &adversary{
		program: p, spec: o.Spec, nodes: o.Nodes, quiet: quiet, optionRate: inputRate,
		random: rand.New(rand.NewPCG(o.Seed, uint64(o.Spec.EOT))), used: map[string]int{}, resumes: map[string]int{},
	}
	for id := range datalog.RelID(len(p.Relations)) {
		a.once = append(a.once, p.OffersOnce(id))
	}
	return a
}

func (a *adversary) chance(p float64) bool { return a.random.Float64() < p }

// wait draws a duration from 1 to most. Each order of magnitude is equally likely.
func (a *adversary) wait(most int) int {
	limit := 2 << a.random.IntN(bits.Len(uint(most)))
	return 1 + a.random.IntN(min(limit, most))
}

// spend returns the faults if the limit on their total has room for them, and otherwise nil.
func (a *adversary) spend(faults ...failure.Fault) []failure.Fault {
	if a.spec.MaxFaults > 0 && a.faults+len(faults) > a.spec.MaxFaults {
		return nil
	}
	a.faults += len(faults)
	return faults
}

// admit counts an occurrence of an input, unless that exceeds one of its limits.
func (a *adversary) admit(in datalog.Input, f failure.Fault) bool {
	budget := f.Node
	if f.Kind.IsFault() {
		budget = a.program.Budget(in)
	}
	if a.used[budget] > in.Repeats || (f.Kind.IsFault() && a.spend(f) == nil) {
		return false
	}
	a.used[budget]++
	return true
}

// Failures begins a run.
func (a *adversary) Failures() []failure.Fault {
	a.failures, a.faults = nil, 0
	clear(a.used)
	clear(a.resumes)
	crashable := slices.DeleteFunc(slices.Clone(a.nodes), func(n string) bool { return !a.spec.Crashable.Has(n) })
	for range a.spec.Crashes {
		if len(crashable) == 0 || !a.chance(failureRate) {
			continue
		}
		f := failure.CrashAt(crashable[a.random.IntN(len(crashable))], 1+a.random.IntN(a.spec.LastCrash()))
		if last := min(a.spec.LastCrash(), a.spec.EFF-1); a.spec.Restarts > 0 && last > 0 && a.chance(failureRate) {
			from := 1 + a.random.IntN(last)
			f = failure.OutageOf(f.Node, from, from+a.wait(a.spec.EFF-from))
		}
		if more := failure.NewScenario(append(slices.Clip(a.failures), f)...); more.Admissible(a.spec, a.nodes) == nil {
			a.failures, a.faults = more, len(more)
		}
	}
	return a.failures
}

func (a *adversary) Round(time int) (faults []failure.Fault) {
	for _, node := range a.nodes {
		faults = append(faults, a.pause(node, time)...)
	}
	for i, in := range a.program.Inputs {
		if in.Fault.Kind != failure.Pause && a.due(in, time) {
			if f := a.spec.Inputs.At(i, time); a.spec.InBounds(f) && a.admit(in, f) {
				faults = append(faults, f)
			}
		}
	}
	return faults
}

// due spreads the occurrences of a may fact or a clock fault over the rest of its window.
func (a *adversary) due(in datalog.Input, time int) bool {
	now, offered := slices.BinarySearch(in.Times, time)
	if !offered || time > a.quiet {
		return false
	}
	end, _ := slices.BinarySearch(in.Times, a.quiet+1)
	rate := min(float64(in.Repeats+1)/float64(end-now+1), 0.5)
	if in.Repeats == failure.Unlimited {
		rate = max(inputRate, 1/float64(end-now+1))
	}
	if in.Fault.Kind.IsFault() {
		rate /= float64(len(a.nodes))
	}
	return a.chance(rate)
}

func (a *adversary) pause(node string, time int) []failure.Fault {
	const budget = "pauses" // unlike this, the name of every input has parentheses or a dot
	if time >= a.spec.EFF || a.used[budget] >= a.spec.Pauses || a.resumes[node] > time || !a.spec.Pausable.Has(node) {
		return nil
	}
	if !a.chance(pauseRate) {
		return nil
	}
	f := failure.PauseOf(node, time, time+a.wait(a.spec.EFF-time))
	f.Unsent = a.spec.PausesHoldMessages() && a.chance(unsentRate)
	a.used[budget]++
	a.resumes[node] = f.Until
	return a.spend(f)
}

// silent reports whether a node has crashed or is down, so that its messages need no fault.
func (a *adversary) silent(node string, time int) bool {
	crash, crashes := a.failures.CrashTime(node)
	_, down := a.failures.OutageAt(node, time)
	return down || (crashes && crash <= time)
}

func (a *adversary) Link(from, to string, time int) []failure.Fault {
	// Each list begins with the mildest fault. An omission is the longest delay.
	delays, copies := a.spec.Latenesses(from, to, time), a.spec.Copies(from, to, time)
	if len(delays)+len(copies) == 0 || a.silent(from, time) || !a.chance(messageRate) {
		return nil
	}
	if len(delays) == 0 || (len(copies) > 0 && a.random.IntN(3) == 0) {
		return a.spend(copies[a.random.IntN(len(copies))])
	}
	if !a.spec.NoLoss && a.chance(0.5) {
		return a.spend(failure.Omit(from, to, time))
	}
	delay := delays[a.random.IntN(len(delays))]
	if delay.Kind == failure.Late && len(copies) > 0 && a.chance(0.5) { // a delayed message can be duplicated too
		return a.spend(delay, copies[a.random.IntN(len(copies))])
	}
	return a.spend(delay)
}

func (a *adversary) Message(name, from string, time int) []failure.Fault {
	if a.silent(from, time) || !a.chance(messageRate) {
		return nil
	}
	room := a.spec.LastAsyncArrival() - time - 1 // the longest delay
	lost := failure.LoseMessage(name, time)
	switch kind := a.random.IntN(3); {
	case a.spec.Reliable && room < 1:
		return nil
	case a.spec.Reliable:
		return a.spend(failure.HoldMessage(name, time, a.wait(room)))
	case kind == 0 || room < 1:
		return a.spend(lost)
	case kind == 1: // a delay
		return a.spend(lost, failure.ArriveAt(name, time+1+a.wait(room)))
	}
	return a.spend(failure.ArriveAt(name, time+1+a.wait(room)))
}

func (a *adversary) Takes(input datalog.RelID, time, options int, option func() []datalog.Value) bool {
	c := a.program.Relations[input].Choice
	// With many options, each node takes about as many as if it had one.
	rate := a.optionRate * min(1, float64(len(a.nodes))/float64(options))
	if a.once[input] || c.Fault == failure.LostWrite {
		rate = 0.5
	}
	if time > a.quiet || (c.Fault.IsDeclared() && time >= a.spec.EFF) || !a.chance(rate) {
		return false
	}
	args := option()
	if (c.Fault == failure.LostWrite && time+1 >= a.spec.EFF) || !c.Admits(a.spec, args, time) {
		return false
	}
	return a.admit(a.program.OptionInput(input, args), a.program.OptionFault(input, args, time))
}

func (a *adversary) Choose(time, options int) (_ int, chosen bool) {
	return a.random.IntN(options), time <= a.quiet
}
