package prove

// OnlyCircuit returns the options without the search of interleaved steps.
func (o Options) OnlyCircuit() Options {
	o.engines = onlyCircuit
	return o
}
