package lsp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"sync"
	"time"

	"github.com/sourcegraph/jsonrpc2"
)

// ErrNoShutdown is returned if the client sends exit without a preceding shutdown.
var ErrNoShutdown = errors.New("the client sent exit before shutdown")

// Options configure a server.
type Options struct {
	Version string // reported to clients
	Docs    string // URL of the docs directory, with a trailing slash, for links in diagnostics
	// Memory is the process size, in bytes, at which evaluation stops; 0 means no limit.
	Memory int64
}

// Server is one session with a client.
//
// Invariant: only notifications change the open documents, sequentially and in arrival order.
// Everything else reads a snapshot.
type Server struct {
	options Options
	conn    *jsonrpc2.Conn
	ctx     context.Context // ends with the session
	end     context.CancelCauseFunc

	client     clientCapabilities // set by initialize, before anything else
	enc        Encoding
	folders    *workspace
	copies     *copies
	stage      stage
	ready      chan struct{} // closed once conn is set
	parentPoll time.Duration // interval between checks that the client's process is alive
	// Tests raise these limits, which are otherwise the constants of the same names.
	hoverTimeout, verifyTimeout time.Duration
	publish                     *publisher
	verdicts                    *verifier

	mu       sync.Mutex
	current  *snapshot
	openings int // number of didOpen notifications so far
	requests map[jsonrpc2.ID]context.CancelFunc
	ended    bool           // no more goroutines may start
	running  sync.WaitGroup // background goroutines, awaited once ended is set
}

// stage is the state of the protocol's lifecycle.
type stage int

const (
	uninitialized stage = iota
	initialized
	shutDown
)

// Serve runs a language server until the client sends exit, its input or process ends, or ctx ends.
// It writes only protocol messages to out.
//
// It fails with ErrNoShutdown, an I/O error, or the context's cause.
func Serve(ctx context.Context, in io.Reader, out io.Writer, o Options) error {
	return newServer(ctx, o).serve(newStream(in, out))
}

func newServer(ctx context.Context, o Options) *Server {
	s := &Server{options: o, enc: UTF16, folders: &workspace{}, requests: map[jsonrpc2.ID]context.CancelFunc{}, ready: make(chan struct{}), parentPoll: 3 * time.Second}
	s.copies = &copies{root: copiesRoot()}
	s.hoverTimeout, s.verifyTimeout = hoverTimeout, verifyTimeout
	s.ctx, s.end = context.WithCancelCause(ctx)
	s.publish = newPublisher(s)
	s.verdicts = newVerifier(s)
	s.current = newSnapshot(s.folders, map[string]*document{})
	return s
}

// serve handles messages until the session ends.
func (s *Server) serve(messages *stream) error {
	defer s.end(nil)
	s.conn = jsonrpc2.NewConn(s.ctx, messages, s, jsonrpc2.SetLogger(discardLogger{}))
	close(s.ready)
	<-s.conn.DisconnectNotify()
	s.end(errDisconnected)
	s.mu.Lock()
	s.ended = true
	s.mu.Unlock()
	s.running.Wait()
	switch cause := context.Cause(s.ctx); {
	case errors.Is(cause, errExit):
		return nil
	case errors.Is(cause, errDisconnected):
		return messages.failure()
	default:
		return cause
	}
}

// Why a session ended.
var (
	errExit         = errors.New("the client sent exit")
	errDisconnected = errors.New("the client disconnected")
)

// discardLogger drops the connection's log messages. The stream records the errors that matter.
type discardLogger struct{}

func (discardLogger) Printf(string, ...any) {}

// Handle implements jsonrpc2.Handler. Notifications are handled synchronously. Requests run
// concurrently, each on the snapshot that was current when it arrived.
func (s *Server) Handle(_ context.Context, _ *jsonrpc2.Conn, r *jsonrpc2.Request) {
	<-s.ready
	if r.Notif {
		defer s.recovered(r.Method, nil)
		if err := s.notified(r); err != nil {
			s.log(messageError, "%s: %v", r.Method, err)
		}
		return
	}
	switch {
	case r.Method == "initialize" && s.stage == uninitialized:
		s.answer(r, func() (any, error) { return s.initialize(r) })
		return
	case s.stage == uninitialized:
		s.replyError(r, &jsonrpc2.Error{Code: codeNotInitialized, Message: "server not initialized"})
		return
	case s.stage == shutDown || r.Method == "initialize":
		s.replyError(r, &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidRequest, Message: r.Method + " is not allowed in this state"})
		return
	case r.Method == "shutdown":
		s.stage = shutDown
		s.verdicts.stop()
		s.answer(r, func() (any, error) { return nil, nil })
		return
	}
	handle, known := requests[r.Method]
	if !known {
		s.replyError(r, &jsonrpc2.Error{Code: jsonrpc2.CodeMethodNotFound, Message: "unknown method " + r.Method})
		return
	}
	ctx, cancel := context.WithCancel(s.ctx)
	s.mu.Lock()
	s.requests[r.ID] = cancel
	q := &request{s, s.current, ctx}
	s.mu.Unlock()
	s.spawn(func() {
		defer func() {
			cancel()
			s.mu.Lock()
			delete(s.requests, r.ID)
			s.mu.Unlock()
		}()
		s.answer(r, func() (any, error) { return handle(q, r.Params) })
	})
}

// request is the context of one request handler.
type request struct {
	*Server
	*snapshot
	ctx context.Context
}

// Error codes that LSP adds to JSON-RPC.
const (
	codeNotInitialized   = -32002
	codeRequestCancelled = -32800
	codeRequestFailed    = -32803
)

// spawn runs f in a goroutine that the session waits for, unless the session has ended.
func (s *Server) spawn(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.ended {
		s.running.Go(f)
	}
}

// answer replies to r with the result of f.
func (s *Server) answer(r *jsonrpc2.Request, f func() (any, error)) {
	defer s.recovered(r.Method, r)
	result, err := f()
	if err != nil {
		s.replyError(r, protocolError(err))
		return
	}
	if result == nil {
		result = json.RawMessage("null")
	}
	if err := s.conn.Reply(s.ctx, r.ID, result); err != nil {
		s.disconnect(err)
	}
}

func (s *Server) replyError(r *jsonrpc2.Request, e *jsonrpc2.Error) {
	if err := s.conn.ReplyWithError(s.ctx, r.ID, e); err != nil {
		s.disconnect(err)
	}
}

// protocolError converts an error to a JSON-RPC error.
func protocolError(err error) *jsonrpc2.Error {
	if known, ok := errors.AsType[*jsonrpc2.Error](err); ok {
		return known
	}
	if errors.Is(err, context.Canceled) {
		return &jsonrpc2.Error{Code: codeRequestCancelled, Message: "cancelled"}
	}
	return &jsonrpc2.Error{Code: codeRequestFailed, Message: err.Error()}
}

// recovered, when deferred, logs a panic and fails only the request r, so that the session
// continues.
func (s *Server) recovered(method string, r *jsonrpc2.Request) {
	p := recover()
	if p == nil {
		return
	}
	s.log(messageError, "internal error in %s: %v\n%s", method, p, debug.Stack())
	if r != nil {
		s.replyError(r, &jsonrpc2.Error{Code: jsonrpc2.CodeInternalError, Message: fmt.Sprintf("internal error: %v", p)})
	}
}

// notify sends a notification.
func (s *Server) notify(method string, params any) {
	if err := s.conn.Notify(s.ctx, method, params); err != nil {
		s.disconnect(err)
	}
}

// ask sends a request and ignores the response.
func (s *Server) ask(method string, params any) {
	s.spawn(func() { _ = s.conn.Call(s.ctx, method, params, nil) }) // nothing can be done about a failure
}

// log writes to the client's log.
func (s *Server) log(kind int, format string, args ...any) {
	s.notify("window/logMessage", messageParams{kind, fmt.Sprintf(format, args...)})
}

// disconnect ends a session whose output is closed.
func (s *Server) disconnect(err error) {
	if s.ctx.Err() == nil {
		s.end(err)
	}
}

// decode reads the parameters of a request or a notification.
func decode[T any](raw *json.RawMessage) (T, error) {
	var params T
	if raw == nil {
		return params, invalid("the parameters are missing")
	}
	if err := json.Unmarshal(*raw, &params); err != nil {
		return params, invalid("%v", err)
	}
	return params, nil
}

// handler handles a request with undecoded parameters.
type handler func(*request, *json.RawMessage) (any, error)

// handling adapts a method with typed parameters to a handler.
func handling[P any, R any](f func(*request, P) (R, error)) handler {
	return func(q *request, raw *json.RawMessage) (any, error) {
		params, err := decode[P](raw)
		if err != nil {
			return nil, err
		}
		return f(q, params)
	}
}
