//go:build ignore

// This file replaces internal/syscall/unix/net_wasip1.go.

package unix

import "syscall"

type (
	inet4 = syscall.SockaddrInet4
	inet6 = syscall.SockaddrInet6
)

func RecvfromInet4(fd int, p []byte, flags int, from *inet4) (int, error) {
	n, sender, err := syscall.Recvfrom(fd, p, flags)
	if err == nil {
		*from = *sender.(*inet4)
	}
	return n, err
}

func RecvfromInet6(fd int, p []byte, flags int, from *inet6) (int, error) {
	var sender inet4
	n, err := RecvfromInet4(fd, p, flags, &sender)
	*from = inet6{Port: sender.Port, Addr: [16]byte{10: 0xff, 11: 0xff}}
	copy(from.Addr[12:], sender.Addr[:])
	return n, err
}

func RecvmsgInet4(fd int, p, _ []byte, flags int, from *inet4) (n, _, _ int, err error) {
	n, err = RecvfromInet4(fd, p, flags, from)
	return n, 0, 0, err
}

func RecvmsgInet6(fd int, p, _ []byte, flags int, from *inet6) (n, _, _ int, err error) {
	n, err = RecvfromInet6(fd, p, flags, from)
	return n, 0, 0, err
}

func SendtoInet4(fd int, p []byte, flags int, to *inet4) error {
	return syscall.Sendto(fd, p, flags, to)
}

func SendtoInet6(fd int, p []byte, flags int, to *inet6) error {
	return syscall.Sendto(fd, p, flags, to)
}

func SendmsgNInet4(fd int, p, oob []byte, to *inet4, flags int) (int, error) {
	return syscall.SendmsgN(fd, p, oob, to, flags)
}

func SendmsgNInet6(fd int, p, oob []byte, to *inet6, flags int) (int, error) {
	return syscall.SendmsgN(fd, p, oob, to, flags)
}
