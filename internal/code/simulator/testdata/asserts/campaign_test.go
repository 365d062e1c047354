package main

import (
	"testing"

	"molly/sim/simtest"
)

func TestCampaign(t *testing.T) { simtest.Run(t, simtest.Campaign{}) }
