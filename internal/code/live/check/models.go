package check

import (
	"fmt"
	"maps"
	"slices"

	"molly/history"
)

// A model is an isolation level, optionally with an order that the dependencies must respect.
type model struct {
	level Isolation
	order dependency // process or realTime; 0 for none
	// atMost is set for a model without a checker. It lies between level and that stronger level.
	atMost Isolation
}

// models has the names of Elle, the transaction checker of Jepsen.
var models = func() map[string]model {
	m := map[string]model{}
	define := func(d model, names ...string) {
		for _, name := range names {
			m[name] = d
		}
	}
	// Without predicate reads, repeatable read is serializability. Elle also checks monotonic atomic
	// view as read committed.
	define(model{level: ReadUncommitted}, "read-uncommitted", "PL-1")
	define(model{level: ReadCommitted}, "read-committed", "PL-2", "monotonic-atomic-view")
	define(model{level: SnapshotIsolation}, "snapshot-isolation", "PL-SI")
	define(model{level: Serializable},
		"serializable", "conflict-serializable", "PL-3", "repeatable-read", "PL-2.99")
	define(model{level: StrictSerializable}, "strict-serializable", "strong-serializable", "PL-SS")
	for _, name := range append([]string{"PL-1", "PL-2"}, Isolations[:StrictSerializable]...) {
		define(model{level: m[name].level, order: process}, "strong-session-"+name)
		if name != "serializable" {
			define(model{level: m[name].level, order: realTime}, "strong-"+name)
		}
	}
	define(model{level: ReadCommitted, atMost: SnapshotIsolation},
		"cursor-stability", "PL-CS", "consistent-view", "PL-2+", "forward-consistent-view", "PL-FCV",
		"monotonic-view", "PL-2L", "monotonic-snapshot-read", "PL-MSR", "read-atomic",
		"update-atomic", "ROLA", "causal-cerone", "prefix", "parallel-snapshot-isolation")
	define(model{level: ReadCommitted, atMost: Serializable},
		"update-serializable", "PL-3U", "view-serializable")
	define(model{level: ReadUncommitted, atMost: StrictSerializable},
		"1SR", "session-serializable", "linearizable", "sequential", "causal", "PRAM",
		"writes-follow-reads", "monotonic-reads", "monotonic-writes", "read-your-writes")
	return m
}()

// Models lists the names of the consistency models.
func Models() []string { return slices.Sorted(maps.Keys(models)) }

// Consistent checks transactions against named models. It returns an error if a model has no
// checker and the history satisfies only the weaker of the two levels around it.
func Consistent(ops []history.Operation, lists bool, names []string) (_ *Anomaly, undecided error) {
	for _, name := range names {
		m := models[name]
		if a := transactions(ops, lists, m); a != nil {
			return a, nil
		}
		if m.atMost > m.level && Transactions(ops, lists, m.atMost) != nil {
			undecided = fmt.Errorf("%s has no checker: the history satisfies the weaker %s but not the "+
				"stronger %s", name, Isolations[m.level], Isolations[m.atMost])
		}
	}
	return nil, undecided
}
