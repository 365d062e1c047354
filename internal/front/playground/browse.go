package playground

import (
	"cmp"
	"context"
	"net/url"
	"path/filepath"
	"strings"

	"molly/internal/base/within"

	system "github.com/pkg/browser"
)

// Open opens a file in the system's browser. It fails if no browser can be started.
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
	failed, err := within.Context(ctx, func() error { return system.OpenURL(address.String()) })
	return cmp.Or(err, failed)
}
