package tolerance

// WithEagerPreview returns options that treat any own row as slow.
func WithEagerPreview(o Options) Options {
	o.slowOwnWork = 1
	return o
}

// AsSlowTable returns options under which any work makes a table slow.
func AsSlowTable(o Options) Options {
	o.slowTableWork = 1
	return o
}
