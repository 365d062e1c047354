// Package linear reads the history of a linearizable declaration from a run, and finds the fewest
// operations that have no valid order. It searches the orders itself, independently of the monitor.
package linear

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Operation is a call with its return.
type Operation struct {
	Client    string
	Name      string
	Arguments []datalog.Value // the key, and the arguments that the object uses
	Label     string          // both together, such as write(2)
	Call      datalog.Fact
	Return    *datalog.Fact // nil if it has not returned
	Second    *datalog.Fact // a later return with another result, or nil
	// Unchecked means that the operation can return anything.
	Unchecked bool

	key   datalog.Value
	input []datalog.Value // the name and the arguments, without the key
}

// The columns of a call and a return begin with the client and the ID.
const identity = 2

// Result returns the result of an operation that has returned.
func (o *Operation) Result() datalog.Value { return o.Return.Args[identity] }

// precedes reports whether o must take effect before another operation. Within a round, only a client's own
// operations are ordered, unless both also begin and end in it.
func (o *Operation) precedes(other *Operation) bool {
	meets := func(a, b *Operation) bool { return a.Return != nil && a.Return.Time == b.Call.Time }
	return (o.Return != nil && o.Return.Time < other.Call.Time) || (o.Client == other.Client && meets(o, other) && !meets(other, o))
}

// History returns the operations of a run up to some time, in the order of their calls.
func History(run *eval.Run, l *datalog.Linearizable, until int) (list []*Operation) {
	known := map[[identity]datalog.Value]*Operation{}
	for time := 1; time <= until; time++ {
		for _, args := range recorded(run, l.Calls, time) {
			if id := [identity]datalog.Value(args); known[id] == nil {
				known[id] = newOperation(l, datalog.Fact{Relation: l.Call, Args: args, Time: time})
				list = append(list, known[id])
			}
		}
		for _, args := range recorded(run, l.Returns, time) {
			f := &datalog.Fact{Relation: l.Done, Args: args, Time: time}
			switch o := known[[identity]datalog.Value(args)]; {
			case o == nil:
			case o.Return == nil:
				o.Return = f
			case o.Second == nil && o.Result() != args[identity]:
				o.Second = f
			}
		}
	}
	return list
}

func recorded(run *eval.Run, r datalog.RelID, time int) (tuples [][]datalog.Value) {
	for _, f := range run.At(r, time) {
		tuples = append(tuples, slices.Clone(run.Args(f)[1:]))
	}
	slices.SortFunc(tuples, func(a, b []datalog.Value) int { return slices.CompareFunc(a, b, datalog.Value.Compare) })
	return tuples
}

func newOperation(l *datalog.Linearizable, call datalog.Fact) *Operation {
	o := &Operation{Client: call.Args[0].Text(), Call: call, input: slices.Clone(call.Args[identity:])}
	name := o.input[0]
	var shown []datalog.Value
	if l.PerKey {
		o.key = o.input[1]
		o.input, shown = slices.Delete(o.input, 1, 2), append(shown, o.key)
	}
	for i, argument := range o.input[1:] {
		if slices.ContainsFunc(l.Steps, func(r datalog.Rule) bool {
			columns := r.Head.Args[len(l.Initial):]
			return columns[0].Term.Value == name && !strings.HasPrefix(columns[i+1].Term.Format(r.Vars), "_")
		}) {
			shown = append(shown, argument)
		}
	}
	o.Name, o.Arguments = name.Text(), shown
	o.Label, o.Unchecked = datalog.FormatTuple(o.Name, shown), slices.Contains(l.Unchecked, o.Name)
	return o
}
