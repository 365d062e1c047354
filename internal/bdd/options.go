package bdd

// DefaultMaxNodes is the default of Options.MaxNodes. Such a diagram takes about 700 MB.
const DefaultMaxNodes = 10_000_000

// Options configure [Compile].
type Options struct {
	MaxNodes int // the size limit of the diagram; 0 means DefaultMaxNodes
	// Progress, if set, periodically receives the number of nodes in the largest diagram so far.
	Progress func(nodes int)
}
