package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"molly"
	"molly/internal/base/memlimit"
	"molly/internal/dev/sarifschema"
	"molly/internal/dev/tier"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	pages "molly/internal/output/report"
	"molly/verify"
)

// An abandoned command removes its unfinished directory and still prints its settled result.
func TestAbandonedFolder(t *testing.T) {
	tier.Slow(t, "starts many processes")
	dir := t.TempDir()
	w, err := pages.NewWriter(filepath.Join(dir, "page"))
	if err != nil {
		t.Fatal(err)
	}
	if there, _ := os.ReadDir(dir); len(there) != 2 {
		t.Fatalf("a page that is begun has %d entries, want a directory and its lock", len(there))
	}
	var stdout, stderr bytes.Buffer
	tool := newTool(process.New("molly", nil, &stdout, &stderr))
	tool.Printf("counterexample: …\n")
	tool.Settle(exitCounterexample)
	tool.Backstop.Unfinished(w.Abandon)
	ctx, cancel := context.WithTimeout(context.Background(), 0)
	defer cancel()
	tool.Backstop.Watch(ctx)
	<-tool.Backstop.Overdue()
	if code := tool.Abandon(context.DeadlineExceeded); code != exitCounterexample {
		t.Errorf("the code is %d", code)
	}
	if there, _ := os.ReadDir(dir); len(there) != 0 {
		t.Errorf("%s is left behind", there[0].Name())
	}
	if stdout.String() != "counterexample: …\n" || !strings.Contains(stderr.String(), "the work in progress did not stop") {
		t.Errorf("printed %q and %q", stdout.String(), stderr.String())
	}
}

// A settled verdict is complete in every format, and its exit code accounts for warnings.
func TestSettledForms(t *testing.T) {
	schema, err := sarifschema.Load()
	if err != nil {
		t.Fatal(err)
	}
	for f, check := range map[cli.Format]func(text []byte) bool{
		cli.Text:   func(text []byte) bool { return bytes.HasPrefix(text, []byte("counterexample: ")) },
		cli.JSON:   json.Valid,
		cli.SARIF:  func(text []byte) bool { n, err := schema.Check(text); return err == nil && n == 2 },
		cli.GitHub: func(text []byte) bool { return bytes.Count(text, []byte("title=molly%3A ")) == 2 },
	} {
		for _, werror := range []bool{false, true} {
			var stdout bytes.Buffer
			tool := newTool(process.New("molly", nil, &stdout, io.Discard))
			tool.Output = cli.Output{Format: f, Werror: werror}
			e, err := tool.begin(sources{}, molly.Options{}, []string{"delivery/simple"})
			if err != nil {
				t.Fatal(err)
			}
			e.note("unused-flag", "--width has no effect here")
			r := &report{session: e, options: verify.Options{Spec: e.Spec, Nodes: e.Nodes}}
			r.outcome = e.verify(t.Context(), r.options)
			if r.outcome.Err != nil {
				t.Fatal(r.outcome.Err)
			}
			r.verdict = r.outcome.Verdict
			if err := r.settle(t.Context()); err != nil {
				t.Fatal(err)
			}
			want := exitCounterexample
			if werror {
				want = exitUsage
			}
			var code int
			var settled bool
			// Abandon waits only briefly for its write, so it needs a virtual clock.
			synctest.Test(t, func(*testing.T) { code, settled = tool.Backstop.Abandon(&stdout) })
			if !settled || code != want || !check(stdout.Bytes()) {
				t.Errorf("Abandon in format %d, warnings as errors %v = %d, %v; want %d, true and a complete verdict:\n%s",
					f, werror, code, settled, want, stdout.String())
			}
		}
	}
}

// chunks records each call of Write.
type chunks []string

func (w *chunks) Write(text []byte) (int, error) {
	*w = append(*w, string(text))
	return len(text), nil
}

func TestVerdictPrecedesCause(t *testing.T) {
	var out chunks
	run([]string{"verify", "delivery/simple"}, nil, &out, io.Discard)
	rest := strings.Join(out[1:], "")
	if !strings.HasPrefix(out[0], "counterexample: ") || !strings.HasPrefix(rest, "\nFaults") || !strings.Contains(rest, "Cause") {
		t.Errorf("want the verdict, and then the rest; got %q", out)
	}
}

// The notice of an abandoned command keeps its advice apart, and names the stale outputs.
func TestAbandonedNotice(t *testing.T) {
	t.Chdir(t.TempDir())
	if code := run(words("verify delivery/simple --trace run.trace"), nil, io.Discard, io.Discard); code != exitCounterexample {
		t.Fatalf("the code is %d", code)
	}
	var stderr bytes.Buffer
	tool := newTool(process.New("molly", nil, io.Discard, &stderr))
	c := tool.verifyCommand()
	if err := errors.Join(c.ParseFlags(words("--trace run.trace")), tool.PrepareOutputs(c)); err != nil {
		t.Fatal(err)
	}
	tool.Abandon(&memlimit.Exceeded{Limit: 1 << 20})
	const want = ", and the work in progress did not stop\nRaise the limit with --max-memory\n" +
		"molly: warning: --trace run.trace was not updated and is from an earlier run\n"
	if !strings.HasSuffix(stderr.String(), want) {
		t.Errorf("the notice is %q, want the end %q", stderr.String(), want)
	}
}
