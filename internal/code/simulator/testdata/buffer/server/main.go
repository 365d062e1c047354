// Command server is correct. Member 0 reserves a large buffer, and touches one byte of it.
package main

import (
	"log"
	"net"
	"os"
	"time"

	"molly/sim"
)

var buffer []byte

func main() {
	if os.Args[1] == "0" {
		buffer = make([]byte, 300<<20)
		buffer[0] = 1
	}
	if _, err := net.ListenPacket("udp", ":7000"); err != nil {
		log.Fatal(err)
	}
	for {
		sim.Always(len(buffer) == 0 || buffer[0] == 1, "the buffer keeps its first byte")
		time.Sleep(time.Second)
	}
}
