package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/base/textfile/textfiletest"
)

// Plans, scripts and traces give the same result however an editor saved them.
func TestNodeInputForms(t *testing.T) {
	for sample, command := range map[string]string{
		"plan.json":         "fuzz lock --show-plan --plan",
		"twice.step":        "step lock --bug any-unlock -v --script",
		"traces/lock.trace": "trace",
	} {
		output := func(file string) string {
			var out strings.Builder
			if code := run(append(strings.Fields(command), file), nil, &out, &out); code != 0 {
				t.Errorf("%s %s: exit code %d: %s", command, file, code, &out)
			}
			return out.String()
		}
		sample = filepath.Join("testdata/compat/4ac0442", sample)
		clean, err := os.ReadFile(sample)
		if err != nil {
			t.Fatal(err)
		}
		for form, data := range textfiletest.Forms(string(clean)) {
			file := filepath.Join(t.TempDir(), form)
			if err := os.WriteFile(file, data, 0o600); err != nil {
				t.Fatal(err)
			}
			if got, want := output(file), output(sample); got != want {
				t.Errorf("%s as %s:\n%s\nwant:\n%s", sample, form, got, want)
			}
		}
	}
}
