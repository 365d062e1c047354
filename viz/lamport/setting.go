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
	// packed spaces the lanes evenly over the width. Each label then adapts to the room that it has.
	packed bool
}

// natural is the setting in which the labels determine the distances between the lanes.
func natural() setting {
	return setting{
		side: 2.4, apart: 8, share: 1.7, beside: 2.6, widest: 13, joined: 9, name: 11, column: 10, lines: 2, input: 14, band: 13,
	}
}

// packed is the setting for a width that the natural one exceeds.
func packed() setting {
	return setting{side: 1.5, apart: 2.4, widest: 11, joined: 9, name: 5, lines: 2, input: 14, packed: true}
}

// flatRow is the least height of a round in a figure that would otherwise be too tall.
const flatRow = 2.5
