package explore

import (
	"encoding/json"
	"net"
	"strings"
	"testing"
	"time"

	"molly/internal/code/process"
	"molly/node"
)

// leaseSystem is one process that fires a timer repeatedly. At one firing, its state shows a condition on
// the milliseconds since the previous step.
func leaseSystem(t *testing.T, firing int, condition func(elapsed float64) bool) *node.System {
	type object = map[string]any
	ours, theirs := net.Pipe()
	go func() {
		in, out := json.NewDecoder(theirs), json.NewEncoder(theirs)
		steps, previous := 0, 0.0
		for reply := (object{"msgtype": "register", "name": "a"}); out.Encode(reply) == nil; steps++ {
			var r struct {
				Msgtype string
				Now     float64 `json:"now_ms"`
			}
			if in.Decode(&r) != nil {
				return
			}
			if r.Msgtype == "start" {
				steps = 0
			}
			reply = object{
				"msgtype": "response", "timeouts": []object{{"type": "read"}},
				"state": object{"stale": steps == firing && condition(r.Now-previous)},
			}
			previous = r.Now
		}
	}()
	listener := make(pipeListener, 1)
	listener <- ours
	s, stop, err := process.Listen(t.Context(), listener, []string{"a"}, node.Any, process.Limits{Answer: time.Minute}, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return s
}

func TestProcessThatReadsTheClockIsInconclusive(t *testing.T) {
	const day = 24 * 3600 * 1000
	for name, c := range map[string]struct {
		firing    int
		condition func(float64) bool
	}{
		"no clock":    {1, func(float64) bool { return false }},
		"a week":      {1, func(ms float64) bool { return ms > 7*day }},
		"a century":   {1, func(ms float64) bool { return ms > 36525*day }},
		"a window":    {1, func(ms float64) bool { return ms > 1000 && ms < 5000 }},
		"a late step": {7, func(ms float64) bool { return ms > 365*day }},
	} {
		for method, run := range map[string]func(*search) error{
			"cached":    func(x *search) error { return x.cached(func() error { return nil }) },
			"stateless": func(x *search) error { return x.states(nil) },
		} {
			space := &Space{System: leaseSystem(t, c.firing, c.condition), Fires: []Fires{{Node: -1, Most: 8}}}
			r, err := start(t.Context(), space, Options{}, run)
			if err != nil {
				t.Fatal(name, method, err)
			}
			gaps := strings.Join(r.Coverage.Gaps(), "\n")
			if strings.Contains(gaps, "read the clock") == (name == "no clock") {
				t.Errorf("%s, %s: gaps %q", name, method, gaps)
			}
		}
	}
}
