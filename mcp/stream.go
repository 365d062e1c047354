package mcp

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"sync"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"

	"molly/internal/base/textfile"
)

// maxMessage is the size limit of one message, in bytes.
const maxMessage = 4 << 20

// messageReader passes on well-formed messages, one per line, and answers other lines with an
// error. The SDK would end the session instead.
type messageReader struct {
	in      *bufio.Reader
	out     io.Writer
	pending []byte

	accepted bool  // some line was a message
	rejected error // why the last malformed line was rejected
}

func (r *messageReader) Read(p []byte) (int, error) {
	for len(r.pending) == 0 {
		line, err := r.line()
		if len(bytes.TrimSpace(line)) == 0 {
			if err == io.EOF && !r.accepted && r.rejected != nil {
				return 0, r.rejected // the client does not speak the protocol at all
			} else if err != nil {
				return 0, err
			}
			continue
		}
		problem := validate(line)
		if problem == nil {
			r.pending, r.accepted = append(bytes.TrimSpace(line), '\n'), true
			break
		}
		r.rejected = problem
		reply := map[string]any{"jsonrpc": "2.0", "id": nil, "error": problem}
		if err := json.NewEncoder(r.out).Encode(reply); err != nil {
			return 0, err
		}
	}
	n := copy(p, r.pending)
	r.pending = r.pending[n:]
	return n, nil
}

// line reads a line, and truncates it soon after maxMessage bytes.
func (r *messageReader) line() (line []byte, err error) {
	for {
		part, err := r.in.ReadSlice('\n')
		if len(line) <= maxMessage {
			line = append(line, part...)
		}
		if err != bufio.ErrBufferFull {
			return line, err
		}
	}
}

// validate checks that a line is a JSON-RPC message or a batch of them.
func validate(line []byte) *jsonrpc.Error {
	if len(line) > maxMessage {
		text := fmt.Sprintf("%v; pass a large program in files", &textfile.SizeError{Limit: maxMessage})
		return &jsonrpc.Error{Code: jsonrpc.CodeInvalidRequest, Message: text}
	}
	if !json.Valid(line) {
		return &jsonrpc.Error{Code: jsonrpc.CodeParseError, Message: "invalid JSON: expected one message per line"}
	}
	var batch []json.RawMessage
	if json.Unmarshal(line, &batch) != nil || len(batch) == 0 {
		batch = []json.RawMessage{line}
	}
	for _, message := range batch {
		if _, err := jsonrpc.DecodeMessage(message); err != nil {
			return &jsonrpc.Error{Code: jsonrpc.CodeInvalidRequest, Message: fmt.Sprintf("%.200s", err)}
		}
	}
	return nil
}

// lockedWriter serializes the writes of the SDK and the messageReader. Close does nothing.
type lockedWriter struct {
	mu  sync.Mutex
	out io.Writer
}

func (w *lockedWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.out.Write(p)
}

func (*lockedWriter) Close() error { return nil }
