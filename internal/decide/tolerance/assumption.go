package tolerance

import (
	"fmt"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/spec/implies"
)

// assumption describes a row: a kind of fault, or more nodes.
type assumption struct {
	name string
	// words describes the assumption in a model that has it.
	words func(failure.Spec) string
	// allow enables the faults. It never lowers a bound.
	allow    func(*failure.Spec)
	newNodes int
	// irrelevant and unsupported, if set, return why the assumption cannot affect a program or cannot
	// be checked on it, or "".
	irrelevant, unsupported func(*datalog.Program, []string) string
	// within names a row that may include this row; see includes. extends names one that is
	// easier to prove. Either can be "".
	within, extends string
	// cost orders the exact checks, so that a timeout leaves the expensive ones undecided. It exceeds that
	// of each row within this one.
	cost int
}

// addedDelay is the least delay of the row for delay. It lets a message overtake two others.
const addedDelay = 2

// The costs of the rows. One kind of fault on the spec's nodes costs 0, and each further crash or node adds 1.
const (
	restartCost = 1 // it includes a crash
	asyncCost   = 2
	nodeCost    = 3
)

const (
	asyncRow   = "async"
	restartRow = "restarts"
)

// assumptions lists the rows between the own model and the combination.
func assumptions(own failure.Spec, nodes []string) []assumption {
	list := []assumption{{
		name: "loss", words: onLinks("lost messages"), irrelevant: ignoresMessageFaults, within: asyncRow,
		allow: func(s *failure.Spec) { s.NoLoss = false },
	}}
	list = append(list, crashAssumptions(own, nodes)...)
	return append(list, assumption{
		name:  restartRow,
		cost:  restartCost,
		words: func(s failure.Spec) string { return numeral.Count(s.Restarts, "restart") + claim.OfNodes(s.Crashable) },
		allow: func(s *failure.Spec) { s.Crashes, s.Restarts = max(s.Crashes, 1), max(s.Restarts, 1) },
	}, assumption{
		name: "delay", words: describeDelay, irrelevant: ignoresMessageFaults, within: asyncRow,
		allow: func(s *failure.Spec) { s.Delay, s.FIFO = max(s.Delay, addedDelay), false },
	}, assumption{
		name: "duplication", words: onLinks("duplicated messages"), irrelevant: ignoresMessageFaults, within: asyncRow,
		allow: func(s *failure.Spec) { s.Twice = true },
	}, assumption{
		name: asyncRow, words: onLinks("asynchronous network"), irrelevant: ignoresMessageFaults,
		unsupported: refusesAsync, allow: allowAsync, cost: asyncCost,
	}, assumption{
		name:  "pauses",
		words: describePauses,
		allow: func(s *failure.Spec) { s.Pauses = max(s.Pauses, 1) },
	}, assumption{
		name: "skew", irrelevant: ignoresSkew,
		words: func(s failure.Spec) string { return "clock skew of " + numeral.Count(s.Skew, "tick") },
		allow: func(s *failure.Spec) { s.Skew = max(s.Skew, 1) },
	}, nodeAssumption(1), nodeAssumption(2))
}

func describePauses(s failure.Spec) string {
	if s.Pauses == failure.Unlimited {
		return "any pauses" + claim.OfNodes(s.Pausable)
	}
	return numeral.Count(s.Pauses, "pause") + claim.OfNodes(s.Pausable)
}

func describeDelay(s failure.Spec) string {
	if s.Reliable || implies.EmulatesLinks(s) { // these networks have no bound on a delay
		return onLinks("any delay, reordering")(s)
	}
	return onLinks(fmt.Sprintf("delay ≤ %d, reordering", s.Delay))(s)
}

// allowAsync also postpones EFF, after which an asynchronous network delivers no old message. The
// bounds then include the delayed messages and duplicates of the other rows.
func allowAsync(s *failure.Spec) {
	if (!s.Async || s.Reliable) && s.EFF > 1 {
		s.EFF = min(s.EFF+2*max(s.Delay, addedDelay), s.EOT)
	}
	if s.Reliable {
		s.MaxFaults *= 2 // each of its delays is now a loss and an arrival
	}
	s.Async, s.Reliable, s.FIFO = true, false, false
}

// crashAssumptions has a row for each number of crashes, up to all nodes that may crash.
func crashAssumptions(own failure.Spec, nodes []string) (list []assumption) {
	crashable := len(nodes)
	if own.Crashable != "" {
		crashable = len(own.Crashable.Names())
	}
	for n := 1; n <= crashable; n++ {
		words := "1 crash"
		if n > 1 {
			words = fmt.Sprint(n, " crashes")
		}
		list = append(list, assumption{
			name: crashRow(n), within: crashRow(n + 1), irrelevant: ignoresCrashes, cost: n - 1,
			words: func(s failure.Spec) string { return words + claim.OfNodes(s.Crashable) },
			allow: func(s *failure.Spec) {
				s.Crashes = max(s.Crashes, n)
				if s.MaxFaults > 0 {
					s.MaxFaults = max(s.MaxFaults, n)
				}
			},
		})
	}
	return list
}

const crashPrefix = "crashes="

func crashRow(n int) string { return crashPrefix + strconv.Itoa(n) }

// Crashes returns the number of crashes that the row is about, or 0 for other rows.
func (r *Row) Crashes() int {
	n, _ := strconv.Atoi(strings.TrimPrefix(r.Name, crashPrefix))
	return n
}

func nodeAssumption(n int) assumption {
	return assumption{
		name: fmt.Sprint("nodes+", n), newNodes: n, extends: fmt.Sprint("nodes+", n-1), cost: nodeCost + n - 1,
		words: func(failure.Spec) string { return numeral.Count(n, "more node") },
		allow: func(*failure.Spec) {},
	}
}

func onLinks(words string) func(failure.Spec) string {
	return func(s failure.Spec) string {
		if s.Lossy != "" {
			return words + " on lossy links"
		}
		return words
	}
}

// RowNames returns the names of the rows of a table, in order.
func RowNames(own failure.Spec, nodes []string) []string {
	names := []string{OwnRow}
	for _, a := range assumptions(own, nodes) {
		names = append(names, a.name)
	}
	return append(names, CombinedRow)
}

// widen adds assumptions to a model. If their faults need time before EFF and the model has none,
// it moves EFF to the end of the run.
func widen(spec failure.Spec, added ...assumption) failure.Spec {
	skew := spec.Skew
	for _, a := range added {
		if a.within != asyncRow || !implies.EmulatesLinks(spec) {
			a.allow(&spec)
		}
	}
	if spec.Async {
		spec = spec.AddAsync()
	}
	if spec.EFF <= 1 && ((decide.Effective(spec) != spec && !onlyKeepsCopies(spec)) || spec.Skew > skew) {
		spec.EOT = max(spec.EOT, 3)
		spec.EFF = spec.EOT - 1
		if spec.Async {
			spec.EFF = spec.EOT // as in allowAsync
		}
	}
	return spec
}

// onlyKeepsCopies reports whether a model has no faults before EFF but those that [decide.EffectiveFor] keeps.
func onlyKeepsCopies(spec failure.Spec) bool {
	quiet := decide.WithoutFiniteFaults(spec)
	quiet.Async, quiet.Reliable = true, true
	return quiet == spec
}

// faultless returns a model with the bounds and restrictions of spec, but no built-in faults.
func faultless(spec failure.Spec) failure.Spec {
	spec = decide.WithoutFiniteFaults(spec)
	spec.Crashes, spec.Skew = 0, 0
	return spec
}
