package search

import (
	"context"
	"slices"
	"testing"

	"molly/internal/code/live"
	"molly/internal/dev/tier"
)

// The first reduction needs no replay, so it survives an interrupt at the start of the first.
func TestTrailingInputsAreDroppedWithoutAReplay(t *testing.T) {
	for workload, variant := range map[string]string{
		"lin-kv": "log:discards-write", "kafka": "wrong", "echo": "wrong",
	} {
		bubble(t, workload, func(t *testing.T) {
			e, c, o := setup(workload, variant)
			o.Plan.Rate = 200
			found := must(live.Decode(must(firstFailure(t, e, c, o).Encode())))
			ctx, cancel := context.WithCancel(t.Context())
			e.Open = func(context.Context, live.Config) (live.Backend, error) {
				cancel()
				return nil, context.Canceled
			}
			f, err := e.Minimize(ctx, found)
			if err == nil || len(f.Inputs) > len(found.Leading()) || len(f.Inputs) == len(found.Inputs) {
				t.Fatalf("%d of %d inputs remain, and %d lead: %v",
					len(f.Inputs), len(found.Inputs), len(found.Leading()), err)
			}
			saved := must(live.Decode(must(f.Encode())))
			replay := must(live.Run(t.Context(), openGoroutines, saved.Config, saved.Inputs, saved.Script(saved.Inputs)))
			if !reproduces(found, saved) || !reproduces(saved, replay) {
				t.Errorf("found %v, saved %v, replayed %v", found.Violation, saved.Violation, replay.Violation)
			}
		})
	}
}

func TestPrefixNeedsItsOwnViolation(t *testing.T) {
	bubble(t, "lin-kv", func(t *testing.T) {
		_, tr := earlyViolation(t)
		first := slices.IndexFunc(tr.Events, func(e live.Event) bool { return e.Kind == live.Invoke })
		tr.Violation.Witnesses = []int{first}
		if prefix := tr.Prefix(); prefix != nil {
			t.Errorf("one operation has the violation %v", prefix.Violation)
		}
	})
}

func TestLongTraceIsReducedToOperationsLikeItsWitnesses(t *testing.T) {
	tier.Slow(t, "it records a long run")
	bubble(t, "kafka", func(t *testing.T) {
		e, c, o := setup("kafka", "correct")
		o.Plan.Rate = 300
		tr := must(live.Run(t.Context(), e.Open, c, o.Plan.Inputs(c), nil))
		inputs := live.ByID(tr.Inputs)
		for i, event := range tr.Events { // pretend that the last send is wrong
			if in := inputs[event.Input]; event.Kind == live.Invoke && in != nil && in.Op.F == "send" {
				tr.Violation = &live.Violation{Witnesses: []int{i}, Inputs: []int{in.ID}}
			}
		}
		witness, slice := inputs[tr.Violation.Inputs[0]], tr.Slice()
		sets, inSlice := similarToWitnesses(tr, slice), slice.InputIDs()
		for _, in := range tr.Leading() {
			anywhere := inSlice[in.ID] || in.Op.F == "send"
			atNode := inSlice[in.ID] || (anywhere && in.Node == witness.Node)
			if sets[0][in.ID] != atNode || sets[1][in.ID] != anywhere {
				t.Fatalf("%s is misclassified", in.Describe(c))
			}
		}
	})
}
