package crosscheck_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/provenance"
)

func holdsIn(run *eval.Run, f datalog.Fact) bool {
	return len(provenance.Goal{Fact: f}.Matches(run)) > 0
}

// Every statement of a summary is true of the run, every effect disappears with its fault, and
// every fault is either placed or redundant.
func TestSummariesAreTrue(t *testing.T) {
	kinds := map[provenance.StepKind]int{}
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
				s, err := provenance.Summarize(t.Context(), run, goal)
				if err != nil {
					t.Fatal(err)
				}
				errs := w.summaryErrors(t, run, s)
				if again, _ := provenance.Summarize(t.Context(), run, goal); fullText(s) != fullText(again) {
					errs = append(errs, "not deterministic")
				}
				if text := s.DescribeConflict() + "\n" + s.Timeline(12) + s.Cause(); len(errs) > 0 {
					t.Fatalf("seed %d, %v, %v: %q\n%s\n%s", n, w.spec, sc, errs, text, w.source)
				}
				for _, step := range s.Steps {
					kinds[step.Kind]++
				}
			}
		}
	}
	if want := volume.Tiered(8, 11, 11); len(kinds) < want {
		t.Errorf("Summarize returned %d kinds of steps, want at least %d: %v", len(kinds), want, kinds)
	}
}

func fullText(s *provenance.Summary) string {
	text := s.Cause() + s.Timeline(len(s.Steps)+10)
	for _, step := range s.Steps {
		text += fmt.Sprintln(step.Rank, step.Causes, step.Effects)
	}
	return text
}

func (w *world) summaryErrors(t *testing.T, run *eval.Run, s *provenance.Summary) (errs []string) {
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
	// Even the smallest outline has every fault and input, and no outline has a false statement.
	for _, size := range []int{1, 100} {
		told := slices.Clone(s.Redundant)
		moments := s.Outline(provenance.OutlineOptions{Lines: size, Tuples: 2 * size, Width: 100}).Moments
		for _, m := range moments {
			for _, c := range m.Clauses {
				for _, claim := range c.Claims {
					expect(c.Text, run, claim.Fact, claim.Holds)
				}
				told = append(told, c.Faults...)
				if len(c.Effects) == 1 && len(c.Faults) <= 1 && len(s.Redundant) == 0 {
					without := w.run(t, slices.DeleteFunc(slices.Clone(run.Scenario), func(f failure.Fault) bool {
						return f == c.Step.Input || slices.Contains(c.Faults, f)
					}))
					expect(c.Text, without, c.Effects[0].Fact, !c.Effects[0].Holds)
				}
			}
			for _, l := range m.Links {
				if moments[l.Moment].Time > m.Time {
					errs = append(errs, fmt.Sprintf("time %d depends on time %d", m.Time, moments[l.Moment].Time))
				}
			}
		}
		for _, f := range run.Scenario {
			shown := slices.Contains(told, f)
			if f.Kind == failure.Input {
				shown = strings.Contains(expandSets(withoutValueNames(s.Cause())), shortTuple(f.Node))
			}
			if !shown {
				errs = append(errs, fmt.Sprintf("%v is not in the outline", f))
			}
		}
	}
	placed := slices.Clone(s.Redundant)
	for _, step := range s.Steps {
		switch step.Kind {
		case provenance.StepInput:
			if _, down := run.Scenario.OutageAt(step.Node, step.Time); !down {
				expect("supplied", run, step.Tuple, true)
			}
		case provenance.StepFact, provenance.StepDerived, provenance.StepKept,
			provenance.StepOld, provenance.StepIgnored:
			expect("gained", run, step.Tuple, true)
		case provenance.StepBlocked:
			expect("blocked", run, step.Tuple, false)
			for _, time := range step.Repeats {
				again := step.Tuple
				again.Time += time - step.Time
				expect("blocked again", run, again, false)
			}
		case provenance.StepDiscarded, provenance.StepMissing:
			expect(string(step.Kind), run, step.Tuple, false)
		case provenance.StepExpired:
			expect("expired", run, step.Tuple, false)
			step.Tuple.Time--
			expect("before expiry", run, step.Tuple, true)
		case provenance.StepSent, provenance.StepLost, provenance.StepDelayed, provenance.StepDuplicated:
			if step.Kind == provenance.StepSent && !w.program.Rule(step.Rule).Aggregates() {
				expect("received", run, step.Tuple, true)
			}
			if !slices.ContainsFunc(run.Messages(), func(m eval.Message) bool {
				return m.Sent == step.Time && m.From.Text() == step.Node && slices.Equal(m.Args, step.Tuple.Args)
			}) {
				errs = append(errs, "never sent: "+w.program.FormatFact(step.Tuple))
			}
		}
		if old := step.Replaces; old != nil {
			expect("before the write", run, *old, true)
			expect("replaced", run, datalog.Fact{Relation: old.Relation, Args: old.Args, Time: step.Tuple.Time}, false)
		}
		for _, f := range step.Erased {
			if slices.Contains(w.program.Stable, f.Relation) {
				errs = append(errs, "stable but erased: "+w.program.FormatFact(f))
			}
		}
		faults := append(slices.Clone(step.Faults), step.Input)
		placed = append(placed, faults...)
		if len(step.Effects) == 0 {
			continue
		}
		without := w.run(t, slices.DeleteFunc(slices.Clone(run.Scenario),
			func(f failure.Fault) bool { return f == faults[0] }))
		for _, c := range step.Effects {
			expect("effect", run, c.Fact, c.Holds)
			if len(s.Redundant) == 0 {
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
			brief, _ := reason.Brief(lines, provenance.TextOptions{})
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
