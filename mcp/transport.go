package mcp

import (
	"context"
	"errors"
	"io"
	"sync"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// drainingTransport delays the end of its input until all requests are answered, so that a client
// can send its requests, close its stream and still get the responses.
type drainingTransport struct{ sdk.Transport }

// Connect implements sdk.Transport.
func (t drainingTransport) Connect(ctx context.Context) (sdk.Connection, error) {
	c, err := t.Transport.Connect(ctx)
	return &drainingConn{Connection: c, done: make(chan struct{})}, err
}

// drainingConn is a connection that counts unanswered requests.
type drainingConn struct {
	sdk.Connection

	lock  sync.Mutex
	open  int           // requests without an answer
	ended bool          // the input reached EOF
	done  chan struct{} // closed once ended is set and open is 0
}

// Read implements sdk.Connection.
func (p *drainingConn) Read(ctx context.Context) (jsonrpc.Message, error) {
	m, err := p.Connection.Read(ctx)
	if r, ok := m.(*jsonrpc.Request); ok && r.IsCall() {
		p.count(1)
	}
	if errors.Is(err, io.EOF) {
		p.lock.Lock()
		p.ended = true
		p.lock.Unlock()
		p.count(0)
		select {
		case <-p.done:
		case <-ctx.Done():
		}
	}
	return m, err
}

// Write implements sdk.Connection.
func (p *drainingConn) Write(ctx context.Context, m jsonrpc.Message) error {
	err := p.Connection.Write(ctx, m)
	if _, ok := m.(*jsonrpc.Response); ok {
		p.count(-1)
	}
	return err
}

func (p *drainingConn) count(delta int) {
	p.lock.Lock()
	defer p.lock.Unlock()
	p.open += delta
	if p.ended && p.open <= 0 {
		select {
		case <-p.done:
		default:
			close(p.done)
		}
	}
}
