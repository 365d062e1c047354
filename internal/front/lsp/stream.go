package lsp

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strconv"
	"strings"
	"sync"

	"github.com/sourcegraph/jsonrpc2"

	"molly/internal/base/lazy"
)

// maxMessage is the size limit of one message, in bytes.
const maxMessage = 256 << 20

// stream implements the LSP base protocol: each message has a Content-Length header. A message that
// is not valid JSON-RPC gets an error reply and does not end the stream. jsonrpc2.VSCodeObjectCodec
// cannot do that, because it leaves the rest of a malformed body unread.
type stream struct {
	in *bufio.Reader

	mu  sync.Mutex
	out io.Writer
	err error // the first error other than EOF
}

func newStream(in io.Reader, out io.Writer) *stream {
	return &stream{in: bufio.NewReader(in), out: out}
}

// ReadObject implements jsonrpc2.ObjectStream.
func (s *stream) ReadObject(v any) error {
	for {
		body, err := s.read()
		if err != nil {
			if err != io.EOF && !errors.Is(err, io.ErrUnexpectedEOF) {
				s.fail(fmt.Errorf("invalid language server protocol input: %w", err))
			}
			return err
		}
		err = json.Unmarshal(body, v)
		if err == nil {
			return nil
		}
		reflect.ValueOf(v).Elem().SetZero() // Unmarshal may have filled part of it
		code := int64(jsonrpc2.CodeInvalidRequest)
		if !json.Valid(body) {
			code = jsonrpc2.CodeParseError
		}
		reply := map[string]any{"jsonrpc": "2.0", "id": nil, "error": &jsonrpc2.Error{Code: code, Message: err.Error()}}
		if err := s.WriteObject(reply); err != nil {
			return err
		}
	}
}

// read reads the body of a message.
func (s *stream) read() ([]byte, error) {
	length := -1
	for {
		line, err := s.line()
		if err != nil {
			return nil, err
		}
		if line == "" {
			break
		}
		name, value, ok := strings.Cut(line, ":")
		if !ok {
			return nil, fmt.Errorf("the header line %q has no colon", line)
		}
		if strings.EqualFold(name, "Content-Length") {
			n, err := strconv.Atoi(strings.TrimSpace(value))
			if err != nil || n < 0 || n > maxMessage {
				return nil, fmt.Errorf("the message length %q is not a number up to %d", strings.TrimSpace(value), maxMessage)
			}
			length = n
		}
	}
	if length < 0 {
		return nil, errors.New("missing Content-Length header")
	}
	var body bytes.Buffer // grows with the data, so a false length allocates nothing
	if n, err := io.CopyN(&body, s.in, int64(length)); err != nil {
		return nil, fmt.Errorf("the input ends after %d of the %d bytes of a message: %w", n, length, io.ErrUnexpectedEOF)
	}
	return body.Bytes(), nil
}

// maxHeader is the size limit of a header line, in bytes.
const maxHeader = 4096

// line reads a line of a header.
func (s *stream) line() (string, error) {
	var line []byte
	for {
		c, err := s.in.ReadByte()
		switch {
		case err == io.EOF && len(line) > 0:
			return "", io.ErrUnexpectedEOF
		case err != nil:
			return "", err
		case c == '\n':
			return strings.TrimSuffix(string(line), "\r"), nil
		case len(line) == maxHeader:
			return "", fmt.Errorf("a header line of more than %d bytes", maxHeader)
		}
		line = append(line, c)
	}
}

// WriteObject implements jsonrpc2.ObjectStream.
func (s *stream) WriteObject(v any) error {
	body, err := json.Marshal(v)
	if err == nil {
		body, err = withSignedID(body)
	}
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err != nil {
		return s.err
	}
	message := fmt.Appendf(nil, "Content-Length: %d\r\n\r\n", len(body))
	_, s.err = s.out.Write(append(message, body...))
	return s.err
}

var longID = lazy.Regexp(`"id":\d{19}`)

// withSignedID restores the sign of a message's ID. Package jsonrpc2 converts the signed ID of a
// request to uint64, and writes that number in the response.
func withSignedID(body []byte) ([]byte, error) {
	if !longID().Match(body) {
		return body, nil
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(body, &fields); err != nil {
		return nil, err
	}
	if id, err := strconv.ParseUint(string(fields["id"]), 10, 64); err == nil {
		fields["id"] = strconv.AppendInt(nil, int64(id), 10)
	}
	return json.Marshal(fields)
}

// signedID is a request ID in the parameters of a message. jsonrpc2.ID rejects a negative one there.
type signedID struct{ id jsonrpc2.ID }

// UnmarshalJSON implements json.Unmarshaler.
func (s *signedID) UnmarshalJSON(text []byte) error {
	if n, err := strconv.ParseInt(string(text), 10, 64); err == nil {
		s.id = jsonrpc2.ID{Num: uint64(n)}
		return nil
	}
	return s.id.UnmarshalJSON(text)
}

// Close implements jsonrpc2.ObjectStream. It leaves standard input and output open.
func (s *stream) Close() error { return nil }

func (s *stream) fail(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.err = cmp.Or(s.err, err)
}

// failure returns the error that ended the stream, or nil after a normal EOF.
func (s *stream) failure() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.err
}
