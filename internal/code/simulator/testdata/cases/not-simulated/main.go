// This server fails after a call that is not simulated. With the argument "probe", it works without
// the call, and has a bug of its own.
package main

import (
	"log"
	"net"
	"os"
	"syscall"
	"time"

	"faults/kit"
)

func main() {
	recovering := os.Mkdir(os.Args[1]+"/started", 0o700) != nil
	if recovering || !kit.Has("recovery") {
		if _, err := syscall.InotifyInit1(0); err != nil && !kit.Has("probe") {
			log.Fatal("cannot watch the directory")
		}
	}
	if recovering {
		log.Fatal("the log is corrupt")
	}
	kit.Must(net.Listen("tcp", "127.0.0.1:0"))
	time.Sleep(time.Hour)
}
