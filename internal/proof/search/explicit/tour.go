package explicit

import "encoding/binary"

// tour visits each combination of values that some functions take. All values start as false. A move is
// the index of a function whose value flips, or arrive if the values form a combination.
type tour []int32

const arrive = -1

// maxTourBytes limits the tours that a diagram remembers.
const maxTourBytes = 16 << 20

// tours remembers tours, because many states have the same functions, although for different latches.
type tours struct {
	known map[string]tour
	bytes int
	key   []byte // scratch space
}

// tour returns the combinations under the inputs that satisfy enabled. It stops after maxSuccessors+1.
func (d *diagram) tour(enabled function, functions []function) tour {
	const entryBytes = 64
	t := &d.tours
	t.key = binary.LittleEndian.AppendUint32(t.key[:0], uint32(enabled))
	for _, f := range functions {
		t.key = binary.LittleEndian.AppendUint32(t.key, uint32(f))
	}
	moves, known := t.known[string(t.key)]
	if !known {
		if t.known == nil || t.bytes > maxTourBytes {
			t.known, t.bytes = map[string]tour{}, 0
		}
		moves = d.planTour(enabled, functions)
		t.known[string(t.key)] = moves
		t.bytes += entryBytes + len(t.key) + 4*len(moves)
	}
	return moves
}

func (d *diagram) planTour(enabled function, functions []function) (moves tour) {
	arrivals := 0
	var split func(inputs function, first int)
	split = func(inputs function, first int) {
		for i := first; i < len(functions) && inputs != never && arrivals <= maxSuccessors; i++ {
			if flipping := d.and(inputs, functions[i]); flipping != never {
				moves = append(moves, int32(i))
				split(flipping, i+1)
				moves = append(moves, int32(i))
				inputs = d.and(inputs, flipping^1)
			}
		}
		if inputs != never && arrivals <= maxSuccessors {
			moves = append(moves, arrive)
			arrivals++
		}
	}
	split(enabled, 0)
	return moves
}
