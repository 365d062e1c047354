package datalog

import "fmt"

// Abort describes the error in a program that each tuple of a helper stands for. See [Rule.Aborts].
type Abort struct {
	Code   string // of the diagnostic
	Format string // the message, with verbs such as %[2]v for the tuple's columns
	Fix    string
	// Limit means that the program is valid but exceeds a limit, so the result is inconclusive.
	Limit bool
}

func (a *Abort) reason(tuple []Value, time int) string {
	var columns []any
	for _, v := range tuple {
		columns = append(columns, v)
	}
	return fmt.Sprintf("%s at time %d", fmt.Sprintf(a.Format, columns...), time)
}
