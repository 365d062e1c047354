package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/front/skeleton"
)

// The official MCP client can start the server, query a file and disconnect.
func TestMCP(t *testing.T) {
	folder := t.TempDir()
	put(t, filepath.Join(folder, "lock.ded"), skeleton.Text("lock"))
	server := exec.Command("molly", "mcp")
	server.Dir, server.Stderr = folder, os.Stderr
	s, err := mcp.NewClient(&mcp.Implementation{Name: "test", Version: "1"}, nil).Connect(t.Context(), &mcp.CommandTransport{Command: server, TerminateDuration: time.Minute}, nil)
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.CallTool(t.Context(), &mcp.CallToolParams{Name: "verify", Arguments: map[string]any{"files": []string{"lock.ded"}}})
	if err != nil || r.IsError || !strings.HasPrefix(r.Content[0].(*mcp.TextContent).Text, "proved: ") {
		t.Errorf("verify: %+v, %v", r, err)
	}
	if err := s.Close(); err != nil {
		t.Errorf("the end: %v", err)
	}
	if code := server.ProcessState.ExitCode(); code != exitOK {
		t.Errorf("the exit code is %d", code)
	}
}

// The server answers every request, even if the client closes its stream at once.
func TestMCPPiped(t *testing.T) {
	requests := `{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"test","version":"1"}}}
{"jsonrpc":"2.0","method":"notifications/initialized"}
{"jsonrpc":"2.0","id":2,"method":"tools/list"}
{"jsonrpc":"2.0","id":3,"method":"tools/call","params":{"name":"verify","arguments":{"files":["delivery/simple"]}}}
{"jsonrpc":"2.0","id":4,"method":"nothing/there"}
`
	for range 5 {
		var stdout, stderr bytes.Buffer
		if code := run([]string{"mcp"}, strings.NewReader(requests), &stdout, &stderr); code != exitOK || stderr.Len() > 0 {
			t.Errorf("it ends with %d: %s", code, stderr.String())
		}
		if lines := strings.Split(strings.TrimSpace(stdout.String()), "\n"); len(lines) != 4 || !strings.Contains(stdout.String(), `counterexample: delivery/simple`) {
			t.Errorf("it answers\n%s", stdout.String())
		}
	}
	var stdout, stderr bytes.Buffer
	if code := run([]string{"mcp"}, strings.NewReader("hello\n"), &stdout, &stderr); code != exitUsage || !strings.Contains(stderr.String(), "invalid MCP input") {
		t.Errorf("it ends with %d: %s", code, stderr.String())
	}
	stderr.Reset()
	if code := run([]string{"mcp", "--timeout", "0s"}, strings.NewReader(""), &stdout, &stderr); code != exitUsage || !strings.Contains(stderr.String(), "--timeout 0s") {
		t.Errorf("it ends with %d: %s", code, stderr.String())
	}
}

// The tool prove prints the same text as the command.
func TestMCPProveEqualsTheCommand(t *testing.T) {
	const requests = `{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18"}}
{"jsonrpc":"2.0","method":"notifications/initialized"}
{"jsonrpc":"2.0","id":2,"method":"tools/call","params":{"name":"prove","arguments":%s}}
`
	seconds := regexp.MustCompile(`[\d.]+ s\b`)
	for command, arguments := range map[string]string{
		"prove delivery/simple":       `{"files":["delivery/simple"]}`,
		"prove delivery/ack --settle": `{"files":["delivery/ack"],"settle":true}`,
	} {
		_, want := standardOutput("", strings.Fields(command)...)
		_, out := standardOutput(fmt.Sprintf(requests, arguments), "mcp")
		_, line, _ := strings.Cut(out, "\n")
		var response struct {
			Result struct{ Content []struct{ Text string } }
		}
		if err := json.Unmarshal([]byte(line), &response); err != nil || len(response.Result.Content) != 1 {
			t.Fatalf("prove %s: got %s, want one text", arguments, line)
		}
		got := response.Result.Content[0].Text
		if seconds.ReplaceAllString(got, "") != seconds.ReplaceAllString(want, "") {
			t.Errorf("prove %s: got\n%s\nwant the output of molly %s:\n%s", arguments, got, command, want)
		}
	}
}

// An interrupt stops the server while its input is still open.
func TestMCPInterrupt(t *testing.T) {
	waiting(t, "mcp")
}
