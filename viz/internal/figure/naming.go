package figure

// naming is how a figure identifies the values of its tuples.
type naming uint8

const (
	undecided naming = iota
	inline           // each value follows its name
	byKey            // the values are positional, and a key names all columns
)

// withNames draws a figure with the names of its values. If that is too large and a key helps, it draws
// the figure with a key instead.
func withNames(o Options, draw func(Options) Figure) Figure {
	drawWith := func(n naming) Figure {
		o.naming = n
		f := draw(o)
		f.naming = n
		return f
	}
	authorsKey, isReplaced := o.Lines["columns"]
	switch {
	case o.naming != undecided:
		return drawWith(o.naming)
	case authorsKey != "":
		return drawWith(byKey)
	}
	named := drawWith(inline)
	isTooWide := o.Width > 0 && named.W > o.Width+0.01
	hasNoKey := isReplaced || o.NoLegend || o.Neutral
	if hasNoKey || (named.H <= o.limit(tallestChart) && !isTooWide) {
		return named
	}
	keyed := drawWith(byKey)
	if keyed.H < named.H || (isTooWide && keyed.W < named.W) || len(keyed.Steps) > len(named.Steps) {
		return keyed
	}
	return named
}
