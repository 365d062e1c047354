// Command asserts evaluates assertions of the Antithesis SDK. Its argument names the one that fails.
package main

import (
	"os"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
)

func main() {
	broken := os.Args[1]
	if broken == "ready" {
		return
	}
	time.Sleep(time.Second)
	assert.Always(broken != "always", "holds", map[string]any{"term": 7})
	assert.AlwaysLessThan(len(broken), len("comparison"), "is short", nil)
	assert.Sometimes(broken != "sometimes", "happens", nil)
	if broken != "reachable" {
		assert.Reachable("is reached", nil)
	}
	if broken == "dead" {
		assert.Unreachable("is dead code", nil)
	}
	if broken == "optional" {
		assert.AlwaysOrUnreachable(false, "holds if reached", nil)
	}
	time.Sleep(time.Hour)
}
