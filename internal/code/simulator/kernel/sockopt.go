package kernel

import (
	"bytes"
	"fmt"
	"slices"

	"molly/internal/code/simulator/errno"
)

type option struct{ level, name int }

const levelIP, levelSocket, levelTCP, levelIPv6 = 0, 1, 6, 41

var (
	optionType      = option{levelSocket, 3}
	optionError     = option{levelSocket, 4}
	optionLinger    = option{levelSocket, 13}
	optionReusePort = option{levelSocket, 15}
	optionOnlyIPv6  = option{levelIPv6, 26}

	optionReceiveTimeout, optionSendTimeout = option{levelSocket, 20}, option{levelSocket, 21}
)

// unsupportedOptions names the options that programs are most likely to miss.
var unsupportedOptions = map[option]string{
	optionReceiveTimeout: "SO_RCVTIMEO", optionSendTimeout: "SO_SNDTIMEO", {levelSocket, 17}: "SO_PEERCRED",
	{levelTCP, 11}: "TCP_INFO", {levelIP, 8}: "IP_PKTINFO", {levelIP, 35}: "IP_ADD_MEMBERSHIP",
}

// tuningOptions are stored, but have no effect.
var tuningOptions = []option{
	{levelSocket, 2}, {levelSocket, 6}, // SO_REUSEADDR, SO_BROADCAST
	{levelSocket, 7}, {levelSocket, 8}, // SO_SNDBUF, SO_RCVBUF
	{levelSocket, 9}, {levelTCP, 4}, {levelTCP, 5}, {levelTCP, 6}, // keep-alive
	{levelTCP, 1}, {levelTCP, 3}, {levelTCP, 12}, // TCP_NODELAY, TCP_CORK, TCP_QUICKACK
	{levelTCP, 18},             // TCP_USER_TIMEOUT
	{levelIP, 1}, {levelIP, 2}, // IP_TOS, IP_TTL
}

func isStored(o option) bool {
	return o == optionLinger || o == optionReusePort || o == optionOnlyIPv6 || slices.Contains(tuningOptions, o)
}

func (k *Kernel) unsupportedOption(o option) result {
	if name, ok := unsupportedOptions[o]; ok {
		return k.unsupported("the socket option "+name, errno.ENOPROTOOPT)
	}
	return k.unsupported(fmt.Sprintf("socket option %d of level %d", o.name, o.level), errno.ENOPROTOOPT)
}

func (s *socketSettings) isSet(o option) bool {
	return len(s.options[o]) > 0 && order.Uint32(s.options[o]) != 0
}

func (k *Kernel) setsockopt(a args) result {
	s, o := k.socketOf(a.int(0)), option{a.int(1), a.int(2)}
	data, settings := k.memory(a[3], a[4]), s.settings()
	if !isStored(o) {
		return k.unsupportedOption(o)
	}
	require(len(data) >= 4 && (o != optionLinger || len(data) >= 8), errno.EINVAL)
	if settings.options == nil {
		settings.options = map[option][]byte{}
	}
	settings.options[o] = bytes.Clone(data)
	if inet, ok := s.(*inetSocket); ok && o == optionReusePort {
		inet.SharePort(settings.isSet(o))
	} else if ok && o == optionLinger {
		inet.ResetOnClose(settings.isSet(o) && order.Uint32(data[4:]) == 0)
	}
	return value(0)
}

func (k *Kernel) getsockopt(a args) result {
	s, o := k.socketOf(a.int(0)), option{a.int(1), a.int(2)}
	data := make([]byte, 4)
	switch inet, isInet := s.(*inetSocket); {
	case o == optionType:
		order.PutUint32(data, uint32(s.settings().kind))
	case o == optionError && isInet:
		order.PutUint32(data, uint32(inet.TakeError()))
	case o == optionError:
	case o == optionReceiveTimeout || o == optionSendTimeout:
		data = make([]byte, 16) // a struct timeval of 0: there is none
	case !isStored(o):
		return k.unsupportedOption(o)
	case s.settings().options[o] != nil:
		data = s.settings().options[o]
	}
	k.storeAddress(a[3], a[4], data)
	return value(0)
}
