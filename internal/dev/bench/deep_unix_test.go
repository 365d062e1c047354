//go:build unix

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/internal/base/shell"
	"molly/internal/dev/flaws"
)

var printedEOT = regexp.MustCompile(` --eot (\d+)`)

// samples collects the values of some metrics.
type samples map[string][]float64

func (s samples) add(name string, value float64) { s[name] = append(s[name], value) }

func (s samples) report(b *testing.B) {
	for name, values := range s {
		slices.Sort(values)
		b.ReportMetric(median(values), "median-"+name)
		b.ReportMetric(slices.Max(values), "max-"+name)
	}
}

// The README states how many flaws of each group verify finds.
var statedScore = regexp.MustCompile(`(\d+) of (\d+) (deep|rare) flaws`)

// BenchmarkDeepBugs runs verify without bounds on flaws of full-size protocols. It counts those that at least
// four fifths of the seeds find, fails if the README states more, and compares their runs with the known
// ones. The binary that MOLLY_BASELINE names, if any, runs once.
func BenchmarkDeepBugs(b *testing.B) {
	t := benchmarkTools(b)
	seeds := map[string]int{"deep": 1, "rare": 5}
	scores := statedScore.FindAllStringSubmatch(readSpec(b, "README.md"), -1)
	if len(scores) != len(seeds) {
		b.Fatalf("the README has the scores %q", scores)
	}
	for _, score := range scores {
		stated, _ := strconv.Atoi(score[1])
		total, _ := strconv.Atoi(score[2])
		group := score[3]
		b.Run(group, func(b *testing.B) {
			list := slices.DeleteFunc(flaws.Read(b, deepFlaws), func(f flaws.Flaw) bool { return f.Group != group })
			if found := countFound(b, t.molly, list, seeds[group]); found < stated || total != len(list) {
				b.Errorf("verify finds %d of %d, but the README states %s", found, len(list), score[0])
			}
		})
	}
}

const deepFlaws = "internal/runs/guided/testdata"

func countFound(b *testing.B, molly string, list []flaws.Flaw, seeds int) (found int) {
	measured, foundBefore := samples{}, 0
	for _, f := range list {
		if 5*measured.search(b, "molly", molly, f, seeds) >= 4*seeds {
			found++
		}
		if baseline := os.Getenv("MOLLY_BASELINE"); baseline != "" {
			foundBefore += measured.search(b, "baseline", baseline, f, 1)
			b.ReportMetric(float64(foundBefore), "baseline-found")
		}
	}
	b.ReportMetric(float64(found), "found")
	measured.report(b)
	return found
}

// search returns the number of seeds with which a binary finds a flaw. It stops once more than a fifth have missed.
func (s samples) search(b *testing.B, name, molly string, f flaws.Flaw, seeds int) (hits int) {
	for seed := 0; seed < seeds && seed-hits <= seeds/5; seed++ {
		got, out := measureOutput(molly, append([]string{"verify", withinBounds, f.File, fmt.Sprint("--seed=", seed)}, f.Flags...)...)
		s.add(name+"-s", got.seconds)
		s.add(name+"-rss", got.memory)
		rounds, inputs := 0, 0
		command := replayCommand.FindString(out)
		if got.answer == "counterexample" && !unsafeWithoutFlaw(b, molly, command) {
			hits++
			rounds, _ = strconv.Atoi(printedEOT.FindStringSubmatch(command)[1])
			inputs = strings.Count(command, " --input ")
			s.add(name+"-rounds-ratio", float64(rounds)/float64(f.Rounds))
			s.add(name+"-inputs-ratio", float64(inputs)/float64(strings.Count(strings.Join(f.Faults, " "), "input=")))
		}
		b.Logf("%s, %s, seed %d: %v, %d rounds, %d inputs", f.Name, name, seed, got, rounds, inputs)
	}
	return hits
}

var (
	flawConstant  = regexp.MustCompile(` -D (Bug|Flaw|Diskless)=\d+`)
	violatedNever = regexp.MustCompile(`never\(.*\) holds at time`)
)

// unsafeWithoutFlaw reports whether a printed run shows another bug than the one that a constant enables.
func unsafeWithoutFlaw(b *testing.B, molly, command string) bool {
	if !flawConstant.MatchString(command) {
		return false
	}
	words, err := shell.Split(flawConstant.ReplaceAllString(command, ""))
	if err != nil {
		b.Fatal(err)
	}
	_, out := measureOutput(molly, words[1:]...)
	return violatedNever.MatchString(out)
}

// BenchmarkShallowBugs shows what the guided runs cost on the small models of bugs, with five seeds.
func BenchmarkShallowBugs(b *testing.B) {
	t := benchmarkTools(b)
	measured := samples{}
	for _, spec := range openSpecs(b, models) {
		for seed := 0; seed < 5 && strings.HasSuffix(spec, "_bug.ded"); seed++ {
			got := measureAnswer(t.molly, "verify", spec, fmt.Sprint("--seed=", seed))
			if got.answer != "counterexample" {
				b.Errorf("seed %d misses the bug of %s", seed, filepath.Base(spec))
			}
			measured.add("molly-s", got.seconds)
			if baseline := os.Getenv("MOLLY_BASELINE"); baseline != "" {
				measured.add("baseline-s", measureAnswer(baseline, "verify", spec).seconds)
			}
		}
	}
	measured.report(b)
}
