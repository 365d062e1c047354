package debug

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"molly/node"
	"molly/node/sample/pingpong"
	"molly/node/sample/raft"
	"molly/node/session"
	"molly/node/trace"
)

// serve starts a debugger server and returns its address.
func serve(t *testing.T, x *session.Session, o Options) string {
	t.Helper()
	return listen(t, New(x, o))
}

func listen(t *testing.T, s *Server) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	address, done := make(chan string, 1), make(chan error, 1)
	go func() { done <- s.Serve(ctx, l, func(url string) { address <- url }) }()
	t.Cleanup(func() {
		cancel()
		select {
		case <-done:
		case <-time.After(time.Minute):
			t.Error("the server does not end")
		}
		s.session.Close()
	})
	return <-address
}

func begin(t *testing.T) *session.Session {
	t.Helper()
	x, err := session.New(pingpong.System())
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func ask(t *testing.T, method, url, body string, change func(*http.Request)) (int, string) {
	t.Helper()
	r, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	if change != nil {
		change(r)
	}
	writeJSON, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer writeJSON.Body.Close()
	text, err := io.ReadAll(writeJSON.Body)
	if err != nil {
		t.Fatal(err)
	}
	return writeJSON.StatusCode, string(text)
}

// The server rejects a wrong token, host or origin, and an oversized request.
func TestOnlyItsOwnPage(t *testing.T) {
	url := serve(t, begin(t), Options{Title: "t"})
	host := strings.Split(url, "/")[2]
	for _, c := range []struct {
		name, method, url, body string
		change                  func(*http.Request)
		want                    int
		text                    string
	}{
		{"the page", "GET", url, "", nil, 200, "<!doctype html>"},
		{"its script", "GET", url + "base.js", "", nil, 200, "use strict"},
		{"the view", "GET", url + "view", "", nil, 200, `"title":"t"`},
		{"no token", "GET", "http://" + host + "/", "", nil, 403, "invalid token"},
		{"another token", "GET", "http://" + host + "/0123/view", "", nil, 403, "invalid token"},
		{"localhost", "GET", url, "", func(r *http.Request) { r.Host = "localhost" + host[strings.LastIndex(host, ":"):] }, 200, "<!doctype"},
		{"DNS rebinding", "GET", url, "", func(r *http.Request) { r.Host = "evil.example" + host[strings.LastIndex(host, ":"):] }, 403, "invalid Host header"},
		{"another port", "GET", url, "", func(r *http.Request) { r.Host = "127.0.0.1:1" }, 403, "invalid Host header"},
		{"another site", "POST", url + "settle", "{}", func(r *http.Request) { r.Header.Set("Origin", "http://evil.example") }, 403, "cross-origin"},
		{"a form", "POST", url + "settle", "a=b", func(r *http.Request) { r.Header.Set("Content-Type", "text/plain") }, 415, "Content-Type must be application/json"},
		{"no such request", "POST", url + "jump", "{}", nil, 404, ""},
		{"no such page", "GET", url + "other.html", "", nil, 404, ""},
		{"out of the folder", "GET", url + "..%2fserver.go", "", nil, 404, ""},
		{"another method", "PUT", url, "", nil, 405, ""},
		{"no JSON", "POST", url + "do", "{", nil, 200, "cannot read the request"},
		{"too much", "POST", url + "do", `{"type":"` + strings.Repeat("x", maxBody) + `"}`, nil, 200, "the body exceeds 16 MiB"},
		{"no such node", "POST", url + "do", `{"kind":"crash","node":"z"}`, nil, 200, `unknown node \"z\"`},
		{"no such state", "POST", url + "travel", `{"state":99}`, nil, 200, "unknown state 99"},
		{"no such message", "POST", url + "do", `{"kind":"deliver","item":"0000000000000001"}`, nil, 200, "the message or timer is no longer pending"},
		{"no condition", "POST", url + "until", `{"condition":"z.x == 1"}`, nil, 200, "unknown node"},
		{"no lineage", "POST", url + "why", `{"tuple":"p(a)"}`, nil, 200, "has no lineage"},
		{"no trace", "POST", url + "open", `{"format":"other"}`, nil, 200, "not a trace"},
	} {
		code, text := ask(t, c.method, c.url, c.body, c.change)
		if code != c.want || !strings.Contains(text, c.text) {
			t.Errorf("%s: %d %.200s", c.name, code, text)
		}
	}
}

// A search runs in the background and can be cancelled. Meanwhile, the session rejects other changes.
// It has too many steps to finish first.
func TestSearch(t *testing.T) {
	url := serve(t, begin(t), Options{})
	if _, text := ask(t, "POST", url+"until", `{"condition":"a.Sent == 100000","steps":100000}`, nil); strings.Contains(text, "error") {
		t.Fatal(text)
	}
	if _, text := ask(t, "POST", url+"settle", `{}`, nil); !strings.Contains(text, "a search is running") {
		t.Error(text)
	}
	if _, text := ask(t, "GET", url+"view", "", nil); !strings.Contains(text, `"search":{"condition":"a.Sent == 100000"`) {
		t.Errorf("%.300s", text)
	}
	ask(t, "POST", url+"cancel", "", nil)
	for begin := time.Now(); time.Since(begin) < time.Minute; {
		_, text := ask(t, "GET", url+"view", "", nil)
		if strings.Contains(text, "cancelled: not reached") {
			var v view
			if err := json.NewDecoder(bytes.NewReader([]byte(text))).Decode(&v); err != nil || v.Current != v.Begun {
				t.Errorf("%v, state %d", err, v.Current)
			}
			return
		}
		time.Sleep(20 * time.Millisecond)
	}
	t.Error("the search does not end")
}

// An opened trace has the node states of each step. If the system diverges from the trace, it is
// opened up to that point.
func TestOpen(t *testing.T) {
	x := begin(t)
	defer x.Close()
	for range 6 {
		can := x.World.Enabled(nil)
		a := node.Action{Kind: node.Deliver, Item: can[0].ID}
		if can[0].Timer {
			a.Kind = node.Fire
		}
		if _, err := x.Do(a); err != nil {
			t.Fatal(err)
		}
	}
	path := x.Save(trace.Header{})
	other := begin(t)
	defer other.Close()
	s := New(other, Options{})
	if err := s.Open(path); err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for _, st := range other.Current.Path() {
		v, err := s.event(st.Number)
		if err != nil {
			t.Fatal(err)
		}
		seen[string(v.After)] = true
	}
	if len(seen) < 4 || other.Current.Depth != x.Current.Depth {
		t.Errorf("%d different states: %v", len(seen), seen)
	}
	path.Records[5].Type = "another"
	if err := s.Open(path); err != nil || !strings.Contains(s.view(0).Message, "cannot replay the whole trace") || other.Current.Depth != 6 {
		t.Errorf("%v, %q, step %d", err, s.message, other.Current.Depth)
	}
}

// A search started from the command line is running when the page loads, and stops with the server.
func TestUntil(t *testing.T) {
	x := begin(t)
	defer x.Close()
	s := New(x, Options{})
	if err := s.Until("z.x", 12); err == nil {
		t.Error("a condition on no node")
	}
	if err := s.Until("a.Sent == 100000", 0); err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	if err := s.Serve(ctx, l, func(string) { cancel() }); !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
	if s.search != nil {
		t.Error("the search goes on")
	}
}

// A partition separates several groups from each other, or one group from all other nodes.
func TestPartition(t *testing.T) {
	x, err := session.New(raft.System(raft.Options{Nodes: 5}))
	if err != nil {
		t.Fatal(err)
	}
	defer x.Close()
	s := New(x, Options{})
	for _, c := range []struct {
		q     request
		cuts  int
		wrong string
	}{
		{request{Group: []string{"S1"}}, 8, ""},
		{request{Groups: [][]string{{"S1", "S2"}, {"S3"}}}, 10, ""},
		{request{Groups: [][]string{{"S4"}, {"S4"}}}, 10, "in two groups"},
		{request{Groups: [][]string{{"S9"}, {"S4"}}}, 10, "unknown node"},
	} {
		_, err := s.partition(c.q)
		if (err == nil) != (c.wrong == "") || (err != nil && !strings.Contains(err.Error(), c.wrong)) {
			t.Errorf("%v: %v", c.q, err)
		}
		if n := len(s.currentView().Cuts); n != c.cuts {
			t.Errorf("%v: %d links are cut", c.q, n)
		}
	}
}

func TestUnsavable(t *testing.T) {
	save := func(string, *trace.Trace) error {
		t.Error("the trace was saved")
		return nil
	}
	url := serve(t, begin(t), Options{Save: save, Unsavable: errors.New("it would not replay")})
	_, downloaded := ask(t, "GET", url+"trace", "", nil)
	_, saved := ask(t, "POST", url+"save", `{"file": "path.trace"}`, nil)
	for _, answer := range []string{downloaded, saved} {
		if !strings.Contains(answer, "it would not replay") {
			t.Errorf("the answer lacks the reason: %s", answer)
		}
	}
}

func TestSaveAsksBeforeReplacing(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("spec.ded", []byte("mine"), 0o600); err != nil {
		t.Fatal(err)
	}
	url := serve(t, begin(t), Options{Save: func(file string, t *trace.Trace) error { return t.WriteFile(file) }})
	for _, c := range []struct{ request, want string }{
		{`{"file": "path.trace"}`, "saved as"},
		{`{"file": "path.trace"}`, `"exists":true`},
		{`{"file": "path.trace", "replace": true}`, "saved as"},
		{`{"file": "spec.ded", "replace": true}`, "is not a trace"},
	} {
		if _, answer := ask(t, "POST", url+"save", c.request, nil); !strings.Contains(answer, c.want) {
			t.Errorf("%s: %s", c.request, answer)
		}
	}
}
