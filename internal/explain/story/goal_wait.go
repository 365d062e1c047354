package story

import "molly/dedalus/datalog"

// EndedWait returns the tuple whose end a goal observes, in the last round in which it holds, and whether
// the goal is of that kind. See [datalog.Program.WithEndedWaits].
func (x *Index) EndedWait(goal datalog.Fact) (wait datalog.Fact, ends bool) {
	observer := x.Program.Relations[goal.Relation]
	if observer.Purpose != datalog.EndedHelper {
		return wait, false
	}
	relation, _ := x.Program.Lookup(observer.For)
	return datalog.Fact{Relation: relation, Args: goal.Args, Time: goal.Time - 1}, true
}
