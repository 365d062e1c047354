package host

import "molly/internal/front/command"

// Subject is a system under test. Its methods Debug, Step, Check, Fuzz, Minimize and Explore do
// the work of the commands without a command line.
type Subject = command.Subject

// Debug holds the options of Subject.Debug.
type Debug = command.Debug

// Step holds the script and options of Subject.Step.
type Step = command.Step

// Fuzz holds the options of Subject.Fuzz.
type Fuzz = command.Fuzz

// FuzzFlags registers the flags of fuzz and runs the campaign that they describe.
type FuzzFlags = command.FuzzFlags

// Found is the result of Subject.Fuzz.
type Found = command.Found

// Minimize holds the options of Subject.Minimize.
type Minimize = command.Minimize

// Replay replays saved traces as regression tests.
type Replay = command.Replay

// Explore holds the options of Subject.Explore.
type Explore = command.Explore

// Explored is the result of Subject.Explore.
type Explored = command.Explored

// Verdict is the conclusion of an exploration.
type Verdict = command.Verdict

// The verdicts.
const (
	Certified = command.Certified // no execution within the bounds has a violation
	Violated  = command.Violated
	Undecided = command.Undecided // the search was incomplete and found no violation
)
