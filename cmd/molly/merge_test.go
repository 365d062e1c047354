package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

// untimed runs a command line and returns its output without wall-clock times.
func untimed(t *testing.T, code int, format string, args ...any) string {
	t.Helper()
	var out bytes.Buffer
	line := fmt.Sprintf(format, args...)
	if got := run(strings.Fields(line), nil, &out, &out); code >= 0 && got != code {
		t.Fatalf("%s: exit code %d, want %d\n%s", line, got, code, &out)
	}
	return regexp.MustCompile(`"elapsed_s":[^,}]*`).ReplaceAllString(out.String(), "")
}

func runShards(t *testing.T, line string, n int) (dir string) {
	dir = t.TempDir()
	for i := range n {
		t.Log(untimed(t, -1, "%s --shard %d/%d --shard-dir %s", line, i+1, n, dir))
	}
	return dir
}

func TestMergeEqualsOneMachine(t *testing.T) {
	tier.Slow(t, "starts many processes")
	const broken = "fuzz lock --bug any-unlock --runs 40 "
	const perf = "perf randtree --train 0 --learn 10 --effort 1000 --continuations 2 "
	for line, code := range map[string]int{
		"fuzz lock --runs 11":                        0,
		"fuzz lock --runs 30 --sometimes c1.Seen>30": 0,
		"fuzz lock --runs 7 --sometimes c1.Seen>999": 3,
		"fuzz lock --runs 7 --timer typo=1":          3,
		"fuzz delivery/simple --runs 30 --until 0":   1,
		broken:                                  1,
		broken + "--until 0 --all":              1,
		broken + "--until 2 --never c1.Seen>30": 1,
		broken + "--until 0 --never c1.Seen>20": 1,
		perf + "--runs 16":                      0,
		perf + "--runs 16 --timer typo=1s":      3,
		perf + "--runs 40 --bug race":           1,
		perf + "--runs 40 --bug race --all":     1,
	} {
		t.Run(line, func(t *testing.T) {
			dir := t.TempDir()
			result := func(line string) map[string]string {
				files := map[string]string{"": untimed(t, code, "%s --json --save %s", line, dir)}
				names, _ := filepath.Glob(filepath.Join(dir, "*"))
				for _, name := range names {
					text, _ := os.ReadFile(name)
					files[name] = string(text)
					os.Remove(name)
				}
				return files
			}
			if diff := cmp.Diff(result(line), result("merge "+runShards(t, line, volume.Of(3, 6)))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestMergeRejects(t *testing.T) {
	const line = "fuzz lock --runs 4 --events 20"
	rejects := func(want string, names ...string) {
		t.Helper()
		if out := untimed(t, 2, "merge %s", strings.Join(names, " ")); !strings.Contains(out, want) {
			t.Errorf("no %q in %s", want, out)
		}
	}
	dir := runShards(t, line, 2)
	first, second := dir+"/1-of-2.shard", dir+"/2-of-2.shard"
	untimed(t, 0, "merge %s %s", second, first)
	rejects("no .shard files", t.TempDir())
	rejects("2/2 is missing", first)
	rejects("1/2 is repeated", first, first)
	rejects("one of 3 shards", first, runShards(t, line, 3))
	rejects("--report does not apply", dir, "--report=x")
	for flags, want := range map[string]string{
		" --seed 2": "Seed is 2, not 1", " --runs 5": "Runs is 5", " --drop 1": "drop is 1", " --fifo": "Target",
	} {
		rejects(want, first, runShards(t, line+flags, 2)+"/2-of-2.shard")
	}
	whole, _ := os.ReadFile(second)
	flipped := bytes.Clone(whole)
	flipped[len(whole)-6]++ // in the checksum
	for _, data := range [][]byte{nil, whole[:99], whole[:len(whole)-1], flipped, bytes.Repeat(whole, 2)} {
		os.WriteFile(second, data, 0o600)
		rejects("shard file", dir)
	}
	untimed(t, 3, "%s --shard 2/2 --shard-dir %s --timeout 1ns", line, dir)
	rejects("2/2 is missing", dir)
}

func TestMergeTests(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) { os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600) }
	spec := "// molly: eot=2 eff=0 nodes=a\n// expect: eot=2 -> certified\n// expect: eot=3 -> certified\n" +
		"include \"rules.inc\";\np(\"a\", 1)@1;\np(N, X)@next :- p(N, X);\npre(X) :- p(_, X)@1;\n"
	write("a.ded", spec)
	write("rules.inc", "post(X) :- p(_, X);\n")
	good, id := runShards(t, "test "+dir, 3), untimed(t, 0, "fuzz %s/a.ded --campaign-id", dir)
	write("rules.inc", "post(X) :- p(_, X), X > 1;\n")
	bad := runShards(t, "test "+dir, 3)
	for want, got := range map[string]string{
		"2 of 2 tests passed":     untimed(t, 0, "merge %s", good),
		"0 of 2 tests passed":     untimed(t, 1, "merge %s", bad),
		"the checksum of program": untimed(t, 2, "merge %s %s", good, bad),
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
	if id == untimed(t, 0, "fuzz %s/a.ded --campaign-id", dir) {
		t.Error("the campaign ID ignores an included file")
	}
}
