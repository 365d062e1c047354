// After a kill, n1 finds its own lock file and refuses all requests. With the argument "follower",
// it always refuses them, which is correct. With "epoll", it refuses them because a call fails.
package main

import (
	"encoding/json"
	"errors"
	"io"
	"net"
	"os"
	"syscall"

	"faults/kit"
	"molly/sim/client"
)

func main() {
	address := "127.0.0.1:" + os.Args[2]
	if os.Args[1] == "client" {
		client.Serve(func(r client.Request) (client.Reply, error) {
			c, err := net.Dial("tcp", address)
			if err != nil {
				return nil, client.ErrFailed
			}
			defer c.Close()
			if answer, _ := io.ReadAll(c); string(answer) != "ready" {
				return nil, errors.New(string(answer))
			}
			var body struct{ Echo any }
			err = json.Unmarshal(r.Body, &body)
			return client.Reply{"echo": body.Echo}, err
		})
		return
	}
	_, err := os.OpenFile(os.Args[3]+"/LOCK", os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil && kit.Has("epoll") {
		_, err = syscall.EpollCreate1(0)
	}
	answer := "ready"
	if os.Args[4] == "1" && (err != nil || kit.Has("follower")) {
		answer = "locked"
	}
	for l := kit.Must(net.Listen("tcp", address)); ; {
		c := kit.Must(l.Accept())
		io.WriteString(c, answer)
		c.Close()
	}
}
