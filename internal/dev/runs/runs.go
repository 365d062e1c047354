// Package runs makes concrete runs of small programs, for tests that should not import the searches.
package runs

import (
	"strconv"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// Of runs a program on nodes such as "a,b" up to a time, with faults such as "omit=a:b:1".
func Of(t testing.TB, source, nodes string, eot int, faults ...string) *eval.Run {
	t.Helper()
	program, problems := dedalus.ParseString("test.ded", source)
	if program == nil {
		t.Fatal(problems)
	}
	names := strings.Split(nodes, ",")
	spec := failure.Spec{EOT: eot, EFF: eot}
	var scenario []failure.Fault
	for _, word := range faults {
		f, err := failure.ParseFault(word, names)
		if err != nil {
			t.Fatal(err)
		}
		if f.Kind.OfNode() {
			spec.Crashes++
		}
		if f.Kind == failure.Outage {
			spec.Restarts++
		}
		scenario = append(scenario, f)
	}
	p, err := program.Datalog().WithScenario(names, spec, scenario)
	if err != nil {
		t.Fatal(err)
	}
	evaluator, err := eval.New(p, names, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := evaluator.Run(t.Context(), spec, failure.NewScenario(scenario...))
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// Pattern reads a relation and its arguments, such as "log b 1 _", as a pattern for a time.
func Pattern(t testing.TB, run *eval.Run, text string, time int) datalog.Fact {
	t.Helper()
	words := strings.Fields(text)
	relation, found := run.Program().Lookup(words[0])
	if !found {
		t.Fatalf("the program has no relation %s", words[0])
	}
	f := datalog.Fact{Relation: relation, Time: time, Args: make([]datalog.Value, len(words)-1)}
	for i, word := range words[1:] {
		if n, err := strconv.ParseInt(word, 10, 64); err == nil {
			f.Args[i] = datalog.Int(n)
		} else if word != "_" {
			f.Args[i] = datalog.String(word)
		}
	}
	return f
}
