// Command antithesis uses the API that all releases of the Antithesis SDK have. Its argument names the
// assertion that fails.
package main

import (
	"math"
	"net"
	"os"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
	_ "github.com/antithesishq/antithesis-sdk-go/instrumentation"
	"github.com/antithesishq/antithesis-sdk-go/lifecycle"
	"github.com/antithesishq/antithesis-sdk-go/random"
)

const happens = "happens"

func main() {
	broken := os.Args[1]
	listener, _ := net.Listen("tcp", ":7")
	defer listener.Close()
	lifecycle.SetupComplete(nil)
	assert.Always(broken != "always", "holds", map[string]any{"term": 7})
	assert.Always(broken != "details", "has odd details", map[string]any{"x": math.NaN(), "c": make(chan int)})
	assert.Always(random.GetRandom() != random.GetRandom(), "random numbers differ", nil)
	assert.Sometimes(broken != "sometimes", happens, nil)
	if broken == "dead" {
		assert.Unreachable("is dead code", nil)
	}
	time.Sleep(time.Hour)
}
