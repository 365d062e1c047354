package prove

import "molly/internal/proof/portfolio"

// OnlyCircuit returns the options without the search of interleaved steps.
func (o Options) OnlyCircuit() Options {
	o.engines = portfolio.OnlyCircuit
	return o
}
