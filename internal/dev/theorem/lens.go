package theorem

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/textproto"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"molly/internal/dev/randprog"
)

// An editor is a client of the language server.
type editor struct {
	requests  io.Writer
	responses *bufio.Reader
	lastID    int
}

func (e *editor) send(message object) {
	body := encode(message)
	// If the server has ended, the next read fails too.
	_, _ = fmt.Fprintf(e.requests, "Content-Length: %d\r\n\r\n%s", len(body), body)
}

// call decodes the result of a request, and skips the server's own messages.
func (e *editor) call(method string, params object, result any) error {
	e.lastID++
	// The server may be waiting for its previous message to be read.
	go e.send(object{"id": e.lastID, "method": method, "params": params})
	for {
		header, err := textproto.NewReader(e.responses).ReadMIMEHeader()
		if err != nil {
			return err
		}
		length, _ := strconv.Atoi(header.Get("Content-Length"))
		body := make([]byte, length)
		if _, err := io.ReadFull(e.responses, body); err != nil {
			return err
		}
		var message struct {
			Method string
			Result json.RawMessage
		}
		if err := json.Unmarshal(body, &message); err != nil {
			return err
		}
		if message.Method == "" {
			return json.Unmarshal(message.Result, result)
		}
	}
}

// lensTitle opens a file, and waits for the verdict above its directive. It returns "" if there is no lens.
func (e *editor) lensTitle(path, source string) (string, error) {
	const pollInterval = 50 * time.Millisecond
	if err := e.call("initialize", object{"capabilities": object{}}, new(any)); err != nil {
		return "", err
	}
	uri := "file://" + filepath.ToSlash(path)
	document := object{"uri": uri, "languageId": "dedalus", "version": 1, "text": source}
	e.send(object{"method": "textDocument/didOpen", "params": object{"textDocument": document}})
	for ; ; time.Sleep(pollInterval) {
		var lenses []struct{ Command struct{ Title string } }
		err := e.call("textDocument/codeLens", object{"textDocument": object{"uri": uri}}, &lenses)
		if err != nil || len(lenses) == 0 {
			return "", err
		}
		if title := lenses[0].Command.Title; !strings.HasPrefix(title, "verifying") {
			return title, nil
		}
	}
}

// lensTitle runs a language server for one verdict. It returns "" if the work does not suffice.
func (t *trial) lensTitle(units float64) string {
	stdin, requests := io.Pipe()
	responses, stdout := io.Pipe()
	timedOut := make(chan bool)
	go func() {
		_, late := t.molly(Invocation{[]string{"lsp"}, units, stdin, stdout, io.Discard})
		stdin.Close()
		stdout.Close()
		timedOut <- late
	}()
	client := editor{requests: requests, responses: bufio.NewReader(responses)}
	title, err := client.lensTitle(t.path(mainFile), randprog.IgnoringDoubts(t.source)) // as in the file
	requests.Close()
	responses.Close()
	t.log = append(t.log, "$ molly lsp  # "+title)
	if late := <-timedOut; late && !strings.HasPrefix(title, passMark) {
		return ""
	} else if err != nil {
		t.fail("the language server has no lens: %v", err)
	}
	return title
}

const passMark = "✓"

var statedRounds = regexp.MustCompile(`\b(\d+) rounds?\b`)

// readLens compares the code lens with a claim of verify.
func (t *trial) readLens(a answer, c claim) {
	title := t.lensTitle(repeatFactor * a.units)
	if strings.HasPrefix(title, "✗") {
		t.fail("%s passes, but the lens is %q", a.command, title)
	}
	if !strings.HasPrefix(title, passMark) {
		return
	}
	// The language server spends other work on the recovery time, so the oracle judges the one that it shows.
	if !c.bounded() {
		c.eventually, c.Recovery = false, new(0)
		if match := statedRounds.FindStringSubmatch(title); match != nil {
			*c.Recovery, _ = strconv.Atoi(match[1])
		} else if condition(`eventual|unknown`).isIn(title) {
			c.Recovery = nil
		}
	}
	t.require("the lens", title, c.conditions())
	if c.bounded() {
		t.require("the lens", title, c.model.limits())
	}
	if t.boundary != nil && !t.boundary.inSource {
		t.checkBoundary("the lens", readText(title))
	}
	c.kind, c.stated = "lens", nil
	t.addClaims(result{command: "the lens " + strconv.Quote(title)}, []claim{c})
	t.count("read: lens")
}
