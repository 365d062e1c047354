package repair

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"molly/dedalus"
	"molly/dedalus/syntax"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/decide/mutate"
	"molly/internal/explain/cause"
	"molly/internal/explain/waits"
	"molly/verify"
	"molly/verify/prove"
)

const (
	// MaxSuggestions is the largest number of suggestions in a result.
	MaxSuggestions = 3
	// extraRounds is the increase in EOT with which a suggestion is verified a second time.
	extraRounds = 2
	// maxLoopholeTries limits how many rejected edits are verified to expose a missing property.
	maxLoopholeTries = 8
	// The budget of an unbounded proof. Unlike a time limit, it keeps results deterministic.
	maxLatches, maxProofSteps = 300, 600
)

// Options configure a search.
type Options struct {
	// Speculative adds the kinds of edits that are often certified but rarely right.
	Speculative bool
	// Kinds, if not empty, lists the kinds to try, whether or not they are speculative.
	Kinds []Kind
	// Unguarded also suggests edits that a [Guard] rejects, after the others.
	Unguarded bool
	// OpenEOT and OpenEFF mean that a bound was chosen for the original's counterexample. Each edit
	// is then judged under bounds of its own.
	OpenEOT, OpenEFF bool
	// OpenCrashUntil means the same for the last round with a crash.
	OpenCrashUntil bool
	// Counterexample, if set, is a verdict of that kind under the given failure model, from which the search
	// starts. It need not be minimal, and the bounds may be too large for an exact search.
	Counterexample *verify.Verdict
	// Progress, if set, is called from one goroutine at a time.
	Progress func(phase string, done, total int)
}

func (o Options) tries(k Kind) bool {
	if len(o.Kinds) > 0 {
		return slices.Contains(o.Kinds, k)
	}
	return o.Speculative || !k.Speculative()
}

// candidate is an edit under consideration.
type candidate struct {
	kind  Kind
	cost  int
	site  string
	rule  *mutate.Rule
	title string
	edits []mutate.Edit
	// exchangesNodes is set if the edit swaps two arguments that are node names.
	exchangesNodes bool
	// changesLimit is set if the edit changes a comparison with a constant.
	changesLimit bool

	relevance int // the edited relation's rank in the causal slice; lower is more relevant
	valid     bool
	program   *dedalus.Program // the edited program; kept only if it passes the known scenarios
	passes    bool             // it satisfies the invariant in all known scenarios
	objection *Objection
	limited   mutate.Options // for the exact searches of the guards; set once the edit is certified
	losses    int            // the number of reference runs in which the edit loses a result that a property reads
	distance  int            // the number of tuples that differ from the original's, over all runs
}

type search struct {
	Options
	*Result
	ctx      context.Context
	original *mutate.Model
	limited  mutate.Options // the original's options, with size limits for candidates
	// runsOnly means that the bounds of the counterexample are too large for an exact search. They then serve
	// only for single runs, and each edit is verified under its own bounds.
	runsOnly bool
	schema   *schema

	counterexamples []failure.Scenario
	violating       behavior // the run of the first counterexample
	references      []behavior
	workloads       []failure.Scenario // the inputs with which messages are counted
	tolerated       map[failure.Spec]map[string]mutate.Answer
	chosen          []*candidate
	warnings        map[string]int // the number of the original's warnings, by code
}

// Search verifies p and, if it has a counterexample, looks for edits that remove all of them. Of
// problem it reads Spec, Nodes, Outcomes, Solver and MaxFacts. The errors are those of
// [verify.Verify]. If a limit ends the search, the result has the suggestions so far.
func Search(ctx context.Context, p *dedalus.Program, problem verify.Options, o Options) (*Result, error) {
	v, exact, err := firstVerdict(ctx, p, problem, o.Counterexample)
	if v == nil {
		return nil, err
	}
	s := &search{Options: o, Result: &Result{Verdict: v, Rejected: map[Guard]int{}}, ctx: ctx}
	s.limited.Options = problem
	s.runsOnly = !exact
	s.Untried = slices.DeleteFunc(Kinds(), o.tries)
	if v.Kind == verify.Counterexample && err == nil {
		err = s.run(p)
	}
	s.Complete = err == nil
	return s.Result, err
}

func (s *search) run(p *dedalus.Program) error {
	relevance, err := s.prepare(p)
	if err != nil {
		return err
	}
	found := s.Verdict.Findings[0]
	g := generator{
		schema: s.schema, tries: s.tries,
		restarts: len(found.Scenario.Of(failure.Outage)) > 0,
		loses:    len(found.Scenario.Of(failure.Omission)) > 0,
		missing:  found.Violated[0].Relation != s.original.Program.Never,
	}
	var near, far, passing []*candidate
	matters := s.schema.Cone(slices.Collect(maps.Keys(s.schema.Outcomes))...)
	for _, c := range g.generate() {
		rank, inSlice := relevance[c.site]
		c.relevance = rank
		if inSlice {
			near = append(near, c)
		} else {
			c.relevance = len(relevance)
			if matters[c.site] {
				far = append(far, c)
			}
		}
	}
	// Try edits in the counterexample's causal slice first. The slice covers only one
	// counterexample, so the rest of the protocol is searched if that yields nothing.
	for _, list := range [][]*candidate{near, far} {
		if len(s.Suggestions) > 0 {
			break
		}
		if list, err = s.screenAll(list); err != nil {
			return err
		}
		passing = append(passing, list...)
		if err := s.suggest(list, func(c *candidate) bool { return c.objection == nil }); err != nil {
			return err
		}
	}
	if s.Unguarded {
		return s.suggest(passing, func(c *candidate) bool { return c.objection != nil })
	}
	return s.findLoophole(passing)
}

// prepare analyzes the original. It returns the relations in the counterexample's causal slice, with
// their ranks.
func (s *search) prepare(p *dedalus.Program) (relevance map[string]int, err error) {
	s.counterexamples = []failure.Scenario{s.Verdict.Findings[0].Scenario}
	if s.original, err = s.model(p, mutate.NewModel); err != nil {
		return nil, err
	}
	source := mutate.Parse(p)
	roles, err := source.Roles(s.ctx, s.original)
	if err != nil {
		return nil, err
	}
	s.schema, s.tolerated = newSchema(source, roles), map[failure.Spec]map[string]mutate.Answer{}
	_, found := source.Apply(s.ctx)
	s.warnings = countWarnings(found)
	free, err := s.original.Free(s.ctx)
	if err != nil {
		return nil, err
	}
	s.Messages = len(free.Messages())
	// The verdict can come from another list of the inputs.
	if s.counterexamples[0], err = s.original.Spec.Inputs.FindAll(s.counterexamples[0]); err != nil {
		return nil, err
	}
	run, err := s.original.Judge(s.ctx, s.counterexamples[0])
	if err != nil {
		return nil, err
	}
	if err := s.limit(source, run.Run); err != nil {
		return nil, err
	}
	s.violating = s.observe(run.Run)
	slice, err := cause.Find(s.ctx, run.Run, run.Violated[0].Goal().Fact, waits.DefaultWork)
	if err != nil {
		return nil, err
	}
	relevance = map[string]int{}
	note := func(name string) {
		if _, known := relevance[name]; !known {
			relevance[name] = len(relevance)
		}
	}
	for _, lowered := range slice.Rules() {
		for _, r := range source.Rules {
			if s.position(r) == lowered.Pos {
				note(r.Head.Name)
				for _, a := range r.Atoms {
					note(a.Name)
				}
			}
		}
	}
	for _, claim := range slice.Conflict {
		note(slice.Program.Relations[claim.Relation].Name)
	}
	return relevance, cmp.Or(s.chooseWorkloads(), s.collectReferences())
}

// harmless lists the warnings that a sensible edit can cause.
var harmless = []string{"unread", "single-use"}

func countWarnings(found dedalus.Diagnostics) map[string]int {
	counts := map[string]int{}
	for _, d := range found {
		counts[d.Code]++
	}
	return counts
}

// screenAll returns the candidates that pass all known scenarios, best first.
func (s *search) screenAll(list []*candidate) ([]*candidate, error) {
	err := mutate.Each(len(list), func(done int) { s.progress("trying edits", done, len(list)) }, func(i int) error {
		c := list[i]
		p, found := s.schema.Apply(s.ctx, c.edits...)
		for code, n := range countWarnings(found) {
			// Reject an edit that adds warnings, such as a rule that reads another node's state.
			if n > s.warnings[code] && !slices.Contains(harmless, code) {
				p = nil
			}
		}
		if p != nil && !s.schema.plausible(c, p.Datalog()) {
			p = nil
		}
		var err error
		c.program = p
		c.valid = p != nil
		if c.valid {
			err = s.screen(c)
		}
		if !c.passes {
			c.program = nil
		}
		return mutate.Fatal(s.ctx, err)
	})
	var passing []*candidate
	for _, c := range list {
		if c.valid && s.offers(c) {
			s.Tried++
		}
		if c.passes {
			passing = append(passing, c)
		}
		if c.objection != nil && s.offers(c) {
			s.Rejected[c.objection.Guard]++
		}
	}
	slices.SortStableFunc(passing, func(a, b *candidate) int {
		return cmp.Or(a.tier()-b.tier(), a.losses-b.losses, a.cost-b.cost, a.distance-b.distance, a.relevance-b.relevance)
	})
	return passing, err
}

// tier ranks the kinds of edits. If a restart causes the violation, durable state is the usual
// fix, even if the protocol then produces fewer results.
func (c *candidate) tier() int {
	switch {
	case c.kind == Stable || c.kind == StableOutcome || c.kind == Sync:
		return 0
	case slices.Contains(broad, c.kind):
		return 2
	}
	return 1
}

func (s *search) offers(c *candidate) bool { return s.tries(c.kind) }

// suggest verifies the selected candidates in order until there are enough suggestions.
func (s *search) suggest(list []*candidate, selected func(*candidate) bool) error {
	first := len(s.Suggestions)
	for i, c := range list {
		if len(s.Suggestions) == MaxSuggestions || !selected(c) || !s.offers(c) || slices.ContainsFunc(s.chosen, c.repeats) {
			continue
		}
		s.progress("verifying edits", i, len(list))
		overridden := c.objection != nil
		suggestion, err := s.verify(c)
		if err := mutate.Fatal(s.ctx, err); err != nil {
			return err
		}
		if c.objection != nil && !overridden {
			s.Rejected[c.objection.Guard]++
		} else if suggestion != nil {
			s.Suggestions, s.chosen = append(s.Suggestions, *suggestion), append(s.chosen, c)
			if err := s.prove(c, &s.Suggestions[len(s.Suggestions)-1]); err != nil {
				return err
			}
		}
	}
	slices.SortStableFunc(s.Suggestions[first:], func(a, b Suggestion) int { return len(b.Certified) - len(a.Certified) })
	return nil
}

// repeats reports whether c is a variant of an edit that is already suggested.
func (c *candidate) repeats(chosen *candidate) bool {
	return c.kind == chosen.kind && c.site == chosen.site && c.rule == chosen.rule
}

// verify verifies the edited source text from scratch. It returns nil unless that text is
// certified, and runs the remaining rejection tests if the edit has passed those so far.
func (s *search) verify(c *candidate) (*Suggestion, error) {
	file := c.edits[0].File
	files := slices.Clone(s.schema.Files)
	change := Change{files[file].Name, files[file].Text, s.schema.Edited(file, c.edits)}
	files[file] = syntax.Parse(change.File, change.After)
	c.program, _ = s.schema.Program.Reload(s.ctx, files)
	if c.program == nil {
		return nil, context.Cause(s.ctx)
	}
	m, err := s.model(c.program, mutate.NewSearchModel)
	if err != nil {
		return nil, err
	}
	for _, sc := range s.counterexamples {
		if _, ok, err := s.replay(c, m, sc); !ok {
			return nil, err
		}
	}
	v, err := s.certify(c, m)
	if v == nil || err != nil || s.postpones(c, m) {
		return nil, err
	}
	if c.limited, err = s.limitsOf(v); err != nil {
		return nil, err
	}
	free, err := m.Free(s.ctx)
	if err != nil {
		return nil, err
	}
	suggestion := &Suggestion{
		Kind: c.kind, Title: c.title, Pos: s.schema.Position(c.edits[0].Span), Change: change,
		Certified: []failure.Spec{v.Spec}, Proof: prove.Unknown, Messages: len(free.Messages()),
	}
	suggestion.InputMessages, err = s.inputMessages(m)
	c.objection = cmp.Or(unexercised(v), c.objection)
	longer := func(c *candidate) (*Objection, error) { return s.verifyLonger(c, suggestion) }
	for _, guard := range []func(*candidate) (*Objection, error){s.possibleConflict, longer, s.regression} {
		if c.objection == nil && err == nil {
			c.objection, err = guard(c)
		}
	}
	if err != nil {
		return nil, err
	}
	suggestion.Objection = c.objection
	return suggestion, nil
}

// verifyLonger verifies a candidate with more rounds. If it fails only when the faults also continue
// for longer, it is still a repair for the requested failure model.
func (s *search) verifyLonger(c *candidate, suggestion *Suggestion) (*Objection, error) {
	ctx, cancel := s.limitGuard()
	defer cancel()
	o := c.limited
	o.MaxFacts *= 2
	o.Spec = suggestion.Certified[0]
	quiet := o.Spec
	quiet.EOT += extraRounds
	for _, o.Spec = range slices.Compact([]failure.Spec{mutate.Longer(o.Spec, extraRounds), quiet}) {
		v, err := mutate.Check(ctx, c.program, o, mutate.AnyViolation)
		switch {
		case v == nil || v.Kind == verify.Unknown:
			return nil, mutate.Fatal(s.ctx, err)
		case v.Kind == verify.Certified:
			suggestion.Certified = append(suggestion.Certified, v.Spec)
			return nil, nil
		}
		suggestion.FailsAt = cmp.Or(suggestion.FailsAt, &v.Spec)
	}
	return &Objection{Postpone, "there is a counterexample under " + quiet.String()}, nil
}

// prove tries to prove a suggestion for every EOT and EFF, and settles its doubts.
func (s *search) prove(c *candidate, suggestion *Suggestion) error {
	s.progress("proving", len(s.Suggestions), MaxSuggestions)
	ctx, cancel := context.WithCancelCause(s.ctx)
	defer cancel(nil)
	steps, o := 0, c.limited
	o.Spec.Inputs = nil
	how := prove.Options{
		Spec: o.Spec, Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: o.MaxFacts,
		Progress: func(p prove.Progress) {
			steps++
			if steps > maxProofSteps || p.Latches > maxLatches {
				cancel(errors.New("the proof budget is exhausted"))
			}
		},
	}
	source := c.program
	a, err := decide.Decide(ctx, decide.ProofProblem(source.Datalog(), source, how), decide.Options{
		Proof: &how, Effort: editEffort, Modest: true, OnlyAsWritten: true, AnyWitnesses: true,
	})
	if r := a.Attempt; ctx.Err() == nil {
		suggestion.Proof = r.Verdict
		if r.Verdict == prove.Proved {
			doubt.Settle(s.ctx, source, a)
			suggestion.Recovery, suggestion.Doubt = r.Recovery, r.Doubts.Mistake()
			return nil
		}
	}
	if err := mutate.Fatal(s.ctx, err); err != nil {
		return err
	}
	bounded := verify.Options{Spec: suggestion.Certified[len(suggestion.Certified)-1], Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: o.MaxFacts}
	bounded.Spec.Inputs = nil
	v, err := doubt.Verify(s.ctx, source, decide.Given(source.Datalog(), bounded))
	if v != nil {
		suggestion.Doubt = v.Doubts.Mistake()
	}
	return mutate.Fatal(s.ctx, err)
}

// findLoophole looks for an edit that is certified although it disables or shortcuts the protocol.
// Large deletions come first, because they show the missing property best.
func (s *search) findLoophole(passing []*candidate) error {
	passing = slices.DeleteFunc(passing, func(c *candidate) bool {
		return c.objection == nil || (c.objection.Guard != Disables && c.objection.Guard != Shortcut) ||
			(c.losses == 0 && c.objection.Guard == Disables)
	})
	rank := func(c *candidate) int { return -slices.Index(deletions, c.kind) }
	slices.SortStableFunc(passing, func(a, b *candidate) int { return cmp.Or(rank(a)-rank(b), b.losses-a.losses, a.cost-b.cost) })
	for i, c := range passing[:min(len(passing), maxLoopholeTries)] {
		s.progress("verifying rejected edits", i, min(len(passing), maxLoopholeTries))
		suggestion, err := s.verify(c)
		if suggestion != nil && suggestion.Objection.Guard != Vacuous {
			if s.ProgressProperties, err = s.progressProperties(c.limited.Options); err == nil {
				s.Loophole = suggestion
			}
			return mutate.Fatal(s.ctx, err)
		}
		if err := mutate.Fatal(s.ctx, err); err != nil {
			return err
		}
	}
	return nil
}

func (s *search) progress(phase string, done, total int) {
	if s.Progress != nil {
		s.Progress(phase, done, total)
	}
}
