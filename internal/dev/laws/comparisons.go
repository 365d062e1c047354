package laws

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"molly"
	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/explain/focus"
	"molly/internal/explain/story"
)

// Comparisons is the law that --against and --difference state only differences between two runs. It compares
// programs that differ in one constant, of which only one fails in a scenario.
//
// A rerun tests the deciding step. It uses the constant of the fix only at that node and in that round, and must
// then take the step as the fix does.
func Comparisons() Law { return compared(func(*story.Decision) {}) }

// maxPairs limits the pairs of programs that a trial runs.
const maxPairs = 12

// compared is [Comparisons] for decisions that a function has edited.
func compared(edit func(*story.Decision)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		scenarios, pairs := t.scenariosToExplain(s), t.program.pairs()
		t.Shuffle(len(pairs), func(i, j int) { pairs[i], pairs[j] = pairs[j], pairs[i] })
		for _, p := range pairs[:min(len(pairs), maxPairs)] {
			t.comparePair(p, scenarios[len(scenarios)-1], edit)
		}
	}
	return Law{
		check: check, violated: true, decides: 0.3, share: 1, sample: 20,
		evidence: []string{"deciding step", "rerun"},
	}
}

// A pair is two versions of one clause, which differ in one constant.
type pair struct {
	index    int
	versions [2]clause
}

var integer = regexp.MustCompile(`\b\d+\b`)

// pairs returns, for each rule, a pair that switches it off, and one for each integer in its premises and timer.
func (p *program) pairs() (list []pair) {
	for i, c := range p.clauses {
		if c.premises == nil {
			continue
		}
		list = append(list, pair{i, [2]clause{c.with("1 > 0"), c.with("0 > 0")}})
		for k, text := range append(slices.Clone(c.premises), c.timer) {
			for _, span := range integer.FindAllStringIndex(text, -1) {
				value, _ := strconv.Atoi(text[span[0]:span[1]])
				raised, changed := c.with(), fmt.Sprint(text[:span[0]], value+1, text[span[1]:])
				if k < len(c.premises) {
					raised.premises[k] = changed
				} else {
					raised.timer = changed
				}
				list = append(list, pair{i, [2]clause{c, raised}})
			}
		}
	}
	return list
}

// with returns a copy of a clause with more premises.
func (c clause) with(premises ...string) clause {
	c.premises = slices.Concat(c.premises, premises)
	return c
}

// runWith runs a scenario on the program with other clauses in place of one. It returns nil if that is
// invalid, or does not admit the scenario.
func (t *trial) runWith(index int, sc molly.Scenario, clauses ...clause) *molly.Execution {
	s := t.load(t.program.edited(func(q *program) { q.clauses = slices.Replace(q.clauses, index, index+1, clauses...) }))
	if s == nil {
		return nil
	}
	own, missing := s.translate(sc)
	if missing != nil {
		return nil
	}
	x, _ := s.Run(t.ctx, own) // another constant can cause an error, such as an overflow
	return x
}

// comparePair checks the deciding step if exactly one program of a pair fails in a scenario.
func (t *trial) comparePair(p pair, sc molly.Scenario, edit func(*story.Decision)) {
	bug, fix := t.runWith(p.index, sc, p.versions[0]), t.runWith(p.index, sc, p.versions[1])
	if bug == nil || fix == nil || (bug.Violated == nil) == (fix.Violated == nil) {
		return
	}
	if bug.Violated == nil {
		bug, fix = fix, bug
		slices.Reverse(p.versions[:])
	}
	t.checked("pair")
	told := must(story.Tell(t.ctx, bug.Run, focus.First(bug.Run.Program(), bug.Violated).Goal().Fact, t.waitsWork()))
	if !told.Against(t.ctx, fix.Run) {
		return
	}
	t.checked("deciding step")
	edit(told.Decision)
	problems := slices.Concat(causes.CheckDecision(t.ctx, told), t.rerunDecision(p, sc, told))
	told.Align()
	for _, problem := range append(problems, causes.CheckPanels(told)...) {
		t.fail(problem.Kind, "%s\nunder %v\nbug: %v\nfix: %v", problem.Detail, sc, p.versions[0], p.versions[1])
	}
}

// rerunDecision checks that the fix changes the deciding step even if it applies to no other. It cannot
// check a rule that changes its meaning when it is split by node and round.
func (t *trial) rerunDecision(p pair, sc molly.Scenario, told *story.Story) []causes.Problem {
	d, bug, fix := told.Decision, p.versions[0], p.versions[1]
	node := t.locationOf(p.index, told)
	hasHistory := bug.timer != "" || bug.limit != ""
	choosesOrAggregates := strings.Contains(bug.head, "may ") || strings.Contains(bug.head, "<")
	if node == "" || hasHistory || choosesOrAggregates {
		return nil
	}
	// A pause can hold the messages of an earlier step until this round, so that both steps send at once.
	first := d.Time
	for _, pause := range sc.Of(failure.Pause) {
		if pause.Node == d.Node && pause.Unsent && pause.Until == d.Time {
			first = pause.Time
		}
	}
	now := fmt.Sprintf("now(%s, Round)", node)
	hybrid := t.runWith(p.index, sc,
		bug.with(fmt.Sprintf("%s != %q", node, d.Node)),
		bug.with(now, fmt.Sprint("Round < ", first)),
		bug.with(now, fmt.Sprint("Round > ", d.Time)),
		fix.with(now, fmt.Sprint("Round >= ", first), fmt.Sprint("Round <= ", d.Time),
			fmt.Sprintf("%s == %q", node, d.Node)))
	if hybrid == nil {
		return nil
	}
	t.checked("rerun")
	omits := func(s *story.Step) bool { return !causes.Takes(hybrid.Run, told, s) }
	adds := func(s *story.Step) bool { return causes.Takes(hybrid.Run, d.Fixed, s) }
	if slices.ContainsFunc(d.Bug, omits) || slices.ContainsFunc(d.Fix, adds) {
		return nil
	}
	detail := fmt.Sprintf("the fix alone changes no stated step of %s at time %d", d.Node, d.Time)
	return []causes.Problem{{Kind: "step does not decide", Detail: detail}}
}

// locationOf returns the term for the node at which a clause is evaluated, or "".
func (t *trial) locationOf(index int, told *story.Story) string {
	for _, r := range told.Run.Program().Rules {
		if !r.Generated() && r.Location != nil && t.program.clauseAt(r.Pos) == index {
			return r.Location.Format(r.Vars)
		}
	}
	return ""
}
