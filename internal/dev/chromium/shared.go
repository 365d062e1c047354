package chromium

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

var shared struct {
	once sync.Once
	ctx  context.Context
	stop func()
	err  error
}

// Shared is like Start, but all tests of a package use one browser. TestMain must call Stop.
func Shared(t *testing.T, what string, limit time.Duration) context.Context {
	t.Helper()
	path := find(t, what)
	shared.once.Do(func() {
		shared.ctx, shared.stop = allocate(context.Background(), path)
		shared.err = chromedp.Do(shared.ctx)
	})
	if shared.err != nil {
		t.Fatal(shared.err)
	}
	ctx, cancel := context.WithTimeout(shared.ctx, limit)
	t.Cleanup(cancel)
	return ctx
}

// Stop stops the shared browser, if a test started it.
func Stop() {
	if shared.stop != nil {
		shared.stop()
	}
}
