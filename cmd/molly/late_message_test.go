package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"molly/internal/decide/claim"
	"molly/internal/dev/tier"
)

// turnsSpec gives two clients a turn each. Only punctual messages keep the turns apart.
const turnsSpec = `// molly: nodes=s,a,b %s
const Token = 1;
ghost wrote;
turn("s", "a")@1;
turn("s", "b")@3;
grant(C, Token)@async :- turn(_S, C);
wrote(C) :- grant(C, _);
`

const (
	exclusiveByNever = `never("two writers") :- wrote(C), grant(C, _), grant(D, _), C != D;`
	exclusiveByPost  = `ghost shared; shared(C) :- grant(C, _), grant(D, _), C != D;
pre("exclusion", C) :- wrote(C); post("exclusion", C) :- wrote(C), notin shared(C);`
	// A query can always come too late for its answer, so only safety has a proof.
	undecidedProgress = `ghost asked, answered; persistent open;
may query("a")@1.. up to 2 times;
open(C) :- query(C); asked(C) :- query(C);
ping("s", C)@async :- open(C); pong(C, S)@async :- ping(S, C); answered(C) :- pong(C, _);
pre("answer", C) :- asked(C); post("answer", C) :- answered(C);`
)

var claimsAnyLength = regexp.MustCompile(`any length|every run|all run lengths|has a proof for`)

// statingProofs lists a command for each path to a statement about runs of any length. The certificate has such a proof.
func statingProofs(file, certificate string) [][]string {
	return [][]string{
		{"verify", file},
		{"verify", file, "--json"},
		{"verify", file, "--eot", "10"},
		{"verify", file, "--eff", "10"},
		{"verify", file, "--eot", "10", "--eff", "8"},
		{"verify", file, "--eot", "10", "--eff", "8", "--json", "--look-further"},
		{"verify", file, "-D", "Token=1..2"},
		{"prove", file},
		{"prove", file, "--json"},
		{"prove", file, "-D", "Token=1..2"},
		{"tolerance", file},
		{"tolerance", file, "--proof", certificate},
		{"report", file, "-o", file + ".report"},
		{"report", file, "-o", file + ".stored", "--proof", certificate},
		{"report", file, "-o", file + ".bounded", "--proof", certificate, "--eot", "10", "--eff", "8"},
	}
}

// printed returns the output of a command on one line, including the page of a report.
func printed(args ...string) (code int, text string) {
	var out strings.Builder
	code = run(args, nil, &out, &out)
	if args[0] == "report" {
		page, _ := os.ReadFile(filepath.Join(args[3], "index.html")) // a result without bounds has none
		out.Write(page)
	}
	return code, strings.Join(strings.Fields(out.String()), " ")
}

// Law 29: no command claims runs of any length if a late message breaks the spec. If the doubt is accepted, each claim has
// the condition on timing, and if the spec states its timing, none has.
func TestLawNoCommandAssumesPunctualMessages(t *testing.T) {
	tier.Slow(t, "runs every command")
	for name, property := range map[string]string{"never": exclusiveByNever, "post": exclusiveByPost} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			unstated, stated, certificate := filepath.Join(dir, "u.ded"), filepath.Join(dir, "s.ded"), filepath.Join(dir, "c.cert")
			put(t, unstated, fmt.Sprintf(turnsSpec, "")+property)
			put(t, stated, fmt.Sprintf(turnsSpec, "delay=0")+property)
			if code, out := printed("prove", unstated, "--delay", "0", "--certificate", certificate); code != exitOK {
				t.Fatal(out)
			}
			for _, args := range statingProofs(unstated, certificate) {
				if _, out := printed(args...); claimsAnyLength.MatchString(out) || !strings.Contains(out, "late message") {
					t.Errorf("%v lacks the doubt, or claims too much: %s", args, out)
				}
				if args[len(args)-2] != "--proof" && args[0] != "report" { // a certificate names its own accepted doubts
					requireClaim(t, append(args, "--accept-doubt", "late-message"), true)
				}
			}
			requireClaim(t, []string{"check-certificate", certificate, unstated}, true)
			requireClaim(t, []string{"tolerance", unstated, unstated, "--accept-doubt", "late-message"}, true)
			requireClaim(t, []string{"prove", stated, "--certificate", certificate}, false)
			for _, args := range statingProofs(stated, certificate) {
				requireClaim(t, args, false)
			}
			requireClaim(t, []string{"check-certificate", certificate, stated}, false)
			for name, grade := range frontEnds {
				if got := grade(t, unstated); got != "inconclusive" {
					t.Errorf("the grade of %s is %s", name, got)
				}
			}
		})
	}
}

// requireClaim expects a statement about runs of any length, with or without the condition on timing.
func requireClaim(t *testing.T, args []string, hasCondition bool) {
	t.Helper()
	if _, out := printed(args...); !claimsAnyLength.MatchString(out) || strings.Contains(out, claim.IfPunctual) != hasCondition {
		t.Errorf("%v: want a claim, and the condition is %t: %s", args, hasCondition, out)
	}
}

func TestAProofOfSafetyAloneIsTestedWithLateMessages(t *testing.T) {
	tier.Slow(t, "waits for a search of progress")
	file := filepath.Join(t.TempDir(), "turns.ded")
	put(t, file, fmt.Sprintf(turnsSpec, "")+exclusiveByNever+undecidedProgress)
	args := []string{"verify", file, "--effort", "2"}
	if _, out := printed(args...); claimsAnyLength.MatchString(out) || !strings.Contains(out, "late message") {
		t.Errorf("got: %s", out)
	}
	requireClaim(t, append(args, "--accept-doubt", "late-message"), true)
	requireClaim(t, append(args, "--delay", "0"), false)
}
