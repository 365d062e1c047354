// Package waiver rewrites a program so that a run can ignore a premise, or get a tuple that no rule
// derives. Each such change is an input, so a test can resume another run instead of starting over.
package waiver

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Lift is a change to one run. It either supplies tuples or waives a premise.
type Lift struct {
	Time     int
	Supplies []datalog.Fact // they hold at Time

	Premise Premise
	Nodes   []string // they ignore the premise
	Rounds  int      // from Time on; 0 means for good
}

// Later returns the same change some rounds later.
func (l Lift) Later(rounds int) Lift {
	l.Time += rounds
	return l
}

// rewriting adds the relation open(0, Gate, Node, Rounds), which enables the added rules of a gate
// at a node. Its location is no node, so faults do not affect it.
type rewriting struct {
	program *datalog.Program
	rules   int // the number of the original ones
	open    datalog.RelID
	gates   map[Premise]int
}

// Apply returns a program that is ready to run, like p, and for each lift the inputs that cause it.
// A run without those inputs has the tuples of p. Each premise must be [Premise.Waivable].
func Apply(p *datalog.Program, lifts []Lift) (*datalog.Program, [][]failure.Fault) {
	q := *p
	q.Rules, q.Inputs = slices.Clone(p.Rules), slices.Clip(p.Inputs)
	w := &rewriting{program: &q, rules: len(p.Rules), gates: map[Premise]int{}}
	w.addCountdown()
	inputs := make([][]failure.Fault, len(lifts))
	for i, l := range lifts {
		if l.Supplies != nil {
			w.supply(i, l)
			inputs[i] = append(inputs[i], w.input(i, "", l.Time, 1))
			continue
		}
		if _, known := w.gates[l.Premise]; !known {
			w.gates[l.Premise] = i
			w.waive(i, l.Premise)
		}
		for _, node := range l.Nodes {
			inputs[i] = append(inputs[i], w.input(w.gates[l.Premise], node, l.Time, l.Rounds))
		}
	}
	q.Strata, _ = datalog.Stratify(len(q.Relations), q.Dependencies()) // open depends on nothing
	return &q, inputs
}

// addCountdown adds open, and the rule open(0, G, N, K - 1)@next :- open(0, G, N, K), K != 1.
func (w *rewriting) addCountdown() {
	w.open = datalog.RelID(len(w.program.Relations))
	w.program.Relations = append(slices.Clip(w.program.Relations), datalog.Relation{
		Name:  "waiver.open",
		Types: []datalog.Type{datalog.Integer, datalog.Integer, datalog.Text, datalog.Integer},
	})
	gate, node, rounds, one := variable(0), variable(1), variable(2), integer(1)
	fewer := datalog.Term{Kind: datalog.Expression, Op: datalog.Sub, Left: &rounds, Right: &one}
	w.add(datalog.Rule{
		Head: head(w.open, nowhere, gate, node, fewer), Timing: datalog.Inductive,
		Body: []datalog.Literal{
			{Atom: datalog.Atom{Relation: w.open, Args: []datalog.Term{nowhere, gate, node, rounds}}},
			{Kind: datalog.Comparison, Op: datalog.NotEqual, Left: rounds, Right: one},
		},
		Vars: []string{"G", "N", "K"}, Location: &nowhere,
	})
}

// waive adds a copy without the premise of each rule that has it.
func (w *rewriting) waive(gate int, premise Premise) {
	for i := range w.rules {
		r := w.program.Rules[i]
		if !slices.ContainsFunc(r.Body, premise.Is) {
			continue
		}
		node := wildcard
		if r.Location != nil && r.Location.Value.Type() != datalog.Integer {
			node = *r.Location
		}
		isOpen := w.isOpen(gate, node)
		relaxed := premise.Relax(r)
		relaxed.Body = slices.Insert(relaxed.Body, 0, isOpen)
		w.add(relaxed)
		if r.Aggregates() { // both rules together would give a group two results
			isOpen.Kind = datalog.Negative
			w.program.Rules[i].Body = append(slices.Clip(r.Body), isOpen)
		}
	}
}

func (w *rewriting) supply(gate int, l Lift) {
	for _, f := range l.Supplies {
		var columns []datalog.Term
		payload := len(w.program.Payload(f.Relation, f.Args))
		for i, v := range f.Args {
			if i >= payload && v.Number() > 0 { // the send time in a queue's envelope
				v = datalog.Int(int64(l.Time - 1))
			}
			columns = append(columns, datalog.Term{Kind: datalog.Constant, Value: v})
		}
		body := []datalog.Literal{w.isOpen(gate, wildcard)}
		w.add(datalog.Rule{Head: head(f.Relation, columns...), Body: body, Location: &nowhere})
	}
}

// input returns the occurrence that opens a gate, and declares it.
func (w *rewriting) input(gate int, node string, time, rounds int) failure.Fault {
	p := w.program
	args := []datalog.Value{nowhere.Value, integer(gate).Value, datalog.String(node), integer(rounds).Value}
	i := slices.IndexFunc(p.Inputs, func(in datalog.Input) bool {
		return in.Relation == w.open && slices.Equal(in.Args, args)
	})
	if i < 0 {
		i = len(p.Inputs)
		p.Inputs = append(p.Inputs, datalog.Input{Relation: w.open, Args: args})
	}
	if at, found := slices.BinarySearch(p.Inputs[i].Times, time); !found {
		p.Inputs[i].Times = slices.Insert(p.Inputs[i].Times, at, time)
	}
	return p.InputFault(i, time)
}

func (w *rewriting) isOpen(gate int, node datalog.Term) datalog.Literal {
	args := []datalog.Term{nowhere, integer(gate), node, wildcard}
	return datalog.Literal{Atom: datalog.Atom{Relation: w.open, Args: args}}
}

func (w *rewriting) add(r datalog.Rule) {
	r.ID = len(w.program.Rules)
	w.program.Rules = append(w.program.Rules, r)
}

var (
	nowhere  = integer(0)
	wildcard = datalog.Term{Kind: datalog.Wildcard}
)

func integer(n int) datalog.Term {
	return datalog.Term{Kind: datalog.Constant, Value: datalog.Int(int64(n))}
}

func variable(v datalog.VarID) datalog.Term { return datalog.Term{Kind: datalog.Variable, Var: v} }

func head(r datalog.RelID, columns ...datalog.Term) datalog.Head {
	h := datalog.Head{Relation: r}
	for _, column := range columns {
		h.Args = append(h.Args, datalog.HeadTerm{Term: column})
	}
	return h
}
