package mcp

import (
	"context"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/dev/tier"
)

// unprovable has no bounds and no proof, so its search takes the whole effort.
const unprovable = `// molly: async=reliable nodes=a,b
persistent seq(N, K) key(N) default 0;
seq(N, K + 1)@next, ping(M, K * K)@async :- seq(N, K), member(N, M), M != N;
never("negative") :- ping(_, K), K < 0;`

func TestEffort(t *testing.T) {
	tier.Slow(t, "a long search")
	s := session(t, bounded, nil)
	text, _, wrong := call(t, s, "verify", map[string]any{"program": unprovable, "effort": 1})
	if wrong || !strings.Contains(text, "the effort was used up") {
		t.Errorf("the effort was not used up:\n%s", text)
	}
	for _, tool := range []string{"verify", "coverage", "repair"} {
		text, _, wrong := call(t, s, tool, map[string]any{"program": unprovable, "effort": -1})
		if !wrong || !strings.Contains(text, "effort -1") {
			t.Errorf("%s accepts a negative effort:\n%s", tool, text)
		}
	}
}

func TestProgressWithoutBounds(t *testing.T) {
	tier.Slow(t, "a long search")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	onProgress := func(_ context.Context, r *mcp.ProgressNotificationClientRequest) {
		if strings.Contains(r.Params.Message, "of the effort") {
			cancel()
		}
	}
	cancelled := make(chan struct{}, 1)
	client := &mcp.ClientOptions{ProgressNotificationHandler: onProgress}
	s := session(t, bounded, client, detector{"notifications/cancelled", cancelled})
	_, err := s.CallTool(ctx, &mcp.CallToolParams{
		Name: "verify", Arguments: map[string]any{"program": unprovable, "effort": 1000}, Meta: mcp.Meta{"progressToken": "p"},
	})
	if ctx.Err() == nil {
		t.Fatalf("the call ended without progress: %v", err)
	}
	<-cancelled // the client sends it in the background, and needs the session until then
}
