package simulator

import (
	"fmt"
	"slices"
	"testing"

	"molly/internal/code/live"
	"molly/internal/code/live/workload"
)

func TestALostWriteNamesOnlyWorkloadValues(t *testing.T) {
	written := workload.Value(1) + 1
	b := &backend{trace: &live.Trace{Inputs: []live.Input{{ID: 1, Op: &workload.Op{Value: fmt.Append(nil, written)}}}}}
	data := fmt.Append(nil, "id=fa9291559 ", written)
	for revision, want := range map[int][]int{
		1:             {workload.Value(1), 9291550},
		live.Revision: {written},
	} {
		b.config.Revision = revision
		if got := b.valueFinder()(data); !slices.Equal(got, want) {
			t.Errorf("revision %d: got %v, want %v", revision, got, want)
		}
	}
}
