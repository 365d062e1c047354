package molly

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/nearest"
	"molly/internal/base/setting"
	"molly/internal/decide"
	"molly/internal/output/text"
	"molly/internal/spec/offered"
	"molly/verify"
)

// Options select the failure model. Nil fields default to the program's directive ("// molly: eot=4
// eff=2 crashes=0 nodes=a,b,c"). Without a directive, no node crashes and the nodes are inferred
// from the first column of the facts.
type Options struct {
	// EOT is the last time of a run. EFF is the first time at which messages are no longer lost.
	// Crashes is the maximum number of nodes that crash.
	EOT, EFF, Crashes *int
	Nodes             []string

	// Other fault kinds and their limits; see the fields of Spec with the same names. Use
	// failure.ParseLinks and failure.ParseNodeSet to build Lossy and Crashable.
	Delay, Restarts, MaxFaults, CrashUntil *int
	NoLoss, Twice, FIFO                    *bool
	Lossy                                  *failure.Links
	Crashable                              *failure.NodeSet
	Pauses, Skew                           *int
	Pausable                               *failure.NodeSet
	Async, Reliable                        *bool // see dedalus.Settings

	Outcomes verify.Outcomes // require post for all of pre, or only for the failure-free run's post tuples
	Solver   solver.Backend
	MaxFacts int // 0 means eval.DefaultMaxFacts
}

// Settings converts the options to the argument of dedalus.Program.Setting.
func (o Options) Settings() dedalus.Settings {
	s := dedalus.Settings{Nodes: o.Nodes}
	setting.Copy(&s, o)
	return s
}

// With returns o with the non-nil fields of s applied.
func (o Options) With(s dedalus.Settings) Options {
	if s.Nodes != nil {
		o.Nodes = s.Nodes
	}
	if s.Async != nil || s.Reliable != nil {
		o.Async, o.Reliable = nil, nil // they form one setting
	}
	setting.Copy(&o, s)
	return o
}

// Question is a verification problem: a program, a failure model and a node list. It caches the
// failure-free run, the latest other run and the symbolic evaluation of all executions.
//
// Its fields must not be changed. A Question is not safe for concurrent use, but separate Questions
// can be used concurrently.
//
// If the possible inputs and messages of all runs are too many to list quickly, a Question from
// [Program.Choose] or [Program.ChooseForRun] has only those of its own scenario in Spec.Inputs. The
// methods that need the others list them.
type Question struct {
	Program *Program
	dedalus.Setting
	Outcomes verify.Outcomes
	Solver   solver.Backend
	MaxFacts int
	Lowered  []dedalus.Lowered // the bounds of the directive that the options reduced
	// Overridden has a note for each setting that an asynchronous network overrides.
	Overridden dedalus.Diagnostics
	// Chosen means that Molly has chosen EOT or EFF. If [Program.Choose] did, Choice has its result.
	Chosen bool
	// Undecided is set if [Program.ChooseForRun] could not tell whether the run is stuck or only slow. Its
	// violation at EOT is then no counterexample.
	Undecided error
	// Unfinished is set instead if the run has no violation, but a limit ended it while one could still occur.
	Unfinished error
	Choice     *Choice
	// Elapsed is the wall-clock time of [Program.Choose], which under given bounds lists the inputs.
	Elapsed time.Duration

	source    *Program        // Program without the faults and inputs of the failure model
	observer  decide.Observer // of the search for the verdict; may be nil
	open      *decide.Problem // the user's problem, if Chosen is set
	effOfRun  bool            // EFF was chosen only to admit the faults of one run
	singleRun bool            // the given bounds are for one run, not for a search

	given  *decide.Problem // see allRuns
	effort int             // from [ChooseOptions]
	stored *decide.Stored  // likewise; may be nil
	// Lazily created evaluators of Program. shown computes all relations at every time; searched computes
	// those that only the invariant reads just at EOT.
	searched, shown *verify.World
}

// Question combines the program with a failure model. It fails like dedalus.Program.Setting.
// A bundled protocol without bounds defaults to EOT 6 and EFF 3; [Program.Choose] searches further.
func (p *Program) Question(o Options) (*Question, error) {
	return p.QuestionContext(context.Background(), o)
}

// QuestionContext is [Program.Question] with cancellation, because it can take long to list the possible
// inputs of all runs. If the context ends, the error wraps its cause.
func (p *Program) QuestionContext(ctx context.Context, o Options) (*Question, error) {
	return p.question(p.withBundledBounds(o), allInputs(ctx))
}

// A lister adds the inputs that depend on the bounds to a program.
type lister func(*datalog.Program, dedalus.Setting) (*datalog.Program, error)

func allInputs(ctx context.Context) lister {
	return func(p *datalog.Program, s dedalus.Setting) (*datalog.Program, error) {
		return p.WithChoices(ctx, s.Nodes, s.Spec)
	}
}

// inputsForRuns settles for the inputs of some faults if there are many others.
func inputsForRuns(ctx context.Context, faults []Fault) lister {
	return func(p *datalog.Program, s dedalus.Setting) (*datalog.Program, error) {
		return p.ForRuns(ctx, s.Nodes, s.Spec, faults)
	}
}

func (p *Program) question(o Options, list lister) (*Question, error) {
	q, err := p.unboundQuestion(o)
	if err != nil {
		return nil, err
	}
	if q, err = q.under(q.Spec, list); err != nil {
		return nil, &dedalus.SpecError{Problem: err}
	}
	return q, nil
}

// unboundQuestion returns a Question that needs a call of under before it can be evaluated.
func (p *Program) unboundQuestion(o Options) (*Question, error) {
	s, err := p.UnlistedSetting(o.Settings())
	if err != nil {
		return nil, err
	}
	p, _ = p.with(p.WithGiven(o.Settings()), nil)
	return &Question{
		Program: p, Setting: s, Outcomes: o.Outcomes, Solver: o.Solver, MaxFacts: o.MaxFacts,
		Lowered: p.Lowered(o.Settings()), Overridden: p.Overridden(o.Settings()), source: p,
	}, nil
}

// Under returns a Question like q with a different failure model. It shares no caches with q.
func (q *Question) Under(ctx context.Context, s Spec) (*Question, error) {
	return q.under(s, allInputs(ctx))
}

// UnderForRun is like [Question.Under] for a caller that only runs some faults. Like
// [Program.ChooseForRun], it does not wait for the inputs of all other runs.
func (q *Question) UnderForRun(ctx context.Context, s Spec, faults ...Fault) (*Question, error) {
	return q.under(s, inputsForRuns(ctx, faults))
}

func (q *Question) under(s Spec, list lister) (*Question, error) {
	if err := cmp.Or(s.Validate(len(q.Nodes)), s.CheckNames(q.Nodes)); err != nil {
		return nil, err
	}
	setting := dedalus.Setting{Spec: s, Nodes: q.Nodes}
	bound, inputs, err := q.Program.WithInputs(setting, func() (*datalog.Program, error) { return list(q.Datalog(), setting) })
	if err != nil {
		return nil, err
	}
	other := *q
	other.Program, _ = q.Program.with(bound, nil)
	other.Spec, other.Spec.Inputs = s, inputs
	other.Undecided, other.observer = nil, nil
	if s.EOT != q.Spec.EOT {
		other.Unfinished = nil
	}
	other.effOfRun = q.effOfRun && s.EFF == q.Spec.EFF
	other.Choice, other.given, other.searched, other.shown = nil, nil, nil, nil
	return &other, nil
}

// allRuns returns the problem that lists and evaluates the inputs of all runs, even if q has only some.
func (q *Question) allRuns() decide.Problem {
	if q.given == nil {
		source := q.Source().Datalog()
		q.given = new(decide.Given(source, q.options()))
		if !q.Datalog().Unlisted() {
			q.given.Program = q.Datalog()
		}
	}
	return *q.given
}

// admitting returns q or, if q lacks the inputs of a scenario, an equal Question that has them.
func (q *Question) admitting(sc Scenario) (*Question, Scenario, error) {
	if !q.Datalog().Unlisted() || sc.Admissible(q.Spec, q.Nodes) == nil {
		return q, sc, nil
	}
	other, err := q.UnderForRun(context.Background(), q.Spec, sc...)
	if err == nil {
		sc, err = other.Spec.Inputs.FindAll(sc)
	}
	return other, sc, err
}

// Allowing prepares the replay of parsed faults. It returns q with its failure model widened to
// allow their kinds, and the faults matched to the program's inputs by [failure.Inputs.Find].
// An input needs the number of its rule only if an earlier rule offers it too. A choice of the
// default option has no effect, and can be missing from the result.
func (q *Question) Allowing(faults []Fault) (_ *Question, found []Fault, err error) {
	if len(faults) == 0 { // another Question would lack the result of [Program.Choose]
		return q, nil, nil
	}
	faults = offered.Number(context.Background(), q.Source().Datalog(), q.Nodes, q.Spec, faults)
	if wider := q.Spec.Allowing(faults); wider != q.Spec || q.Datalog().Unlisted() {
		if q, err = q.UnderForRun(context.Background(), wider, faults...); err != nil {
			return nil, nil, err
		}
	}
	faults = offered.WithoutDefaults(context.Background(), q.Source().Datalog(), q.Nodes, q.Spec, faults)
	for _, f := range faults {
		if f.Kind.OfMessage() && q.Spec.Reliable != (f.Kind == failure.Hold) {
			return nil, nil, q.Spec.Allows(f, q.Nodes) // the other kind of network
		}
		if f, err = offered.Find(q.Datalog(), q.Spec.Inputs, f); err != nil {
			return nil, nil, err
		}
		found = append(found, f)
	}
	return q, found, nil
}

// Replay is [Question.Allowing] and [Question.Scenario] for faults in the form that
// [failure.ParseFault] reads, such as omit=a:b:1.
func (q *Question) Replay(words ...string) (*Question, Scenario, error) {
	var faults []Fault
	for _, word := range words {
		f, err := failure.ParseFault(word, q.Nodes)
		if err != nil {
			return nil, nil, err
		}
		faults = append(faults, f)
	}
	q, faults, err := q.Allowing(faults)
	if err != nil {
		return nil, nil, err
	}
	sc, err := q.Scenario(faults...)
	return q, sc, err
}

// Datalog returns the program's intermediate representation.
func (q *Question) Datalog() *datalog.Program { return q.Program.Datalog() }

// options returns the options that configure a verify.World.
func (q *Question) options() verify.Options {
	return verify.Options{Spec: q.Spec, Nodes: q.Nodes, Outcomes: q.Outcomes, Solver: q.Solver, MaxFacts: q.MaxFacts}
}

// search returns the evaluator for searches, with the inputs that q has.
func (q *Question) search(ctx context.Context) (_ *verify.World, err error) {
	switch {
	case q.searched != nil:
	case q.Datalog().Unlisted():
		q.searched, err = verify.NewSearchWorld(ctx, q.Datalog(), q.options())
	default:
		q.searched, err = decide.SearchWorld(ctx, q.allRuns())
	}
	return q.searched, err
}

// searchAll returns the evaluator for searches of all runs.
func (q *Question) searchAll(ctx context.Context) (*verify.World, error) {
	if q.Datalog().Unlisted() {
		return decide.SearchWorld(ctx, q.allRuns())
	}
	return q.search(ctx)
}

// show returns the evaluator for complete runs, with the inputs that q has.
func (q *Question) show(ctx context.Context) (_ *verify.World, err error) {
	switch {
	case q.shown != nil:
	case q.Datalog().Unlisted():
		q.shown, err = verify.NewWorld(ctx, q.Datalog(), q.options())
	default:
		q.shown, err = decide.ShownWorld(ctx, q.allRuns())
	}
	return q.shown, err
}

// cheapSpace returns the symbolic evaluation of all executions, or nil if it looks expensive.
// Explanations then use a single run.
func (q *Question) cheapSpace(ctx context.Context) (*eval.Space, error) {
	w, err := q.show(ctx)
	if err != nil {
		return nil, err
	}
	return w.CheapSpace(ctx)
}

// cheapSpaceAtEOT returns the symbolic evaluation of all executions, or nil if that looks expensive.
func (q *Question) cheapSpaceAtEOT(ctx context.Context) (*eval.Space, error) {
	if known := q.knownSpace(); known != nil {
		return known, nil
	}
	if q.searched != nil {
		return q.searched.CheapSpace(ctx)
	}
	return q.cheapSpace(ctx)
}

// knownSpace returns the cached symbolic evaluation, or nil if there is none.
func (q *Question) knownSpace() *eval.Space {
	for _, w := range []*verify.World{q.searched, q.shown} {
		if w != nil && w.Known() != nil {
			return w.Known()
		}
	}
	return nil
}

// Scenario returns the faults as a normalized scenario, or an error if they are not admissible.
func (q *Question) Scenario(faults ...Fault) (Scenario, error) {
	if err := Scenario(faults).Admissible(q.Spec, q.Nodes); err != nil {
		return nil, fmt.Errorf("this scenario is not admissible under %v: %v", q.Spec, err)
	}
	return failure.NewScenario(faults...), nil
}

// View selects the named relations, or all by default, at every time. An unknown name returns an
// *UnknownRelationError.
func (q *Question) View(names ...string) (eval.View, error) {
	var v eval.View
	for t := 1; t <= q.Spec.EOT; t++ {
		v.Times = append(v.Times, t)
	}
	var known []string
	for i, r := range q.Datalog().Relations {
		known = append(known, r.Name)
		if len(names) == 0 && r.For == "" {
			v.Relations = append(v.Relations, datalog.RelID(i))
		}
	}
	for _, name := range names {
		r, ok := q.Datalog().Lookup(name)
		if !ok {
			return eval.View{}, &UnknownRelationError{name, nearest.Word(name, known)}
		}
		if !slices.Contains(v.Relations, r) {
			v.Relations = append(v.Relations, r)
		}
	}
	return v, nil
}

// UnknownRelationError reports a name that matches no relation of the program.
type UnknownRelationError struct {
	Name string
	Near string // a similar relation name, or ""
}

func (e *UnknownRelationError) Error() string {
	return "the program has no relation " + text.Quote(e.Name) + nearest.Question(e.Near)
}
