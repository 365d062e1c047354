package eval_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/eval/satsweep"
	"molly/failure"
	"molly/internal/dev/corpus"
	"molly/internal/dev/randprog"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// TestCorpus compares the work of the evaluator with testdata/corpus. The differential tests cannot
// notice a broken optimization, because it changes no result; these deterministic counts do. After
// an intended change, run the test with -update and check that the counts have not grown.
//
// A query is "space" or "run", followed by options, and for a run by its faults:
//
//	space sweep project
//	run max-facts=20 | omit=a:b:1
//
// The options are sweep, always (sweep and project whenever possible), project, skip (observers
// before EOT), max-facts=N and max-integer=N.
func TestCorpus(t *testing.T) {
	corpus.Run(t, "testdata/corpus/*.txtar", *update, func(name, source string) (corpus.Answer, error) {
		task, err := randprog.ParseTask(name, source)
		return func(query string) (string, error) { return describeWork(task, query) }, err
	})
}

// Evaluation checks for cancellation within a round, not only between rounds.
func TestCancellation(t *testing.T) {
	task, err := randprog.ParseTask("join.ded", `// molly: eot=1 eff=0 crashes=0 nodes=a
n("a", 0)@1;
n(N, X + 1) :- n(N, X), X < 60;
triple(N, X, Y, Z) :- n(N, X), n(N, Y), n(N, Z);
`)
	if err != nil {
		t.Fatal(err)
	}
	e, err := eval.New(task.Program, task.Nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	_, err = e.Run(cancelAfter(t, 3), task.Spec, nil)
	if !errors.Is(err, context.Canceled) {
		t.Errorf("Run: %v", err)
	}
	_, err = e.Build(cancelAfter(t, 3), task.Spec, eval.BuildOptions{})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("Build: %v", err)
	}
}

// polledContext cancels itself after a number of checks for cancellation.
type polledContext struct {
	context.Context
	cancel func()
	left   int
}

func cancelAfter(t *testing.T, polls int) context.Context {
	ctx, cancel := context.WithCancel(t.Context())
	return &polledContext{ctx, cancel, polls}
}

func (c *polledContext) poll() {
	c.left--
	if c.left < 0 {
		c.cancel()
	}
}

func (c *polledContext) Err() error {
	c.poll()
	return c.Context.Err()
}

// Value is how context.Cause looks for a cancellation.
func (c *polledContext) Value(key any) any {
	c.poll()
	return c.Context.Value(key)
}

func describeWork(task randprog.Task, query string) (string, error) {
	var b strings.Builder
	parts := strings.Split(query, " | ")
	words := strings.Fields(parts[0])
	number := func(key string) (n int) {
		for _, word := range words {
			if value, ok := strings.CutPrefix(word, key+"="); ok {
				n, _ = strconv.Atoi(value)
			}
		}
		return n
	}
	options := eval.Options{
		SkipObservers: slices.Contains(words, "skip"),
		MaxFacts:      number("max-facts"),
		MaxInteger:    int64(number("max-integer")),
	}
	var growth []eval.Growth
	options.Progress = func(g eval.Growth) { growth = append(growth, g) }
	queries, candidates := 0, 0
	if always := slices.Contains(words, "always"); always || slices.Contains(words, "sweep") {
		ask := func(c *circuit.Circuit, spec failure.Spec, nodes []string) satsweep.Question {
			question := askGini(c, spec, nodes)
			return func(_ context.Context, some []circuit.Lit) (failure.Scenario, bool, error) {
				queries, candidates = queries+1, candidates+len(some)
				return question(context.Background(), some)
			}
		}
		options.SATSweep = satsweep.Options{Ask: ask, Always: always}
	}
	e, err := eval.New(task.Program, task.Nodes, options)
	if err != nil {
		return "", err
	}
	ctx := context.Background()
	if words[0] == "run" {
		scenario, err := parseScenario(task, parts[1:])
		if err != nil {
			return "", err
		}
		if run, err := e.Run(ctx, task.Spec, scenario); err != nil {
			fmt.Fprintln(&b, "error:", err)
		} else {
			describeLineage(&b, run.Lineage)
			describeMessages(&b, run)
		}
	} else if space, err := e.Build(ctx, task.Spec, eval.BuildOptions{Project: slices.Contains(words, "project")}); err != nil {
		fmt.Fprintln(&b, "error:", err)
	} else {
		describeLineage(&b, &space.Lineage)
		describeCircuit(&b, space)
	}
	if len(growth) > 0 {
		g := growth[len(growth)*2/3]
		fmt.Fprintf(&b, "progress: %v (%d bytes, factor %.2f)\n", g, g.Bytes, g.Factor)
	}
	fmt.Fprintf(&b, "%d SAT queries with %d candidates\n", queries, candidates)
	return b.String(), nil
}

func parseScenario(task randprog.Task, texts []string) (failure.Scenario, error) {
	var faults []failure.Fault
	for _, text := range texts {
		f, err := failure.ParseFault(text, task.Nodes)
		if err == nil && f.Kind.OfInput() {
			f, err = task.Spec.Inputs.Find(f)
		}
		if err != nil {
			return nil, err
		}
		faults = append(faults, f)
	}
	return failure.NewScenario(faults...), nil
}

func describeLineage(b *strings.Builder, l *eval.Lineage) {
	var tuples, certain, given, derivations, premises, absent, bindings, skipped int
	for r := range l.Program().Relations {
		for time := 1; time <= l.EOT(); time++ {
			if l.Skips(datalog.RelID(r), time) {
				skipped++
			}
			for _, f := range l.At(datalog.RelID(r), time) {
				tuples++
				if l.Lit(f) == circuit.True {
					certain++
				}
				if l.Given(f) {
					given++
				}
				for id := range l.FiringsOf(f) {
					derivations++
					premises += len(l.Firing(id).Premises)
					absent += len(l.Firing(id).Absent)
				}
				for row := range l.RowsOf(f) {
					bindings += len(row.Bindings)
				}
			}
		}
	}
	fmt.Fprintf(b, "%d facts; over all times %d tuples, %d certain, %d given, %d tables skipped%s\n",
		l.Facts(), tuples, certain, given, skipped, eval.NameLargest(l.Largest()))
	fmt.Fprintf(b, "%d firings: %d derivations with %d premises and %d negated facts, %d aggregated bindings\n",
		l.Firings(), derivations, premises, absent, bindings)
	if len(l.Overflows())+len(l.Misdirected())+len(l.Silent()) > 0 {
		var overflows []string
		for _, o := range l.Overflows() {
			overflows = append(overflows, fmt.Sprintf("{%d %d %v}", o.Rule, o.Time, o.Lit))
		}
		fmt.Fprintf(b, "overflows %v, misdirected %v, silent %v\n", overflows, l.Misdirected(), l.Silent())
	}
}

func describeCircuit(b *strings.Builder, space *eval.Space) {
	size := func(c *circuit.Circuit) string {
		edges := 0
		for n := range c.Len() {
			edges += len(c.Children(circuit.Lit(2 * n)))
		}
		return fmt.Sprintf("%d nodes, %d edges", c.Len(), edges)
	}
	fmt.Fprintf(b, "circuit: %s", size(space.Circuit))
	if space.Projected {
		b.WriteString(", projected")
	}
	if r := space.Circuit.Reduction(); r != nil {
		fmt.Fprintf(b, "; reduced from %d nodes to %s, %d exclusions", len(r.Images), size(r.Reduced), len(r.Exclusions))
	}
	b.WriteString("\n")
}

// describeMessages lists the first messages, which show their order, and counts the arrivals of all.
func describeMessages(b *strings.Builder, run *eval.Run) {
	messages, arrivals := run.Messages(), 0
	for i, m := range messages {
		arrivals += len(m.Arrivals)
		if i < 4 {
			fmt.Fprintf(b, "%v sends %s at %d by rule %d, arrivals %v\n",
				m.From, datalog.FormatTuple(run.Program().Relations[m.Relation].Name, m.Args), m.Sent, m.Rule, m.Arrivals)
		}
	}
	fmt.Fprintf(b, "%d messages, %d arrivals\n", len(messages), arrivals)
}
