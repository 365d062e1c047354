package main

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"molly/internal/dev/tier"
)

// Node c forgets its vote in a restart. The pings and the idle rounds give each flag something to change.
const forgottenVote = `// molly: eot=12 eff=6 crashes=1 restarts=1 nodes=a,b,c
persistent voted, leader, noise, started;
start("a")@1;
start("b")@4;
started(N) :- start(N);
ask("c", N, 1)@async :- start(N);
grant(N, V, Term)@async :- ask(V, N, Term), notin voted(V, _);
voted(V, N)@next :- ask(V, N, _), notin voted(V, _);
leader(N, Term) :- grant(N, _, Term);
ping("b", N, 7)@async :- started(N), now(N, T), T < 6;
noise(N, Level) :- ping(N, _, Level);
never("two leaders") :- leader(A, Term), leader(B, Term), A != B;
pre(N) :- leader(N, _);
post(N) :- leader(N, _);
`

var figureStyles = []string{
	"--outage c@3..4 --style outline",
	"--outage c@3..4 --style steps",
	"--outage c@3..4 --style table",
	"--outage c@3..4 --style lamport",
	"--outage c@3..4 --difference",
	"--outage c@3..4 --lineage violation",
	"--outage c@3..4 --lineage violation --full",
	`--outage c@3..4 --lineage 'leader("b",1)' --style ldfi`,
	"--outage c@3..4 --lineage violation --pair",
	`--lineage 'leader("a",1)'`,
	"--style steps",
	"--style lamport",
}

// figureFlags has sample uses of each flag that changes how a run is drawn.
var figureFlags = map[string][]string{
	"arguments": {""}, "difference": {""}, "fold": {"2"}, "font": {"serif"}, "full": {""}, "height": {"25mm"},
	"hide": {"voted,grant"}, "keep": {"voted"}, "lanes": {""}, "line": {"violation=Wrong", "goal=Right"},
	"mark": {"noise"}, "mono": {""}, "neutral": {""}, "no-legend": {""}, "note": {"a@3=elected"}, "number": {""},
	"only": {"all", "lineage"}, "order": {"c,b"}, "outlines": {""}, "pair": {""}, "rename": {"c=Voter"},
	"rounds": {"2,3"}, "show": {"noise"}, "size": {"12"}, "support": {"0"}, "times": {"2..4", "all"},
	"title": {"Votes"}, "width": {"120mm"},
}

// prerequisites give some flags an effect on a short run, which is otherwise drawn in full and without a legend.
var prerequisites = map[string]string{"keep": "--hide voted", "no-legend": "--line columns=Key"}

func TestEachFigureFlagHasSamples(t *testing.T) {
	// These select the run or the style, or are about the output file.
	others := strings.Fields("against counterexample effort failure-free figure format lineage output proof style without")
	root := (&tool{}).rootCommand()
	findCommand(root, "draw").Flags().VisitAll(func(f *pflag.Flag) {
		selectsRun := findCommand(root, "run").Flag(f.Name) != nil && f.Name != "show" && f.Name != "times"
		if figureFlags[f.Name] == nil && !selectsRun && !slices.Contains(others, f.Name) {
			t.Errorf("figureFlags lacks --%s", f.Name)
		}
	})
}

// Each pair of a style and a flag changes the figure, warns or fails. A flag without effect changes nothing.
func TestStylesUseFlags(t *testing.T) {
	tier.Slow(t, "draws 400 figures")
	spec := filepath.Join(t.TempDir(), "vote.ded")
	if err := os.WriteFile(spec, []byte(forgottenVote), 0o666); err != nil {
		t.Fatal(err)
	}
	draw := func(flags ...string) (code int, figure, messages string) {
		var out, problems bytes.Buffer
		code = int(run(words("draw -o - --format svg "+strings.Join(flags, " ")), nil, &out, &problems))
		return code, out.String(), problems.String()
	}
	for _, style := range figureStyles {
		for _, name := range slices.Sorted(maps.Keys(figureFlags)) {
			for _, value := range figureFlags[name] {
				flag, base := strings.TrimSpace("--"+name+" "+value), spec+" "+style+" "+prerequisites[name]
				if slices.Contains(strings.Fields(style), flag) {
					continue
				}
				if flag == "--only lineage" && style == "--outage c@3..4 --style lamport" { // it has no side branch
					base = "commit/2pc --counterexample --style lamport"
				}
				code, before, messages := draw(base)
				if code != 0 {
					t.Fatalf("%s: %s", base, messages)
				}
				code, after, messages := draw(base, flag)
				switch {
				case code == int(exitUsage):
				case code != 0:
					t.Errorf("%s %s: %s", style, flag, messages)
				case before == after && !strings.Contains(messages, "warning: --"+name):
					t.Errorf("%s ignores %s", style, flag)
				case before != after && strings.Contains(messages, "has no effect on"):
					t.Errorf("%s changes %s, but: %s", flag, style, messages)
				}
			}
		}
	}
}
