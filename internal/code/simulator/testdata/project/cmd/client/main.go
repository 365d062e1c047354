// Command client acknowledges every operation, but cannot read after a restart.
package main

import (
	"errors"
	"time"

	"molly/sim/client"
)

func main() {
	restarted := time.Now().Sub(time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)) > 100*time.Millisecond
	client.Serve(func(r client.Request) (client.Reply, error) {
		if restarted && r.Type == "read" {
			return nil, errors.New("stream not found")
		}
		return client.Reply{"value": []int{}}, nil
	})
}
