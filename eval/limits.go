package eval

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/base/numeral"
)

// LimitError reports that evaluation exceeded Options.MaxFacts.
type LimitError struct {
	What  string // the unit of Limit, such as "facts" or "rule firings"
	Limit int
	Time  int
	// Largest names the largest relations with their numbers of facts, largest first.
	Largest []RelationSize
	// Rule is the rule that was running, or -1.
	Rule int
	Pos  datalog.Position
}

// RelationSize is a relation with the number of its facts at all times.
type RelationSize struct {
	Name  string
	Facts int
}

func (e *LimitError) Error() string {
	var b strings.Builder
	fmt.Fprintf(&b, "more than %d %s at time %d", e.Limit, e.What, e.Time)
	if e.Rule >= 0 {
		fmt.Fprintf(&b, ", in the rule at %s", e.Pos.Short())
	}
	b.WriteString(NameLargest(e.Largest))
	return b.String()
}

// NameLargest formats the largest relations as a suffix for an error message, or returns "".
func NameLargest(largest []RelationSize) string {
	var b strings.Builder
	for i, r := range largest {
		if i == 0 {
			b.WriteString("; the largest relations are ")
		} else {
			b.WriteString(", ")
		}
		fmt.Fprintf(&b, "%s (%s)", r.Name, numeral.Count(r.Facts, "fact"))
	}
	return b.String()
}

func (m *machine) limitError(what string) error {
	e := &LimitError{What: what, Limit: m.options.MaxFacts, Time: m.now, Rule: -1}
	if m.running != nil {
		e.Rule, e.Pos = m.running.ID, m.running.Pos
	}
	e.Largest = m.Largest()
	return e
}

// Largest returns the three largest relations, largest first. Each includes the facts of its helpers.
func (l *Lineage) Largest() []RelationSize {
	sizes := make([]RelationSize, len(l.program.Relations))
	for r := range datalog.RelID(len(sizes)) {
		name := l.program.SourceName(r)
		source, ok := l.program.Lookup(name)
		if !ok {
			source = r
		}
		sizes[source].Name = name
		for i := int(r); i < len(l.tables)+len(l.sparse); i += len(sizes) {
			if l.sparse == nil || l.sparse[i] != nil { // a run that has failed lacks its later tables
				sizes[source].Facts += l.numbered(i).n
			}
		}
	}
	slices.SortStableFunc(sizes, func(a, b RelationSize) int { return cmp.Compare(b.Facts, a.Facts) })
	var largest []RelationSize
	for _, s := range sizes[:min(3, len(sizes))] {
		if s.Facts > 0 {
			largest = append(largest, s)
		}
	}
	return largest
}

// Overflow records that a rule computed an integer that does not fit in 64 bits, divided by zero,
// or aborted the run.
type Overflow struct {
	Rule   int
	Time   int
	Lit    circuit.Lit // the scenarios in which it happens
	ByZero bool        // the rule divided by zero
	// Reason describes the error if the rule is marked [datalog.Rule.Aborts].
	Reason string
}

// Overflows returns the overflows that some scenario may reach, in the order of time.
func (l *Lineage) Overflows() []Overflow { return l.overflows }
