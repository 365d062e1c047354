// Package scope states what a result covers, assumes and leaves out. The text, HTML and JSON reports
// all render a [Scope], so that none of them claims more than another.
package scope

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/spec/claim"
	"molly/internal/spec/counter"
	"molly/internal/spec/roles"
	"molly/internal/tolerance"
	"molly/verify"
)

// Scope has the statements that qualify a result.
type Scope struct {
	statements map[Topic][]Statement

	// Some of the statements, for machine-readable output.
	Assumed       []string
	Cutoffs       []string // see [claim.Cutoffs]
	NotCovered    []string // see [tolerance.NotCovered]
	AlsoCovered   []string // see [claim.Extent.Beyond]
	CounterLimits []string // of a proof; see [counter.Limits]
}

// Topic is the title of a row of statements.
type Topic string

// The topics.
const (
	Model      Topic = "Model"
	Faults     Topic = "Faults"
	Inputs     Topic = "Inputs"
	Assumption Topic = "Assumed"
	Exclusion  Topic = "Not covered"
	Recovery   Topic = "Recovery"
	Proved     Topic = "Proved"
	Bounded    Topic = "Certified"
	Shallow    Topic = "Shallow"
	Sampled    Topic = "Sampled"
	Witness    Topic = "Witness"
	Vacuous    Topic = "Vacuous"
	Note       Topic = "Note"
	Obstacle   Topic = "Obstacle"
	Next       Topic = "Next"
	Details    Topic = "Details" // they limit nothing, and appear only on request
)

// Warns reports whether the statements of a topic are a reason to doubt a pass.
func (t Topic) Warns() bool { return t == Inputs || t == Shallow || t == Vacuous || t == Note }

// Statement is a phrase, and optionally a command that goes below it.
type Statement struct{ Text, Command string }

// Row has the statements of one topic.
type Row struct {
	Topic      Topic
	Statements []Statement
}

// Remove deletes the statements of some topics.
func (s *Scope) Remove(topics ...Topic) {
	for _, topic := range topics {
		delete(s.statements, topic)
	}
}

// Add adds a statement without a command.
func (s *Scope) Add(topic Topic, format string, args ...any) {
	s.AddCommand(topic, fmt.Sprintf(format, args...), "")
}

// AddCommand adds a statement, unless its topic has it already.
func (s *Scope) AddCommand(topic Topic, text, command string) {
	if s.statements == nil {
		s.statements = map[Topic][]Statement{}
	}
	if added := (Statement{text, command}); !slices.Contains(s.statements[topic], added) {
		s.statements[topic] = append(s.statements[topic], added)
	}
}

// Rows returns those of some topics that have statements. The short phrases of the model and of the
// exclusions are joined.
func (s *Scope) Rows(topics ...Topic) (rows []Row) {
	for _, topic := range topics {
		list := s.statements[topic]
		if list == nil {
			continue
		}
		if topic == Model || topic == Exclusion {
			var phrases []string
			for _, statement := range list {
				phrases = append(phrases, statement.Text)
			}
			list = []Statement{{Text: strings.Join(phrases, "; ")}}
		}
		rows = append(rows, Row{topic, list})
	}
	return rows
}

// DefaultApplies describes the invariant of a program that states none.
const DefaultApplies = "No invariant is stated, so the default applies: " +
	"persistent tuples of the failure-free run must hold."

// model states the instance of a program that was checked. bounds is nil for runs of any length.
func (s *Scope) model(program *datalog.Program, nodes []string, bounds *failure.Spec, outcomes verify.Outcomes) {
	s.Add(Model, "nodes %s", roles.List(nodes))
	if bounds != nil {
		s.Add(Model, "%s, bounds %v", numeral.Count(bounds.EOT, "round"), roles.WithRanges(*bounds))
	}
	if limits := counter.Limits(program); limits != nil {
		s.Add(Model, "limited to %s", strings.Join(limits, ", "))
	}
	if program.StatesPrePost() && outcomes == verify.FailureFree {
		s.Add(Model, "post needs only its tuples of the failure-free run")
	}
	if program.JudgesPersistence() && !program.OnlyClaims() {
		s.Add(Note, "%s", DefaultApplies)
	}
}

func (s *Scope) assume(format string, args ...any) {
	s.Assumed = append(s.Assumed, fmt.Sprintf(format, args...))
	s.Add(Assumption, format, args...)
}

// exclude adds the cutoffs, the kinds of faults and the sizes that a scope leaves out.
func (s *Scope) exclude(program *datalog.Program, spec failure.Spec, kinds []string) {
	s.NotCovered = kinds
	s.Cutoffs = claim.Cutoffs(program, spec)
	times, counts := claim.Limits(program, spec)
	for _, limit := range counts {
		s.Add(Inputs, "%v, which can hide a bug (try \"up to %d times\")", limit, limit.Times+1)
	}
	for _, cutoff := range times {
		s.Add(Exclusion, "%s", cutoff)
	}
	s.Add(Exclusion, "%s", tolerance.OtherSizes)
	if counter.Limits(program) != nil {
		s.Add(Exclusion, "larger limits")
	}
	if builtIn := slices.DeleteFunc(slices.Clone(kinds), tolerance.HasRecipe); len(builtIn) > 0 {
		s.Add(Exclusion, "%s", strings.Join(builtIn, ", "))
	}
	if modeled := slices.DeleteFunc(slices.Clone(kinds), HasToleranceRow); len(modeled) > 0 {
		s.Add(Exclusion, "%s (see molly help cookbook)", strings.Join(modeled, ", "))
	}
}

// HasToleranceRow reports whether molly tolerance tries a kind of fault. A spec must model the others itself.
func HasToleranceRow(kind string) bool { return !tolerance.HasRecipe(kind) }
