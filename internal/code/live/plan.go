package live

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"molly/internal/code/live/option"
	"molly/internal/code/live/workload"
)

// Plan describes random inputs.
type Plan struct {
	TimeLimit time.Duration
	Rate      float64 // operations per second
	Faults    []string
	Interval  time.Duration // the mean duration of a fault; 0 is a third of TimeLimit
	Recovery  time.Duration `json:",omitempty"` // the mean time between faults; 0 is half of Interval
	// Overlap gives each run a random subset of Faults, and each layer its own sequence of faults.
	Overlap bool `json:",omitempty"`
	// Background has further kinds of faults. They take turns in a sequence of their own, which
	// overlaps that of Faults.
	Background []string `json:",omitempty"`
	// Varied multiplies Rate by a factor that depends on the seed, and adds bursts.
	Varied bool `json:",omitempty"`
	workload.Mix
}

// Validate reports the first invalid setting by the name of its flag.
func (p Plan) Validate() error {
	for _, fault := range p.Faults {
		if err := option.OneOf("nemesis", fault, slices.Concat(SimulatedFaults, ExternalFaults)); err != nil {
			return err
		}
	}
	switch {
	case !(p.Rate >= 0):
		return option.Errorf("rate", " %v: must not be negative", p.Rate)
	case p.Rate*p.TimeLimit.Seconds() > float64(workload.MaxID/p.Stride()):
		return option.Errorf("rate", " and --time-limit exceed %d operations per run", workload.MaxID/p.Stride())
	case p.TimeLimit < time.Millisecond:
		return option.Errorf("time-limit", " %v: must be at least 1ms", p.TimeLimit)
	case p.Interval != 0 && p.Interval < p.TimeLimit/10_000:
		return option.Errorf("nemesis-interval", " %v: must be at least %v", p.Interval, p.TimeLimit/10_000)
	}
	return p.Mix.Validate()
}

// Inputs generates the inputs for the seed of a configuration.
func (p Plan) Inputs(c Config) []Input {
	r := rand.New(rand.NewPCG(c.Seed, 0))
	inputs := p.operations(c, r)
	addRandom := func(kinds []string) {
		if len(kinds) > 0 {
			inputs = p.addFaults(inputs, func() string { return kinds[r.IntN(len(kinds))] }, c, r)
		}
	}
	switch kinds := c.Applicable(p.Faults); {
	case len(kinds) == 0:
	case !p.Overlap:
		inputs = p.addFaults(inputs, rotate(kinds, c.Seed, r), c, r)
	default:
		// Swarm testing (Groce et al., 2012): a run with all kinds would rarely repeat any of them.
		r.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
		kinds = kinds[:1+r.IntN(len(kinds))]
		for _, layer := range append(slices.Clip(faultLayers), ExternalFaults) {
			absent := func(kind string) bool { return !slices.Contains(kinds, kind) }
			addRandom(slices.DeleteFunc(slices.Clone(layer), absent))
		}
	}
	inputs = p.addBackground(inputs, c, r)
	SortInputs(inputs)
	return inputs
}

// maxBackground bounds the mean duration of a background fault. A long pause would only make
// clients time out, and fill the node's input.
const maxBackground = 2 * time.Second

// addBackground appends faults of the kinds in Background, each for about a third of the time.
func (p Plan) addBackground(inputs []Input, c Config, r *rand.Rand) []Input {
	kinds, turn := c.Applicable(p.Background), c.Seed
	if len(kinds) == 0 {
		return inputs
	}
	p.Interval = min(p.TimeLimit/3, maxBackground)
	p.Recovery = max(0, 3*p.Interval/time.Duration(len(kinds))-p.Interval)
	// A campaign has too few faults to leave it to chance whether a kind occurs.
	nextKind := func() string {
		turn++
		return kinds[turn%uint64(len(kinds))]
	}
	return p.addFaults(inputs, nextKind, c, r)
}

// Applicable returns the kinds of faults, without those of the network if there is only one node.
func (c Config) Applicable(kinds []string) []string {
	return slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool {
		return c.Nodes == 1 && slices.Contains(faultLayers[0], kind)
	})
}

// addFaults appends a sequence of faults that do not overlap, from the last to the first.
func (p Plan) addFaults(inputs []Input, nextKind func() string, c Config, r *rand.Rand) []Input {
	interval := cmp.Or(p.Interval, p.TimeLimit/3)
	around := func(d time.Duration) time.Duration { return scale(d, 0.5+r.Float64()) }
	recovering := -1 // the node that the following fault strikes while it restarts
	// The last fault outlasts the operations, because later writes often repair a loss.
	for until := p.TimeLimit + interval/10; until > 0; {
		in := Input{ID: len(inputs)*p.Stride() + 1, At: max(0, until-around(interval)), Until: until}
		in.Fault = nextKind()
		switch in.Fault {
		case Partition, Cut:
			nodes, split := r.Perm(c.Nodes), 1+r.IntN(c.Nodes-1)
			in.From, in.To = nodes[:split], nodes[split:]
			slices.Sort(in.From)
			slices.Sort(in.To)
		case Clock: // between 10 ms and 100 s, in either direction
			in.Offset = scale(time.Duration(2*r.IntN(2)-1)*10*time.Millisecond, math.Pow(10, 4*r.Float64()))
			fallthrough
		case Pause, Kill, Power, SlowDisk, DiskFull:
			in.Node = r.IntN(c.Nodes)
		}
		until = in.At - around(cmp.Or(p.Recovery, interval/2))
		if c.Simulate && in.Restarts() {
			in.Node = r.IntN(c.Nodes) // for a fault at all nodes, it is the one aimed at
			if recovering >= 0 {
				in.Node = recovering
			}
			if in.Until-in.At > time.Millisecond && r.IntN(3) > 0 {
				in.Aim = drawAim(r)
			}
		}
		recovering = -1
		if in.Aim != nil && r.IntN(5) == 0 { // a second crash, during recovery
			recovering, until = in.Node, in.At-time.Microsecond
		}
		if in.Aim == nil && in.CutsPower() && p.Rate > 0 {
			in.Aim = &Aim{Class: aimAtReply}
		}
		inputs = append(inputs, in)
	}
	return inputs
}

func (p Plan) operations(c Config, r *rand.Rand) (inputs []Input) {
	times := make([]time.Duration, int(math.Ceil(p.Rate*p.TimeLimit.Seconds())))
	for i := range times {
		times[i] = scale(p.TimeLimit, r.Float64())
		if i > 0 && r.IntN(4) == 0 { // bursts provoke races even at low rates
			times[i] = times[i-1] + scale(time.Millisecond, r.Float64())
		}
	}
	if p.Varied {
		extra := p.extraLoad(c.Seed, r)
		times = append(times, extra[:min(len(extra), max(0, workload.MaxID/p.Stride()-len(times)))]...)
	}
	slices.Sort(times)
	generator := workload.Find(c.Workload).Generator(r, p.Mix)
	for i, at := range times {
		id := 1 + i*p.Stride()
		op, client := generator.Next(id), r.IntN(c.Clients)
		node := client % c.Nodes
		if switches := c.Nodes - 1; c.OpenFlow() {
			node = 1 + client%switches
			op.Key = encode(1 + (node+r.IntN(switches-1))%switches)
			if op.F == "migrate" {
				op.Key = encode(1 + r.IntN(switches))
			}
		}
		inputs = append(inputs, Input{ID: id, At: at, Op: &op, Client: client, Node: node})
	}
	return inputs
}

func scale(d time.Duration, factor float64) time.Duration { return time.Duration(float64(d) * factor) }
