package script_test

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"molly/node/sample/lock"
	"molly/node/sample/pingpong"
	"molly/node/script"
	"molly/node/session"
	"molly/node/trace"
)

func run(t *testing.T, text string) (string, error) {
	t.Helper()
	x, err := session.New(pingpong.System())
	if err != nil {
		t.Fatal(err)
	}
	defer x.Close()
	var out bytes.Buffer
	r := script.Runner{Session: x, Out: &out, Save: func(file string, tr *trace.Trace) error { out.WriteString("saved " + file + "\n"); return nil }}
	err = r.Run(t.Context(), "s", strings.NewReader(text))
	return out.String(), err
}

func TestStatements(t *testing.T) {
	out, err := run(t, `
# a sends a ping when it starts
expect a.Sent == 1 and b.Answered == 0
duplicate a b
deliver a b Ping      # once
expect b.Answered == 1
mark once
deliver all
expect a.Answered == 1
goto once
expect a.Answered == 0
drop a b
deliver b a
expect a.Sent == 2
fire a again
crash b
expect b.status == "down"
restart b
expect b.Answered == 0
goto start
change a b Ping {"N": 7}
deliver a b
expect b.Answered == 7
set a {"Sent": 8, "Answered": 7}
back
expect a.Sent == 1
goto start
partition a / b
fire a again
heal
cut a b
heal a b
until a.Answered == 2 within 8
show
save file.trace
`)
	if err != nil {
		t.Error(err)
	}
	for _, want := range []string{"a.Answered == 2: after ", "timer again", "saved file.trace"} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]string{
		"jump":                        `s:1: unknown statement "jump"; expected one of back, change,`,
		"\n\ndeliver a":               "s:3: usage: deliver FROM TO [TYPE]",
		"deliver a z":                 `unknown node "z"; the nodes are a, b`,
		"deliver b a":                 "no message from b to a is pending",
		"deliver a b Pong":            "no message Pong from a to b is pending; pending types: Ping",
		"fire b again":                "b has no timer again; pending timers: []",
		"fire a":                      "usage: fire NODE TYPE",
		"restart a":                   "restart a: it is up",
		"restart a now":               "usage: restart NODE [lost]",
		"change a b Ping {":           "{ is not valid JSON",
		"change a b Ping":             "usage: change FROM TO TYPE JSON",
		"expect a.Sent == 2":          "expectation failed: a.Sent == 2",
		"expect a.Sent = 2":           "equality is written ==",
		"until a.Sent == 9 within 2":  "not reached within 2 steps",
		"until a.Sent == 9 within no": "usage: until CONDITION [within N]",
		"goto nowhere":                `unknown mark "nowhere"`,
		"back 9":                      "cannot go back more than 2 steps",
		"partition a b":               "usage: partition NODE… / NODE…",
		"partition a / a":             "a is on both sides",
		"cut a":                       "usage: cut FROM TO",
		"show c":                      `unknown node "c"`,
		"set a [1]":                   "the state of a:",
	} {
		_, err := run(t, text)
		var where *script.Error
		if !errors.As(err, &where) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}

func TestUnexpected(t *testing.T) {
	const twoHolders = `fire c1 want
settle
fire c1 done
duplicate c1 server Unlock
deliver c1 server Unlock
fire c1 want
deliver c1 server Lock
deliver server c1 Granted
fire c2 want
deliver c2 server Lock
settle
`
	for text, want := range map[string]bool{"": false, twoHolders: true, twoHolders + "expect violation": false} {
		x, err := session.New(lock.System(lock.Options{AnyUnlock: true}))
		if err != nil {
			t.Fatal(err)
		}
		defer x.Close()
		r := script.Runner{Session: x, Out: io.Discard}
		err = r.Run(t.Context(), "s", strings.NewReader(text))
		if got := r.Unexpected(); err != nil || (got != nil) != want {
			t.Errorf("%q: got the violation %v and the error %v", text, got, err)
		}
	}
}
