package eval

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
)

// An Adversary decides the faults and inputs of a run while it unfolds, so that no one has to list
// those of all runs. It must keep the scenario admissible.
type Adversary interface {
	// Failures returns the crashes and outages. They come first, because rules read them from time 1 on.
	Failures() []failure.Fault
	// Round returns the pauses, clock faults and occurrences of may facts that begin at a time.
	Round(time int) []failure.Fault
	// Link returns the faults of a link in a round in which it carries a message.
	Link(from, to string, time int) []failure.Fault
	// Message returns the faults of a message that is sent on an asynchronous network.
	Message(name, from string, time int) []failure.Fault
	// Takes decides one of the options that a may or fault rule has in a round.
	Takes(input datalog.RelID, time, options int, option func() []datalog.Value) bool
	// Choose returns the index of the option that a choose rule or a queue takes, unless that is the default.
	Choose(time, options int) (index int, chosen bool)
}

// A Walker executes runs against an [Adversary]. It is not safe for concurrent use.
type Walker struct{ state *walker }

type walker struct {
	machine   *machine
	spec      failure.Spec
	decisions [][]*decision // by stratum

	adversary Adversary
	faults    givenFaults     // the machine's network, which grows during a run
	options   []failure.Fault // the inputs of choice points, without their numbers
	decided   map[string]bool // the messages of this round whose faults are known
}

// decision is a may rule, a choose rule, or a queue with all of its relations.
type decision struct {
	points  []choicePoint
	time    int // the latest round in which it was made
	offered int // the options of a may rule that the adversary has seen in that round
}

// Walk is a run that ended at EOT, at its first tuple of never, or at its first overflow.
type Walk struct {
	*Lineage     // valid until the next walk; relations that only pre and post read are derived just at EOT
	Last     int // the last round
	// Faults replay the run. Give them to [datalog.Program.WithScenario], which numbers the inputs.
	Faults []failure.Fault
}

// NewWalker prepares a program from [datalog.Program.WithScenario] for runs under a failure model.
func NewWalker(p *datalog.Program, nodes []string, spec failure.Spec, o Options) (*Walker, error) {
	decisions := decisionsOf(p)
	ordered, dependencies := *p, p.Dependencies()
	var options []datalog.RelID
	for _, d := range decisions {
		for _, c := range d.points {
			options = append(options, c.options)
			for _, rival := range d.points {
				dependencies = append(dependencies, datalog.Dependency{Head: c.input, Body: rival.options, Strict: !c.Optional})
			}
		}
	}
	var cycles []*datalog.CycleError
	if ordered.Strata, cycles = datalog.Stratify(len(p.Relations), dependencies); cycles != nil {
		return nil, errors.New("the options of a choice depend on its result")
	}
	o.SkipObservers = true
	e, err := New(&ordered, nodes, o)
	if err != nil {
		return nil, err
	}
	if spec, err = e.check(spec); err != nil {
		return nil, err
	}
	for id, needed := range p.Cone(options, nil) {
		e.endOnly[id] = e.endOnly[id] && !needed
	}
	w := &walker{spec: spec, decisions: make([][]*decision, len(e.strata)), decided: map[string]bool{}}
	w.machine = newMachine(context.Background(), e, spec.EOT, circuit.New())
	for i, s := range ordered.Strata {
		for _, d := range decisions {
			if slices.ContainsFunc(d.points, func(c choicePoint) bool { return slices.Contains(s.Relations, c.input) }) {
				w.decisions[i] = append(w.decisions[i], d)
			}
		}
	}
	return &Walker{w}, nil
}

func decisionsOf(p *datalog.Program) (list []*decision) {
	queues := map[int]*decision{}
	for id, r := range p.Relations {
		if r.Choice == nil {
			continue
		}
		d := queues[r.Queue]
		if d == nil || r.Queue == 0 {
			d = &decision{}
			queues[r.Queue], list = d, append(list, d)
		}
		d.points = append(d.points, newChoicePoint(p, datalog.RelID(id)))
	}
	return list
}

// Evaluator returns an evaluator for the same program, for runs that are given.
func (w *Walker) Evaluator() *Evaluator { return w.state.machine.Evaluator }

// Walk executes one run. It fails like [Evaluator.Run].
func (w *Walker) Walk(ctx context.Context, adversary Adversary) (Walk, error) {
	return w.state.walk(ctx, adversary)
}

func (w *walker) walk(ctx context.Context, adversary Adversary) (Walk, error) {
	w.restart(ctx, adversary)
	w.machine.enterFaults()
	for t := 1; t <= w.machine.eot && w.machine.err == nil; t++ {
		clear(w.decided)
		w.machine.step(t)
		w.machine.tick(len(w.machine.program.Relations) + len(w.machine.rules)/2)
		never := w.machine.program.Never
		violated := never != datalog.NoRelation && w.machine.table(int(never), t).n > 0
		if violated || len(w.machine.overflows) > 0 {
			break
		}
	}
	w.machine.charge()
	return Walk{&w.machine.Lineage, w.machine.now, slices.Concat(w.faults.Scenario, w.options)}, w.machine.err
}

func (w *walker) restart(ctx context.Context, adversary Adversary) {
	m := machineWithoutTables(ctx, w.machine.Evaluator, w.machine.eot, w.machine.circuit)
	m.recycle(w.machine)
	m.constant, m.walker, m.net = true, w, &w.faults
	m.useAsync(w.spec)
	failures := failure.NewScenario(adversary.Failures()...)
	m.outages = len(failures.Of(failure.Outage)) > 0
	w.machine, w.adversary, w.options = m, adversary, w.options[:0]
	w.faults = givenFaults{slices.Clone(failures), w.spec, failures}
	for _, d := range slices.Concat(w.decisions...) {
		d.time = 0
	}
}

// inject adds faults that the machine has not looked for yet.
func (w *walker) inject(faults []failure.Fault) {
	for _, f := range faults {
		if i, known := slices.BinarySearchFunc(w.faults.Scenario, f, failure.Fault.Compare); !known {
			w.faults.Scenario = slices.Insert(w.faults.Scenario, i, f)
			w.machine.tick(1 + (len(w.faults.Scenario)-i)/32)
		}
	}
}

// beginRound precedes the base facts of a round.
func (w *walker) beginRound() {
	faults := w.adversary.Round(w.machine.now)
	w.inject(faults)
	for _, f := range failure.Scenario(faults).Of(failure.Pause) {
		begins := w.machine.program.PauseInput(f)
		tuple := []valueID{w.machine.values.id(begins.Args[0]), w.machine.values.id(begins.Args[1])}
		w.giveInput(begins.Relation, tuple)
	}
}

func (w *walker) giveInput(relation datalog.RelID, tuple []valueID) {
	if w.machine.program.HoldsWhileDown(relation) || w.machine.isUp(tuple[0]) == circuit.True {
		w.machine.give(givenFact{int(relation), tuple}, circuit.True)
	}
}

// decideMessage precedes every look at the faults of a message that is sent now. w may be nil.
func (w *walker) decideMessage(name, from string) {
	if w != nil && !w.decided[name] {
		w.decided[name] = true
		w.inject(w.adversary.Message(name, from, w.machine.now))
	}
}

// decideStratum is closeStratum for a stratum that may have inputs.
func (w *walker) decideStratum(number int) {
	decide := func() (grown bool) {
		for _, d := range w.decisions[number] {
			grown = w.decide(d) || grown
		}
		return grown
	}
	decide()
	w.machine.closeStratum(number)
	// A may rule that reads its own head gains options while its stratum grows.
	for w.machine.strata[number].recursive && w.machine.err == nil && decide() {
		w.machine.closeStratum(number)
	}
}

// decide offers the new options of a decision, and reports whether it has added an input.
func (w *walker) decide(d *decision) (grown bool) {
	first := d.time != w.machine.now
	if first {
		d.time, d.offered = w.machine.now, 0
	}
	c := &d.points[0]
	if !c.Optional {
		return first && w.choose(d)
	}
	options := w.machine.table(int(c.options), w.machine.now)
	for ; d.offered < options.n; d.offered++ {
		row := options.row(d.offered)
		w.machine.tick(1)
		if w.adversary.Takes(c.input, w.machine.now, options.n, func() []datalog.Value { return w.machine.decode(row) }) {
			w.take(c.input, row)
			grown = true
		}
	}
	return grown
}

// choose takes one option of each group. A queue has one group for each node.
func (w *walker) choose(d *decision) (grown bool) {
	type option struct {
		input datalog.RelID
		row   []valueID
	}
	var competing [][]option
	groups := tupleSet{arity: len(d.points[0].group)}
	for _, c := range d.points {
		options := w.machine.table(int(c.options), w.machine.now)
		for i := range options.n {
			row := options.row(i)
			group, added := groups.add(w.machine.columns(row, c.group))
			if added {
				competing = append(competing, nil)
			}
			competing[group] = append(competing[group], option{c.input, row})
		}
		w.machine.tick(options.n)
	}
	for _, options := range competing {
		if len(options) == 1 {
			continue // it is the default
		}
		if i, chosen := w.adversary.Choose(w.machine.now, len(options)); chosen {
			w.take(options[i].input, options[i].row)
			grown = true
		}
	}
	return grown
}

func (w *walker) take(input datalog.RelID, option []valueID) {
	w.giveInput(input, option)
	w.options = append(w.options, w.machine.program.OptionFault(input, w.machine.decode(option), w.machine.now))
}
