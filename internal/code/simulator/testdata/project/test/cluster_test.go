package project

import (
	"testing"

	"molly/sim/simtest"
)

func TestCluster(t *testing.T) { simtest.Run(t, simtest.Campaign{Cluster: "../deploy/cluster.yaml"}) }
