package process

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"molly/internal/base/logtail"
	"molly/internal/code/live/awake"
)

// connection exchanges requests and responses with one process, one request at a time.
type connection struct {
	out       io.WriteCloser
	lines     chan line
	limit     Limits
	end       func() error // closes the connection and returns how the process exited
	gone      atomic.Bool  // its output has ended
	finishing atomic.Bool  // makes end wait for the process to complete its step

	dir    string        // the directory of its node
	stderr *logtail.Tail // nil over TCP
	reused bool          // it has served an earlier execution
	code   code
}

type line struct {
	text []byte
	err  error
}

// Limits bounds the responses of a process. Zero fields select the defaults.
type Limits struct {
	Answer time.Duration // the timeout per response; 5 seconds by default
	Size   int           // the maximum bytes per response; 16 MiB by default
	// AllowExit treats a process that exits or breaks the protocol as a crashed node. By default
	// that is a violation. A process that fails before its first response is always an error.
	AllowExit bool
}

const defaultSize = 16 << 20

func (l Limits) orDefault() Limits {
	if l.Answer == 0 {
		l.Answer = 5 * time.Second
	}
	if l.Size == 0 {
		l.Size = defaultSize
	}
	return l
}

// connect starts reading lines in the background, until the output ends or a line is too long.
func connect(in io.Reader, out io.WriteCloser, limit Limits, end func() error) *connection {
	c := &connection{out: out, lines: make(chan line, 16), limit: limit, end: end}
	go func() {
		defer close(c.lines)
		r := bufio.NewReaderSize(in, 64<<10)
		for {
			text, err := readLine(r, limit.Size)
			if err == nil || !errors.Is(err, io.EOF) {
				c.lines <- line{text, err}
			}
			if err != nil {
				c.gone.Store(true)
				_, _ = io.Copy(io.Discard, in) // keep draining, so that the process never blocks on a write
				return
			}
		}
	}()
	return c
}

var errLong = errors.New("response too long")

// readLine reads a line of at most limit bytes.
func readLine(r *bufio.Reader, limit int) ([]byte, error) {
	var text []byte
	for {
		part, err := r.ReadSlice('\n')
		text = append(text, part...)
		switch {
		case len(text) > limit:
			return nil, fmt.Errorf("%w: more than %d bytes, starting with %s", errLong, limit, excerpt(text))
		case err == nil:
			return text[:len(text)-1], nil
		case !errors.Is(err, bufio.ErrBufferFull):
			if len(text) > 0 && errors.Is(err, io.EOF) {
				return nil, fmt.Errorf("output %s does not end with a newline", excerpt(text))
			}
			return nil, err
		}
	}
}

// ask sends a request and waits for the response.
func (c *connection) ask(r request) ([]byte, error) {
	select {
	case extra, ok := <-c.lines:
		switch {
		case !ok:
			return nil, c.ended()
		case extra.err != nil:
			return nil, extra.err
		}
		return nil, fmt.Errorf("extra output %s: write one response per request, and logs to stderr", excerpt(extra.text))
	default:
	}
	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	written := make(chan error, 1)
	go func() { // a process that does not read its input must not block the caller
		_, err := c.out.Write(append(text, '\n'))
		written <- err
	}()
	waiting, cancel := awake.WithTimeout(context.Background(), c.limit.Answer)
	defer func() { cancel() }()
	var unread error
	for {
		select {
		case err := <-written:
			written = nil
			if err != nil { // wait briefly, because its last output may explain the failure
				unread = err
				cancel()
				waiting, cancel = awake.WithTimeout(context.Background(), min(c.limit.Answer, time.Second))
			}
		case answer, ok := <-c.lines:
			switch {
			case !ok:
				return nil, c.ended()
			case answer.err != nil:
				return nil, answer.err
			}
			return answer.text, nil
		case <-waiting.Done():
			if unread != nil {
				return nil, fmt.Errorf("does not read its input: %w", unread)
			}
			return nil, fmt.Errorf("%w within %v: flush the output, or raise --answer", errSilent, c.limit.Answer)
		}
	}
}

var (
	errExited = errors.New("exited")
	errSilent = errors.New("no response")
)

// ended returns the error for a process whose output has ended.
func (c *connection) ended() error {
	if exitErr := c.end(); exitErr != nil {
		return fmt.Errorf("%w (%w)", errExited, exitErr)
	}
	return errExited
}

// abandon stops a process that has failed, and adds its standard error to the reason.
func (c *connection) abandon(reason error) error {
	_ = c.end() // the caller already has the reason
	if c.stderr == nil {
		return reason
	}
	return fmt.Errorf("%w%s", reason, c.stderr)
}
