package raftkv_test

import (
	"testing"

	"molly/sim/simtest"
)

func TestCluster(t *testing.T) {
	simtest.Run(t, simtest.Campaign{Flags: []string{"--runs", "10"}})
}
