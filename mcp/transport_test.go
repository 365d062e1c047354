package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestBatchesAndCancellation(t *testing.T) {
	const initialize = `{"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"2025-03-26",` +
		`"capabilities":{},"clientInfo":{"name":"test","version":"1"}}}` + "\n" +
		`{"jsonrpc":"2.0","method":"notifications/initialized"}` + "\n"
	ping := func(id int) string { return fmt.Sprintf(`{"jsonrpc":"2.0","id":%d,"method":"ping"}`, id) }
	cancel := func(id int) string {
		return fmt.Sprintf(`{"jsonrpc":"2.0","method":"notifications/cancelled","params":{"requestId":%d}}`, id)
	}
	batch := func(messages ...string) string { return "[" + strings.Join(messages, ",") + "]\n" }
	for name, c := range map[string]struct {
		input string
		want  []string // the IDs of each line of output, sorted
	}{
		"only notifications":       {batch(cancel(8), cancel(9)) + ping(1), []string{"0", "1"}},
		"notification and request": {batch(cancel(9), ping(1)), []string{"0", "[1]"}},
		"two requests":             {batch(ping(1), ping(2)), []string{"0", "[1 2]"}},
		"one request is cancelled": {batch(ping(1), ping(2), cancel(1)), []string{"0", "[2]"}},
		"all are cancelled":        {batch(ping(1), cancel(1)), []string{"0"}},
		"repeated ID":              {batch(ping(1), ping(1)) + ping(1), []string{"0", "1", "null"}},
	} {
		var out strings.Builder
		if err := Serve(t.Context(), strings.NewReader(initialize+c.input), &out, bounded); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		var got []string
		for line := range strings.Lines(out.String()) {
			got = append(got, responseIDs(t, line))
		}
		slices.Sort(got)
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: responses %q, want %q", name, got, c.want)
		}
	}
}

func TestExitsAfterASubscription(t *testing.T) {
	const meta = `"_meta":{"io.modelcontextprotocol/protocolVersion":"2026-07-28",` +
		`"io.modelcontextprotocol/clientInfo":{"name":"test","version":"1"},` +
		`"io.modelcontextprotocol/clientCapabilities":{}}`
	const input = `{"jsonrpc":"2.0","id":1,"method":"server/discover","params":{` + meta + "}}\n" +
		`{"jsonrpc":"2.0","id":2,"method":"subscriptions/listen","params":{` + meta + `,"notifications":{` +
		`"toolsListChanged":true,"resourcesListChanged":true,"promptsListChanged":true,` +
		`"resourceSubscriptions":["molly://docs/language"]}}}`
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var out strings.Builder
	if err := Serve(ctx, strings.NewReader(input), &out, bounded); err != nil {
		t.Fatalf("Serve: got %v, want it to end with its input", err)
	}
	got := out.String()
	if strings.Contains(got, "istChanged") || !strings.Contains(got, `"tools":{}`) || !strings.Contains(got, `"id":2,"result"`) {
		t.Errorf("Serve wrote\n%s\nwant tools without listChanged, and the end of the subscription", got)
	}
}

// responseIDs returns the ID of a response, or the sorted IDs of a batch in brackets.
func responseIDs(t *testing.T, line string) string {
	var batch []json.RawMessage
	if json.Unmarshal([]byte(line), &batch) == nil {
		var ids []string
		for _, response := range batch {
			ids = append(ids, responseIDs(t, string(response)))
		}
		slices.Sort(ids)
		return fmt.Sprint(ids)
	}
	var response struct{ ID json.RawMessage }
	if err := json.Unmarshal([]byte(line), &response); err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return string(response.ID)
}
