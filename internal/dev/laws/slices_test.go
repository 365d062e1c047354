package laws

import (
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/tier"
)

func TestLawSlices(t *testing.T) {
	tier.Slow(t, "many random programs")
	Slices().Test(t, *firstSeed, *programs)
}

func TestSlicesCanFail(t *testing.T) {
	rootless := func(ev *eval.Evaluator, spec failure.Spec, _ ...datalog.RelID) *eval.Evaluator { return ev.Slice(spec) }
	if !slicesBy(rootless).Rejects(t.Context(), "slice differs") {
		t.Error("a slice without rules is accepted")
	}
}
