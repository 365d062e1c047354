package tcp

import (
	"encoding/binary"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

var errPlatform error

// caller returns the member whose process opened an accepted connection, or -1. open is false if
// the other end no longer belongs to any process.
func caller(conn net.Conn, members map[int]int) (member int, open bool) {
	inode := peerInode(conn)
	if inode == 0 {
		return -1, false
	}
	socket := fmt.Sprintf("socket:[%d]", inode)
	for len(members) > 0 {
		for pid, member := range members {
			if holds(pid, socket) {
				return member, true
			}
		}
		members = children(members)
	}
	return -1, peerInode(conn) != 0
}

func holds(pid int, socket string) bool {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid))
	for _, file := range files {
		if target, _ := os.Readlink(file); target == socket {
			return true
		}
	}
	return false
}

// children maps the children of processes to their parents' members, for wrapper scripts.
func children(members map[int]int) map[int]int {
	next := map[int]int{}
	for pid, member := range members {
		files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid))
		for _, file := range files {
			text, _ := os.ReadFile(file) // the thread may have ended
			for word := range strings.FieldsSeq(string(text)) {
				if id, err := strconv.Atoi(word); err == nil {
					next[id] = member
				}
			}
		}
	}
	return next
}

// peerInode returns the inode of the socket at the other end, or 0. It uses sock_diag(7), because
// reading /proc/net/tcp for each connection is slow enough to stall elections.
func peerInode(conn net.Conn) uint32 {
	const (
		byFamily    = 20 // SOCK_DIAG_BY_FAMILY
		requestSize = 56 // struct inet_diag_req_v2
		inodeOffset = 68 // in struct inet_diag_msg
	)
	fd, err := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_DGRAM|syscall.SOCK_CLOEXEC,
		syscall.NETLINK_INET_DIAG)
	if err != nil {
		return 0
	}
	defer syscall.Close(fd)
	src, dst := conn.RemoteAddr().(*net.TCPAddr), conn.LocalAddr().(*net.TCPAddr)
	native := binary.NativeEndian
	message := make([]byte, syscall.NLMSG_HDRLEN+requestSize)
	native.PutUint32(message, uint32(len(message)))
	native.PutUint16(message[4:], byFamily)
	native.PutUint16(message[6:], syscall.NLM_F_REQUEST)
	request := message[syscall.NLMSG_HDRLEN:]
	request[0], request[1] = syscall.AF_INET, syscall.IPPROTO_TCP
	native.PutUint32(request[4:], ^uint32(0)) // all states
	binary.BigEndian.PutUint16(request[8:], uint16(src.Port))
	binary.BigEndian.PutUint16(request[10:], uint16(dst.Port))
	copy(request[12:], src.IP.To4())
	copy(request[28:], dst.IP.To4())
	native.PutUint64(request[48:], ^uint64(0)) // no cookie
	if syscall.Sendto(fd, message, 0, &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK}) != nil {
		return 0
	}
	reply := make([]byte, 1024)
	if _, _, err := syscall.Recvfrom(fd, reply, 0); err != nil || native.Uint16(reply[4:]) != byFamily {
		return 0
	}
	return native.Uint32(reply[syscall.NLMSG_HDRLEN+inodeOffset:])
}
