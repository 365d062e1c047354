package lamport

// setting holds the spacing of a diagram, in font sizes.
type setting struct {
	side   float64 // padding of the time axis
	apart  float64 // least distance between two lanes
	share  float64 // a gap between lanes is at least share times a label's width, plus beside
	beside float64
	widest float64 // width of a line of a label
	joined float64 // width of a line that names several messages
	name   float64 // width of a line of a node's name
	column float64 // width of a line of an outcome
	lines  int     // lines of an outcome under a node
	input  float64 // width of a line of an input's label
	band   float64 // width of a band's caption; 0 moves the caption below the diagram
	row    float64 // least height of a round with messages; 0 selects the default
	keys   bool    // labels are numbers, which a legend explains
}

// natural is the setting of a diagram without a width limit.
func natural() setting {
	return setting{
		side: 2.4, apart: 8, share: 1.7, beside: 2.6, widest: 13, joined: 9, name: 11, column: 10, lines: 2, input: 14, band: 13,
	}
}

// closer lists increasingly narrow settings.
func closer() []setting {
	return []setting{
		{side: 1.7, apart: 6, share: 1.2, beside: 1.6, widest: 9, joined: 7, name: 8, column: 7, lines: 3, input: 9, band: 8},
		{side: 1.5, apart: 4, share: 0.6, beside: 0.6, widest: 10, joined: 7, name: 6, column: 6, lines: 4, input: 9},
		{side: 1.6, apart: 4.5, share: 0.9, beside: 1.2, widest: 6.5, joined: 5, name: 6, column: 5, lines: 4, input: 6},
		{side: 1.6, apart: 3, share: 1, beside: 1, widest: 6, joined: 5, name: 5, column: 3.6, lines: 6, input: 5, keys: true},
	}
}

// flatRow is the least height of a round in a figure that would otherwise be too tall.
const flatRow = 2.5

// maxRowGrowth limits the factor by which a row grows for its labels before a narrower setting is tried.
const maxRowGrowth = 3
