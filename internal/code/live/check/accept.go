package check

import "slices"

// Acceptance has the kinds of anomalies that a checker counts and passes over. A nil Acceptance
// accepts nothing.
type Acceptance struct {
	Kinds []string
	// Settled reports that the replicas have had their time to converge. Until then, a transient
	// anomaly is returned, so that the reads are repeated and mere lag is not counted.
	Settled bool
	// Audited, unless it is 0, is the position in the history after which Molly repeats the final reads.
	Audited int
	Counts  map[string]int // by kind, in the latest check
}

// Has reports whether a kind is accepted.
func (c *Acceptance) Has(kind string) bool { return c != nil && slices.Contains(c.Kinds, kind) }

// Filter returns an anomaly unless it is nil or accepted. It counts an accepted one.
func (c *Acceptance) Filter(a *Anomaly) *Anomaly {
	if a == nil || !c.Has(a.Kind) || (a.Transient && !c.Settled) {
		return a
	}
	c.count(a.Kind, max(1, a.Lost))
	return nil
}

func (c *Acceptance) count(kind string, n int) {
	if c.Counts == nil {
		c.Counts = map[string]int{}
	}
	c.Counts[kind] += n
}
