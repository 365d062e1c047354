package livecmd

import "testing"

func TestIgnoredConsistencyModels(t *testing.T) {
	const test = "maelstrom test --store '' --bin ./missing --consistency-models "
	expect(t, test+"sequential -w lin-kv", 2, "the workload lin-kv does not check this model")
	expect(t, test+"serializable -w kafka", 2, "the workload kafka does not check this model")
	expect(t, test+"linearizable -w lin-kv", 2, "cannot start")
	expect(t, test+"serializable -w txn-list-append", 2, "cannot start")
}
