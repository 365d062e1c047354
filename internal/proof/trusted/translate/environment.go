package translate

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// The circuit's inputs request faults, and gates grant them only within the failure model. Every
// input sequence that stops in a round in which CanEnd holds is therefore an admissible scenario.

// Event is a fault or a `may` input without its time, with the condition that it occurs now.
type Event struct {
	Fault failure.Fault
	Lit   circuit.Lit
}

// budget counts events in unary. A nil budget is unlimited.
type budget struct {
	name    string
	atLeast []circuit.Lit
}

func (s *System) openBudget(name string, limit int) *budget {
	b := &budget{name, []circuit.Lit{circuit.True}}
	for n := 1; n <= limit; n++ {
		b.atLeast = append(b.atLeast, s.Get(b.variable(n)))
	}
	return b
}

func (b *budget) variable(n int) string { return fmt.Sprintf("[%s >= %d]", b.name, n) }

// spend grants a request if no budget is exhausted, and counts it in each.
func (s *System) spend(request circuit.Lit, budgets ...*budget) circuit.Lit {
	c := s.Circuit
	budgets = slices.DeleteFunc(budgets, func(b *budget) bool { return b == nil })
	for _, b := range budgets {
		request = c.And(request, b.atLeast[len(b.atLeast)-1].Not())
	}
	for _, b := range budgets {
		for n := len(b.atLeast) - 1; n > 0; n-- {
			b.atLeast[n] = c.Or(b.atLeast[n], c.And(b.atLeast[n-1], request))
		}
	}
	return request
}

func (s *System) closeBudgets(budgets ...*budget) {
	for _, b := range budgets {
		for n := 1; b != nil && n < len(b.atLeast); n++ {
			s.set(b.variable(n), b.atLeast[n])
		}
	}
}

// Quote keeps the names of variables and inputs distinct, even if node names contain punctuation.
func Quote(name string) string {
	if strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		return strconv.Quote(name)
	}
	return name
}

func clockName(time int) string { return fmt.Sprintf("[time >= %d]", time) }

// reached returns the condition that the time is at least the given one.
func (s *System) reached(time int) circuit.Lit {
	if time <= 1 {
		return circuit.True
	}
	return s.Get(clockName(time))
}

func (s *System) at(time int) circuit.Lit {
	return s.Circuit.And(s.reached(time), s.reached(time+1).Not())
}

// failureFree returns the environment without faults and inputs.
func (s *System) failureFree() *eval.Environment {
	n := len(s.Nodes)
	repeat := func(l circuit.Lit, n int) []circuit.Lit { return slices.Repeat([]circuit.Lit{l}, n) }
	env := &eval.Environment{
		Reached: s.reached, LastNow: s.lastTime(s.Program.Now, 1),
		Down: repeat(circuit.False, n), DownNext: repeat(circuit.False, n), Boots: repeat(s.at(1), n),
	}
	punctual := repeat(circuit.False, 1+s.Spec.Delay+s.Spec.CopyDelay())
	punctual[0] = circuit.True
	for range n {
		env.Arrives = append(env.Arrives, slices.Repeat([][]circuit.Lit{punctual}, n))
	}
	return env
}

// environment builds the clock, the faults and the inputs of a round.
func (s *System) environment(ctx context.Context) (*eval.Environment, error) {
	p, env := s.Program, s.failureFree()
	last := max(s.LastNamed+1, s.EarliestEnd, env.LastNow,
		s.lastTime(p.Crash, 2), s.lastTime(p.Outage, 2), s.lastTime(p.Outage, 3))
	for time := 2; time <= last; time++ {
		s.set(clockName(time), s.reached(time-1))
	}
	var faults *budget
	if s.Spec.MaxFaults > 0 {
		faults = s.openBudget("faults", s.Spec.MaxFaults)
	}
	nodes := s.nodeFaults(env, faults)
	for from := range s.Nodes {
		if err := context.Cause(ctx); err != nil { // a thousand nodes have a million links
			return nil, err
		}
		for to := range s.Nodes {
			if from != to {
				env.Arrives[from][to] = s.link(s.Nodes[from], s.Nodes[to], nodes[from].crashed, env.Down[from], faults)
			}
		}
	}
	for i, n := range nodes {
		if crashed := p.Crashed(); crashed != datalog.NoRelation {
			env.Inputs = append(env.Inputs, eval.Conditional{Relation: crashed, Args: []datalog.Value{datalog.String(s.Nodes[i])}, Lit: n.crashed})
		}
	}
	env.Inputs = append(env.Inputs, s.pastCrashTuples(nodes)...)
	s.declaredFaults(env, faults)
	s.closeBudgets(faults)
	env.Faults = append(s.observe(p.Crash, nodes, s.crashTuples), s.observe(p.Outage, nodes, s.outageTuples)...)
	for _, in := range s.Optional {
		if in.Fault.Kind.IsDeclared() {
			continue
		}
		name := p.InputName(in)
		lit := s.choose(in, name)
		env.Inputs = append(env.Inputs, eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: lit})
		if c := p.Relations[in.Relation].Choice; c != nil && c.Taken != "" {
			s.orders[len(s.Events)] = in
		}
		s.Events = append(s.Events, Event{failure.Choose(name, 0, 0), lit})
	}
	return env, nil
}

// mayPrefix distinguishes an input from the latch of the same tuple, as the ABC checker requires.
const mayPrefix = "may "

// RequestName returns the name of the circuit input that requests an input of the program. The two
// faults of a message have the same name in the program.
func (m *Model) RequestName(in datalog.Input) string {
	if in.Fault.Kind.OfMessage() {
		return mayPrefix + in.Fault.Kind.Flag() + " " + in.Fault.Node
	}
	return mayPrefix + m.Program.InputName(in)
}

// choose returns the condition that an input of the program occurs now.
func (s *System) choose(in datalog.Input, name string) circuit.Lit {
	request := s.request(in)
	times, occasions := []circuit.Lit{circuit.True}, failure.Unlimited
	if in.Open {
		times[0] = s.reached(in.Times[0])
	} else if !s.IsChoice(in) {
		times, occasions = nil, len(in.Times)
		for _, time := range in.Times {
			times = append(times, s.at(time))
		}
	}
	var uses *budget
	// Earlier releases counted uses that cannot repeat, and their certificates refer to the count.
	if in.Repeats < occasions-1 && (!s.Program.OffersOnce(in.Relation) || slices.Contains(s.Listed, "[uses of "+name+" >= 1]")) {
		uses = s.openBudget("uses of "+name, 1+in.Repeats)
		for n := 1; n < len(uses.atLeast); n++ {
			s.about(uses.variable(n), fmt.Sprint(n, " uses of ", s.Program.Relations[in.Relation].Name), in.Args...)
		}
	}
	defer s.closeBudgets(uses)
	return s.spend(s.Circuit.And(request, s.Circuit.Or(times...)), uses)
}

// offerChoices adds an input for each new option of a `choose` or `may` rule.
func (s *System) offerChoices(run *eval.Round) {
	for id, r := range s.Program.Relations {
		if r.Choice == nil {
			continue
		}
		options, _ := s.Program.Lookup(r.Choice.Options)
		for _, f := range run.Tuples(options) {
			if r.Choice.Fault.OfMessage() && !datalog.Unreliable(s.Spec, s.Nodes, f.Args[0], f.Args[1]) {
				continue
			}
			in := s.Program.OptionInput(datalog.RelID(id), f.Args)
			name := s.RequestName(in)
			if index, known := s.InputIndex[name]; !known && !s.offered[name] {
				s.Optional = append(s.Optional, in)
				s.offered[name] = true
			} else if known && in.Fault.Kind.OfMessage() {
				s.Exists[index] = f.Lit
			}
		}
	}
}

// keepEffectiveOrders limits the event of each input of a queue to the rounds in which the queue takes
// that message. A concrete run has no input for its default, so it could not overrule the others.
func (s *System) keepEffectiveOrders(run *eval.Round) {
	tuples := map[datalog.RelID][]eval.Conditional{}
	for _, event := range slices.Sorted(maps.Keys(s.orders)) {
		in := s.orders[event]
		taken, _ := s.Program.Lookup(s.Program.Relations[in.Relation].Choice.Taken)
		if tuples[taken] == nil {
			tuples[taken] = run.Tuples(taken)
		}
		effective := eval.Conditional{Relation: taken, Args: in.Args}.In(tuples[taken])
		s.Events[event].Lit = s.Circuit.And(s.Events[event].Lit, effective)
	}
}

// nodeState holds the conditions of one node's faults in the current round.
type nodeState struct {
	name             string                   // quoted if necessary
	variable         func(text string) string // names a variable of the node
	crashes, crashed circuit.Lit
	down, restarts   circuit.Lit
}

func (m *Model) nodeVariable(node, text string) string {
	return m.about("["+Quote(node)+" "+text+"]", text, datalog.String(node))
}

// nodeFaults encodes crashes, outages and the choice of EFF. The rules must know which nodes are
// down in the next round, so an outage is requested one round ahead, unless it begins at time 1.
func (s *System) nodeFaults(env *eval.Environment, faults *budget) []nodeState {
	c, spec := s.Circuit, s.Spec
	crashes, restarts := s.openBudget("crashes", spec.Crashes), s.openBudget("outages", spec.Restarts)
	defer s.closeBudgets(crashes, restarts)
	nodes := make([]nodeState, len(s.Nodes))
	request := func(i int, verb string, ahead int) circuit.Lit {
		if spec.Crashes == 0 || !spec.Crashable.Has(s.Nodes[i]) {
			return circuit.False
		}
		lit := s.input(NodeInput, nodes[i].name+" "+verb)
		if spec.CrashUntil > 0 {
			lit = c.And(lit, s.reached(spec.CrashUntil+1-ahead).Not())
		}
		return lit
	}
	for i, name := range s.Nodes {
		n := &nodes[i]
		n.name = Quote(name)
		n.variable = func(text string) string { return s.nodeVariable(name, text) }
		n.down = c.Or(s.Get(n.variable("is down")), s.spend(c.And(request(i, "starts down", 0), s.at(1)), restarts, crashes, faults))
		n.restarts = s.Get(n.variable("restarts"))
		env.Down[i], env.Boots[i] = n.down, c.Or(s.at(1), n.restarts)
	}
	requested := s.input(EffInput, "EFF")
	allUp := c.Or(env.Down...).Not()
	calm := s.Ever(calmName(1), c.And(requested, allUp))
	s.Calm, s.CanEnd, s.Down = []circuit.Lit{calm, s.Get(calmName(1))}, calm, env.Down
	s.stopFaults(allUp)

	for i, name := range s.Nodes {
		n := &nodes[i]
		// A spared node cannot go down in the next round, and a recovering one cannot crash in this one.
		spared, recovering := n.down, c.Or(n.down, n.restarts)
		if !spec.RepeatsFailures() {
			spared = s.Ever(n.variable("was down"), n.down)
			recovering = spared
		}
		crash := c.And(request(i, "crashes", 0), recovering.Not(), s.Get(n.variable("has crashed")).Not())
		if s.Settle {
			crash = c.And(crash, s.stoppedEarlier.Not())
		}
		n.crashes = s.spend(crash, crashes, faults)
		n.crashed = s.Ever(n.variable("has crashed"), n.crashes)
		s.Events = append(s.Events, Event{failure.CrashAt(name, 0), n.crashes})

		fails := s.spend(c.And(request(i, "goes down", 1), s.stopped.Not(), spared.Not(), n.crashed.Not()), restarts, crashes, faults)
		stays := s.input(FreeInput, n.name+" stays down")
		env.DownNext[i] = c.Or(fails, c.And(n.down, stays))
		s.set(n.variable("is down"), env.DownNext[i])
		s.set(n.variable("restarts"), c.And(n.down, stays.Not()))
	}
	return nodes
}

// link returns the conditions that a message sent now arrives 0, 1, … rounds late.
func (s *System) link(from, to string, crashed, down circuit.Lit, faults *budget) []circuit.Lit {
	c, spec := s.Circuit, s.Spec
	name := Quote(from) + "->" + Quote(to)
	faulty := circuit.False
	if spec.Lossy.Has(from, to) {
		faulty = s.stopped.Not()
	}
	omitted := circuit.False
	if !spec.NoLoss {
		omitted = s.spend(c.And(faulty, s.input(LinkInput, "omit "+name)), faults)
		s.Events = append(s.Events, Event{failure.Omit(from, to, 0), omitted})
	}
	// rounds returns the conditions that a fault lasts at least 0, 1, … limit+1 rounds.
	rounds := func(kind failure.Kind, limit int) []circuit.Lit {
		atLeast := []circuit.Lit{circuit.True}
		for d := 1; d <= limit; d++ {
			label := fmt.Sprint(kind.Flag(), " ", name, " ", d)
			if d == 1 {
				atLeast = append(atLeast, s.spend(c.And(faulty, omitted.Not(), s.input(LinkInput, label)), faults))
			} else {
				atLeast = append(atLeast, c.And(atLeast[d-1], s.input(FreeInput, label)))
			}
			s.Events = append(s.Events, Event{failure.Fault{Kind: kind, Node: from, To: to, D: d}, atLeast[d]})
		}
		return append(atLeast, circuit.False)
	}
	late, copied := rounds(failure.Late, spec.Delay), rounds(failure.Twice, spec.CopyDelay())
	if spec.FIFO {
		backlog := func(d int) string {
			variable := fmt.Sprintf("[backlog of %s >= %d]", name, d)
			return s.about(variable, fmt.Sprint("backlog ", d), datalog.String(from), datalog.String(to))
		}
		for d := 1; d < spec.Delay; d++ {
			s.set(backlog(d), c.Or(c.And(late[d+1], down.Not()), s.Get(backlog(d+1))))
			late[d] = c.Or(late[d], s.Get(backlog(d)))
		}
	}
	arrives := slices.Repeat([]circuit.Lit{circuit.False}, 1+spec.Delay+spec.CopyDelay())
	for d := 0; d <= spec.Delay; d++ {
		first := c.And(omitted.Not(), crashed.Not(), late[d], late[d+1].Not())
		arrives[d] = c.Or(arrives[d], first)
		for gap := 1; gap <= spec.CopyDelay(); gap++ {
			arrives[d+gap] = c.Or(arrives[d+gap], c.And(first, copied[gap], copied[gap+1].Not()))
		}
	}
	return arrives
}
