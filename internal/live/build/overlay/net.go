//go:build ignore

// This file replaces net/net_fake.go. The Unix implementation of package net does the rest.

package net

import (
	"syscall"
	"time"
)

func sysSocket(family, kind, protocol int) (int, error) {
	fd, err := syscall.Socket(family, kind, protocol)
	return fd, wrapSyscallError("socket", err)
}

// Socket options are accepted and have no effect.
func setDefaultSockopts(_, _, _ int, _ bool) error     { return nil }
func setDefaultListenerSockopts(int) error             { return nil }
func setDefaultMulticastSockopts(int) error            { return nil }
func setReadBuffer(*netFD, int) error                  { return nil }
func setWriteBuffer(*netFD, int) error                 { return nil }
func setLinger(*netFD, int) error                      { return nil }
func setNoDelay(*netFD, bool) error                    { return nil }
func setKeepAlive(*netFD, bool) error                  { return nil }
func setKeepAliveIdle(*netFD, time.Duration) error     { return nil }
func setKeepAliveInterval(*netFD, time.Duration) error { return nil }
func setKeepAliveCount(*netFD, int) error              { return nil }

func interfaceTable(index int) ([]Interface, error) {
	all := []Interface{
		{Index: 1, MTU: 65536, Name: "lo", Flags: FlagUp | FlagRunning | FlagLoopback},
		{Index: 2, MTU: 1500, Name: "eth0", Flags: FlagUp | FlagRunning},
	}
	if 0 < index && index <= len(all) {
		return all[index-1 : index], nil
	}
	return all, nil
}

func interfaceAddrTable(i *Interface) ([]Addr, error) {
	own, _ := syscall.Getenv("MOLLY_IP")
	all := []Addr{
		&IPNet{IP: IPv4(127, 0, 0, 1), Mask: CIDRMask(8, 32)},
		&IPNet{IP: ParseIP(own), Mask: CIDRMask(24, 32)},
	}
	if i != nil && 0 < i.Index && i.Index <= len(all) {
		return all[i.Index-1 : i.Index], nil
	}
	return all, nil
}

func interfaceMulticastAddrTable(*Interface) ([]Addr, error) { return nil, nil }
