package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"molly/internal/base/textfile/textfiletest"
)

// Programs, certificates and baselines give the same output however they were saved.
func TestSavedSpecFiles(t *testing.T) {
	const dir = "testdata/manifests/spec-input/"
	seconds := regexp.MustCompile(`[0-9.]+ s\b`)
	for command, file := range map[string]string{
		"verify FILE":                        "ok.ded",
		"test FILE":                          "ok.ded",
		"lint FILE":                          "ok.ded",
		"check-certificate DIR/ok.cert FILE": "ok.ded",
		"check-certificate FILE DIR/ok.ded":  "ok.cert",
		"test DIR/ok.ded --changed FILE":     "bom-baseline.json",
	} {
		path := filepath.Join(t.TempDir(), file)
		args := strings.Fields(command)
		for i := range args {
			args[i] = strings.NewReplacer("FILE", path, "DIR/", dir).Replace(args[i])
		}
		output := func(data []byte) string {
			if err := os.WriteFile(path, data, 0o666); err != nil {
				t.Fatal(err)
			}
			var out strings.Builder
			if code := run(args, nil, &out, &out); code != 0 {
				t.Errorf("%s: exit code %d:\n%s", command, code, &out)
			}
			return seconds.ReplaceAllString(out.String(), "")
		}
		data, err := os.ReadFile(dir + file)
		if err != nil {
			t.Fatal(err)
		}
		clean := strings.TrimPrefix(string(data), "\uFEFF")
		want := output([]byte(clean))
		for form, data := range textfiletest.Forms(clean) {
			if got := output(data); got != want {
				t.Errorf("%s, saved as %s: got\n%swant\n%s", command, form, got, want)
			}
		}
	}
}
