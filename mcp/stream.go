package mcp

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"

	"molly/internal/base/textfile"
)

// maxMessage is the size limit of one message, in bytes.
const maxMessage = 4 << 20

// messageReader reads one message or batch per line.
type messageReader struct {
	in *bufio.Reader

	accepted bool  // some line was a message
	rejected error // why the last malformed line was rejected
}

func newMessageReader(in io.Reader) *messageReader { return &messageReader{in: bufio.NewReader(in)} }

// next returns the messages of the next well-formed line. It calls reject for each other line.
func (r *messageReader) next(reject func(*jsonrpc.Error) error) (_ []jsonrpc.Message, batch bool, _ error) {
	for {
		line, err := r.line()
		if len(bytes.TrimSpace(line)) == 0 {
			if err == io.EOF && !r.accepted && r.rejected != nil {
				return nil, false, r.rejected // the client does not speak the protocol at all
			} else if err != nil {
				return nil, false, err
			}
			continue
		}
		messages, batch, problem := decodeLine(line)
		if problem == nil {
			r.accepted = true
			return messages, batch, nil
		}
		r.rejected = problem
		if err := reject(problem); err != nil {
			return nil, false, err
		}
	}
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

// decodeLine decodes a JSON-RPC message or a batch of them.
func decodeLine(line []byte) (messages []jsonrpc.Message, batch bool, _ *jsonrpc.Error) {
	if len(line) > maxMessage {
		text := fmt.Sprintf("%v; pass a large program in files", &textfile.SizeError{Limit: maxMessage})
		return nil, false, &jsonrpc.Error{Code: jsonrpc.CodeInvalidRequest, Message: text}
	}
	if !json.Valid(line) {
		return nil, false, &jsonrpc.Error{Code: jsonrpc.CodeParseError, Message: "invalid JSON: expected one message per line"}
	}
	var texts []json.RawMessage
	batch = json.Unmarshal(line, &texts) == nil && len(texts) > 0
	if !batch {
		texts = []json.RawMessage{line}
	}
	for _, text := range texts {
		m, err := jsonrpc.DecodeMessage(text)
		if err != nil {
			return nil, false, &jsonrpc.Error{Code: jsonrpc.CodeInvalidRequest, Message: fmt.Sprintf("%.200s", err)}
		}
		messages = append(messages, m)
	}
	return messages, batch, nil
}
