// Under the go line of its module, all senders of this server share one loop variable.
package main

import (
	"log"
	"net"
	"time"
)

func main() {
	net.Listen("tcp", "127.0.0.1:0")
	sent := map[string]bool{}
	var senders []func()
	for _, peer := range []string{"a", "b", "c"} {
		senders = append(senders, func() { sent[peer] = true })
	}
	time.Sleep(200 * time.Millisecond)
	for _, send := range senders {
		send()
	}
	if len(sent) != 3 {
		log.Fatal("replicated only to ", sent)
	}
	time.Sleep(time.Hour)
}
