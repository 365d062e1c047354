package cluster

import (
	"time"

	"molly/internal/code/live"
)

// Restart is the policy for a server that exits by itself. An exit without a restart is a violation.
type Restart string

// The policies.
const (
	Never      Restart = "never"
	OnDiskFull Restart = "on-disk-full" // the default
	OnFailure  Restart = "on-failure"
	Always     Restart = "always"
)

// RestartDelay is the time from an exit to the restart.
const RestartDelay = time.Second

// Allows reports whether the policy restarts a server. No policy excuses a runtime panic.
func (r Restart) Allows(exit live.Exit, diskFull bool) bool {
	switch {
	case exit.Runtime || r == Never:
		return false
	case r == OnFailure:
		return diskFull || exit.Status != live.Success
	}
	return diskFull || r == Always
}
