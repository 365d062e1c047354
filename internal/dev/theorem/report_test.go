package theorem

import (
	"fmt"
	"strings"
	"testing"
)

func omits(x *trial) bool {
	return strings.Contains(strings.Join(x.failures, "\n"), "omits a condition")
}

// Each text passes the law with its part, and fails without it.
func TestTextsNeedEachCondition(t *testing.T) {
	const (
		proof   = `{SPEC,"verdict":"proved",%s}`
		scope   = `{SPEC,"chosen":{"evidence":{"scope":{%s}}}}`
		unknown = "inconclusive: the search is incomplete\n"
		// The commands and the other rows of a page must not stand in for a sentence.
		scopeText = unknown + "Proved  safety%s\n  molly prove a.ded -D Top=3 --role client=c1\n"
		headline  = "proved: it is safe%s\nNot covered  runs that exceed the cap n=3\n"
		further   = `{"verdict":"certified","spec":{"eot":5,"eff":2},"further":{"answer":"proved",%s}}`
	)
	for _, c := range []struct{ command, document, keys, text, part string }{
		{"prove", proof, `"caps":"n=3"`, headline, " under the cap n=3"},
		{"prove", proof, `"caps":"n=3"`, "proved: under the cap n=30%s", " and n=3"},
		{"prove", proof, `"recovery":4`, headline, " and recovers within 4 rounds"},
		{"prove", proof, `"eventually":true`, headline, " and eventually recovers"},
		{"prove", proof, `"failure_free_rounds":7`, headline, ", but ends the failure-free run after 7 rounds"},
		{"prove", proof, `"claim":{"conditions":["on Mondays"]}`, headline, " on Mondays"},
		{"prove", proof, `"counter_limits":["Top=3"]`, headline, "\nModel  limited to Top=3"},
		{"prove", proof, `"assumed":["no node sleeps."]`, headline, "\nAssumed  no node\n  sleeps."},
		{"prove", proof, `"not_covered":["delay"]`, headline, "\nNot covered  delay"},
		{"prove", proof, `"cutoffs":["later inputs of go"]`, headline, ", without later inputs of go"},
		{"prove", `{"verdict":"proved","spec":{%s}}`, `"lossy":"a->b"`, headline, "\nFaults  lossy a->b"},
		{"verify", scope, `"roles":["client=c1"]`, scopeText, " with only 1 node in the role client"},
		{"verify", scope, `"constants":["Top=3"]`, scopeText, " with Top=3"},
		{"verify", further, `"proof_spec":{}`, "certified: 5 rounds\nModel  ⟨5,2,0⟩\nProved  safe%s", " without loss"},
	} {
		for part, wantFailure := range map[string]bool{c.part: false, "": true} {
			x := pretend(t, "", fmt.Sprintf(c.document, c.keys))
			r, err := x.decodeReport(c.command, []byte(x.invoke("", 0, c.command).stdout), nil)
			if err != nil {
				t.Fatal(err)
			}
			text := fmt.Sprintf(c.text, part)
			x.readReport("text", c.command, readText(text), r)
			if omits(x) != wantFailure || (x.failures != nil) != wantFailure {
				t.Errorf("with %s, %q has the failures %q", c.keys, text, x.failures)
			}
		}
	}
}

// A reader can stop at the first headline, so there must be no other.
func TestOnlyOneHeadline(t *testing.T) {
	const headline = "proved: it eventually recovers\n"
	for text, repeated := range map[string]bool{headline: false, headline + headline: true, headline + "inconclusive: no": true} {
		x := pretend(t, "", `{SPEC,"verdict":"proved","eventually":true}`)
		r, err := x.decodeReport("prove", []byte(x.invoke("", 0, "prove").stdout), nil)
		if err != nil {
			t.Fatal(err)
		}
		x.readReport("text", "prove", readText(text), r)
		got := strings.Join(x.failures, "\n")
		if strings.Contains(got, "several headlines") != repeated || (got != "") != repeated {
			t.Errorf("%q has the failures %q", text, got)
		}
	}
}

// The cap of one scope must not stand in for that of another.
func TestParagraphsOfARowAreSeparate(t *testing.T) {
	got := readHTML("<dt>Proved</dt><dd><p>safety</p><p>recovery</p></dd>\n").about("Proved").String()
	if want := "Proved safety\nProved recovery"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCellsNeedEachCondition(t *testing.T) {
	stated := &statedClaim{Command: "molly prove a.ded -D Top=1 --role client=c1"}
	row := toleranceRow{Name: "own", Safety: &toleranceOutcome{ProvedWith: "Top=1", Claim: stated}}
	const role = ", only 1 node in the role client"
	for _, format := range []struct {
		read func(string) page
		text string
	}{
		{readText, "own  sampled; safety is proved with Top=1%s\nloss  sampled" + role},
		{readMarkdown, "\n| own | safety is proved with Top=1%s |\n"},
		{readTypeset, `own & \raggedright safety is proved with Top=1%s \tabularnewline`},
		{readHTML, `<tr><th scope="row"><svg></svg>own</th><td>safety is proved with Top=1%s</td></tr>`},
	} {
		for part, wantFailure := range map[string]bool{role: false, "": true} {
			x, text := pretend(t, "", "{}"), fmt.Sprintf(format.text, part)
			x.readTable("table", "tolerance", format.read(text), toleranceTable{Rows: []toleranceRow{row}})
			if omits(x) != wantFailure {
				t.Errorf("%q has the failures %q", text, x.failures)
			}
		}
	}
}

// The command of a claim must prove that claim, and not merely pass.
func TestCommandsMustConfirmTheirClaims(t *testing.T) {
	const command, proof = "molly prove a.ded -D Top=9", `{SPEC,"verdict":"proved","caps":"n=3","recovery":2}`
	for _, c := range []struct{ command, document, want string }{
		{command, proof, ""},
		{command, `{SPEC,"verdict":"unknown"}`, "does not confirm"},
		{command, strings.Replace(proof, "n=3", "n=2", 1), "other caps"},
		{command, strings.Replace(proof, ":2", ":3", 1), "the recovery time 3"},
		{command, strings.Replace(proof, "SPEC", `"spec":{"nodes":["a","b"],"noLoss":true}`, 1), "another failure model"},
		{command + " --role client=a", proof, "other constants or roles"},
		{command + " --invariant top", proof, "fewer invariants"},
	} {
		x := pretend(t, lateNever+"transient waits;", c.document)
		x.claims = []claim{{
			model: model{Nodes: twoNodes}, defines: []string{"Top=9"}, Caps: "n=3", Recovery: new(2),
			stated: &statedClaim{Summary: "recovers in 2 rounds, with Top=9, n=3", Command: c.command},
		}}
		x.confirmClaims()
		got := strings.Join(x.failures, "\n")
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s prints %s: got the failures %q, want %q", c.command, c.document, got, c.want)
		}
	}
}
