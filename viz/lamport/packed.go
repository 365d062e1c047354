package lamport

import "slices"

// edgeShare is the room outside the first and the last lane, as a share of the distance between lanes.
const edgeShare = 0.55

// packColumns spaces the lanes as evenly as their names allow. If the names alone are too wide, it
// replaces them with numbers, the widest first.
func (d *diagram) packColumns() {
	gaps := d.leastGaps()
	for sum(gaps) > d.Width-d.margin() && d.numberWidestName() {
		gaps = d.leastGaps()
	}
	d.minWidth = d.margin() + sum(gaps)
	d.width = max(d.Width, d.minWidth)
	widened := func(distance float64) []float64 {
		list := slices.Clone(gaps)
		for i := range list {
			least := distance
			if i == 0 {
				least = edgeShare*distance - d.margin() // boxes may reach into the time axis
			} else if i == len(list)-1 {
				least = edgeShare * distance
			}
			list[i] = max(list[i], least)
		}
		return list
	}
	low, high := 0.0, d.width
	for high-low > 0.01 {
		if middle := (low + high) / 2; d.margin()+sum(widened(middle)) <= d.width {
			low = middle
		} else {
			high = middle
		}
	}
	d.x = nil
	at := d.margin()
	for _, gap := range widened(low)[:len(d.Nodes)] {
		at += gap
		d.x = append(d.x, at)
	}
}

// leastGaps returns the least distance to the left of each lane, and to the right of the last one.
func (d *diagram) leastGaps() []float64 {
	gaps := make([]float64, len(d.Nodes)+1)
	for i, lines := range d.names {
		half := d.face.WidthOf(lines, d.size, true)/2 + 0.75*d.size
		gaps[i] += half
		if i > 0 {
			gaps[i] = max(gaps[i], d.apart*d.size)
			if d.outages[i-1] != nil {
				gaps[i] = max(gaps[i], d.outageWidth()+d.size)
			}
		}
		gaps[i+1] = half
	}
	gaps[0] = max(gaps[0]-0.9*d.size, 0) // a name may reach into the padding of the axis
	last := len(d.Nodes)
	gaps[last] = max(gaps[last], (loopWidth+0.5)*d.size)
	if last > 0 && d.outages[last-1] != nil {
		gaps[last] = max(gaps[last], d.outageWidth()+d.size)
	}
	return gaps
}

// numberWidestName reports false if no name is wider than a number.
func (d *diagram) numberWidestName() bool {
	widest, width := -1, d.face.Width(widestKey, d.size, true)
	for i, lines := range d.names {
		if w := d.face.WidthOf(lines, d.size, true); w > width+0.01 && d.numbers[d.Nodes[i]] == 0 {
			widest, width = i, w
		}
	}
	if widest >= 0 {
		d.names[widest] = []string{d.key(d.Nodes[widest])}
	}
	return widest >= 0
}

func sum(list []float64) (total float64) {
	for _, x := range list {
		total += x
	}
	return total
}
