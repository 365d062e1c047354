package child

import (
	"fmt"
	"math/rand/v2"
	"net"
)

// ReservePort listens on a free loopback port, which the caller releases for a child to bind.
// The port is below the usual ephemeral ranges, so no outgoing connection takes it meanwhile.
func ReservePort() (l net.Listener, err error) {
	for range 100 {
		if l, err = net.Listen("tcp4", fmt.Sprint("127.0.0.1:", 12_000+rand.IntN(20_000))); err == nil {
			break
		}
	}
	return l, err
}
