package live

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"molly/history"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
)

func TestMix(t *testing.T) {
	c := Defaults()
	c.Workload = "txn-list-append"
	mix := workload.Mix{KeyCount: 4, MaxWritesPerKey: 5, MaxTxnLength: 25, Skewed: true}
	inputs := Plan{TimeLimit: time.Second, Rate: 100, Faults: Faults, Mix: mix}.Inputs(c)
	writes, values, longest := map[int]int{}, map[int]bool{}, 0
	for _, in := range inputs {
		if in.Op == nil {
			continue
		}
		txn := check.Decode[[]check.Micro](history.Value(in.Op.Value))
		longest = max(longest, len(txn))
		for _, m := range txn {
			if m.F != "r" {
				writes[m.Key]++
				if writes[m.Key] > 5 || values[m.Values[0]] {
					t.Fatalf("key %d or value %d is overused", m.Key, m.Values[0])
				}
				values[m.Values[0]] = true
			}
		}
	}
	if longest != 25 || len(writes) > len(values)/5+4 || len(ByID(inputs)) != len(inputs) {
		t.Errorf("longest %d, %d keys, %d values", longest, len(writes), len(values))
	}
}

// Any three consecutive seeds have each load, with bursts, and each run has every kind of fault.
func TestVariedPlan(t *testing.T) {
	c := Defaults()
	c.Workload = "echo"
	p := Plan{
		TimeLimit: 5 * time.Second, Rate: 10, Varied: true,
		Faults: []string{Partition}, Background: []string{Delay, Pause},
	}
	for first := range uint64(10) {
		var counts []int
		for c.Seed = first; c.Seed < first+3; c.Seed++ {
			inputs, kinds := p.Inputs(c), map[string]bool{}
			var times []time.Duration
			for _, in := range inputs {
				kinds[in.Fault] = true
				if in.Op != nil {
					times = append(times, in.At)
				}
			}
			densest := p.TimeLimit
			for i := burstSize - 1; i < len(times); i++ {
				densest = min(densest, times[i]-times[i-burstSize+1])
			}
			if len(kinds) != 4 || len(ByID(inputs)) != len(inputs) || densest > burstSize*time.Millisecond ||
				times[0] < 0 || times[len(times)-1] > p.TimeLimit+10*time.Millisecond {
				t.Errorf("seed %d: %v, and %d operations in %v", c.Seed, kinds, burstSize, densest)
			}
			counts = append(counts, len(times))
		}
		slices.Sort(counts)
		if !slices.Equal(counts, []int{110, 330, 1100}) {
			t.Errorf("seeds from %d: %v operations", first, counts)
		}
	}
}

// Background faults are added to the inputs that the seed has without them.
func TestBackgroundKeepsOtherInputs(t *testing.T) {
	c := Defaults()
	c.Workload = "echo"
	p := Plan{TimeLimit: 5 * time.Second, Rate: 10, Faults: []string{Partition}}
	want := p.Inputs(c)
	p.Background = []string{Pause}
	got := slices.DeleteFunc(p.Inputs(c), func(in Input) bool { return in.Fault == Pause })
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestWithID(t *testing.T) {
	for line, want := range map[string]string{
		`{"dest":"a","body":{"id":1}}`:   `{"id":7,"dest":"a","body":{"id":1}}`,
		`{"dest":"a","id":1,"body":{ }}`: `{"body":{},"dest":"a","id":7}`,
	} {
		if got := string(WithID([]byte(line), 7)); got != want {
			t.Errorf("%s: got %s", line, got)
		}
	}
}

// Consecutive seeds end with each kind of fault, and RunsForFaults is the least sufficient number.
func TestFaultsRotate(t *testing.T) {
	for seed := range uint64(100) {
		c := Defaults()
		c.Workload, c.Seed = "echo", seed
		p := Plan{TimeLimit: time.Second, Rate: 5, Faults: Faults[seed%5:], Overlap: seed%2 == 0}
		needed := p.RunsForFaults(c)
		drawn, last := map[string]bool{}, map[string]bool{}
		for runs := 1; runs <= max(needed, len(p.Faults)); runs++ {
			faults := slices.DeleteFunc(p.Inputs(c), func(in Input) bool { return in.Op != nil })
			for _, in := range faults {
				drawn[in.Fault] = true
			}
			last[faults[len(faults)-1].Fault] = true
			if (len(drawn) == len(p.Faults)) != (runs >= needed) {
				t.Errorf("seed %d: %d of %d runs have %v", seed, runs, needed, drawn)
			}
			c.Seed++
		}
		if !p.Overlap && (needed > len(p.Faults) || len(last) != len(p.Faults)) {
			t.Errorf("seed %d: %d runs are needed, and the runs end with %v", seed, needed, last)
		}
	}
}
