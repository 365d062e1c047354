//go:build ignore

// This file lists the network interfaces, which package net would read from a netlink socket.

package net

import "syscall"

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
