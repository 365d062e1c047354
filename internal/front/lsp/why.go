package lsp

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	"molly"
	"molly/failure"
	"molly/internal/front/verification"
	"molly/internal/output/text"
	"molly/internal/spec/offered"
	"molly/provenance"
	"molly/verify"
	"molly/verify/expect"
)

// why explains why a tuple holds in the run with the target's faults. Without faults, it uses the
// failure-free run or, if the tuple does not hold there, the directive's counterexample.
func (q *request) why(t target) (string, error) { return q.explain(t, true) }

// whyNot is like why for a tuple that does not hold.
func (q *request) whyNot(t target) (string, error) { return q.explain(t, false) }

func (q *request) explain(t target, holds bool) (string, error) {
	p, d, err := q.rootProgram(t.URI)
	if err != nil {
		return "", err
	}
	tuple := t.Tuple
	if tuple == "" {
		if t.Position == nil {
			return "", invalid("neither a tuple nor a position is given")
		}
		if tuple = q.tupleAt(d, d.text.offset(*t.Position), p); tuple == "" {
			return "", invalid("no tuple at the cursor: select a fact or a relation in a rule")
		}
	}
	var ask *molly.Question
	if t.Faults != nil {
		ask, err = verification.ForRun(q.ctx, p, molly.Options{}, strings.Fields(*t.Faults), tuple)
	} else {
		ask, err = q.choose(p, molly.Options{}, forRuns)
	}
	if err != nil {
		return "", err
	}
	scenarios := []failure.Scenario{nil}
	if t.Faults != nil {
		sc, err := faultsOf(ask, *t.Faults)
		if err != nil {
			return "", err
		}
		scenarios[0] = sc
	}
	chosen := -1
	var goal provenance.Goal
	for i := 0; i < len(scenarios); i++ {
		run, err := ask.Run(q.ctx, scenarios[i])
		if err != nil {
			return "", err
		}
		g, found, err := goalIn(ask, run, tuple, holds)
		if err != nil {
			return "", err
		}
		if i == 0 || found == holds {
			chosen, goal = i, g
		}
		if found == holds {
			break
		}
		if t.Faults == nil && i == 0 {
			v, _ := ask.Verify(q.ctx, verification.Default()) // an error leaves the failure-free run
			if ended := context.Cause(q.ctx); ended != nil {
				return "", ended
			}
			if v != nil && v.Kind == verify.Counterexample {
				scenarios = append(scenarios, v.Findings[0].Scenario)
			}
		}
	}
	graph, err := ask.Explain(q.ctx, scenarios[chosen], goal)
	if err != nil {
		return "", err
	}
	var b bytes.Buffer
	fmt.Fprintf(&b, "In the run %s under %v:\n", describeRun(scenarios[chosen]), ask.Spec)
	err = text.Explanation(&b, ask.Subject(), graph, nil, false, provenance.TextOptions{Depth: 100})
	return b.String(), err
}

// describeRun names a run by its faults.
func describeRun(sc failure.Scenario) string {
	if len(sc) == 0 {
		return "without faults"
	}
	return "with " + expect.Written(sc)
}

// faultsOf parses faults in the syntax of expectations, such as "omit=a:b:1 crash=c@2".
func faultsOf(q *molly.Question, written string) (failure.Scenario, error) {
	var faults []failure.Fault
	for word := range strings.FieldsSeq(written) {
		f, err := failure.ParseFault(word, q.Nodes)
		if err == nil {
			f, err = offered.Find(q.Datalog(), q.Spec.Inputs, f)
		}
		if err != nil {
			return nil, invalid("%v", err)
		}
		faults = append(faults, f)
	}
	return q.Scenario(faults...)
}

// goalIn parses a tuple and reports whether it holds in a run. The time defaults to EOT or, if last
// is set, to the last time at which the tuple holds.
func goalIn(q *molly.Question, run *molly.Execution, tuple string, last bool) (g provenance.Goal, found bool, err error) {
	g, err = q.Goal(tuple)
	if err != nil {
		return g, false, invalid("%v", err)
	}
	if found = len(g.Matches(run.Run)) > 0; found || !last || strings.Contains(tuple[strings.LastIndex(tuple, ")")+1:], "@") {
		return g, found, nil
	}
	for at := q.Spec.EOT - 1; at > 0; at-- {
		earlier := g
		earlier.Time = at
		if len(earlier.Matches(run.Run)) > 0 {
			return earlier, true, nil
		}
	}
	return g, false, nil
}
