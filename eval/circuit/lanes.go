package circuit

import "molly/failure"

// LaneCount is how many scenarios a [Lanes] holds.
const LaneCount = 64

// Lanes holds the values of a circuit's nodes under 64 scenarios at a time, a bit for
// each.
type Lanes struct {
	faults faultMasks
	value  []uint64
}

// NewLanes returns lanes for 1 to LaneCount scenarios; the first also fills any unused lanes. Call
// [Circuit.Simulate] to compute the values.
func NewLanes(scenarios []failure.Scenario) *Lanes {
	l := &Lanes{faults: faultMasks{}}
	for i := range LaneCount {
		s := scenarios[0]
		if i < len(scenarios) {
			s = scenarios[i]
		}
		l.faults.add(s, 1<<i)
	}
	return l
}

// Add puts an input into the scenarios that a bit mask selects. Its variable must not have been simulated.
func (l *Lanes) Add(input failure.Fault, scenarios uint64) { l.faults[input] |= scenarios }

// Simulate evaluates the nodes added to c since l was last simulated. Free variables are false.
func (c *Circuit) Simulate(l *Lanes) {
	n := len(l.value)
	if n == c.Len() {
		return
	}
	if cap(l.value) < c.Len() {
		l.value = append(make([]uint64, 0, c.Len()+c.Len()/2), l.value...)
	}
	l.value = l.value[:c.Len()]
	for ; n < len(l.value); n++ {
		if x := c.varOf[n]; x >= 0 {
			l.value[n] = l.faults.of(c.fault[x])
			continue
		}
		if c.varOf[n] == freeVariable {
			l.value[n] = 0
			continue
		}
		v := ^uint64(0)
		for _, ch := range c.lits[c.start[n]:c.start[n+1]] {
			v &= l.Holds(ch)
		}
		l.value[n] = v
	}
}

// Holds returns the value of a simulated literal in each of the 64 scenarios, one bit each.
func (l *Lanes) Holds(lit Lit) uint64 {
	return l.value[lit>>1] ^ -uint64(lit&1)
}
