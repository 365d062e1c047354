package crosscheck

import (
	"flag"
	"runtime/debug"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the golden files")

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // the tests allocate a lot and retain little
	m.Run()
}
