package translate

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sequential"
	"molly/internal/spec/obstacle"
)

// System is a transition system in which one step is one round.
type System struct {
	*Model
	sequential.System
	current map[string]circuit.Lit // by variable name
	fixed   func(Input) bool       // if set, gives each input a constant value
	updates []update
	Base    int // the number of latches without those of Extend

	// The faults have stopped by this round, and by the previous one. See cap_end.go for how that differs from Calm.
	stopped, stoppedEarlier circuit.Lit

	Calm      []circuit.Lit          // Calm[k]: the time is at least EFF+k
	CanEnd    circuit.Lit            // the rounds so far are an admissible execution with this time as EOT
	Unsafe    circuit.Lit            // that execution has derived `never`, overflowed an integer or exceeded a bound of `within`
	Violation circuit.Lit            // that execution lacks a tuple that the invariant requires at EOT
	Late      map[string]circuit.Lit // the same, for each transient relation
	Escaped   circuit.Lit
	Escapes   []Escape
	Removals  []Removal   // of relative times
	Occupied  []Occupancy // by ranked counter: the values of the next state, before they are renumbered

	Exists     map[int]circuit.Lit  // by input for a fault of a message: the message is sent, or in the pool
	selectors  map[string]*selector // by column of a choice
	Passengers []Passenger
	Events     []Event
	orders     map[int]datalog.Input // by event, for the inputs of queues
	Prolonged  []Event               // the latest pause of a node lasts for this round too
	Down       []circuit.Lit         // by node
}

type update struct {
	Variable
	next circuit.Lit
}

func (m *Model) newSystem() *System {
	s := &System{Model: m, current: map[string]circuit.Lit{}, Exists: map[int]circuit.Lit{}, orders: map[int]datalog.Input{}}
	s.selectors = map[string]*selector{}
	s.Circuit, s.Enabled = circuit.New(), circuit.True
	return s
}

// Observer lets a search add conditions of its own to each system that [Model.Build] tries. Their variables may read
// the round, but nothing in the round reads them, so they cannot change a run.
type Observer struct {
	Begin func(*System)                                      // before the round is built
	Round func(run *eval.Round, required []eval.Conditional) // with the tuples that must hold at EOT
}

// Build returns the transition system for the current domains.
//
// It assumes that unknown variables are always false and that variables which share a latch are
// always equal, and splits latches until one round preserves the assumption structurally. The
// assumption holds initially, and therefore always. Static configuration thus folds to constants.
func (m *Model) Build(ctx context.Context, observer Observer) (*System, error) {
	for range MaxRefinements {
		s := m.newSystem()
		for _, v := range m.Variables {
			if v.Latch == len(s.Latches) {
				s.Latches = append(s.Latches, sequential.Latch{Name: v.Name, Lit: s.NewVar(v.Name, 0)})
			}
			s.current[v.Name] = s.Latches[v.Latch].Lit
		}
		s.Base = len(s.Latches)
		observer.Begin(s)
		offered := len(m.Optional)
		if err := s.round(ctx, observer); err != nil {
			return nil, err
		}
		if !s.refine() && len(m.Optional) == offered {
			for _, in := range m.AllInputs {
				s.Inputs = append(s.Inputs, sequential.Input{Name: in.Name, Lit: s.input(in.Kind, in.Name)})
			}
			return s, nil
		}
	}
	return nil, obstacle.GrowingState.Above(MaxRefinements)
}

// refine partitions the variables by latch and next-state function, and reports whether that
// takes more latches.
func (s *System) refine() bool {
	const alwaysFalse = -1
	next := map[string]circuit.Lit{}
	for _, u := range s.updates {
		if _, repeated := next[u.Name]; repeated {
			continue // several rules can track the same condition
		}
		next[u.Name] = u.next
		if _, known := s.current[u.Name]; !known && u.next != circuit.False {
			u.Latch = alwaysFalse
			s.Variables = append(s.Variables, u.Variable)
		}
	}
	latches := map[[2]int]int{}
	for i, v := range s.Variables {
		lit, updated := next[v.Name]
		if !updated {
			lit = circuit.False
		}
		if v.Latch != alwaysFalse {
			s.Latches[v.Latch].Next = lit
		}
		key := [2]int{v.Latch, int(lit)}
		if _, known := latches[key]; !known {
			latches[key] = len(latches)
		}
		s.Variables[i].Latch = latches[key]
	}
	return len(latches) > len(s.Latches)
}

// NewVar returns a variable of the circuit. Latches have the namespace 0, and inputs 1.
func (s *System) NewVar(name string, namespace int) circuit.Lit {
	return s.Circuit.Var(failure.Choose(name, namespace, 0))
}

func (s *System) input(kind InputKind, name string) circuit.Lit {
	if _, known := s.InputIndex[name]; !known {
		s.InputIndex[name] = len(s.AllInputs)
		s.AllInputs = append(s.AllInputs, Input{name, kind})
	}
	switch {
	case s.fixed == nil:
		return s.NewVar(name, 1)
	case s.fixed(Input{name, kind}):
		return circuit.True
	}
	return circuit.False
}

// Get returns a variable's value at the start of the round.
func (s *System) Get(name string) circuit.Lit {
	if lit, known := s.current[name]; known {
		return lit
	}
	return circuit.False
}

// set defines a variable's value in the next round.
func (s *System) set(name string, next circuit.Lit) {
	s.updates = append(s.updates, update{Variable{Name: name}, next})
}

// Ever returns the condition that lit holds now or held earlier, and stores it under name.
func (s *System) Ever(name string, lit circuit.Lit) circuit.Lit {
	lit = s.Circuit.Or(s.Get(name), lit)
	s.set(name, lit)
	return lit
}

// round builds the gates of one round.
func (s *System) round(ctx context.Context, observer Observer) error {
	run, twin, err := s.advance(ctx)
	if err == nil {
		observer.Round(run, s.CheckProperties(run, twin))
		s.avoidDefaults(run)
	}
	return err
}

// The work that a round takes outside the evaluator: for each link, and to name and sort each tuple of the
// state and each input.
const (
	linkWork  = 4
	TupleWork = 50
)

// advance builds the next state and the escapes of a round, which do not depend on the properties.
func (s *System) advance(ctx context.Context) (run, twin *eval.Round, err error) {
	meter.Charge(ctx, linkWork*meter.Work(len(s.Nodes)*len(s.Nodes)))
	env, err := s.environment(ctx)
	if err != nil {
		return nil, nil, err
	}
	if run, err = s.step(ctx, env, false); err != nil {
		return nil, nil, err
	}
	s.offerChoices(run)
	s.keepEffectiveDelays()
	s.keepEffectiveOrders(run)
	s.Misdirects = run.Misdirects()
	twin = run
	if s.NeedsTwin() {
		if twin, err = s.step(ctx, s.failureFree(), true); err != nil {
			return nil, nil, err
		}
	}
	s.guardComparisons(run, twin)
	var escapes []circuit.Lit
	for _, e := range s.Escapes {
		escapes = append(escapes, e.Lit)
	}
	s.Escaped = s.Circuit.Or(escapes...)
	return run, twin, nil
}

// step evaluates one round of the program's rules; for the failure-free run if twin is set.
func (s *System) step(ctx context.Context, env *eval.Environment, twin bool) (*eval.Round, error) {
	var state []eval.Conditional
	for _, v := range s.Variables {
		if v.Tuple != nil && v.twin == twin {
			f := *v.Tuple
			f.Lit = s.Get(v.Name)
			state = append(state, f)
		}
	}
	env.Inputs = slices.Concat(env.Inputs, s.calmInput(), s.phaseInputs())
	round, err := s.transition.Step(ctx, s.Circuit, env, s.spread(state))
	if err != nil {
		return nil, err
	}
	meter.Charge(ctx, TupleWork*meter.Work(len(round.Next)+len(env.Inputs)))
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	s.endBeyondHeldCaps(round)
	next := s.dropOld(round, s.forgetVersions(round))
	for _, f := range s.rankStamps(s.confine(s.compress(next))) {
		name := datalog.FormatTuple(s.Program.Relations[f.Relation].Name, f.Args)
		if f.At > 0 {
			name += fmt.Sprint("@", f.At)
		} else if f.Wait > 0 {
			name += fmt.Sprint("@+", f.Wait)
		}
		if twin {
			name = "failure-free " + name
		}
		s.updates = append(s.updates, update{Variable{Name: name, Tuple: &f, twin: twin}, f.Lit})
	}
	return round, nil
}

func calmName(rounds int) string { return fmt.Sprintf("[time >= EFF+%d]", rounds) }

// Extend adds latches that count up to the given number of rounds after EFF.
func (s *System) Extend(rounds int) {
	for k := len(s.Calm); k <= rounds; k++ {
		latch := sequential.Latch{Name: calmName(k), Lit: s.NewVar(calmName(k), 0), Next: s.Calm[k-1]}
		s.Latches, s.Calm = append(s.Latches, latch), append(s.Calm, latch.Lit)
	}
}

// Bad returns the condition that a proof with the given recovery time must exclude.
func (s *System) Bad(recovery int) circuit.Lit {
	return s.Circuit.Or(s.Escaped, s.Unsafe, s.Circuit.And(s.Calm[recovery], s.Violation))
}

// FixedRound evaluates a round on constant inputs, from the state in which exactly the variables of the model hold.
// It builds no gates.
func (m *Model) FixedRound(ctx context.Context, value func(Input) bool) (*System, *eval.Round, error) {
	s := m.newSystem()
	s.fixed = value
	for _, v := range m.Variables {
		s.current[v.Name] = circuit.True
	}
	run, _, err := s.advance(ctx)
	return s, run, err
}

// NextState returns the variables that hold after such a round.
func (s *System) NextState() (state []Variable) {
	for _, u := range s.updates {
		if u.next == circuit.True {
			state = append(state, u.Variable)
		}
	}
	return state
}
