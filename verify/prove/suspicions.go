package prove

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/interleave"
	"molly/internal/proof/trusted/serial"
	"molly/internal/proof/trusted/translate"
	"molly/verify"
)

// The warnings about a pass need bounded searches, which take far longer than a search of interleaved steps.
// That search therefore watches for their causes too, and usually excludes them.

// suspicions has the indexes of those watches.
type suspicions struct {
	keys       map[datalog.RelID]int // a key has two values
	operations []operation
	repeats    []int // a call holds in or after the round of its return
	races      []int // two messages update one key
	allRaces   bool  // races covers every keyed relation without a max or min column
}

// operation has the watches for the call and the return of one kind of operation.
type operation struct{ called, returned int }

// watchWarnings adds the watches. A cap hides runs in which a warning can have its scenario.
func (x *interleaving) watchWarnings() {
	x.keys = map[datalog.RelID]int{}
	if x.ofProbe {
		return
	}
	for _, l := range x.Program.Linearizables {
		x.watchHistory(l)
	}
	if len(x.Caps) == 0 {
		x.watchKeys()
		x.watchRaces()
	}
}

// watchHistory watches the helpers of a monitor, whose columns are 0, the client, the ID and the operation.
func (x *interleaving) watchHistory(l datalog.Linearizable) {
	const operationColumn = 3
	returned := func(isCall func([]datalog.Value) bool) func(calls, returns [][]datalog.Value) bool {
		return func(calls, returns [][]datalog.Value) bool {
			return slices.ContainsFunc(calls, func(call []datalog.Value) bool {
				return isCall(call) && slices.ContainsFunc(returns, verify.Pattern(call[:operationColumn]).Matches)
			})
		}
	}
	for _, kind := range l.Operations() {
		isCall := func(call []datalog.Value) bool { return call[operationColumn] == kind }
		returns := interleave.Watch{Relations: [2]datalog.RelID{l.Calls, l.Returns}, Holds: returned(isCall)}
		x.operations = append(x.operations, operation{
			called:   x.watch(fmt.Sprint(l.Name, " calls ", kind), watchAny(l.Calls, isCall)),
			returned: x.watch(fmt.Sprint(l.Name, " returns ", kind), returns),
		})
	}
	for _, id := range x.system.Recorded {
		if x.Program.SourceName(id) == x.Program.SourceName(l.Call) {
			repeats := interleave.Watch{Relations: [2]datalog.RelID{id, l.Returns}, Holds: returned(anyTuple)}
			x.repeats = append(x.repeats, x.watch(l.Name+" repeats", repeats))
		}
	}
}

func anyTuple([]datalog.Value) bool { return true }

// watchKeys watches the doubtful keys. A keyed relation belongs to single nodes if the system has it at all.
func (x *interleaving) watchKeys() {
	for _, id := range x.written.DoubtfulKeys() {
		if !x.models(id) || len(x.watches) >= interleave.MaxWatches {
			continue
		}
		relation := &x.Program.Relations[id]
		conflict := func(tuples, _ [][]datalog.Value) bool {
			keys := map[string]bool{}
			for _, tuple := range tuples {
				keys[datalog.FormatArgs(translate.KeyOf(relation, tuple))] = true
			}
			return len(keys) < len(tuples)
		}
		x.keys[id] = x.watch("key "+relation.Name, interleave.Watch{Relations: [2]datalog.RelID{id, id}, Holds: conflict})
	}
}

// watchRaces adds the views that detect racing updates to the system, unless they need more state.
func (x *interleaving) watchRaces() {
	var probes []datalog.Probe
	for _, race := range x.Source.Races(nil) {
		if x.Source.Relations[race.Keyed].Extreme == datalog.NoAggregate { // the others are no mistake by themselves
			probes = append(probes, race.Probe())
		}
	}
	if probes != nil {
		p, o := x.Source.WithProbes(probes...), x.system.Options
		racing := p.Never
		o.Probes = []datalog.RelID{racing}
		p.Never, p.Pre, p.Post = x.Source.Never, x.Source.Pre, x.Source.Post
		system, err := serial.Reduce(p, o)
		if err != nil || len(system.State) > len(x.system.State) || len(x.watches) >= interleave.MaxWatches {
			return
		}
		x.system, x.relations, x.searched = system, system.Program.Relations, system
		x.races = []int{x.watch(p.Relations[racing].Name, watchAny(racing, anyTuple))}
	}
	x.allRaces = true
}

func (x *interleaving) uniqueKeys(found *interleave.Result) (list []datalog.RelID) {
	for id, watch := range x.keys {
		if !found.Reached.Has(watch) {
			list = append(list, id)
		}
	}
	slices.Sort(list)
	return list
}

// excludedWarnings returns [Result.ExcludedWarnings], after a complete search.
func (x *interleaving) excludedWarnings(ctx context.Context, found *interleave.Result) (codes []string) {
	// Without any return, the system can lack a monitor's calls too.
	monitored := !slices.ContainsFunc(x.Program.Linearizables, func(l datalog.Linearizable) bool { return !x.models(l.Returns) })
	mayNotReturn := func(o operation) bool {
		if !found.Reached.Has(o.returned) {
			return found.Reached.Has(o.called)
		}
		if !x.confirmed().Has(o.returned) && x.show(ctx, o.returned, found) != nil {
			return true
		}
		return !x.confirmed().Has(o.returned)
	}
	if monitored && len(x.Caps) == 0 && !slices.ContainsFunc(x.repeats, found.Reached.Has) {
		codes = append(codes, "history")
	}
	if monitored && !slices.ContainsFunc(x.operations, mayNotReturn) {
		codes = append(codes, "no-return")
	}
	if x.allRaces && !slices.ContainsFunc(x.races, found.Reached.Has) {
		codes = append(codes, "racing-updates")
	}
	return codes
}
