package main

import (
	"io"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

// The edited certificate names the right program and covers the problem, so only its check can reject it.
func TestProofFlagChecksTheCertificate(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "retry.cert")
	if code, out := standardOutput("", "prove", "delivery/retry", "--crashes=0", "--certificate", file); code != exitOK {
		t.Fatal(out)
	}
	put(t, file, strings.Replace(sourceOf(t, file), `"Crashes":0`, `"Crashes":1`, 1))
	for _, command := range [][]string{
		{"tolerance"}, {"report", "-o", filepath.Join(dir, "report")}, {"draw", "--lineage=post", "-o", filepath.Join(dir, "f.svg")},
	} {
		var stderr strings.Builder
		code := run(append(command, "delivery/retry", "--crashes=1", "--proof", file), strings.NewReader(""), io.Discard, &stderr)
		if got := stderr.String(); code != exitUsage || !strings.Contains(got, "--proof") || strings.Contains(got, "do not include") {
			t.Errorf("%s exits with code %d: %s", command[0], code, got)
		}
	}
}

// A separate proof that the keys of this spec have no conflict takes more than the default effort.
func TestProofFlagKeepsTheProofOfALargeSpec(t *testing.T) {
	tier.Slow(t, "proves a full-size protocol")
	dir := t.TempDir()
	file := filepath.Join(dir, "vr.cert")
	for _, command := range [][]string{
		{"prove", "consensus/vr", "--certificate", file},
		{"report", "consensus/vr", "--proof", file, "-o", filepath.Join(dir, "report")},
	} {
		if code, out := standardOutput("", command...); code != exitOK {
			t.Fatalf("%s exits with code %d: %s", command[0], code, out)
		}
	}
}
