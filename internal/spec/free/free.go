// Package free names the variables of a circuit that are no faults. A solver chooses them freely, and
// no failure model counts them.
package free

import "molly/failure"

// time precedes all faults.
const time = -1

// Variable returns the name of a free variable.
func Variable(number int) failure.Fault {
	return failure.Fault{Kind: failure.Omission, Time: time, D: number}
}

// Is reports whether a name comes from [Variable].
func Is(f failure.Fault) bool { return f.Time == time }
