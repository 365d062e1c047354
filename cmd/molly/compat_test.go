package main

import (
	"path/filepath"
	"testing"

	"molly/internal/dev/compat"
	"molly/internal/dev/tier"
)

// TestManifests runs every testdata/GROUP/NAME directory that has a manifest.tsv.
func TestManifests(t *testing.T) {
	tier.Slow(t, "starts many processes")
	t.Parallel()
	manifests, err := filepath.Glob("testdata/*/*/manifest.tsv")
	if err != nil || len(manifests) == 0 {
		t.Fatalf("no manifests found: %v", err)
	}
	for _, manifest := range manifests {
		dir := filepath.Dir(manifest)
		t.Run(filepath.Base(dir), func(t *testing.T) {
			compat.RunManifest(t, dir)
		})
	}
}
