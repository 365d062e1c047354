//go:build ignore

// This file supplies the functions that package os takes from the runtime of Linux.

package os

func ignoreSIGSYS()  {}
func restoreSIGSYS() {}
