package tolerance

// WithEagerPreview returns options that treat any own row as slow.
func WithEagerPreview(o Options) Options {
	o.slowOwnWork = 1
	return o
}
