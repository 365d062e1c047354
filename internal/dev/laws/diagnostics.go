package laws

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
	"molly/verify"
)

// Diagnostics is the law that warnings and the verdicts on properties agree with enumeration. If a
// program has too many scenarios, a sample of them must not refute any statement.
func Diagnostics() Law { return diagnostics(lint) }

// lint returns the errors and warnings of a program.
func lint(t *trial, f files) dedalus.Diagnostics {
	p, err := t.read(f)
	if invalid, ok := errors.AsType[*molly.LoadError](err); ok {
		return invalid.Diagnostics
	}
	return must(must(p, err).Lint(t.ctx))
}

// A statement is a kind of warning that makes a claim about every execution.
type statement struct {
	name    string
	message *regexp.Regexp
	// refute returns the check of one warning, which describes how a run contradicts it, or returns "".
	refute func(e *enumeration, d dedalus.Diagnostic, m match) func(*run) string
}

var statements = []statement{
	{"never fires", regexp.MustCompile(`never fires|fires this (rule|branch)`), neverFires},
	{"has no effect", regexp.MustCompile(`this rule has no effect`), noEffect},
	{"always empty", regexp.MustCompile(`^(?P<names>.*) (?:is|are) always empty`), alwaysEmpty},
	{"pre never holds", regexp.MustCompile(`^(?P<names>pre) holds in no admissible`), emptyAtEOT},
	{"trivial", regexp.MustCompile(`invariant "(?P<name>[^"]*)" is trivial`), neverViolated},
	{"holds only at", regexp.MustCompile(`^(?P<name>\S+) is needed at time (?P<time>\d+).*, but it holds`), absentWhenNeeded},
	{"loss is irrelevant", regexp.MustCompile(`message loss cannot affect it`), independentOfLoss},
	{"sent at EOT", regexp.MustCompile(`this message is first sent at time`), neverFires},
	{"inadmissible", regexp.MustCompile(`^no (?P<kind>.*) is admissible under`), inadmissible},
	{"string never held", regexp.MustCompile(`column (?P<column>\d+) of (?P<name>\S+) never holds (?P<value>"[^"]*")`), neverHeld},
	{"silent node", regexp.MustCompile(`node "(?P<name>.*)" neither sends nor receives`), silent},
}

// An enumeration holds the runs with which statements are compared.
type enumeration struct {
	*trial
	*program // the source of the subject, which may be a part of the trial's program
	*subject
	runs     []*run
	complete bool // there is a run for every admissible scenario
}

func (t *trial) enumerate(p *program, s *subject) *enumeration {
	scenarios, complete := s.scenarios(t.Rand)
	e := &enumeration{trial: t, program: p, subject: s, complete: complete}
	for _, sc := range scenarios {
		e.runs = append(e.runs, s.run(sc))
	}
	if complete {
		t.checked("all scenarios")
	}
	return e
}

// forAll fails if a run contradicts a statement.
func (e *enumeration) forAll(name, text string, contradicts func(*run) string) {
	e.checked(name)
	for _, r := range e.runs {
		if how := contradicts(r); how != "" {
			e.fail("false statement: "+name, "%s\nbut in the run of %v, %s", text, r.scenario, how)
			return
		}
	}
}

func diagnostics(lint func(*trial, files) dedalus.Diagnostics) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		verdict, err := s.Verify(t.ctx, molly.Search{Properties: true})
		if errors.As(err, new(*verify.ProgramError)) {
			return // a planted mistake can send a part without its header, which makes the program invalid
		}
		e := t.enumerate(t.program, s)
		for _, q := range must(verdict, err).Properties {
			e.checkProperty(q)
		}
		if verdict.Kind == verify.Certified {
			e.forAll("certified", "the program is certified", func(r *run) string { return strings.Join(r.violations(), ", ") })
		}
		if t.IntN(2) == 0 {
			e.checkExplanation()
		}
		if t.IntN(proveEvery) == 0 {
			e.checkProof()
		}
		seen := map[string]bool{}
		for _, d := range slices.Concat(lint(t, t.files()), s.Warnings()) {
			if !seen[d.String()] {
				seen[d.String()] = true
				e.checkWarning(d)
			}
		}
	}
	evidence := []string{"all scenarios", "certified", "holds", "violated", "reached", "unreached",
		"never fires", "holds only at", "trivial", "explanation", "proved"}
	return Law{
		check:    check,
		mistakes: true,
		share:    0.5,
		decides:  0.7,
		evidence: evidence,
	}
}

func (e *enumeration) checkWarning(d dedalus.Diagnostic) {
	for _, s := range statements {
		if m := find(s.message, d.Message); m != nil {
			e.forAll(s.name, d.String(), s.refute(e, d, m))
		}
	}
	if d.Code == "key-conflict" && e.complete {
		e.checked("key conflict")
		name, _, _ := strings.Cut(d.Message, " ")
		if !slices.ContainsFunc(e.runs, func(r *run) bool { return r.hasKeyConflict(name) }) {
			e.fail("false statement: key conflict", "%v\nbut no run has a conflict", d)
		}
	}
}

func (e *enumeration) checkProperty(q verify.PropertyVerdict) {
	text := fmt.Sprintf("%s: %s", q.Name, q.Status)
	switch q.Status {
	case verify.StatusViolated, verify.StatusReached:
		e.checked(string(q.Status))
		if !e.admits(q.Scenario) || e.run(q.Scenario).witness(q.Property) == "" {
			e.fail("false statement: "+string(q.Status), "%s\nbut not in the run of %v", text, q.Scenario)
		}
	case verify.StatusHolds, verify.StatusVacuous, verify.StatusUnreached:
		e.forAll(string(q.Status), text, func(r *run) string { return r.witness(q.Property) })
	}
}

// witness returns a tuple that violates an invariant or satisfies a claim, or "".
func (r *run) witness(q datalog.Property) string {
	p := r.subject.Datalog()
	tuples := r.Violated(p)
	if q.Relation != p.Pre {
		tuples = nil
		for time := 1; time <= r.EOT; time++ {
			tuples = append(tuples, r.At(q.Relation, time)...)
		}
	}
	if i := slices.IndexFunc(tuples, q.Has); i >= 0 {
		return datalog.FormatTuple(p.Relations[q.Relation].Name, tuples[i]) + " holds"
	}
	return ""
}

func (r *run) hasKeyConflict(name string) bool {
	id, _ := r.subject.Datalog().Lookup(name)
	for time := 1; time <= r.EOT; time++ {
		seen := map[string]bool{}
		for _, args := range r.At(id, time) {
			var key []datalog.Value
			for _, column := range r.subject.Datalog().Relations[id].Key {
				key = append(key, args[column])
			}
			text := datalog.FormatTuple(name, key)
			if seen[text] {
				return true
			}
			seen[text] = true
		}
	}
	return false
}

// when returns how if a run contradicts a statement, and otherwise "".
func when(contradicts bool, how string) string {
	if contradicts {
		return how
	}
	return ""
}

// neverFires checks the rules that the marked clause is rewritten to, if their heads hold its tuples.
func neverFires(e *enumeration, d dedalus.Diagnostic, _ match) func(*run) string {
	p := e.pooled
	derives := func(f naive.Firing) bool {
		rule := p.Rule(f.Rule)
		marked := rule.Pos.File == d.Pos.File && rule.Pos.Line == d.Pos.Line
		if strings.Contains(d.Message, "this branch") {
			marked = slices.Contains(rule.Branches, d.Pos)
		} else if strings.Contains(d.Message, "this message") { // the clause's other heads may fire
			marked = rule.Pos == d.Pos || rule.Head.Pos == d.Pos
		}
		if f.Time == e.Spec.EOT && p.Relations[rule.Head.Relation].For != "" {
			return false // it may prepare a message or a write for the next round
		}
		return marked && p.Relations[rule.Head.Relation].Purpose.HasTuples() && len(f.Premises) > 0
	}
	return func(r *run) string { return when(slices.ContainsFunc(r.Firings, derives), "it fires") }
}

// noEffect compares runs with those in which the rule is switched off.
func noEffect(e *enumeration, d dedalus.Diagnostic, _ match) func(*run) string {
	i := e.clauseAt(d.Pos)
	if i < 0 || len(e.clauses[i].premises) == 0 {
		return func(*run) string { return "" }
	}
	return differsIn(must(e.loader.subject(e.switchedOff(i))))
}

// differsIn returns a function that describes how a run differs in another program.
func differsIn(other *subject) func(*run) string {
	return func(r *run) string {
		sc, _ := other.translate(r.scenario)
		d := r.difference(other.run(sc))
		return when(d != "", "the edit matters: "+d)
	}
}

func alwaysEmpty(_ *enumeration, _ dedalus.Diagnostic, m match) func(*run) string {
	return func(r *run) string {
		holds := func(name string) bool { return r.times(name) != nil }
		return when(slices.ContainsFunc(strings.Split(m["names"], ", "), holds), "it has a tuple")
	}
}

func emptyAtEOT(_ *enumeration, _ dedalus.Diagnostic, m match) func(*run) string {
	return func(r *run) string { return when(slices.Contains(r.times(m["names"]), r.EOT), "it holds") }
}

func absentWhenNeeded(_ *enumeration, _ dedalus.Diagnostic, m match) func(*run) string {
	return func(r *run) string {
		return when(slices.Contains(r.times(m["name"]), m.number("time")), "it holds at that time")
	}
}

func neverViolated(e *enumeration, _ dedalus.Diagnostic, m match) func(*run) string {
	invariants := e.Datalog().Invariants()
	q := invariants[slices.IndexFunc(invariants, func(q datalog.Property) bool { return q.Name == m["name"] })]
	return func(r *run) string { return r.witness(q) }
}

func independentOfLoss(e *enumeration, _ dedalus.Diagnostic, _ match) func(*run) string {
	return func(r *run) string {
		lossless := slices.DeleteFunc(slices.Clone(r.scenario), func(f failure.Fault) bool {
			return f.Kind == failure.Omission || f.Kind == failure.Lose
		})
		d := difference(e.run(lossless).violations(), r.violations())
		return when(d != "", "the list of violations "+d)
	}
}

var kindsByNoun = map[string]failure.Kind{
	"crash": failure.Crash, "restart": failure.Outage, "message loss": failure.Omission, "delay": failure.Late,
	"duplication": failure.Twice, "pause": failure.Pause, "clock fault": failure.Clock,
	"declared fault": failure.Declared, "lost write": failure.LostWrite, "delay of a single message": failure.Hold,
}

func inadmissible(_ *enumeration, _ dedalus.Diagnostic, m match) func(*run) string {
	kind, known := kindsByNoun[m["kind"]]
	if strings.HasPrefix(m["kind"], "late or repeated arrival") { // an arrival at time 2 is on time
		late := func(f failure.Fault) bool { return f.Kind == failure.Arrive && f.Time > 2 }
		return func(r *run) string { return when(slices.ContainsFunc(r.scenario, late), "a message arrives late") }
	}
	return func(r *run) string { return when(!known || r.scenario.Of(kind) != nil, "such a fault occurs") }
}

func silent(_ *enumeration, _ dedalus.Diagnostic, m match) func(*run) string {
	involves := func(msg naive.Message) bool {
		return len(msg.Arrivals) > 0 && msg.From != msg.To && (msg.From == m["name"] || msg.To == m["name"])
	}
	return func(r *run) string { return when(slices.ContainsFunc(r.Messages, involves), "a message arrives") }
}

func neverHeld(e *enumeration, _ dedalus.Diagnostic, m match) func(*run) string {
	id, _ := e.Datalog().Lookup(m["name"])
	holds := func(t naive.Tuple) bool {
		return t.Relation == id && t.Args[m.number("column")-1].String() == m["value"]
	}
	return func(r *run) string { return when(slices.ContainsFunc(r.Tuples, holds), "it does") }
}
