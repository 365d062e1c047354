package main

import (
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"molly/internal/dev/tier"
)

const broadcastSpec = `// molly: nodes=a,b,c
const Sent = 1;
bcast("a", Sent)@1;
log(N, P) :- bcast(N, P);
log(M, P)@async :- bcast(N, P), member(N, M), M != N;
log(N, P)@next :- log(N, P);
pre(M, P) :- log(N, P), member(N, M), notin crash(N, N, _), notin crash(M, M, _);
post(M, P) :- log(M, P);
`

// writeReportedSpec writes a spec into a temporary directory.
func writeReportedSpec(t *testing.T, source string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "spec.ded")
	if err := os.WriteFile(file, []byte(source), 0o666); err != nil {
		t.Fatal(err)
	}
	return file
}

var (
	pageHeader    = regexp.MustCompile(`(?s)<p class="verdict.*?<summary>(Details|Specification)`)
	pageStatement = regexp.MustCompile(`(?s)<span>(.*?)</span>|<p>(.*?)</p>|<tr><th scope="row">(.*?)</tr>`)
	pageTag       = regexp.MustCompile(`<.*?>`)
)

// withoutLayout removes the spaces and separators in which a terminal and a page differ.
var withoutLayout = strings.NewReplacer(" ", "", "\n", "", ";", "", ":", "").Replace

// statementsOf returns the first line and the rows at the top of a report.
func statementsOf(t *testing.T, folder string) (list []string) {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(folder, "index.html"))
	if err != nil {
		t.Fatal(err)
	}
	for _, statement := range pageStatement.FindAllString(pageHeader.FindString(string(page)), -1) {
		list = append(list, html.UnescapeString(pageTag.ReplaceAllString(statement, "")))
	}
	return list
}

// The page of verify and that of report state nothing that verify does not print, and omit nothing that
// distinguishes one kind of result from another.
func TestReportStatesWhatVerifyStates(t *testing.T) {
	const relay = "bcast(N, P) :- log(N, P);\n"
	for name, c := range map[string]struct {
		source, flags string
		states        []string
	}{
		"never recovers":     {broadcastSpec, "", []string{"can violate its invariant\n", "This run never recovers."}},
		"inputs":             {broadcastSpec + `may ask("a")@2; never("asked") :- ask(_);`, "--eot 3 --eff 0", []string{`ask("a") at time 2`}},
		"bounds too short":   {broadcastSpec + relay, "--eot 2 --eff 2", []string{"under ⟨2,2,0⟩", "disappears in a longer run"}},
		"proved further":     {broadcastSpec + relay, "--eot 6 --eff 3", []string{"certified", "a further search proves"}},
		"refuted further":    {broadcastSpec + `never("late") :- now(_, 5);`, "--eot 3 --eff 0", []string{"a counterexample exists beyond these bounds"}},
		"proved":             {broadcastSpec + relay, "--crashes 1", []string{"proved", "that is the least possible"}},
		"several invariants": {broadcastSpec + `never("logged") :- log("b", _);`, "--eot 3 --eff 2", []string{"violated: logged"}},
		"vacuous":            {strings.Replace(broadcastSpec, "pre(M, P) :- ", "pre(M, P) :- P > 1, ", 1), "--eot 3 --eff 2", []string{"inconclusive"}},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "never recovers" && name != "inputs" && name != "proved further" {
				tier.Second(t, "writes two reports")
			}
			args := append([]string{writeReportedSpec(t, c.source)}, strings.Fields(c.flags)...)
			_, printed := standardOutput("", append([]string{"verify"}, args...)...)
			for _, command := range [][]string{{"verify", "--report"}, {"report", "-o"}} {
				folder := filepath.Join(t.TempDir(), "page")
				standardOutput("", append(append(command, folder), args...)...)
				statements := statementsOf(t, folder)
				for i := range statements { // the advice to accept a doubt repeats the command itself
					statements[i] = strings.Replace(statements[i], "molly "+strings.Join(command, " ")+" "+folder, "molly verify", 1)
				}
				page, rest := strings.Join(statements, "\n"), withoutLayout(printed)
				for _, statement := range statements {
					if statement == "no faults" { // the terminal has "none" below a title
						continue
					}
					if !strings.Contains(rest, withoutLayout(statement)) {
						t.Errorf("the page of %s states %q, but verify prints:\n%s", command[0], statement, printed)
					}
					rest = strings.Replace(rest, withoutLayout(statement), "", 1)
				}
				if omitted := rowTitles.ReplaceAllString(rest, ""); omitted != "" && !strings.HasPrefix(printed, "counterexample") {
					t.Errorf("the page of %s omits %q of:\n%s", command[0], omitted, printed)
				}
				for _, want := range c.states {
					if !strings.Contains(page, want) {
						t.Errorf("the page of %s lacks %q:\n%s", command[0], want, page)
					}
				}
			}
		})
	}
}

var rowTitles = regexp.MustCompile(`Model|Faults|Assumed|Notcovered|Recovery|Proved|PropertyResult|Vacuous|Note|Next`)

// A statement that announces a run is followed by its command.
func TestReportHasTheCommandsOfAProof(t *testing.T) {
	folder := writeReport(t, writeReportedSpec(t, broadcastSpec+"bcast(N, P) :- log(N, P);"), "--crashes", "1")
	page, err := os.ReadFile(filepath.Join(folder, "index.html"))
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(page), "before it recovers: <code>molly run ") || strings.Contains(string(page), ":</p>") {
		t.Errorf("a command is missing:\n%s", page)
	}
}

// On a small screen, the page shows an override and every input, and a caption does not move the figure.
func TestReportOnALaptop(t *testing.T) {
	ctx := browser(t)
	inputs := `may ask("a", 1)@1; may ask("a", 2)@2; may ask("a", 3)@3; may ask("a", 4)@4; may ask("a", 5)@5; may ask("a", 6)@6; may ask("a", 7)@7;
		asked(N, K) :- ask(N, K); asked(N, K)@next :- asked(N, K); total(N, count<K>) :- asked(N, K);
		never("all asked") :- total(_, 7), log("b", _);`
	file := writeReportedSpec(t, broadcastSpec+inputs)
	folder := writeReport(t, file, "-D", "Sent=2", "--eot", "8", "--eff", "0")
	v := open(t, ctx, filepath.Join(folder, "index.html"))
	v.Do(chromedp.EmulateViewport(1280, 720))
	v.drawn("diagram")
	v.Expect(`document.querySelector("h1").textContent`, file+" -D Sent=2")
	v.Expect(`(e => [e.textContent, e.dataset.flag])(document.querySelector(".overridden"))`, "const Sent = 1;,-D Sent=2")
	v.Center(`document.querySelector("#tried li:last-child")`)
	v.Expect(`(e => e.scrollHeight <= e.clientHeight)(document.getElementById("tried"))`, "true")

	v.ClickOn(`[...document.querySelectorAll("#tabs button")].find(b => b.textContent === "lineage")`)
	v.Wait(`document.querySelector("#above rect.part")`)
	// At the end of its column, a sticky figure moves up if it grows.
	v.Run(`document.getElementById("beside").style.minHeight = "200vh"`)
	v.Run(`document.getElementById("show").scrollIntoView({ block: "end" }); scrollBy(0, 20)`)
	const position = `JSON.stringify(document.getElementById("pictures").getBoundingClientRect())`
	x, y := v.Center(`[...document.querySelectorAll("#above rect.part")].at(-1)`)
	before := v.Text(position)
	v.Do(chromedp.MouseEvent("mouseMoved", x, y))
	v.Wait(`document.getElementById("pointed").textContent`)
	v.Run(`document.getElementById("pointed").textContent += "\nanother line\nand one more"`)
	v.Expect(position, before)
	v.picture("caption")
}
