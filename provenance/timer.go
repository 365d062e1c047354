package provenance

import "molly/dedalus/datalog"

// timerReasons returns the rounds in which the body of a timer's rule holds or fails, and the pauses. They are
// printed instead of the given derivations, which count those rounds.
func (t *textWriter) timerReasons(ways []family) []family {
	ticks := func(p datalog.Purpose) bool { return p == datalog.TickHelper }
	return t.reasonsBehind(ways, ticks, func(n *Node) bool { return n.Kind == Holds || t.purpose(n) == datalog.ArmedHelper })
}

func timerSubject(helper datalog.Relation, args []datalog.Value) string {
	if args[0].Type() != datalog.Text {
		return "the timer of " + helper.For
	}
	return show(args[0]) + "'s timer of " + helper.For
}
