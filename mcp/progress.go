package mcp

import (
	"context"
	"fmt"
	"sync"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/base/numeral"
	"molly/verify"
)

// progress starts sending a progress notification every second until the context ends, and returns
// the callback for the search's events. It returns nil if the client did not ask for progress.
type progress func(context.Context) (tell func(verify.Event))

func progressOf(call *sdk.CallToolRequest) progress {
	token := call.Params.GetProgressToken()
	return func(ctx context.Context) func(verify.Event) {
		if token == nil {
			return nil
		}
		var lock sync.Mutex
		var last verify.Event
		go func() {
			ticks, begin := time.NewTicker(time.Second), time.Now()
			defer ticks.Stop()
			for {
				select {
				case <-ctx.Done():
					return
				case <-ticks.C:
				}
				lock.Lock()
				doing := describeProgress(last)
				lock.Unlock()
				seconds := time.Since(begin).Seconds()
				_ = call.Session.NotifyProgress(ctx, &sdk.ProgressNotificationParams{ // best effort
					ProgressToken: token, Progress: seconds, Message: fmt.Sprintf("%s after %.0f s", doing, seconds),
				})
			}
		}()
		return func(e verify.Event) {
			lock.Lock()
			defer lock.Unlock()
			last = e
		}
	}
}

// describeProgress summarizes the progress of a search.
func describeProgress(e verify.Event) string {
	if e.Kind == verify.Grounding {
		return e.Growth.String()
	}
	return numeral.Count(e.Executions, "execution")
}
