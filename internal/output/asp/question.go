package asp

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Question is a verification problem: whether some admissible scenario violates the invariant.
type Question struct {
	Program *datalog.Program // after WithChoices, if it uses choose
	Nodes   []string
	Spec    failure.Spec
	// FailureFree requires only the tuples that post has in the failure-free run.
	FailureFree bool
}

// compares reports whether the invariant refers to the failure-free run.
func (q Question) compares() bool {
	if q.Program.HasInvariant() {
		return q.FailureFree
	}
	return q.Program.Never == datalog.NoRelation
}

// wide reports whether there are inputs, or faults other than losses and crashes.
func (q Question) wide() bool { return !q.Spec.Classic() || len(q.Program.Inputs) > 0 }

// links lists the links that may lose, delay or duplicate messages.
func (q Question) links() (list [][2]string) {
	for _, from := range q.Nodes {
		for _, to := range q.Nodes {
			if from != to && q.Spec.Lossy.Has(from, to) {
				list = append(list, [2]string{from, to})
			}
		}
	}
	return list
}

// hasLinkFaults reports whether link faults are possible.
func (q Question) hasLinkFaults() bool { return q.Spec.EFF > 1 && len(q.links()) > 0 }

func (q Question) loses() bool        { return q.hasLinkFaults() && !q.Spec.NoLoss }
func (q Question) delays() bool       { return q.hasLinkFaults() && q.Spec.Delay > 0 }
func (q Question) mayDuplicate() bool { return q.hasLinkFaults() && q.Spec.Twice }

// restarts reports whether outages are possible.
func (q Question) restarts() bool { return q.Spec.Restarts > 0 && q.Spec.EFF > 1 && len(q.Nodes) > 0 }

// faultAtom is the atom that represents a kind of fault or input in an answer.
type faultAtom struct {
	name      string
	arguments []string
	meaning   string
	possible  bool
}

// faultAtoms lists the atoms of an answer.
func (q Question) faultAtoms() []faultAtom {
	message := []string{"From", "To", "Time"}
	return []faultAtom{
		{"omit", message, "messages from From to To sent at Time are lost", q.loses()},
		{"late", append(message[:3:3], "Rounds"), "messages from From to To sent at Time are delayed by Rounds", q.delays()},
		{"twice", append(message[:3:3], "Rounds"), "messages from From to To sent at Time are duplicated Rounds later", q.mayDuplicate()},
		{"crash", []string{"Node", "Time"}, "Node crashes", q.Spec.Crashes > 0},
		{"outage", []string{"Node", "From", "Until"}, "Node goes down at From and restarts at Until", q.restarts()},
		{"input", []string{"Clause", "Tuple", "Time"}, "the tuple of that may clause, counted from 1, holds at Time", q.Program.Choices().HasOptional()},
		{"fault", []string{"Clause", "Fault", "Time"}, "that fault supplies the tuple of that clause at Time", len(q.declared()) > 0},
	}
}

// declared lists the limits on declared faults.
func (q Question) declared() []failure.Group {
	q.Spec.Inputs = q.Program.Choices()
	return slices.DeleteFunc(q.Spec.Groups(), func(g failure.Group) bool { return !g.Faults[0].Kind.IsFault() })
}
