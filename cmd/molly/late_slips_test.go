package main

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"molly/internal/dev/tier"

	"molly/internal/dev/volume"
)

// timedSpec lets two clients send once their timers expire. Its last lines come from a lateSlip.
const timedSpec = `// molly: eot=%d eff=1 crashes=0 loss=no nodes=a,b,s
// expect: → proved
const Limit = 4;
persistent sent, got, target;
target("a", "s")@1;
fires(C) :- member(C, C), C != "s", notin sent(C) after %d;
sent(C)@next, hit(S, C)@async :- fires(C), target(C, S), notin sent(C);
got(S, C) :- hit(S, C);
never("too many") :- total(_, K), K > Limit;
%s`

// lateSlip is a mistake that shows only after the timers, beside the lines without it.
type lateSlip struct{ code, wrong, right string }

const (
	secondTarget = "target(\"b\", \"s\")@1;\n"
	countsHits   = "total(S, count<C>) :- got(S, C);\n"
	addsHits     = secondTarget + "persistent total(S, K) key(S) default 0;\ntotal(S, K + 1)@next :- hit(S, C), total(S, K), got(S, C), K < 3;\n"
	storesSender = secondTarget + countsHits + "persistent last(S, C) key(S);\nlast(S, C)@next :- hit(S, C);\nnever(\"server\") :- last(S, S);\n"
	rotates      = secondTarget + countsHits + "slot(S, (K - %d) %% 2) :- total(S, K);\nnever(\"slot\") :- slot(_, X), X > 1;\n"
	confirms     = secondTarget + countsHits + "done(C)@async :- got(S, C), %s;\nnever(\"early\") :- done(C), notin sent(C);\n"
)

var lateSlips = []lateSlip{
	{"racing-updates", addsHits, addsHits + "queue hit;"},
	{"key-conflict", storesSender, storesSender + "queue hit;"},
	{"no-node", countsHits + secondTarget + `target("b", "server")@1;`, countsHits + secondTarget},
	{"negative-remainder", fmt.Sprintf(rotates, 3), fmt.Sprintf(rotates, 0)},
	{"silent-node", countsHits, countsHits + secondTarget},
	{"unreachable", fmt.Sprintf(confirms+"got(S, C) :- hit(S, C), hit(C, S);\n", "C != S"), fmt.Sprintf(confirms, "C != S")},
}

// pathsToAPass lists a command for each path to a verdict. Those with bounds have enough rounds for the timers.
func pathsToAPass(file string, eot int) [][]string {
	rounds := strconv.Itoa(eot)
	return [][]string{
		{"verify", file, "--eot", rounds, "--look-further=no"},
		{"verify", file + ".open", "--look-further=no"},
		{"verify", file + ".open", "-D", "Limit=4..5"},
		{"verify", file, "--eot", rounds, "-D", "Limit=4..5", "--strict"},
		{"prove", file, "--certificate", file + ".cert"},
		{"prove", file, "-D", "Limit=4..5"},
		{"test", file},
		{"sweep", file, "--max-eot", rounds, "--crashes", "0"},
		{"sweep", file, "--max-eot", rounds, "--crashes", "0", "--grid"},
		{"tolerance", file + ".open", "--require", "own"},
		{"report", file + ".open", "-o", file + ".report"},
		{"repair", file + ".open"},
	}
}

// Laws 8 and 27: no command passes a spec with a slip, however late that shows, and each passes its twin.
func TestLawEveryCommandHasTheSameDoubts(t *testing.T) {
	tier.Slow(t, "runs every command")
	random := rand.New(rand.NewPCG(8, 27))
	for i := range volume.Tiered(1, len(lateSlips), 4*len(lateSlips)) {
		slip, wait := lateSlips[i%len(lateSlips)], 12+random.IntN(20)
		t.Run(fmt.Sprint(slip.code, " after ", wait), func(t *testing.T) {
			t.Parallel()
			checkPaths(t, slip.wrong, wait, slip.code)
			checkPaths(t, slip.right, wait, "")
		})
	}
}

// checkPaths expects a doubt with some code from every command or, without a code, a pass.
func checkPaths(t *testing.T, lines string, wait int, code string) {
	const directiveEOT, recovery = 3, 6 // the directive ends long before the timers
	file := filepath.Join(t.TempDir(), "timed.ded")
	text := fmt.Sprintf(timedSpec, directiveEOT, wait, lines)
	open := strings.Replace(text, fmt.Sprintf("eot=%d eff=1 ", directiveEOT), "", 1)
	for name, content := range map[string]string{file: text, file + ".open": open} {
		if err := os.WriteFile(name, []byte(content), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	for _, args := range pathsToAPass(file, wait+recovery) {
		var out, errs bytes.Buffer
		exit := run(args, nil, &out, &errs)
		out.Write(errs.Bytes())
		if (exit == exitOK) != (code == "") || exit == exitUsage || !strings.Contains(out.String(), code) {
			t.Errorf("molly %s exits with %d; want the doubt %q in:\n%s\nfor:\n%s", strings.Join(args, " "), exit, code, &out, text)
		}
	}
	if _, err := os.Stat(file + ".cert"); (err == nil) != (code == "") {
		t.Errorf("with the doubt %q, the certificate has the status %v", code, err)
	}
}
