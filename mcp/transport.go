package mcp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// connection exchanges messages with a client, one message or batch per line. It replaces the SDK's
// transport, which ends the session at a malformed line, waits for responses to the notifications
// of a batch, and answers cancelled requests.
//
// It delays the end of its input until all requests are answered, so that a client can send its
// requests, close its stream and still get the responses.
type connection struct {
	in       *messageReader
	incoming chan jsonrpc.Message
	readErr  error // set before incoming is closed

	closed    chan struct{}
	closeOnce sync.Once

	unanswered sync.WaitGroup // counts the entries of calls

	mu    sync.Mutex // guards the fields below, and the calls and replies in them
	out   io.Writer
	calls map[jsonrpc.ID]*pendingCall
}

// pendingCall is a request that the server has not answered yet.
type pendingCall struct {
	reply     *reply
	cancelled bool
}

// reply collects the responses to the requests of one line.
type reply struct {
	batch     bool
	missing   int
	responses []json.RawMessage
}

func newConnection(in io.Reader, out io.Writer) *connection {
	return &connection{
		in: newMessageReader(in), incoming: make(chan jsonrpc.Message), closed: make(chan struct{}),
		out: out, calls: map[jsonrpc.ID]*pendingCall{},
	}
}

// Connect implements sdk.Transport. It reads in a goroutine, because Close cannot interrupt a read.
func (c *connection) Connect(context.Context) (sdk.Connection, error) {
	go func() {
		c.readErr = c.receive()
		if errors.Is(c.readErr, io.EOF) {
			c.unanswered.Wait()
		}
		close(c.incoming)
	}()
	return c, nil
}

// receive passes on messages until the input ends or the connection is closed.
func (c *connection) receive() error {
	for {
		messages, batch, err := c.in.next(c.reject)
		if err != nil {
			return err
		}
		if problem := c.register(messages, batch); problem != nil {
			if err := c.reject(problem); err != nil {
				return err
			}
			continue
		}
		for _, m := range messages {
			select {
			case c.incoming <- m:
			case <-c.closed:
				return io.ErrClosedPipe
			}
		}
	}
}

// register records the requests and cancellations of a line. If an ID is in use, it records nothing.
func (c *connection) register(messages []jsonrpc.Message, batch bool) *jsonrpc.Error {
	c.mu.Lock()
	defer c.mu.Unlock()
	ids := map[jsonrpc.ID]bool{}
	for _, m := range messages {
		if r, ok := m.(*jsonrpc.Request); ok && r.IsCall() {
			if ids[r.ID] || c.calls[r.ID] != nil {
				text := fmt.Sprintf("request ID %.200s is already in use", fmt.Sprint(r.ID.Raw()))
				return &jsonrpc.Error{Code: jsonrpc.CodeInvalidRequest, Message: text}
			}
			ids[r.ID] = true
		}
	}
	shared := &reply{batch: batch, missing: len(ids)}
	for id := range ids {
		c.calls[id] = &pendingCall{reply: shared}
	}
	c.unanswered.Add(len(ids))
	for _, m := range messages {
		if call := c.calls[cancelledID(m)]; call != nil {
			call.cancelled = true
		}
	}
	return nil
}

// cancelledID returns the ID of the request that a message cancels, or the zero ID.
func cancelledID(m jsonrpc.Message) jsonrpc.ID {
	r, ok := m.(*jsonrpc.Request)
	var params sdk.CancelledParams
	if !ok || r.Method != "notifications/cancelled" || json.Unmarshal(r.Params, &params) != nil {
		return jsonrpc.ID{}
	}
	id, _ := jsonrpc.MakeID(params.RequestID) // an invalid ID cancels nothing
	return id
}

// reject answers a line that is not passed on.
func (c *connection) reject(problem *jsonrpc.Error) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.writeLine(map[string]any{"jsonrpc": "2.0", "id": nil, "error": problem})
}

// Read implements sdk.Connection.
func (c *connection) Read(ctx context.Context) (jsonrpc.Message, error) {
	select {
	case m, ok := <-c.incoming:
		if !ok {
			return nil, c.readErr
		}
		return m, nil
	case <-c.closed:
		return nil, io.EOF
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Write implements sdk.Connection.
func (c *connection) Write(ctx context.Context, m jsonrpc.Message) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	text, err := jsonrpc.EncodeMessage(m)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if r, ok := m.(*jsonrpc.Response); ok && c.calls[r.ID] != nil {
		return c.answer(r.ID, text)
	}
	return c.writeLine(json.RawMessage(text))
}

// answer adds a response to its reply, and sends the reply once it is complete.
func (c *connection) answer(id jsonrpc.ID, response json.RawMessage) error {
	defer c.unanswered.Done()
	call := c.calls[id]
	delete(c.calls, id)
	r := call.reply
	r.missing--
	if !call.cancelled {
		r.responses = append(r.responses, response)
	}
	switch {
	case r.missing > 0 || r.responses == nil:
		return nil
	case r.batch:
		return c.writeLine(r.responses)
	}
	return c.writeLine(response)
}

func (c *connection) writeLine(value any) error {
	encoder := json.NewEncoder(c.out)
	encoder.SetEscapeHTML(false)
	return encoder.Encode(value)
}

// Close implements sdk.Connection. It leaves the streams open.
func (c *connection) Close() error {
	c.closeOnce.Do(func() { close(c.closed) })
	return nil
}

// SessionID implements sdk.Connection.
func (*connection) SessionID() string { return "" }
