package process

import (
	"encoding/binary"
	"io"
	"net"
	"strings"
	"testing"

	"molly/node"
	"molly/node/script"
	"molly/node/session"
)

// One connection serves two nodes, one with an integer name. Frames are compared byte by byte.
func TestOddity(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	conn, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	finished := make(chan struct{})
	go func() {
		defer close(finished)
		defer conn.Close()
		for _, turn := range [][2]string{
			{`{"msgtype":"register","names":[1,"b"],"id":"x"}`, `{"ok":true}`},
			{``, `{"msgtype":"start","to":1}`},
			{`{"state-updates":[{"path":["log"],"value":[0]},{"path":["max",2],"value":7}],
				"set-timeouts":[{"to":1,"type":"t","body":1},{"to":1,"type":"t","body":2}]}`,
				`{"msgtype":"start","to":"b"}`},
			{`{"states":{"b":{"n":0}}}`, `{"body":2,"msgtype":"timeout","to":1,"type":"t"}`},
			{`{"state-updates":[{"path":["log",0],"value":5}]}`,
				`{"body":2,"msgtype":"timeout","to":1,"type":"t"}`},
			{`{"cleared-timeouts":[{"to":1,"type":"t","body":2}],
				"send-messages":[{"from":1,"to":"b","type":"m","body":{}}]}`,
				`{"body":{},"from":1,"msgtype":"msg","to":"b","type":"m"}`},
			{`{"states":{"b":{"n":1}}}`, `{"msgtype":"quit"}`},
		} {
			frame := func(text string) []byte {
				return append(binary.BigEndian.AppendUint32(nil, uint32(len(text))), text...)
			}
			if turn[0] != "" {
				_, _ = conn.Write(frame(turn[0])) // a failure shows in the read
			}
			got := make([]byte, len(frame(turn[1])))
			if _, err := io.ReadFull(conn, got); string(got) != string(frame(turn[1])) {
				t.Errorf("got %q, %v; want %s", got, err, turn[1])
				return
			}
		}
	}()
	s, stop, err := Listen(t.Context(), l, []string{"1", "b"}, node.Any, patient, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { stop(); <-finished }()
	x, err := session.New(s)
	if err != nil {
		t.Fatal(err)
	}
	runner := script.Runner{Session: x, Out: io.Discard}
	err = runner.Run(t.Context(), "script", strings.NewReader(`fire 1 t/2
		fire 1 t/2
		deliver 1 b
		expect "1".log[0] == 5 and "1".max[2] == 7 and b.n == 1`))
	if pending := x.World.Pending(); err != nil || len(pending) != 1 || pending[0].Type != "t" {
		t.Errorf("got %v, pending %v; want only the timer t", err, pending)
	}
}
