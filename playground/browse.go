package playground

import (
	"context"
	"net/url"
	"path/filepath"
	"strings"

	"molly/internal/front/browse"
)

// Open opens a file in the system's browser without waiting for it to close. It fails if no browser
// can be started.
func Open(ctx context.Context, path string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	slashed := filepath.ToSlash(path)
	if !strings.HasPrefix(slashed, "/") {
		slashed = "/" + slashed // a Windows drive letter
	}
	return browse.Open(ctx, (&url.URL{Scheme: "file", Path: slashed}).String())
}
