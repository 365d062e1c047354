package summary

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide/claim"
	"molly/internal/decide/tolerance"
	"molly/internal/spec/counter"
	"molly/internal/spec/roles"
	"molly/verify"
)

// Scope states what a result covers, assumes and leaves out. The text, HTML and JSON reports all render it, so
// that none of them claims more than another.
type Scope struct {
	statements map[Topic][]phrase

	// Some of the statements, for machine-readable output.
	Assumed       []string
	Cutoffs       []string // see [claim.Cutoffs]
	NotCovered    []string // see [tolerance.NotCovered]
	AlsoCovered   []string // see [claim.Claim.AlsoCovered]
	CounterLimits []string // of a proof; see [counter.Limits]
}

// Topic is the title of a row of statements.
type Topic string

// The topics.
const (
	ModelRow     Topic = "Model"
	FaultsRow    Topic = "Faults"
	InputsRow    Topic = "Inputs"
	AssumedRow   Topic = "Assumed"
	ExcludedRow  Topic = "Not covered"
	RecoveryRow  Topic = "Recovery"
	ProvedRow    Topic = "Proved"
	CertifiedRow Topic = "Certified"
	ShallowRow   Topic = "Shallow"
	SampledRow   Topic = "Sampled"
	WitnessRow   Topic = "Witness"
	VacuousRow   Topic = "Vacuous"
	NoteRow      Topic = "Note"
	ObstacleRow  Topic = "Obstacle"
	NextRow      Topic = "Next"
	DetailsRow   Topic = "Details" // they limit nothing, and appear only on request
)

// Warns reports whether the statements of a topic are a reason to doubt a pass.
func (t Topic) Warns() bool {
	return t == InputsRow || t == ShallowRow || t == VacuousRow || t == NoteRow
}

// Statement is a phrase, and optionally a command that goes below it.
type Statement struct{ Text, Command string }

// phrase is a statement as a scope stores it.
type phrase struct {
	Statement
	advice string // what the user can try; [Scope.Rows] appends it to Text
	// isModel marks a statement that follows from the nodes and the failure model, which a table words from their values.
	isModel bool
}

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

// RemoveAdvice deletes the hints at flags and help pages, which the reader of a paper cannot use.
func (s *Scope) RemoveAdvice() {
	for _, list := range s.statements {
		for i := range list {
			list[i].advice = ""
		}
	}
}

// Add adds a statement without a command.
func (s *Scope) Add(topic Topic, format string, args ...any) {
	s.AddCommand(topic, fmt.Sprintf(format, args...), "")
}

// AddCommand adds a statement, unless its topic has it already.
func (s *Scope) AddCommand(topic Topic, text, command string) {
	s.add(topic, phrase{Statement: Statement{text, command}})
}

// addModel adds a statement about the nodes or the failure model.
func (s *Scope) addModel(topic Topic, format string, args ...any) {
	s.add(topic, phrase{Text: fmt.Sprintf(format, args...), isModel: true})
}

func (s *Scope) add(topic Topic, added phrase) {
	if s.statements == nil {
		s.statements = map[Topic][]phrase{}
	}
	if !slices.Contains(s.statements[topic], added) {
		s.statements[topic] = append(s.statements[topic], added)
	}
}

// Rows returns those of some topics that have statements. The short phrases of the model and of the
// exclusions are joined.
func (s *Scope) Rows(topics ...Topic) (rows []Row) {
	for _, topic := range topics {
		var list []Statement
		for _, statement := range s.statements[topic] {
			list = append(list, Statement{Text: statement.Text + statement.advice, Command: statement.Command})
		}
		if list == nil {
			continue
		}
		if topic == ModelRow || topic == ExcludedRow {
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
	s.addModel(ModelRow, "nodes %s", roles.List(nodes))
	if bounds != nil {
		s.addModel(ModelRow, "%s, bounds %v", numeral.Count(bounds.EOT, "round"), roles.WithRanges(*bounds))
	}
	if limits := counter.Limits(program); limits != nil {
		s.Add(ModelRow, "limited to %s", strings.Join(limits, ", "))
	}
	if program.StatesPrePost() && outcomes == verify.FailureFree {
		s.Add(ModelRow, "post needs only its tuples of the failure-free run")
	}
	if program.JudgesPersistence() && !program.OnlyClaims() {
		s.Add(NoteRow, "%s", DefaultApplies)
	}
}

func (s *Scope) assume(format string, args ...any) {
	s.addAssumption(phrase{Text: fmt.Sprintf(format, args...)})
}

func (s *Scope) addAssumption(assumed phrase) {
	s.Assumed = append(s.Assumed, assumed.Text+assumed.advice)
	s.add(AssumedRow, assumed)
}

// exclude adds the cutoffs, the kinds of faults and the sizes that a scope leaves out.
func (s *Scope) exclude(program *datalog.Program, spec failure.Spec, kinds []string) {
	s.NotCovered = kinds
	s.Cutoffs = claim.Cutoffs(program, spec)
	times, counts := claim.Limits(program, spec)
	for _, limit := range counts {
		advice := fmt.Sprintf(", which can hide a bug (try \"up to %d times\")", limit.Times+1)
		s.add(InputsRow, phrase{Text: fmt.Sprint(limit), advice: advice})
	}
	for _, cutoff := range times {
		s.Add(ExcludedRow, "%s", cutoff)
	}
	s.Add(ExcludedRow, "%s", tolerance.OtherSizes)
	if counter.Limits(program) != nil {
		s.Add(ExcludedRow, "larger limits")
	}
	if builtIn := slices.DeleteFunc(slices.Clone(kinds), tolerance.HasRecipe); len(builtIn) > 0 {
		s.addModel(ExcludedRow, "%s", strings.Join(builtIn, ", "))
	}
	if modeled := slices.DeleteFunc(slices.Clone(kinds), HasToleranceRow); len(modeled) > 0 {
		s.addModel(ExcludedRow, "%s", strings.Join(modeled, ", "))
	}
}

// HasToleranceRow reports whether molly tolerance tries a kind of fault. A spec must model the others itself.
func HasToleranceRow(kind string) bool { return !tolerance.HasRecipe(kind) }
