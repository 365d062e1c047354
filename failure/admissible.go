package failure

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/numeral"
)

// Allows returns an error if the failure model does not allow the fault on the given nodes.
// [Scenario.Admissible] also checks the limits on combinations of faults.
func (s Spec) Allows(f Fault, nodes []string) error {
	unknown := func(node string) error {
		return fmt.Errorf("%v: %q is not a node of this run (nodes: %s)", f, node, strings.Join(nodes, ", "))
	}
	switch {
	case f.Kind.OfTuple():
	case !slices.Contains(nodes, f.Node):
		return unknown(f.Node)
	case f.Time < 1:
		return fmt.Errorf("%v: times start at 1", f)
	case f.Kind.OfLink() && !slices.Contains(nodes, f.To):
		return unknown(f.To)
	}
	if err := descriptions[f.Kind].check(s, f); err != nil {
		return fmt.Errorf("%v: %w", f, err)
	}
	return nil
}

func (s Spec) allowsNo(what string) error {
	return fmt.Errorf("the failure model %v allows no %s", s, what)
}

func checkCrash(s Spec, f Fault) error {
	switch {
	case f.Time > s.EOT:
		return fmt.Errorf("the run ends at EOT, which is %d", s.EOT)
	case f.Time > s.LastCrash():
		return fmt.Errorf("nodes crash or go down at time %d at the latest", s.LastCrash())
	case !s.Crashable.Has(f.Node):
		return fmt.Errorf("only these nodes crash or go down: %s", s.Crashable)
	}
	return nil
}

func checkOutage(s Spec, f Fault) error {
	switch err := checkCrash(s, f); {
	case err != nil:
		return err
	case s.Restarts == 0:
		return s.allowsNo("restarts")
	case f.Until <= f.Time:
		return errors.New("a restart must come after the crash")
	case f.Until > s.EFF:
		return fmt.Errorf("a node must restart by EFF, which is %d", s.EFF)
	}
	return nil
}

func checkOmission(s Spec, f Fault) error { return s.checkLink(f, !s.NoLoss, "message loss", 0) }

func checkDelay(s Spec, f Fault) error { return s.checkLink(f, s.Delay > 0, "delay", s.Delay) }

func checkDuplicate(s Spec, f Fault) error {
	return s.checkLink(f, s.Twice, "duplication", s.CopyDelay())
}

func (s Spec) checkLink(f Fault, enabled bool, what string, maxRounds int) error {
	switch {
	case s.Async && !s.Reliable && !enabled:
		return errors.New("an asynchronous network has faults of single messages instead: use --lose and --arrive")
	case f.Node == f.To:
		return errors.New("a message from a node to itself always arrives")
	case f.Time >= s.EFF && f.Kind == Omission:
		return fmt.Errorf("messages are lost only at times before EFF, which is %d", s.EFF)
	case f.Time >= s.EFF:
		return fmt.Errorf("messages are delayed or duplicated only if they are sent before EFF, which is %d", s.EFF)
	case !s.Lossy.Has(f.Node, f.To):
		return fmt.Errorf("only these links lose, delay or duplicate messages: %s", s.Lossy)
	case !enabled:
		return s.allowsNo(what)
	case f.Kind != Omission && f.D < 1:
		return errors.New("the number of rounds must be at least 1")
	case f.D > maxRounds:
		return fmt.Errorf("the failure model %v allows at most %s", s, rounds(maxRounds))
	}
	return nil
}

func checkInput(s Spec, f Fault) error {
	switch {
	case !s.Inputs.has(f):
		return errors.New("no `may` clause declares this input")
	case f.Time > s.EOT:
		return fmt.Errorf("the run ends at EOT, which is %d", s.EOT)
	}
	return nil
}

func checkDeclared(s Spec, f Fault) error {
	switch {
	case f.Time >= s.EFF:
		return fmt.Errorf("faults occur only at times before EFF, which is %d", s.EFF)
	case !s.Inputs.has(f):
		return errors.New("the program cannot have this fault at this time")
	}
	return nil
}

func checkPause(s Spec, f Fault) error {
	switch {
	case s.Pauses == 0:
		return s.allowsNo("pauses")
	case f.Unsent && !s.PausesHoldMessages():
		return errors.New("under async=reliable with fifo, messages leave before a pause: delay them with --hold")
	case !s.Pausable.Has(f.Node):
		return fmt.Errorf("only these nodes pause: %s", s.Pausable)
	case f.Until <= f.Time:
		return errors.New("a pause must end after it begins")
	case f.Until > s.EFF:
		return fmt.Errorf("a node must resume by EFF, which is %d", s.EFF)
	}
	return checkDeclared(s, f)
}

func checkClock(s Spec, f Fault) error {
	switch {
	case s.Skew == 0:
		return s.allowsNo("clock skew")
	case f.Time < s.EFF && s.Inputs.Index(f) < 0:
		return errors.New("the program does not read localtime")
	}
	return checkDeclared(s, f)
}

func checkOffset(s Spec, f Fault) error {
	switch {
	case s.Skew == 0:
		return s.allowsNo("clock skew")
	case f.D < 1 || f.D > s.Skew:
		return fmt.Errorf("the offset must be between 1 and skew, which is %d", s.Skew)
	case !s.Inputs.has(f):
		return errors.New("the program does not read localtime")
	}
	return nil
}

func checkLostWrite(s Spec, f Fault) error {
	switch {
	case s.Restarts == 0:
		return s.allowsNo("restarts")
	case f.Time+1 >= s.EFF:
		return fmt.Errorf("a write is lost in the round before an outage, which must begin before EFF, which is %d", s.EFF)
	}
	return checkDeclared(s, f)
}

// InBounds reports whether the failure model allows a fault that is known to name only nodes.
func (s Spec) InBounds(f Fault) bool { return descriptions[f.Kind].check(s, f) == nil }

// Admissible returns an error that names the first fault or limit that violates the failure model
// on the given nodes.
func (s Scenario) Admissible(spec Spec, nodes []string) error {
	var failures Scenario
	used := map[int]int{}
	for _, f := range s {
		if err := spec.Allows(f, nodes); err != nil {
			return err
		}
		switch {
		case f.Kind.OfNode():
			if err := spec.canFollow(failures, f); err != nil {
				return fmt.Errorf("%v: %w", f, err)
			}
			failures = append(failures, f)
		case f.Kind.OfInput():
			budget, limit := spec.Inputs.Budget(f)
			used[budget]++
			if used[budget] > limit && f.Kind.IsFault() {
				return fmt.Errorf("%v: a run can have at most %s", f, numeral.Count(limit, "such fault"))
			} else if used[budget] > limit && limit > 1 {
				return fmt.Errorf("%v: this input occurs more than %d times", f, limit)
			} else if used[budget] > limit {
				return fmt.Errorf("%v: this input is chosen twice", f)
			}
		}
	}
	switch restarts := len(failures.Of(Outage)); {
	case len(failures) > spec.Crashes:
		return fmt.Errorf("%s, but the failure model %v allows %d", crashCount(failures), spec, spec.Crashes)
	case restarts > spec.Restarts:
		return fmt.Errorf("there are %d restarts, but the failure model %v allows %d", restarts, spec, spec.Restarts)
	case spec.MaxFaults > 0 && s.Size() > spec.MaxFaults:
		return fmt.Errorf("there are %d faults, but the failure model %v allows %d", s.Size(), spec, spec.MaxFaults)
	}
	return nil
}

// canFollow returns an error if a crash or outage conflicts with other failures of its node.
func (s Spec) canFollow(failures Scenario, f Fault) error {
	for _, g := range failures {
		switch {
		case g.Node != f.Node:
		case f.Kind == Crash && g.Kind == Crash:
			return fmt.Errorf("%s crashes twice", f.Node)
		case f.Conflicts(g):
			return fmt.Errorf("%s cannot also have %v: a node can fail again only after the round of its restart", f.Node, g)
		case s.Legacy:
			return fmt.Errorf("%s crashes or goes down twice", f.Node)
		}
	}
	return nil
}

func crashCount(failures Scenario) string {
	switch {
	case len(failures) == 1:
		return "1 node crashes"
	case failures.Of(Outage) != nil:
		return fmt.Sprintf("there are %d crashes", len(failures))
	}
	return fmt.Sprintf("%d nodes crash", len(failures))
}

func rounds(n int) string { return numeral.Count(n, "round") }
