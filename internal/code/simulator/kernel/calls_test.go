package kernel

import (
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/simulator/errno"
	"molly/internal/code/simulator/network"
)

const (
	sysFstat, sysLseek, sysPread, sysDup, sysUnlinkat = 5, 8, 17, 32, 263
	sysSocket, sysConnect, sysRecvfrom, sysShutdown   = 41, 42, 45, 48
	sysBind, sysListen, sysAccept4                    = 49, 50, 288
)

// expectData makes a call that takes a descriptor, a buffer and its size, and checks the data.
func (p *process) expectData(want string, trap uint64, fd int64, more ...any) {
	p.t.Helper()
	buffer := p.allocate(64)
	n := p.call(trap, append([]any{fd, buffer, 64}, more...)...)
	if got := string(p.memory[buffer:][:n]); got != want {
		p.t.Errorf("call %d: got %q, want %q", trap, got, want)
	}
}

func TestStreamSockets(t *testing.T) {
	for name, address := range map[string]string{
		"TCP":  "\x02\x00\x00\x50\x7f\x00\x00\x01" + string(make([]byte, 8)), // 127.0.0.1:80
		"Unix": "\x01\x00/socket\x00",
	} {
		t.Run(name, func(t *testing.T) {
			net := network.New(live.Config{Nodes: 1}, func(live.Event) int { return 0 }, &live.Stats{})
			deliver := func() {
				for end := net.Now + time.Second; net.Timers.Next() < end; net.Timers.Fire() {
					net.Now = net.Timers.Next()
				}
			}
			p, family := start(t, newHost()), int(address[0])
			p.kernel.Sockets = net.NewStack(0, false, func() {})
			p.kernel.Sockets.Linux = true
			listener := p.call(sysSocket, family, typeStream|oNonblock)
			client := p.call(sysSocket, family, typeStream|oNonblock)
			p.call(sysBind, listener, address, len(address))
			p.call(sysListen, listener)
			p.expectError(errno.EADDRINUSE, sysBind, client, address, len(address))
			p.try(sysConnect, client, address, len(address)) // TCP completes it later
			deliver()
			server := p.call(sysAccept4, listener, 0, 0, oNonblock)
			if p.kernel.Ready(int32(server), false) {
				t.Error("a socket without data is readable")
			}

			const shutWrite = 1
			p.call(sysWrite, client, "ping", 4)
			p.call(sysShutdown, client, shutWrite)
			deliver()
			if !p.kernel.Ready(int32(server), false) {
				t.Error("a socket with data is not readable")
			}
			p.expectData("ping", sysRecvfrom, server, messagePeek)
			p.expectData("ping", sysRead, server)
			p.expectData("", sysRead, server)

			// The other direction stays open.
			p.call(sysWrite, server, "pong", 4)
			p.call(sysClose, server)
			deliver()
			p.expectData("pong", sysRead, client)
			p.expectData("", sysRead, client)
		})
	}
}

func TestDuplicatesShareTheOffsetOfAnUnlinkedFile(t *testing.T) {
	const seekEnd, sizeField = 2, 6
	p := start(t, newHost())
	fd := p.open("/file", 0)
	p.write(fd, "abcdef", 0)
	duplicate := p.call(sysDup, fd)
	p.call(sysLseek, fd, -2, seekEnd)
	p.call(sysClose, fd)
	p.call(sysUnlinkat, -100, "/file")
	p.expectError(errno.ENOENT, sysOpen, "/file")

	p.expectData("bcdef", sysPread, duplicate, 1)
	p.expectData("ef", sysRead, duplicate)
	p.expectData("", sysRead, duplicate)
	stat := p.allocate(144)
	p.call(sysFstat, duplicate, stat)
	if size := p.kernel.load(uint64(stat), sizeField); size != 6 {
		t.Errorf("size %d, want 6", size)
	}
}
