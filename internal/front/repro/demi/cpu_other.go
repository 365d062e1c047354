//go:build !unix

package demi

import "time"

// cpuTime falls back to wall-clock time.
func cpuTime() time.Duration { return time.Duration(time.Now().UnixNano()) }
