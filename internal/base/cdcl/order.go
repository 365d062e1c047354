package cdcl

import "molly/internal/base/room"

// order chooses decision variables by activity (VSIDS). Only variables that took part in a
// conflict enter the heap. The others follow by number, which keeps easy queries on large formulas
// linear.
type order struct {
	activity  []float64
	position  []int32 // by variable: its index in heap, or popped or inactive
	heap      []uint32
	increment float64
	next      uint32 // all inactive variables before it are assigned
}

const (
	popped   = -1
	inactive = -2
)

const (
	decay = 0.95
	// queryBoost is how much more the conflicts of a new query count than those of the previous one.
	queryBoost = 3
)

func (o *order) add() {
	o.activity = append(room.For(o.activity, 1), 0)
	o.position = append(room.For(o.position, 1), inactive)
}

// restore makes an unassigned variable available again.
func (o *order) restore(v uint32) {
	if at := o.position[v]; at == inactive {
		o.next = min(o.next, v)
	} else if at == popped {
		o.heap = append(o.heap, v)
		o.up(v, int32(len(o.heap)-1))
	}
}

// bump raises the activity of the assigned variables of one conflict.
func (o *order) bump(variables []uint32) {
	for _, v := range variables {
		o.activity[v] += o.increment
		if at := o.position[v]; at >= 0 {
			o.up(v, at)
		} else {
			o.position[v] = popped
		}
	}
	o.increment /= decay
	if o.increment > 1e100 {
		for v := range o.activity {
			o.activity[v] /= o.increment
		}
		o.increment = 1
	}
}

// best returns the next variable to decide, or 0 if all are assigned.
func (o *order) best(value []int8) uint32 {
	for len(o.heap) > 0 {
		if v := o.heap[0]; value[v<<1] == 0 {
			return v
		}
		o.pop()
	}
	for ; int(o.next) < len(o.position); o.next++ {
		if value[o.next<<1] == 0 {
			return o.next
		}
	}
	return 0
}

func (o *order) up(v uint32, at int32) {
	for at > 0 {
		parent := o.heap[(at-1)/2]
		if o.activity[parent] >= o.activity[v] {
			break
		}
		o.heap[at], o.position[parent] = parent, at
		at = (at - 1) / 2
	}
	o.heap[at], o.position[v] = v, at
}

func (o *order) pop() {
	o.position[o.heap[0]] = popped
	last := len(o.heap) - 1
	v, heap := o.heap[last], o.heap[:last]
	o.heap = heap
	if last == 0 {
		return
	}
	at := 0
	for child := 1; child < last; child = 2*at + 1 {
		if child+1 < last && o.activity[heap[child+1]] > o.activity[heap[child]] {
			child++
		}
		if o.activity[heap[child]] <= o.activity[v] {
			break
		}
		heap[at], o.position[heap[child]] = heap[child], int32(at)
		at = child
	}
	heap[at], o.position[v] = v, int32(at)
}
