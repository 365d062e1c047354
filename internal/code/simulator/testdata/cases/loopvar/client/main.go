package main

import "molly/sim/client"

func main() {
	client.Serve(func(client.Request) (client.Reply, error) { return nil, client.ErrFailed })
}
