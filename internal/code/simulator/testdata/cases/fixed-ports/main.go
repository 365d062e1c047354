// The members find each other at fixed loopback ports.
package main

import (
	"io"
	"net"
	"os"
	"time"

	"faults/kit"
	"molly/sim"
)

func main() {
	kit.Must(net.Listen("tcp", "localhost:"+os.Args[2]))
	l := kit.Must(net.Listen("tcp", "localhost:"+os.Args[1]))
	go func() {
		for {
			c := kit.Must(l.Accept())
			io.WriteString(c, os.Args[1])
			c.Close()
		}
	}()
	time.Sleep(500 * time.Millisecond)
	for _, port := range []string{"7000", "9001", "40001"} {
		c := kit.Must(net.Dial("tcp", "localhost:"+port))
		_, own, _ := net.SplitHostPort(c.LocalAddr().String())
		sim.Always(string(kit.Must(io.ReadAll(c))) == port && own != "40001", "each peer answers")
	}
	time.Sleep(time.Hour)
}
