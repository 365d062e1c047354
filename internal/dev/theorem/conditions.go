package theorem

import (
	"fmt"
	"regexp"
	"strings"
)

// A condition is a regular expression that the text of a pass must match. It has the names and numbers
// of the JSON and few other words, so that it does not depend on how Molly builds its sentences.
type condition string

// literally matches a phrase, but not as the beginning of a larger number.
func literally(phrase string) condition {
	return condition(regexp.QuoteMeta(phrase) + `(\D|$)`)
}

func matching(format string, args ...any) condition { return condition(fmt.Sprintf(format, args...)) }

func (c condition) isIn(text string) bool { return regexp.MustCompile(string(c)).MatchString(text) }

// require fails for each condition that a text lacks.
func (t *trial) require(source, text string, conditions []condition) {
	for _, c := range conditions {
		if !c.isIn(text) {
			t.fail("a pass omits a condition\n  pass: %s\n  condition: %s\n  text: %s", source, c, text)
		}
	}
}

const withoutMessageFaults = `message faults|no loss`

// restrictions returns the conditions by which a claim covers less than the user has asked for.
func (c claim) restrictions() (list []condition) {
	for _, limit := range splitCaps(c.Caps) {
		list = append(list, literally(limit))
	}
	for _, define := range c.defines {
		role, found := strings.CutPrefix(define, "role ")
		if !found {
			list = append(list, literally(define))
			continue
		}
		name, nodes, _ := strings.Cut(role, "=")
		size := strings.Count(nodes, ",") + 1
		list = append(list, matching(`\b%d nodes?\b[^,;]*\b%s\b|%s`, size, name, literally(role)))
	}
	if c.failureFreeRounds > 0 {
		list = append(list, matching(`failure-free run after %d rounds?\b`, c.failureFreeRounds))
	}
	if c.narrowed {
		list = append(list, `\bwithout\b`)
	}
	if c.ifRestarted {
		list = append(list, `\bif\b[^,;]*\brestarts?\b`)
	}
	if c.stated != nil {
		for _, phrase := range c.stated.Conditions {
			list = append(list, literally(phrase))
		}
	}
	return list
}

// extent returns the conditions on time: the bounds of a claim, or the recovery that it leaves time for.
func (c claim) extent() []condition {
	switch {
	case c.bounded():
		return []condition{c.model.boundsCondition()}
	case c.eventually:
		return []condition{`eventual|unknown time`}
	case c.Recovery != nil && *c.Recovery > 0:
		return []condition{matching(`recover[^;]*\b%d rounds?\b|\b%[1]d rounds? after`, *c.Recovery)}
	}
	return nil
}

// conditions returns all that one sentence about a claim must state.
func (c claim) conditions() []condition { return append(c.restrictions(), c.extent()...) }

// boundsCondition accepts both 0 and 1 for an EFF that leaves no time for faults.
func (m model) boundsCondition() condition {
	eff := fmt.Sprint(m.EFF)
	if m.EFF <= 1 {
		eff = "[01]"
	}
	return matching(`⟨%d,%s,%d[;⟩]`, m.EOT, eff, m.Crashes)
}

// limits returns the settings by which a model admits fewer faults than its kinds suggest. A text can name
// a role instead of its nodes.
func (m model) limits() (list []condition) {
	add := func(holds bool, c condition) {
		if holds {
			list = append(list, c)
		}
	}
	add(m.NoLoss && !m.Async, `no (message )?loss`)
	add(m.Reliable, `reliable|any delay (and reordering )?of messages`)
	add(m.FIFO, `(?i)fifo`)
	add(m.Delay > 0, matching(`delay\D*%d\b`, m.Delay))
	add(m.MaxFaults > 0, matching(`faults ≤ %d\b|\b%[1]d faults?\b`, m.MaxFaults))
	add(m.Lossy != "", `(lossy|restricted to the links) \S+->`)
	add(m.Crashes > 0 && m.Crashable != "", `(crashable|at most \d+ crash(es)? of) \S`)
	add(m.Crashes > 0 && m.CrashUntil > 0, matching(`(crash-until|after time|up to round) %d\b`, m.CrashUntil))
	add(m.Pauses > 0 && m.Pausable != "", `(pausable|(at most \d+|any number of) pauses? of) \S`)
	return list
}

var (
	inputCutoff = regexp.MustCompile(`^more inputs of (\w+)`)
	fairness    = regexp.MustCompile(`no queue starves a message`)
)

// conditions returns the phrases that the whole page of a pass must have.
func (q qualifiers) conditions() (list []condition) {
	for _, sentence := range q.Assumed {
		// A table for a paper omits this advice.
		sentence, _, _ = strings.Cut(sentence, " For nodes of any speed")
		if fairness.MatchString(sentence) { // the text does not call the end of the faults EFF
			sentence = fairness.String()
		}
		list = append(list, literally(strings.TrimSuffix(sentence, ".")))
	}
	for _, cutoff := range q.Cutoffs {
		if match := inputCutoff.FindStringSubmatch(cutoff); match != nil {
			list = append(list, matching(`\b%s\b.*\b(once|\d+ times)`, match[1]))
		} else if _, time, isCrash := strings.Cut(cutoff, "crashes after time "); isCrash {
			list = append(list, matching(`crash(es)? after time %s\b`, strings.Fields(time)[0]))
		} else {
			list = append(list, literally(cutoff))
		}
	}
	for _, kind := range q.NotCovered {
		list = append(list, matching(`(?i)not cover.*%s`, literally(kind)))
	}
	for _, limit := range q.CounterLimits {
		list = append(list, literally(limit))
	}
	return list
}
