package laws

import (
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"molly"
	"molly/failure"
	"molly/verify"
)

// Covered is the law that some admissible scenario reaches each limit that a verdict prints.
func Covered() Law { return covered(failure.Spec.DescribeOn) }

// A limit is a phrase in the description of a failure model.
type limit struct {
	name    string
	phrase  *regexp.Regexp
	reached func(w *witnesses, m match) bool
}

const timesPhrase = ` at times? (?:\d+ to )?(?P<time>\d+)`

// limits lists every phrase. An unknown phrase violates the law.
var limits = []limit{
	phrase("nothing", `no losses|no crashes|in FIFO order`, func(*witnesses, match) bool { return true }),
	phrase("losses", `any losses`+timesPhrase, linkFault(failure.Omission)),
	phrase("delay", `messages sent`+timesPhrase+` delayed by up to (?P<n>\d+) rounds?`, linkFault(failure.Late)),
	phrase("duplicates", `messages sent`+timesPhrase+` may be duplicated up to (?P<n>\d+) rounds? after the original`,
		linkFault(failure.Twice)),
	phrase("asynchrony", `an asynchronous network`+timesPhrase, asynchronousNetwork),
	phrase("reliable asynchrony", `single messages delayed in (?:any|FIFO) order until time (?P<time>\d+)`, heldMessage),
	phrase("links", `restricted to the links \S+`, anyLinkFault),
	phrase("crashes", `at most (?P<n>\d+) crash(?:es)?(?: of \S+)?(?: up to time (?P<time>\d+))?`, crashes),
	phrase("restarts", `(?:with restarts|of which (?P<n>\d+) may restart) up to time (?P<time>\d+)`, restarts),
	phrase("lost writes", `a restart may undo unsynced writes`, lostWrites),
	phrase("pauses", `(?:any|at most (?P<n>\d+)) pauses?(?: of \S+)? ending by time (?P<time>\d+)`, pauses),
	phrase("skew", `clocks up to (?P<n>\d+) ticks? ahead`, skew),
	phrase("declared faults", `fault (?P<name>\S+) at most (?P<n>\d+) times?`+timesPhrase, declaredFaults),
	phrase("total", `at most (?P<n>\d+) faults? in total`, totalFaults),
}

func phrase(name, pattern string, reached func(*witnesses, match) bool) limit {
	return limit{name, regexp.MustCompile("^(?:" + pattern + ")$"), reached}
}

// A match holds the named groups of a regular expression.
type match map[string]string

// find returns the first match in a text, or nil.
func find(re *regexp.Regexp, text string) match {
	groups := re.FindStringSubmatch(text)
	if groups == nil {
		return nil
	}
	m := match{}
	for i, name := range re.SubexpNames() {
		m[name] += groups[i]
	}
	return m
}

// number returns the value of a group, or 0 if it is absent.
func (m match) number(name string) int {
	n, _ := strconv.Atoi(m[name])
	return n
}

func covered(describe func(failure.Spec, []string) string) Law {
	law := Law{share: 1, decides: 0.9, evidence: []string{"number of scenarios"}}
	for _, l := range limits {
		law.evidence = append(law.evidence, l.name)
	}
	law.check = func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		w := &witnesses{t, s}
		for part := range strings.SplitSeq(describe(s.Spec, s.Nodes), ", ") {
			w.check(part)
		}
		w.checkCount()
	}
	return law
}

// witnesses searches for the scenarios that reach limits.
type witnesses struct {
	*trial
	*subject
}

func (w *witnesses) check(part string) {
	for _, l := range limits {
		if m := find(l.phrase, part); m != nil {
			w.checked(l.name)
			if !l.reached(w, m) {
				w.fail("unreached limit on "+l.name, "no scenario under %v reaches %q", w.Spec, part)
			}
			return
		}
	}
	w.fail("unknown phrase", "add %q to the table of limits", part)
}

// checkCount compares the printed number of scenarios with enumeration.
func (w *witnesses) checkCount() {
	printed := w.Spec.Scenarios(w.Nodes)
	if printed.Cmp(big.NewInt(500)) > 0 {
		return
	}
	w.checked("number of scenarios")
	distinct := map[string]bool{}
	for sc := range w.Spec.Each(w.Nodes) {
		if w.admits(sc) {
			distinct[sc.String()] = true
		}
	}
	if int64(len(distinct)) != printed.Int64() {
		w.fail("wrong number of scenarios", "%v are printed, but %d are admissible", printed, len(distinct))
	}
}

// extends reports whether some n of the candidates can be added to a scenario. Two pauses of a node
// that overlap are one pause.
func (w *witnesses) extends(sc failure.Scenario, n int, candidates []failure.Fault) bool {
	if n == 0 {
		return true
	}
	for i, f := range candidates {
		overlaps := slices.ContainsFunc(sc.Of(failure.Pause), func(p failure.Fault) bool {
			return f.Kind == p.Kind && f.Node == p.Node && f.Time < p.Until && p.Time < f.Until
		})
		larger := failure.NewScenario(append(slices.Clip(sc), f)...)
		if !overlaps && len(larger) > len(sc) && w.admits(larger) && w.extends(larger, n-1, candidates[i+1:]) {
			return true
		}
	}
	return false
}

// occurs reports whether an admissible scenario has n faults of a kind that satisfy a condition.
func (w *witnesses) occurs(n int, kind failure.Kind, wanted func(failure.Fault) bool) bool {
	candidates := slices.DeleteFunc(w.faultsOf(kind), func(f failure.Fault) bool { return !wanted(f) })
	return w.extends(nil, n, candidates)
}

// searched reports whether verify itself finds a run in which the premises hold, given more rules.
func (w *witnesses) searched(premises string, rules ...string) bool {
	rules = append(rules, `sometimes("limit") :- `+premises)
	probe := must(w.read(w.withClauses(rules...).files()))
	q := must(must(probe.Select("limit")).Question(molly.Options{}))
	verdict := must(q.Verify(w.ctx, molly.Search{Properties: true}))
	return len(verdict.PropertiesWith(verify.StatusReached)) > 0
}

func linkFault(kind failure.Kind) func(*witnesses, match) bool {
	return func(w *witnesses, m match) bool {
		return w.occurs(1, kind, func(f failure.Fault) bool { return f.Time == m.number("time") && f.D == m.number("n") })
	}
}

func anyLinkFault(w *witnesses, _ match) bool {
	return w.extends(nil, 1, w.faultsOf(failure.Omission, failure.Late, failure.Twice, failure.Lose, failure.Hold))
}

// asynchronousNetwork does not check the time, at which the program may have nothing to send.
func asynchronousNetwork(w *witnesses, _ match) bool {
	return w.extends(nil, 1, w.faultsOf(failure.Lose))
}

func heldMessage(w *witnesses, m match) bool {
	return w.occurs(1, failure.Hold, func(f failure.Fault) bool { return f.Time+1+f.D == m.number("time") })
}

// failures are rules that count the crashes and outages of a run.
var failures = []string{
	`failed("a", N, T, 1, 0) :- crash("a", N, T)`,
	`failed("a", N, T, 1, 1) :- outage("a", N, T, _)`,
	`failures(O, sum<C>, sum<R>) :- failed(O, _, _, C, R)`,
}

func crashes(w *witnesses, m match) bool {
	last := func(f failure.Fault) bool { return m["time"] == "" || f.Time == m.number("time") }
	return w.occurs(1, failure.Crash, last) && w.searched(fmt.Sprintf("failures(_, %s, _)", m["n"]), failures...)
}

// restarts checks the time and the number of restarts. A phrase without a number claims at least one.
func restarts(w *witnesses, m match) bool {
	last := func(f failure.Fault) bool { return f.Until == m.number("time") }
	return w.occurs(1, failure.Outage, last) &&
		(m["n"] == "" || w.searched(fmt.Sprintf("failures(_, _, %s)", m["n"]), failures...))
}

func lostWrites(w *witnesses, _ match) bool {
	return slices.ContainsFunc(w.faultsOf(failure.Outage), func(outage failure.Fault) bool {
		before := slices.DeleteFunc(w.faultsOf(failure.LostWrite), func(f failure.Fault) bool {
			return f.Time != outage.Time-1 || f.Location() != outage.Node
		})
		return w.extends(failure.Scenario{outage}, 1, before)
	})
}

func pauses(w *witnesses, m match) bool {
	return (m["n"] == "" || w.extends(nil, m.number("n"), w.faultsOf(failure.Pause))) &&
		w.occurs(1, failure.Pause, func(f failure.Fault) bool { return f.Until == m.number("time") })
}

func skew(w *witnesses, m match) bool {
	return w.searched("localtime(N, Local), now(N, T), Local == T + " + m["n"])
}

func declaredFaults(w *witnesses, m match) bool {
	named := func(f failure.Fault) bool { return strings.Contains(f.Node, m["name"]+"(") }
	last := func(f failure.Fault) bool { return named(f) && f.Time == m.number("time") }
	return w.occurs(m.number("n"), failure.Declared, named) && w.occurs(1, failure.Declared, last)
}

func totalFaults(w *witnesses, m match) bool {
	kinds := slices.DeleteFunc(slices.Collect(failure.AllKinds()), func(k failure.Kind) bool { return !k.IsFault() })
	return w.extends(nil, m.number("n"), w.faultsOf(kinds...))
}
