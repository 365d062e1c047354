package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// scaledModels are the fixed models of real systems, with bounds that are hard for the symbolic search.
// EOT − EFF is that of the model's directive, unless EFF is the directive's.
var scaledModels = []string{
	"kip279 -t 450 -f 444", "ledger_fence -t 1300 -f 1298", "elr -t 15 -f 12", "observed_ts -t 280 -f 278",
	"torn_tail -t 235 -f 233", "tcc -t 3600 -f 3591", "apply_conf -t 850 -f 849", "ibft_lock -t 52 -f 33",
	"stale_nack -t 330 -f 328", "cindex -t 125 -f 119", "late_endtxn -t 8000 -f 7994", "swim -t 48 -f 35",
	"redlock -t 320 -f 319", "chord_join -t 4600", "mark_first -t 1080 -f 1076", "zab_sync -t 120 -f 115",
	"timeout_now -t 1100 -f 1099", "ibft_quorum -t 520 -f 519", "async_commit -t 3400",
	"stale_isr -t 66 -f 64", "zyzzyva -t 2500 -f 2499", "lease_pause -t 620 -f 616",
	"orswot -t 2800 -f 2797", "stale_vote -t 12000 -f 11999", "deaf_candidate -t 160",
	"dup_vote -t 60000 -f 59999", "read_context -t 50000 -f 49999",
}

// The directories of the specs, relative to the root of the repository.
const (
	models = "internal/dev/testdata/bugs"
	scale  = "internal/dev/testdata/scale"
)

// modelCommand returns the arguments of verify for a fixed model.
func modelCommand(problem string) (name string, args []string) {
	words := strings.Fields(problem)
	return words[0], append([]string{"verify", filepath.Join(models, words[0]+"_fixed.ded")}, words[1:]...)
}

// editedModels returns a directory with an edited copy of each model.
func editedModels(b *testing.B, edit func(name, text string) string) string {
	dir := b.TempDir()
	files, _ := filepath.Glob(filepath.Join(models, "*.ded"))
	for _, file := range files {
		name := filepath.Base(file)
		if err := os.WriteFile(filepath.Join(dir, name), []byte(edit(name, readSpec(b, file))), 0o600); err != nil {
			b.Fatal(err)
		}
	}
	return dir
}

func readSpec(b *testing.B, file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		b.Fatal(err)
	}
	return string(text)
}

// besideBaseline times a command, and compares it with the molly binary that MOLLY_BASELINE names, if any.
func (t *tools) besideBaseline(b *testing.B, codes []int, args []string) {
	commands := [][]string{append([]string{t.molly}, args...)}
	if baseline := os.Getenv("MOLLY_BASELINE"); baseline != "" {
		commands = append(commands, append([]string{baseline}, args...))
	}
	cpu, wall := medianTimesOf(b, codes, commands...)
	b.ReportMetric(wall[0], "wall-s")
	if len(cpu) > 1 {
		b.ReportMetric(cpu[1], "baseline-s")
		b.ReportMetric(cpu[1]/cpu[0], "speedup")
		b.ReportMetric(wall[1]/wall[0], "wall-speedup")
	}
}

// BenchmarkModels certifies the scaled models.
func BenchmarkModels(b *testing.B) {
	t := benchmarkTools(b)
	for _, problem := range scaledModels {
		name, args := modelCommand(problem)
		b.Run(name, func(b *testing.B) { t.besideBaseline(b, []int{0}, args) })
	}
}

// BenchmarkScale measures naturally written consensus protocols and queues. A run that reaches the
// timeout, or that the baseline refuses, is timed too, and its exit code is logged.
func BenchmarkScale(b *testing.B) {
	t := benchmarkTools(b)
	withCore := func(core string) string {
		return editedModels(b, func(name, text string) string {
			if name == "phantom.core.ded" {
				return core
			}
			return text
		})
	}
	twoCandidates := regexp.MustCompile(`(may timeout.*\n)+`)
	anyCandidate := withCore(twoCandidates.ReplaceAllString(readSpec(b, models+"/phantom.core.ded"), "may timeout(server)@1..;\n"))
	queued := withCore(readSpec(b, scale+"/queued.core.ded"))
	for name, args := range map[string][]string{
		"raft-bug":          {"verify", anyCandidate + "/phantom_bug.ded"},
		"raft-fixed":        {"verify", anyCandidate + "/phantom_fixed.ded"},
		"queued-raft-bug":   {"verify", queued + "/phantom_bug.ded"},
		"queued-raft-fixed": {"verify", queued + "/phantom_fixed.ded"},
		"prove-raft":        {"prove", models + "/phantom_fixed.ded"},
		"prove-rejoin":      {"prove", models + "/rejoin_fixed.ded"},
		"bank-12":           {"verify", scale + "/bank.ded", "--eot=15", "--role=client=c1..c12"},
		"bank-20":           {"verify", scale + "/bank.ded", "--eot=23", "--role=client=c1..c20"},
	} {
		b.Run(name, func(b *testing.B) { t.besideBaseline(b, []int{0, 1, 2, 3}, append(args, "--timeout", "3m")) })
	}
}

// BenchmarkRace measures two problems for which the symbolic search alone needs minutes.
func BenchmarkRace(b *testing.B) {
	t := benchmarkTools(b)
	for _, problem := range []string{"elr -t 18", "swim -N a,b,c,d,e -c 2 --restarts 2 -t 26"} {
		name, args := modelCommand(problem)
		b.Run(name, func(b *testing.B) { medianTimesOf(b, []int{0}, append([]string{t.molly}, args...)) })
	}
}
