//go:build !linux

package tcp

import (
	"errors"
	"net"
)

var errPlatform = errors.New("--cluster requires Linux, to identify the process behind a connection")

func caller(net.Conn, map[int]int) (member int, open bool) { return -1, false }
