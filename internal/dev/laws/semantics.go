package laws

import (
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/runs/guided"
	"molly/internal/runs/rounds"
	"molly/verify"
)

// OneSemantics is the law that the engine of guided runs can take every admissible scenario, that it takes
// no other, and that each of its rounds has the tuples that package eval derives.
func OneSemantics() Law {
	return oneSemantics(func(sc failure.Scenario) failure.Scenario { return sc })
}

// oneSemantics passes the scenarios of package eval through edit.
func oneSemantics(edit func(failure.Scenario) failure.Scenario) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		source := s.Source().Datalog()
		e, err := rounds.New(source, s.Nodes, s.Spec, visibleRelations(source, true)...)
		if errors.Is(err, rounds.ErrUnsupported) {
			return
		}
		must(e, err)
		for range 6 {
			sc := s.draw(t.Rand)
			script := rounds.NewScript(e, sc)
			tuples, taken := t.runOnEngine(e, func(state *rounds.State) error { return e.Advance(state, script) })
			t.compareRounds(s, "given", edit(sc), tuples)
			t.compareRounds(s, "given", edit(taken), tuples)
		}
		// A guided run learns of a crash when it occurs, whereas package eval shows it from time 1.
		e = must(rounds.New(source, s.Nodes, s.Spec, visibleRelations(source, false)...))
		for range 12 {
			tuples, taken := t.runOnEngine(e, guided.Disturb(e, t.Rand))
			t.compareRounds(s, "guided", edit(taken), tuples)
		}
		t.checkFinding(s)
	}
	evidence := []string{"unsafe finding", "waiting finding"}
	for k := range failure.AllKinds() {
		evidence = append(evidence, "given "+k.Flag(), "guided "+k.Flag())
	}
	unsupported := preferences{excluded: []string{"@async aggregates"}}
	return Law{preferences: unsupported, check: check, share: 1, decides: 0.8, evidence: evidence}
}

// visibleRelations returns the relations of the source and its invariants, with or without those that depend
// on crash and outage.
func visibleRelations(p *datalog.Program, failures bool) (list []datalog.RelID) {
	for id := range datalog.RelID(len(p.Relations)) {
		cone := p.Cone([]datalog.RelID{id}, nil)
		reads := func(builtin datalog.RelID) bool { return builtin != datalog.NoRelation && cone[builtin] }
		visible := p.Relations[id].For == "" || id == p.Never || id == p.Pre || id == p.Post
		if visible && (failures || (!reads(p.Crash) && !reads(p.Outage))) {
			list = append(list, id)
		}
	}
	return list
}

type roundTuples = map[datalog.RelID][][]datalog.Value

// runOnEngine returns the tuples of each round before an error, and the scenario that the engine has recorded.
func (t *trial) runOnEngine(e *rounds.Engine, advance func(*rounds.State) error) (list []roundTuples, _ failure.Scenario) {
	state := e.Start()
	for state.Time < e.Spec.EOT && advance(state) == nil {
		list = append(list, must(e.Watched(state)))
		// Neither another future of a saved state nor empty caches may affect the run.
		saved := &rounds.State{}
		saved.Set(state)
		_ = guided.Disturb(e, t.Rand)(state)
		state = saved
		if t.IntN(16) == 0 {
			e.Forget()
		}
	}
	return list, state.Faults()
}

func (t *trial) compareRounds(s *subject, origin string, faults failure.Scenario, got []roundTuples) {
	sc, unlisted := s.translate(faults)
	onlyDefaults := !slices.ContainsFunc(unlisted, func(f failure.Fault) bool { return !f.IsChoice() })
	if !onlyDefaults || !s.admits(sc) {
		t.fail("inadmissible "+origin+" run", "%v: %v, %v", faults, unlisted, sc.Admissible(s.Spec, s.Nodes))
		return
	}
	want, err := decide.Replay(t.ctx, s.Source().Datalog(), verify.Options{Spec: s.Spec, Nodes: s.Nodes}, faults)
	if errors.As(err, new(*verify.ProgramError)) {
		return
	}
	run := must(want, err).Run
	if len(got) < s.Spec.EOT-1 { // only the engine applies the @next rules of the last round
		t.fail(origin+" run fails", "%v at time %d", faults, len(got)+1)
	}
	for i, round := range got {
		for id, tuples := range round {
			if int(id) >= len(run.Program().Relations) {
				continue // a helper of the engine
			}
			var expected [][]datalog.Value
			for _, f := range run.At(id, i+1) {
				expected = append(expected, run.Args(f))
			}
			slices.SortFunc(expected, datalog.CompareTuples)
			// The engine leaves out the options and inputs that can have no effect.
			r := run.Program().Relations[id]
			isInput := r.Choice != nil || r.Purpose == datalog.PossibleHelper
			if !isInput && fmt.Sprint(tuples) != fmt.Sprint(expected) {
				t.fail(origin+" run differs", "%v: %s at time %d has %v, want %v", faults, r.Name, i+1, tuples, expected)
				return
			}
		}
	}
	for _, f := range sc {
		t.checked(origin + " " + f.Kind.Flag())
	}
}

// checkFinding checks that a brief search finds only real violations, and that shrinking keeps them.
func (t *trial) checkFinding(s *subject) {
	o := guided.Options{Spec: s.Spec, Nodes: s.Nodes, Pairs: t.IntN(2) == 0}
	search, err := guided.New(s.Source().Datalog(), o)
	if err != nil {
		return
	}
	ctx, cancel := meter.WithLimit(t.ctx, meter.Second/100)
	defer cancel()
	found := search.Next(ctx)
	if found == nil {
		return
	}
	for _, f := range []guided.Finding{*found, search.Shrink(ctx, *found, func(guided.Finding) bool { return true })} {
		sc, _ := s.translate(f.Faults)
		switch r := s.run(sc); {
		case !s.admits(sc) || (r.violations() == nil && len(r.Overflows) == 0):
			t.fail("false finding", "%+v", f)
		case f.Waits:
			t.checked("waiting finding")
		default:
			t.checked("unsafe finding")
		}
	}
}
