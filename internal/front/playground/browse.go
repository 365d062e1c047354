package playground

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"molly/internal/base/within"

	system "github.com/pkg/browser"
)

// launchTime is how long a launcher has to fail. One that runs longer is the browser itself, or
// waits for it. Tests can change it.
var launchTime = 2 * time.Second

var errStillRunning = errors.New("the launcher is still running")

// Open opens a file in the system's browser, and does not wait for the browser to exit. It fails if
// no browser can be started.
func Open(ctx context.Context, path string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	slashed := filepath.ToSlash(path)
	if !strings.HasPrefix(slashed, "/") {
		slashed = "/" + slashed // a Windows drive letter
	}
	address := url.URL{Scheme: "file", Path: slashed}
	ctx, cancel := context.WithTimeoutCause(ctx, launchTime, errStillRunning)
	defer cancel()
	failed, err := within.Context(ctx, func() error { return system.OpenURL(address.String()) })
	if errors.Is(err, errStillRunning) {
		return nil
	}
	return cmp.Or(err, failed)
}
