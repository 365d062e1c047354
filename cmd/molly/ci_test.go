package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"molly/explore/replay"
	"molly/internal/dev/sarifschema"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/output/text"
)

// workflow is a GitHub Actions workflow.
type workflow struct {
	On          map[string]any
	Permissions map[string]string
	Jobs        map[string]struct {
		RunsOn string `yaml:"runs-on"`
		Steps  []struct {
			Name, Uses, Run, If string
			With                map[string]string
		}
	}
}

// ciPage returns the jobs that docs/ci.md links to: GitHub's, GitLab's, and the nightly ones.
func ciPage(t *testing.T) (github, gitlab, nightly, scheduled string) {
	read := func(name string) string { return readPage(t, "examples/ci/"+name+".yml") }
	return read("protocols"), read("gitlab"), read("nightly"), read("gitlab-nightly")
}

// ciShell runs the commands of CI jobs in a repository of protocols, with Molly's source in .molly.
type ciShell struct {
	folder, path string
	env          []string
	builds       bool // the job's own commands build molly
}

func newShell(t *testing.T, builds bool) *ciShell {
	t.Helper()
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("there is no bash here")
	}
	source, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	s := &ciShell{folder: t.TempDir(), path: os.Getenv("PATH"), builds: builds}
	if err := os.CopyFS(filepath.Join(s.folder, "specs"), os.DirFS(filepath.Join(source, "protocols", "delivery"))); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(source, filepath.Join(s.folder, ".molly")); err != nil {
		t.Skip("no links here: ", err)
	}
	if !builds { // the test binary acts as molly when run under that name
		self, err := os.Executable()
		if err != nil {
			t.Fatal(err)
		}
		if err := os.Mkdir(filepath.Join(s.folder, "built"), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink(self, filepath.Join(s.folder, "built", "molly")); err != nil {
			t.Fatal(err)
		}
		s.path = filepath.Join(s.folder, "built") + string(filepath.ListSeparator) + s.path
	}
	return s
}

// run runs commands as CI does, ending at the first that fails, and returns the exit code.
func (s *ciShell) run(t *testing.T, script string) (code int, output string) {
	t.Helper()
	if !s.builds {
		script = regexp.MustCompile(`(?m)^go build .*$`).ReplaceAllString(script, "")
	}
	c := exec.Command("bash", "-e", "-o", "pipefail", "-c", script)
	c.Dir = s.folder
	c.Env = append(os.Environ(), append(s.env, "PATH="+s.path)...)
	out, err := c.CombinedOutput()
	if err != nil && c.ProcessState == nil {
		t.Fatal(err)
	}
	return c.ProcessState.ExitCode(), string(out)
}

// The GitHub workflow of docs/ci.md is valid. It passes on protocols that meet their expectations,
// and fails on others.
func TestGitHubWorkflow(t *testing.T) {
	tier.Slow(t, "starts many processes")
	page, _, _, _ := ciPage(t)
	var w workflow
	d := yaml.NewDecoder(strings.NewReader(page))
	if err := d.Decode(&w); err != nil {
		t.Fatal(err)
	}
	if w.On["pull_request"] != nil || w.On["push"] == nil || len(w.Jobs) != 2 || w.Permissions["security-events"] != "write" {
		t.Errorf("%+v", w)
	}
	s := newShell(t, tier.All())
	temp := t.TempDir()
	s.env = []string{"RUNNER_TEMP=" + temp, "GITHUB_PATH=" + filepath.Join(temp, "path")}
	s.env = append(s.env, strippedBuilds())
	var lint, tests string
	for _, job := range []string{"lint", "test"} {
		for _, step := range w.Jobs[job].Steps {
			if (step.Run == "") == (step.Uses == "") {
				t.Errorf("%s: a step runs or uses something: %+v", job, step)
			}
			script := strings.ReplaceAll(step.Run, "${{ matrix.shard }}", "2")
			if script == "" || (job == "test" && step.Name == "Build molly") {
				continue
			}
			if strings.Contains(script, "${{") {
				t.Errorf("%s: %s", job, script)
			}
			code, output := s.run(t, script)
			if code != exitOK {
				t.Errorf("%s: %s ends with %d:\n%s", job, script, code, output)
			}
			switch step.Name {
			case "Build molly":
				added, err := os.ReadFile(filepath.Join(temp, "path"))
				if err != nil {
					t.Fatal(err)
				}
				s.path = strings.TrimSpace(string(added)) + string(filepath.ListSeparator) + s.path
			case "Lint":
				lint = script
			case "Test":
				tests = script
			}
		}
	}
	for _, file := range []string{"junit-2.xml", "lint.sarif"} {
		if info, err := os.Stat(filepath.Join(s.folder, file)); err != nil || info.Size() == 0 {
			t.Errorf("there is no %s: %v", file, err)
		}
	}
	schema, err := sarifschema.Load()
	if err != nil {
		t.Fatal(err)
	}
	log, err := os.ReadFile(filepath.Join(s.folder, "lint.sarif"))
	if err != nil {
		t.Fatal(err)
	}
	if n, err := schema.Check(log); n != 0 || err != nil {
		t.Errorf("lint.sarif has %d results, %v", n, err)
	}
	wrong := "// molly: eot=3 eff=2 nodes=a,b\n// expect: → vacuous\n// expect: eff=0 → vacuous\n// expect: eff=1 → vacuous\n// expect: crashes=1 → vacuous\np(\"a\")@1;\np(N)@next :- p(N);\nspare(\"b\")@1;\n"
	if err := os.WriteFile(filepath.Join(s.folder, "specs", "wrong.ded"), []byte(wrong), 0o666); err != nil {
		t.Fatal(err)
	}
	if code, output := s.run(t, lint); code != exitUsage || !strings.Contains(output, "::error file=specs/wrong.ded,line=8,") {
		t.Errorf("a warning: %s ends with %d:\n%s", lint, code, output)
	}
	if code, output := s.run(t, tests); code != exitCounterexample || !strings.Contains(output, "::error file=specs/wrong.ded,line=") {
		t.Errorf("a verdict that is not expected: %s ends with %d:\n%s", tests, code, output)
	}
}

// strippedBuilds is a GOFLAGS setting that omits debug information, which is slow to link.
func strippedBuilds() string {
	flags, _ := exec.Command("go", "env", "GOFLAGS").Output()
	return "GOFLAGS=" + strings.TrimSpace(string(flags)) + " -ldflags=-s"
}

// withCorpus adds a trace to the repository.
func (s *ciShell) withCorpus(t *testing.T) {
	t.Helper()
	if code, output := s.run(t, "mkdir corpus; echo 'until some log(\"c\", _)' | molly step specs/simple.ded --save corpus/reached.trace"); code != exitOK {
		t.Fatalf("%d: %s", code, output)
	}
}

// shortened reduces the work of a nightly job's script to suit a test.
func shortened(script string) string {
	if volume.Reduced() {
		script = strings.ReplaceAll(script, "molly minimize ", "molly minimize --runs 200 --exhaust 2000 ")
	}
	return strings.ReplaceAll(script, "--time 20m", fmt.Sprint("--runs ", volume.Of(20, 200)))
}

// The nightly workflow replays the saved traces, searches, and minimizes its failures.
func TestNightlyWorkflow(t *testing.T) {
	tier.Slow(t, "starts many processes")
	_, _, page, _ := ciPage(t)
	var w workflow
	if err := yaml.Unmarshal([]byte(page), &w); err != nil {
		t.Fatal(err)
	}
	s := newShell(t, false)
	s.env = []string{"GITHUB_RUN_ID=7"}
	scripts := map[string]string{}
	for _, step := range w.Jobs["search"].Steps {
		scripts[step.Name] = shortened(step.Run)
	}
	for _, setup := range []string{"", "mkdir corpus; touch corpus/.gitkeep\n"} {
		if code, output := s.run(t, setup+scripts["Replay"]+"rm -rf corpus"); code != exitOK {
			t.Errorf("without traces, Replay ends with %d:\n%s", code, output)
		}
	}
	s.withCorpus(t)
	for _, name := range []string{"Replay", "Search"} {
		if code, output := s.run(t, scripts[name]); code != exitOK {
			t.Errorf("%s ends with %d:\n%s", name, code, output)
		}
	}
	// With a bug, the job fails and its trace is minimized.
	search := strings.ReplaceAll(scripts["Search"], "specs/ack.ded", "lock --bug any-unlock")
	search = regexp.MustCompile(`--runs \d+`).ReplaceAllString(search, "--runs 200")
	if code, output := s.run(t, search); code != exitCounterexample {
		t.Errorf("a bug: %s ends with %d:\n%s", search, code, output)
	}
	if code, output := s.run(t, scripts["Minimize"]+"\ncp found/short-*.trace corpus"); code != exitOK || !strings.Contains(w.Jobs["search"].Steps[6].If, "failure()") {
		t.Errorf("Minimize ends with %d:\n%s", code, output)
	}
	if code, output := s.run(t, scripts["Replay"]); code != exitCounterexample || !strings.Contains(output, "::error file=corpus/short-") {
		t.Errorf("Replay ends with %d:\n%s", code, output)
	}
	log, err := os.ReadFile(filepath.Join(s.folder, "fuzz.sarif"))
	if err != nil {
		t.Fatal(err)
	}
	schema, err := sarifschema.Load()
	if err != nil {
		t.Fatal(err)
	}
	if n, err := schema.Check(log); n != 1 || err != nil {
		t.Errorf("fuzz.sarif has %d results, %v", n, err)
	}
}

func TestGitLabJobs(t *testing.T) {
	_, page, _, scheduled := ciPage(t)
	gitLab(t, page, "lint", "test")
	gitLab(t, page+scheduled, "replay", "search")
}

// gitLab runs the named jobs, each after its before_script.
func gitLab(t *testing.T, page string, names ...string) {
	t.Helper()
	var jobs map[string]any
	if err := yaml.Unmarshal([]byte(page), &jobs); err != nil {
		t.Fatal(err)
	}
	type job struct {
		Extends      string
		BeforeScript []string `yaml:"before_script"`
		Script       []string
		Artifacts    struct{ Reports map[string]string }
	}
	read := func(name string) (j job) {
		part, err := yaml.Marshal(jobs[name])
		if err == nil {
			err = yaml.Unmarshal(part, &j)
		}
		if err != nil {
			t.Fatal(err)
		}
		return j
	}
	s := newShell(t, false)
	s.env = []string{"CI_NODE_INDEX=2", "CI_NODE_TOTAL=4", "CI_PIPELINE_ID=7"}
	s.withCorpus(t)
	before := read(".molly").BeforeScript
	if len(before) != 3 || !strings.HasPrefix(before[0], "git clone ") {
		t.Fatalf("%q", before)
	}
	for _, name := range names {
		j := read(name)
		script := shortened(strings.Join(append(before[1:], j.Script...), "\n"))
		if code, output := s.run(t, script); code != exitOK || j.Extends != ".molly" {
			t.Errorf("%s ends with %d:\n%s", name, code, output)
		}
		if file := j.Artifacts.Reports["junit"]; file != "" {
			if report, err := os.ReadFile(filepath.Join(s.folder, file)); err != nil || !bytes.HasPrefix(report, []byte("<?xml")) {
				t.Errorf("there is no %s: %v", file, err)
			}
		}
	}
}

// Every verdict code has a section for SARIF output to link to. Lint codes are in docs/lint.md.
func TestCodesHaveSections(t *testing.T) {
	page := readPage(t, "docs/ci.md")
	for _, code := range []string{text.CodeCounterexample, text.CodeExpectation, text.CodeUndecided, text.CodeChanged, string(replay.Violated), string(replay.Gone), string(replay.Differs), string(replay.Unreadable), "other"} {
		if !strings.Contains(page, "\n### "+code+"\n") {
			t.Errorf("docs/ci.md has no section on %s", code)
		}
	}
}
