package failure

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/internal/base/lazy"
	"molly/internal/base/numeral"
)

// Describe returns a sentence that states the effect of the fault on its own.
func (f Fault) Describe() string { return descriptions[f.Kind].describe(f) }

func describeOmission(f Fault) string {
	return fmt.Sprintf("messages from %s to %s at time %d are lost", f.Node, f.To, f.Time)
}

func describeDelay(f Fault) string {
	return fmt.Sprintf("messages from %s to %s at time %d are delayed by %s", f.Node, f.To, f.Time, rounds(f.D))
}

func describeDuplicate(f Fault) string {
	return fmt.Sprintf("messages from %s to %s at time %d are duplicated %s after the original", f.Node, f.To, f.Time, rounds(f.D))
}

func describeCrash(f Fault) string {
	return fmt.Sprintf("%s crashes at time %d: its messages are lost from then on", f.Node, f.Time)
}

func describeOutage(f Fault) string {
	return fmt.Sprintf("%s is down %s and restarts at time %d", f.Node, f.interval(), f.Until)
}

// interval names the rounds from Time to Until-1.
func (f Fault) interval() string {
	if f.Until == f.Time+1 {
		return fmt.Sprintf("at time %d", f.Time)
	}
	return fmt.Sprintf("from time %d to %d", f.Time, f.Until-1)
}

// ruleNumber matches the start of a tuple's name, up to the number that tells a relation's rules apart.
var ruleNumber = lazy.Regexp(`^([^(]*)#\d+\(`)

// Label returns the name of an input or declared fault for prose. Unlike Node, which flags need, it
// does not number the rule, as in wants#2("a").
func (f Fault) Label() string { return ruleNumber().ReplaceAllString(f.Node, "$1(") }

func describeInput(f Fault) string {
	if f.IsChoice() {
		return fmt.Sprintf("%s at time %d", f.Label(), f.Time)
	}
	return fmt.Sprintf("input %s occurs at time %d", f.Label(), f.Time)
}

func describeDeclared(f Fault) string { return fmt.Sprintf("%s occurs at time %d", f.Label(), f.Time) }

func describePause(f Fault) string {
	if f.Unsent {
		return fmt.Sprintf("%s is paused after its step at time %d, and its messages leave when it resumes at time %d", f.Node, f.Time, f.Until)
	}
	return fmt.Sprintf("%s is paused %s and resumes at time %d", f.Node, f.interval(), f.Until)
}

func describeClock(f Fault) string {
	if f.Step > 0 {
		return fmt.Sprintf("the clock of %s gains a tick after time %d", f.Node, f.Time)
	}
	return fmt.Sprintf("the clock of %s loses a tick after time %d", f.Node, f.Time)
}

func describeOffset(f Fault) string {
	return fmt.Sprintf("the clock of %s starts %s ahead", f.Node, numeral.Count(f.D, "tick"))
}

func describeLostWrite(f Fault) string {
	if tuple, found := strings.CutPrefix(f.Node, AsOfPrefix); found {
		return fmt.Sprintf("changes to the key of %s are not synced from time %d on, and the next outage undoes them", tuple, f.Time)
	}
	if tuple, old := strings.CutPrefix(f.Node, OldPrefix); old {
		return fmt.Sprintf("a change to %s is not synced at time %d, and the outage undoes it", tuple, f.Time)
	}
	return fmt.Sprintf("%s is not synced at time %d, and the outage loses it", f.Node, f.Time)
}

// Describe returns [Scenario.DescribeFault] for each fault.
func (s Scenario) Describe() []string {
	list := make([]string, len(s))
	for i, f := range s {
		list[i] = s.DescribeFault(f)
	}
	return list
}

// Describe lists the faults that the failure model allows, in prose.
func (s Spec) Describe() string {
	times := duringTimes(1, s.EFF-1)
	parts := []string{"no losses"}
	if times != "" && !s.NoLoss {
		parts[0] = "any losses" + times
	}
	async := s.allowsMessageFault(Lose)
	if async && !s.NoLoss {
		parts = slices.Insert(parts, 0, "an asynchronous network"+times)
	} else if async {
		parts[0] = "an asynchronous network" + times
	}
	if s.allowsMessageFault(Hold) {
		async = true
		order := "any"
		if s.FIFO {
			order = "FIFO"
		}
		parts = append(parts, fmt.Sprintf("single messages delayed in %s order until time %d", order, s.EFF))
	}
	if times != "" && s.Delay > 0 {
		order := ""
		if s.FIFO {
			order = ", in FIFO order"
		}
		parts = append(parts, fmt.Sprintf("messages sent%s delayed by up to %s%s", times, rounds(s.Delay), order))
	}
	if times != "" && s.Twice {
		parts = append(parts, fmt.Sprintf("messages sent%s may be duplicated up to %s after the original", times, rounds(s.CopyDelay())))
	}
	if times != "" && s.Lossy != "" && (!s.NoLoss || s.Delay > 0 || s.Twice || async) {
		parts = append(parts, fmt.Sprintf("restricted to the links %s", s.Lossy))
	}
	crashes := "no crashes"
	switch {
	case s.Crashes == 1:
		crashes = "at most 1 crash"
	case s.Crashes > 1:
		crashes = fmt.Sprintf("at most %d crashes", s.Crashes)
	}
	if s.Crashes > 0 && s.Crashable != "" {
		crashes += fmt.Sprintf(" of %s", s.Crashable)
	}
	if s.Crashes > 0 && s.CrashUntil > 0 {
		crashes += fmt.Sprintf(" up to time %d", s.CrashUntil)
	}
	parts = append(parts, crashes)
	switch {
	case s.Restarts > 0 && s.Restarts == s.Crashes:
		parts = append(parts, fmt.Sprintf("with restarts up to time %d", s.EFF))
	case s.Restarts > 0:
		parts = append(parts, fmt.Sprintf("of which %d may restart up to time %d", s.Restarts, s.EFF))
	}
	if s.mayLoseWrites() {
		parts = append(parts, "a restart may undo unsynced writes")
	}
	if times != "" && s.Pauses > 0 {
		of := ""
		if s.Pausable != "" {
			of = " of " + string(s.Pausable)
		}
		pauses := "at most " + numeral.Count(s.Pauses, "pause")
		if s.Pauses == Unlimited {
			pauses = "any pauses"
		}
		parts = append(parts, fmt.Sprintf("%s%s ending by time %d", pauses, of, s.EFF))
	}
	if s.declaredGroups(Clock) != nil || s.declaredGroups(Offset) != nil {
		parts = append(parts, fmt.Sprintf("clocks up to %s ahead", numeral.Count(s.Skew, "tick")))
	}
	parts = append(parts, s.describeDeclared()...)
	if s.MaxFaults > 0 {
		parts = append(parts, fmt.Sprintf("at most %s in total", numeral.Count(s.MaxFaults, "fault")))
	}
	return strings.Join(parts, ", ")
}

// describeDeclared returns a phrase for each limit on declared faults. The times of a rule are
// known only if all its faults are listed.
func (s Spec) describeDeclared() (parts []string) {
	add := func(f Fault, limit int, times string) {
		most := numeral.Count(s.withinTotal(limit), "time")
		parts = append(parts, fmt.Sprintf("fault %s at most %s%s", f.relation(), most, times))
	}
	unlisted := map[string]bool{}
	for _, c := range s.unlistedFaults() {
		if c.Fault.Kind == Declared && !unlisted[c.Budget] {
			unlisted[c.Budget] = true
			add(c.Fault, c.Repeats+1, fmt.Sprint(" before time ", s.EFF))
		}
	}
	for _, g := range s.declaredGroups(Declared) {
		first, last := g.Faults[0], g.Faults[len(g.Faults)-1]
		if budget := s.Inputs.list[s.Inputs.Index(first)].Budget; !unlisted[budget] {
			add(first, g.Max, duringTimes(first.Time, last.Time))
		}
	}
	return parts
}

// duringTimes returns a phrase such as " at times 1 to 3", or "" if the range is empty.
func duringTimes(first, last int) string {
	switch {
	case first > last:
		return ""
	case first == last:
		return fmt.Sprintf(" at time %d", first)
	}
	return fmt.Sprintf(" at times %d to %d", first, last)
}

// relation returns the name of the relation of a fault's tuple, without the sender of a message.
func (f Fault) relation() string {
	sender, _ := strconv.QuotedPrefix(f.Node)
	name, _, _ := strings.Cut(f.Node[len(sender):], "(")
	if _, message, sent := strings.Cut(name, chooses); sent {
		return message
	}
	return name
}
