package text

import (
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/roles"
	"molly/verify"
)

// Subject is a program with the failure model and nodes under which it was run.
type Subject struct {
	// Files are the program's files and Include the include directories, as given on the command
	// line.
	Files   []string
	Include []string
	Define  []string // constants that were given, as NAME=VALUE

	Program  *datalog.Program
	Spec     failure.Spec
	Nodes    []string
	Outcomes verify.Outcomes
	// Own holds the settings of the program's directive, which command lines must override.
	Own dedalus.Settings

	Selected []string      // the names given with --invariant
	Doubts   verify.Doubts // at least those of the source alone
	// Unfinished means that EOT was chosen for a run that could not be followed to its end.
	Unfinished bool
	// Variable is the source of Program if the command accepts ranges for its constants, and otherwise nil.
	Variable *dedalus.Program
	// Arguments has the user's command line without the name of the program, or is nil.
	Arguments []string
}

// Name names the program in a sentence, with any guard that the user has removed.
func (s Subject) Name() string { return s.Program.Named(s.files()) }

func (s Subject) files() string { return strings.Join(s.Files, " ") }

// Title names the program with the flags that change it.
func (s Subject) Title() string {
	words := s.titleWords()
	for _, name := range s.Selected {
		words = append(words, "--invariant", Quote(name))
	}
	return strings.Join(words, " ")
}

// titleWords returns the name and the definitions of the program. They include the doubts that its directive accepts.
func (s Subject) titleWords() []string {
	s.Include = nil
	if s.Program != nil && s.Program.AcceptedDoubts != nil {
		accepts := func(definition string) bool { return strings.HasPrefix(definition, dedalus.AcceptPrefix) }
		s.Define = append(slices.DeleteFunc(slices.Clone(s.Define), accepts), dedalus.AcceptPrefix+strings.Join(s.Program.AcceptedDoubts, ","))
	}
	return append([]string{s.files()}, s.loaderFlags()...)
}

// shown returns a failure model as prose writes it.
func (s Subject) shown(spec failure.Spec) failure.Spec {
	return roles.WithRanges(roles.Abbreviate(s.Program, spec))
}

// tuple writes a tuple of a relation, without a time.
func (s Subject) tuple(r datalog.RelID, args []datalog.Value) string {
	return datalog.FormatTuple(s.Program.Relations[r].Name, args)
}

// onlyUnderFaults is the note on an invariant that is non-vacuous only under faults.
func (s Subject) onlyUnderFaults(owed verify.Owed) string {
	return s.Outcomes.DescribeOnlyUnderFaults(s.Program, owed)
}

// acceptedDoubts adds a line to the headline of a result that has no claim, if the user has accepted doubts about its
// program. That may be nil.
func (p *printer) acceptedDoubts(program *datalog.Program) {
	if program != nil && program.AcceptedDoubts != nil {
		p.printf("  accepted doubts: %s\n", listed(program.AcceptedDoubts))
	}
}
