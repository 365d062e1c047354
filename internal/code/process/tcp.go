package process

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"molly/internal/code/live/awake"
	"molly/node"
)

// Listen waits until a process has connected and registered for each of the named nodes, and
// returns the system and a function that closes it. Each connection serves one execution at a time.
//
// tell, if not nil, receives a message for each connection that is refused.
func Listen(ctx context.Context, l net.Listener, names []string, order node.Order, limit Limits, tell func(string)) (*node.System, func(), error) {
	limit = limit.orDefault()
	if tell == nil {
		tell = func(string) {}
	}
	t := &tcpSource{names: names, idle: make([]*connection, len(names)), all: map[*connection]bool{}, arrived: make(chan struct{}, 1), limit: limit}
	go t.accept(l, tell)
	for {
		if missing := t.missing(); len(missing) == 0 {
			s := system("tcp", names, order, t, limit)
			s.Worlds = 1
			return s, func() { _ = l.Close(); t.close() }, nil
		}
		select {
		case <-t.arrived:
		case <-ctx.Done():
			missing := t.missing()
			_ = l.Close()
			t.close()
			return nil, nil, fmt.Errorf("no process has registered as %s: %w", strings.Join(missing, ", "), context.Cause(ctx))
		}
	}
}

// tcpSource supplies processes that connect over TCP.
type tcpSource struct {
	names     []string
	limit     Limits
	dirs      directories
	arrived   chan struct{}
	spellings sync.Map // see oddityNode

	mu     sync.Mutex
	idle   []*connection // by node
	all    map[*connection]bool
	closed bool
}

func (t *tcpSource) missing() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	var list []string
	for i, c := range t.idle {
		if c == nil {
			list = append(list, t.names[i])
		}
	}
	return list
}

func (t *tcpSource) accept(l net.Listener, tell func(string)) {
	for {
		conn, err := l.Accept()
		if err != nil {
			return // closed
		}
		go func() {
			if err := t.register(conn); err != nil {
				tell(fmt.Sprintf("refused %v: %v", conn.RemoteAddr(), err))
				_ = conn.Close()
			}
		}()
	}
}

// registration is the first message on a connection. Only Oddity's format has Names.
type registration struct {
	Kind  string            `json:"msgtype"`
	Name  json.RawMessage   `json:"name"`
	Names []json.RawMessage `json:"names"`
}

// register detects the wire format of a connection and reads which nodes it serves.
func (t *tcpSource) register(conn net.Conn) error {
	waiting, cancel := awake.WithTimeout(context.Background(), t.limit.Answer)
	defer cancel()
	keepOpen := context.AfterFunc(waiting, func() { _ = conn.Close() }) // which ends the read
	in := bufio.NewReaderSize(conn, 64<<10)
	var oddity *oddityConn
	text, err := in.Peek(1)
	if err == nil && text[0] == 0 { // the high byte of a frame length
		oddity = &oddityConn{conn, in, t.limit.Size}
		text, err = oddity.receive()
	} else if err == nil {
		text, err = readLine(in, t.limit.Size)
	}
	if !keepOpen() {
		return fmt.Errorf("no registration received within %v", t.limit.Answer)
	}
	if err != nil {
		return fmt.Errorf("no registration received: %w", err)
	}
	var who registration
	if err := json.Unmarshal(text, &who); err != nil || who.Kind != "register" {
		return fmt.Errorf(`invalid registration %s: expected {"msgtype":"register","name":…}`, excerpt(text))
	}
	if oddity == nil || len(who.Names) == 0 {
		who.Names = []json.RawMessage{who.Name}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	nodes, err := t.vacant(who.Names)
	if err != nil {
		return err
	}
	if oddity == nil {
		return t.add(nodes[0], in, conn)
	}
	err = oddity.send(map[string]bool{"ok": true})
	for k := 0; k < len(nodes) && err == nil; k++ {
		responses, w := io.Pipe()
		err = t.add(nodes[k], responses, &oddityNode{
			oddityConn: oddity, name: t.names[nodes[k]], spellings: &t.spellings, responses: w,
		})
	}
	return err
}

// vacant returns the indexes of the named nodes. It fails if one of them already has a process.
func (t *tcpSource) vacant(spellings []json.RawMessage) (nodes []int, err error) {
	for _, spelling := range spellings {
		var name label
		_ = json.Unmarshal(spelling, &name) // an invalid name matches no node
		i := slices.Index(t.names, string(name))
		switch {
		case t.closed:
			return nil, errClosed
		case i < 0:
			return nil, fmt.Errorf("registration of unknown node %q; the nodes are %q", name, t.names)
		case t.idle[i] != nil && !t.idle[i].gone.Load():
			return nil, fmt.Errorf("node %q is already registered", name)
		}
		t.spellings.Store(string(name), spelling)
		nodes = append(nodes, i)
	}
	return nodes, nil
}

func (t *tcpSource) add(i int, in io.Reader, out io.WriteCloser) error {
	dir, err := t.dirs.create()
	if err != nil {
		return err
	}
	var c *connection
	c = connect(in, out, t.limit, func() error {
		_ = out.Close()
		t.mu.Lock()
		delete(t.all, c)
		t.mu.Unlock()
		return errors.New("the connection is closed")
	})
	c.dir, t.idle[i], t.all[c] = dir, c, true
	select {
	case t.arrived <- struct{}{}:
	default:
	}
	return nil
}

// open waits up to Limits.Answer for a process to reconnect.
func (t *tcpSource) open(i int, _ string) (*connection, error) {
	waiting, cancel := awake.WithTimeout(context.Background(), t.limit.Answer)
	defer cancel()
	for {
		t.mu.Lock()
		c, closed := t.idle[i], t.closed
		t.idle[i] = nil
		t.mu.Unlock()
		switch {
		case closed:
			return nil, errClosed
		case c != nil && !c.gone.Load():
			return c, nil
		}
		select {
		case <-time.After(10 * time.Millisecond):
		case <-waiting.Done():
			return nil, fmt.Errorf("no process has registered as %q within %v", t.names[i], t.limit.Answer)
		}
	}
}

func (t *tcpSource) release(i int, c *connection) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.idle[i] == nil {
		t.idle[i] = c
	}
}

func (t *tcpSource) close() {
	t.mu.Lock()
	t.closed = true
	list := slices.Collect(maps.Keys(t.all))
	t.mu.Unlock()
	for _, c := range list {
		_ = c.end()
	}
	t.dirs.removeAll()
}

func (t *tcpSource) stopped() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.closed
}
