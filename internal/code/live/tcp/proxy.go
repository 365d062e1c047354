package tcp

import (
	"context"
	"io"
	"maps"
	"net"
	"sync"
	"sync/atomic"
)

// A link is a direction between members. A caller that is not a server is member -1.
type link struct{ from, to int }

// network has one proxy for each port of each member. Like a real partition, a cut holds bytes and
// closes until it heals; it never discards part of a stream.
type network struct {
	ctx    context.Context
	cancel func()
	wait   sync.WaitGroup
	used   atomic.Bool // by a connection between members

	mu      sync.Mutex
	changed sync.Cond
	cut     map[link]bool
	waiting map[link]int // the connections that a cut is holding
	members map[int]int  // by process ID
}

func newNetwork() *network {
	n := &network{members: map[int]int{}, waiting: map[link]int{}}
	n.ctx, n.cancel = context.WithCancel(context.Background())
	n.changed.L = &n.mu
	return n
}

func (n *network) setCuts(cut map[link]bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.cut = cut
	n.changed.Broadcast()
}

func (n *network) awaitHealed(l link) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.waiting[l]++
	for n.cut[l] {
		n.changed.Wait()
	}
	n.waiting[l]--
}

// holds reports whether a connection is waiting for a link to heal.
func (n *network) holds(l link) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.waiting[l] > 0
}

func (n *network) close() {
	n.cancel()
	n.setCuts(nil)
	n.wait.Wait()
}

// own closes c when the network closes or when release is called.
func (n *network) own(c io.Closer) (release func()) {
	stop := context.AfterFunc(n.ctx, func() { c.Close() })
	return func() { stop(); c.Close() }
}

// listen starts a proxy for an address of a member and returns its port.
func (n *network) listen(member int, address string) (int, error) {
	l, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	n.wait.Go(func() {
		defer n.own(l)()
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			n.wait.Go(func() { n.serve(conn, member, address) })
		}
	})
	return l.Addr().(*net.TCPAddr).Port, nil
}

func (n *network) serve(in net.Conn, to int, address string) {
	defer n.own(in)()
	n.mu.Lock()
	members := maps.Clone(n.members)
	n.mu.Unlock()
	from, open := caller(in, members)
	if from >= 0 && from != to {
		n.used.Store(true)
	}
	for _, member := range members {
		// A caller that has already closed its socket may have been any member.
		if member == from || !open {
			n.awaitHealed(link{member, to})
		}
	}
	out, err := new(net.Dialer).DialContext(n.ctx, "tcp4", address)
	if err != nil {
		return
	}
	defer n.own(out)()
	var both sync.WaitGroup
	both.Go(func() { n.forward(out, in, link{to, from}) })
	n.forward(in, out, link{from, to})
	both.Wait()
}

func (n *network) forward(src, dst net.Conn, l link) {
	buffer := make([]byte, 16<<10)
	for {
		size, err := src.Read(buffer)
		n.awaitHealed(l)
		if err == nil {
			_, err = dst.Write(buffer[:size])
		}
		if err != nil {
			_ = dst.(*net.TCPConn).CloseWrite() // it may be closed already
			return
		}
	}
}
