package randprog

// Options disable features of the generated programs. The zero value allows all.
type Options struct {
	Nodes    int // 0 means two or three
	MaxRules int // at least 5; 0 means 14
	Kind     Kind

	NoOverflow      bool // no numbers near the limits of 64 bits
	NoAggregates    bool
	NoCrash         bool // no rule reads crash
	NoSeveralPlaces bool // no rule whose meaning depends on the order of its premises
	NoInvariant     bool // always the default invariant
	WithInvariant   bool // always pre and post

	// Wide programs use never, inputs, stable storage and more built-ins, and are sensitive to
	// reordering, duplication and restarts. Their tasks have failure models with those faults.
	Wide bool
}

// Kind selects a generator.
type Kind uint8

// The generators.
const (
	Mixed    Kind = iota // Protocol or Pure, at random
	Protocol             // payloads that spread over a network
	Pure                 // random rules over random relations
)

func (o Options) maxRules() int {
	if o.MaxRules == 0 {
		return 14
	}
	return max(o.MaxRules, 5)
}
