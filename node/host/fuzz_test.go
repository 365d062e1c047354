package host_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/front/cli"
	"molly/node/host"
)

// A custom host program can fuzz, save its failures and replay them.
func TestFuzz(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "traces")
	code, out, wrong := run(t, "", "fuzz", "--any-unlock", "--save", folder, "--runs", "100")
	if code != cli.Violation || wrong != "" || !strings.Contains(out, "lock --any-unlock=true: seed 1, ") || !strings.Contains(out, "two hold the lock") {
		t.Fatalf("%d: %s%s", code, out, wrong)
	}
	files, err := os.ReadDir(folder)
	if err != nil || len(files) != 1 {
		t.Fatalf("%v, %v", files, err)
	}
	file := filepath.Join(folder, files[0].Name())
	if code, out, wrong := run(t, "", "trace", "--check", file); code != cli.OK || !strings.Contains(out, "all as recorded") {
		t.Errorf("%d: %s%s", code, out, wrong)
	}
	if code, out, _ := run(t, "", "fuzz", "--runs", "3"); code != cli.OK || !strings.Contains(out, "3 runs") || !strings.Contains(out, "no violation") {
		t.Errorf("%d: %s", code, out)
	}
	if code, out, _ := run(t, "", "fuzz", "--show-plan", "--drop", "0.25"); code != cli.OK || !strings.Contains(out, `"drop": 0.25`) {
		t.Errorf("%d: %s", code, out)
	}
	if code, _, wrong := run(t, "", "fuzz", "--drop", "-1"); code != cli.Usage || !strings.Contains(wrong, "drop: invalid weight -1") {
		t.Errorf("%d: %s", code, wrong)
	}
}

// An interrupt prints partial results and has its own exit code.
func TestFuzzInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var stdout, stderr bytes.Buffer
	if code := host.Run(ctx, locks(), []string{"fuzz"}, nil, &stdout, &stderr); code != cli.Interrupted || !strings.Contains(stdout.String(), "interrupted: ") {
		t.Errorf("%d: %s%s", code, stdout.String(), stderr.String())
	}
}
