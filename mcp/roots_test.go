package mcp

//lint:file-ignore SA1019 Roots are deprecated since protocol version 2026-07-28, but clients still declare them.

import (
	"context"
	"errors"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"
)

// projects creates two projects beside a private directory, and returns their parent.
func projects(t *testing.T) string {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"private/notes.ded":    "confidential line\n",
		"one/ping.ded":         ping,
		"one/sub/up.ded":       `include "../ping.ded";`,
		"one/bundled.ded":      `include "delivery/ack";`,
		"one/relative.ded":     `include "../private/notes.ded";`,
		"one/absolute.ded":     `include "` + filepath.ToSlash(dir) + `/private/notes.ded";`,
		"one/linked.ded":       `include "out/notes.ded";`,
		"one/neighbor.ded":     `include "../one two/ping.ded";`,
		"one two/ping.ded":     ping,
		"one/delivery/retry":   ping,
		"private/delivery/ack": ping,
	} {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(text), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
	for link, to := range map[string]string{
		"one/out": "../private", "one/out.ded": "../private/notes.ded", "one/dangling.ded": "../private/none.ded",
		"one/in.ded": filepath.Join(dir, "one/ping.ded"), "alias": "one",
	} {
		if err := os.Symlink(to, filepath.Join(dir, link)); err != nil {
			t.Skip(err)
		}
	}
	return dir
}

// connectClient connects a client to a new server, with a protocol version.
func connectClient(t *testing.T, c *mcp.Client, version string) *mcp.ClientSession {
	fromClient, toServer := io.Pipe()
	fromServer, toClient := io.Pipe()
	go func() { _ = toClient.CloseWithError(Serve(context.Background(), fromClient, toClient, bounded)) }()
	transport := &mcp.IOTransport{Reader: fromServer, Writer: toServer}
	s, err := c.Connect(t.Context(), transport, &mcp.ClientSessionOptions{ProtocolVersion: version})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// expectLint requires that the diagnostics of each file contain a text, and nothing private.
func expectLint(t *testing.T, s *mcp.ClientSession, want string, files ...string) {
	t.Helper()
	for _, file := range files {
		text, document, _ := call(t, s, "lint", map[string]any{"files": []string{file}})
		if !strings.Contains(text, want) || strings.Contains(text+string(document), "confidential") || strings.Contains(text, "did you mean") {
			t.Errorf("%s: want %q, got\n%s", file, want, text)
		}
	}
}

func TestReadsOnlyBelowTheWorkingDirectory(t *testing.T) {
	dir := projects(t)
	t.Chdir(filepath.Join(dir, "alias"))
	const outside = "outside the server's working directory"
	for _, options := range []*mcp.ClientOptions{nil, {Capabilities: &mcp.ClientCapabilities{}}} {
		s := session(t, bounded, options)
		expectLint(t, s, "ok: ", "ping.ded", "sub/up.ded", "in.ded", "bundled.ded", "delivery/ack", filepath.Join(dir, "one/ping.ded"))
		expectLint(t, s, "no such file", "missing/file.ded")
		expectLint(t, s, outside, "../private/notes.ded", "../private/notes", "../private/none.ded", "../private",
			filepath.Join(dir, "private/notes.ded"), "../one two/ping.ded", "out.ded", "out", "out/notes.ded", "out/note.ded",
			"dangling.ded", "relative.ded", "absolute.ded", "linked.ded", "neighbor.ded")
		for _, tool := range []string{"verify", "prove", "coverage", "repair", "run", "explain"} {
			if text, _, wrong := call(t, s, tool, map[string]any{"files": []string{"out.ded"}}); !wrong || !strings.Contains(text, outside) {
				t.Errorf("%s: %s", tool, text)
			}
		}
	}
}

func TestReadsNothingInAHomeOrRootDirectory(t *testing.T) {
	dir := projects(t)
	for _, name := range []string{"HOME", "USERPROFILE"} {
		t.Setenv(name, filepath.Join(dir, "private"))
	}
	for _, start := range []string{"/", dir, filepath.Join(dir, "private")} {
		t.Chdir(start)
		s := session(t, bounded, nil)
		expectLint(t, s, "add the project as a root", filepath.Join(dir, "private/notes.ded"))
		expectLint(t, s, "ok: ", "delivery/retry")
	}
	t.Setenv("HOME", dir)
	t.Chdir(filepath.Join(dir, "one"))
	expectLint(t, session(t, bounded, nil), "ok: ", "ping.ded")
}

func TestReadsOnlyBelowTheRoots(t *testing.T) {
	dir := projects(t)
	t.Chdir(filepath.Join(dir, "private"))
	uri := func(name string) string {
		return (&url.URL{Scheme: "file", Path: filepath.ToSlash(dir) + "/" + name}).String()
	}
	const outside = "outside the client's roots"
	for _, version := range []string{"2025-06-18", roundTripVersion} {
		c := mcp.NewClient(&mcp.Implementation{Name: "test", Version: "1"}, nil)
		c.AddRoots(&mcp.Root{URI: uri("alias")}, &mcp.Root{URI: uri("one two")}, &mcp.Root{URI: uri("gone")})
		s := connectClient(t, c, version)
		expectLint(t, s, "ok: ", "../one/ping.ded", "../one/neighbor.ded", "../one/bundled.ded", "delivery/retry", "delivery/ack.ded")
		expectLint(t, s, outside, "notes.ded", "../one/relative.ded", "../one/out.ded", "delivery/ack")
		c.RemoveRoots(uri("one two"))
		expectLint(t, s, outside, "../one/neighbor.ded")
		c.AddRoots(&mcp.Root{URI: uri("one two/ping.ded")})
		expectLint(t, s, "ok: ", "../one/neighbor.ded")
	}
}

func TestUnknownRootsPermitNothing(t *testing.T) {
	t.Chdir(filepath.Join(projects(t), "one"))
	c := mcp.NewClient(&mcp.Implementation{Name: "test", Version: "1"}, nil)
	c.AddReceivingMiddleware(func(mcp.MethodHandler) mcp.MethodHandler {
		return func(context.Context, string, mcp.Request) (mcp.Result, error) { return nil, errors.New("busy") }
	})
	s := connectClient(t, c, "2025-06-18")
	expectLint(t, s, "did not list its roots", "ping.ded")
	expectLint(t, s, "ok: ", "delivery/ack")
}
