package mcp

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/base/numeral"
	"molly/internal/front/proving"
	"molly/verify"
	"molly/verify/prove"
)

// progress holds the current step of a tool call. It is formatted only for a notification, because a search
// can have thousands of events per second.
type progress struct{ step atomic.Pointer[func() string] }

// startProgress sends a notification every second until the context ends, if the client asked for progress.
func startProgress(ctx context.Context, call *sdk.CallToolRequest) *progress {
	p := &progress{}
	p.say("working")
	if token := call.Params.GetProgressToken(); token != nil {
		go p.notify(ctx, call.Session, token)
	}
	return p
}

func (p *progress) notify(ctx context.Context, session *sdk.ServerSession, token any) {
	begin := time.Now()
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticks.C:
		}
		describe := *p.step.Load()
		seconds := time.Since(begin).Seconds()
		_ = session.NotifyProgress(ctx, &sdk.ProgressNotificationParams{ // best effort
			ProgressToken: token, Progress: seconds, Message: fmt.Sprintf("%s, after %.0f s", describe(), seconds),
		})
	}
}

func (p *progress) set(describe func() string) { p.step.Store(&describe) }

// say records a step of the search without bounds.
func (p *progress) say(step string) { p.set(func() string { return step }) }

// event records a step of a search under given bounds.
func (p *progress) event(e verify.Event) {
	p.set(func() string {
		if e.Kind == verify.Grounding {
			return e.Growth.String()
		}
		return numeral.Count(e.Executions, "execution")
	})
}

// proof records a step of a proof.
func (p *progress) proof(step prove.Progress) {
	p.set(func() string { return proving.DescribeProgress(step) })
}

// phase records a step of an analysis of mutants or edits.
func (p *progress) phase(name string, done, total int) {
	p.say(fmt.Sprintf("%s: %d of %d", name, done, total))
}
