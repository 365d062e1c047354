package crosscheck_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/explain/cause"
	"molly/internal/explain/waits"
	"molly/internal/facts"
	"molly/provenance"
)

func holdsIn(run *eval.Run, f datalog.Fact) bool {
	return len(provenance.Goal{Fact: f}.Matches(run)) > 0
}

// Every statement of a cause is true of the run, every effect disappears with its fault, and
// every fault is either placed or redundant.
func TestCausesAreTrue(t *testing.T) {
	kinds := map[cause.Action]int{}
	for i := range volume.Tiered(6, 60, 1500) {
		n := *seed + uint64(i)
		w, scenarios := newWideWorld(t, n, randprog.Options{})
		if w == nil {
			continue
		}
		r := rand.New(rand.NewPCG(n, 34))
		free := w.run(t, nil)
		for _, sc := range scenarios[:min(volume.Tiered(2, 4, 4), len(scenarios))] {
			run, tried := w.run(t, sc), 0
			for j, goal := range w.goals(r, 200) {
				if (j > 1 && holdsIn(run, goal.Fact) == holdsIn(free, goal.Fact)) || tried > 6 {
					continue
				}
				tried++
				s, err := cause.Find(t.Context(), run, goal.Fact, waits.DefaultWork)
				if err != nil {
					t.Fatal(err)
				}
				errs := w.causeErrors(t, run, s)
				if again, _ := cause.Find(t.Context(), run, goal.Fact, waits.DefaultWork); fullText(s) != fullText(again) {
					errs = append(errs, "not deterministic")
				}
				if text := s.DescribeConflict() + "\n" + s.Timeline() + s.Text(); len(errs) > 0 {
					t.Fatalf("seed %d, %v, %v: %q\n%s\n%s", n, w.spec, sc, errs, text, w.source)
				}
				for _, step := range s.Rows {
					kinds[step.Action]++
				}
			}
		}
	}
	if want := volume.Tiered(8, 11, 11); len(kinds) < want {
		t.Errorf("Find returned %d kinds of steps, want at least %d: %v", len(kinds), want, kinds)
	}
}

func fullText(s *cause.Cause) string {
	text := s.Text() + s.Timeline()
	for _, step := range s.Rows {
		text += fmt.Sprintln(step.Rank, s.Effects(step))
	}
	return text
}

func (w *world) causeErrors(t *testing.T, run *eval.Run, s *cause.Cause) (errs []string) {
	expect := func(what string, in *eval.Run, f datalog.Fact, holds bool) {
		if holdsIn(in, f) != holds {
			errs = append(errs, fmt.Sprintf("%s: %s under %v", what, w.program.FormatFact(f), in.Scenario))
		}
	}
	for _, c := range s.Conflict {
		expect("conflict", run, c.Fact, c.Holds)
	}
	for _, c := range s.Changes() {
		c.Tuple.Time = c.Time
		expect("change", run, c.Tuple, !c.Lost && !c.Missing)
	}
	for _, f := range run.Scenario.Of(failure.Input) {
		if !strings.Contains(expandSets(withoutValueNames(s.Text())), shortTuple(f.Node)) {
			errs = append(errs, fmt.Sprintf("%v is not in the cause", f))
		}
	}
	placed := slices.Clone(s.Story.Redundant)
	for _, step := range s.Rows {
		switch step.Action {
		case cause.Input:
			if _, down := run.Scenario.OutageAt(step.Node, step.Time); !down {
				expect("supplied", run, step.Tuple, true)
			}
		case cause.Fact, cause.Derived, cause.Kept,
			cause.Old, cause.Ignored:
			expect("gained", run, step.Tuple, true)
		case cause.Blocked:
			expect("blocked", run, step.Tuple, false)
		case cause.Discarded, cause.Missing:
			expect(string(step.Action), run, step.Tuple, false)
		case cause.Expired:
			expect("expired", run, step.Tuple, false)
			expect("before expiry", run, facts.At(step.Tuple, step.Tuple.Time-1), true)
		case cause.Sent, cause.Lost, cause.Delayed, cause.Duplicated:
			if step.Action == cause.Sent && !step.Rule.Aggregates() {
				expect("received", run, step.Tuple, true)
			}
			if !slices.ContainsFunc(run.Messages(), func(m eval.Message) bool {
				return m.Sent == step.Time && m.From.Text() == step.Node && slices.Equal(m.Args, step.Tuple.Args)
			}) {
				errs = append(errs, "never sent: "+w.program.FormatFact(step.Tuple))
			}
		}
		if old := step.Change().Old; old != nil {
			expect("before the write", run, *old, true)
			expect("replaced", run, datalog.Fact{Relation: old.Relation, Args: old.Args, Time: step.Tuple.Time}, false)
		}
		for _, f := range step.Erased {
			if slices.Contains(w.program.Stable, f.Relation) {
				errs = append(errs, "stable but erased: "+w.program.FormatFact(f))
			}
		}
		placed = append(placed, step.Faults...)
		if len(s.Effects(step)) == 0 {
			continue
		}
		without := w.run(t, slices.DeleteFunc(slices.Clone(run.Scenario),
			func(f failure.Fault) bool { return f == step.Origin() }))
		for _, c := range s.Effects(step) {
			expect("effect", run, c.Fact, c.Holds)
			if len(s.Story.Redundant) == 0 {
				expect("effect without the fault", without, c.Fact, !c.Holds)
			}
		}
	}
	for _, f := range run.Scenario {
		if !slices.Contains(placed, f) {
			errs = append(errs, fmt.Sprintf("%v is not mentioned", f))
		}
	}
	return errs
}

const impossible = ", and cannot under this failure model"

var impossibleTuple = regexp.MustCompile(`(\w+\([^()]*\))(?:@([\d…, ]*\d))?(?: does not hold)?(?:, so .* has nothing to persist)?` + impossible)

// No form of an explanation calls a tuple impossible if some execution has it.
func TestImpossibleTuplesAreImpossible(t *testing.T) {
	claims := 0
	for i := range volume.Tiered(15, 40, 600) {
		n := *seed + uint64(i)
		w, scenarios := newWideWorld(t, n, randprog.Options{})
		if w == nil {
			continue
		}
		var runs []*eval.Run
		for _, sc := range scenarios[:min(len(scenarios), 30)] {
			runs = append(runs, w.run(t, sc))
		}
		g, err := provenance.Explain(t.Context(), runs[0], w.space, w.goals(rand.New(rand.NewPCG(n, 35)), 8)...)
		if err != nil {
			t.Fatal(err)
		}
		text, reason := g.Text(provenance.TextOptions{}), g.Reason()
		for _, lines := range []int{5, 20, 30, 45, 1000} {
			brief, _ := reason.Brief(lines, provenance.TextOptions{}, nil)
			text += brief
		}
		for line := range strings.Lines(text) {
			if !strings.Contains(line, impossible) {
				continue
			}
			m := impossibleTuple.FindStringSubmatch(line)
			if m == nil {
				t.Fatalf("seed %d: cannot parse %q", n, line)
			}
			for _, tuple := range expandTimes(m[1], m[2]) {
				goal, err := provenance.ParseGoal(w.program, w.spec.EOT, tuple)
				if err != nil {
					t.Fatalf("seed %d: %q: %v", n, line, err)
				}
				claims++
				if count(&w.space.Lineage, &provenance.Node{Goal: goal}) > 0 ||
					slices.ContainsFunc(runs, func(run *eval.Run) bool { return holdsIn(run, goal.Fact) }) {
					t.Fatalf("seed %d: %s can hold: %s\n%s", n, tuple, line, w.source)
				}
			}
		}
	}
	if want := volume.Tiered(18, 50, 50); claims < want {
		t.Errorf("Explain called %d tuples impossible, want at least %d", claims, want)
	}
}

// expandTimes lists a tuple at each of some times, such as "1, 3…5". A crash has its times as
// the last column.
func expandTimes(tuple, times string) (list []string) {
	prefix, suffix := tuple+"@", ""
	if columns := strings.SplitN(tuple, ", ", 3); strings.HasPrefix(tuple, "crash(") && columns[2] != "_)" {
		prefix, suffix, times = columns[0]+", "+columns[1]+", ", ")", strings.TrimSuffix(columns[2], ")")
	}
	if times == "" {
		return []string{tuple}
	}
	for span := range strings.SplitSeq(times, ", ") {
		from, to, _ := strings.Cut(span, "…")
		first, _ := strconv.Atoi(from)
		last, _ := strconv.Atoi(to)
		for time := first; time <= max(first, last); time++ {
			list = append(list, prefix+strconv.Itoa(time)+suffix)
		}
	}
	return list
}

// shortTuple writes a tuple as a line of its node does.
func shortTuple(tuple string) string {
	name, _, _ := strings.Cut(tuple, "(")
	if _, values, found := strings.Cut(tuple, ", "); found {
		return name + "(" + strings.NewReplacer(`"`, "", ", ", ",").Replace(values)
	}
	return name
}

var valueName = regexp.MustCompile(`(\(|, )\w+[= ]`)

// withoutValueNames rewrites each tuple such as weight(a, K=3) as weight(a,3).
func withoutValueNames(text string) string {
	return strings.ReplaceAll(valueName.ReplaceAllString(text, "$1"), ", ", ",")
}

var tupleWithSet = regexp.MustCompile(`(\w+\([^(){}]*)\{([^{}]*)\}([^()]*\))`)

// expandSets rewrites each tuple such as node({a,b}) as node(a) node(b).
func expandSets(text string) string {
	return tupleWithSet.ReplaceAllStringFunc(text, func(tuple string) string {
		parts := tupleWithSet.FindStringSubmatch(tuple)
		var tuples []string
		for member := range strings.SplitSeq(parts[2], ",") {
			tuples = append(tuples, parts[1]+member+parts[3])
		}
		return strings.Join(tuples, " ")
	})
}
