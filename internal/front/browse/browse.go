// Package browse opens pages in the system's browser.
package browse

import (
	"context"
	"fmt"
	"os/exec"
	"runtime"
	"time"
)

// startTimeout is how long the launcher may run before the browser is assumed to have started.
const startTimeout = 3 * time.Second

// Open opens a URL without waiting for the browser to exit. It fails if no browser can be started.
func Open(ctx context.Context, address string) error {
	command := []string{"xdg-open", address}
	switch runtime.GOOS {
	case "darwin":
		command = []string{"open", address}
	case "windows":
		command = []string{"rundll32", "url.dll,FileProtocolHandler", address}
	}
	c := exec.Command(command[0], command[1:]...)
	if err := c.Start(); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- c.Wait() }()
	select {
	case err := <-ended:
		if err != nil {
			return fmt.Errorf("%s: %w", command[0], err)
		}
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(startTimeout): // the launcher is the browser itself
	}
	return nil
}
