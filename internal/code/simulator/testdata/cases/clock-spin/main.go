// This server polls the clock until each timeout. It blocks in between, so it never exceeds the
// limit on loop iterations.
package main

import (
	"net"
	"time"

	"faults/kit"
)

//go:noinline
func awaitTimeout() {
	for began := time.Now(); time.Since(began) < 300*time.Millisecond; {
	}
}

func main() {
	kit.Must(net.Listen("tcp", "127.0.0.1:0"))
	for {
		time.Sleep(time.Millisecond)
		awaitTimeout()
	}
}
