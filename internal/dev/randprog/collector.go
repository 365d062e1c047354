package randprog

import "runtime/debug"

// Tests on random programs allocate a lot and retain little, so they collect garbage less often.
func init() { debug.SetGCPercent(400) }
