package playground

import (
	"testing"

	"github.com/chromedp/chromedp"
)

const (
	notice       = `document.getElementById("said").textContent`
	findingCount = `document.getElementById("counted").textContent`
)

func TestNoticeLeavesTheFindingsInReach(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.write("", "// mine\n")
	v.click("#new")
	v.Expect(notice+`.includes("Back to your program")`, "true")
	v.Wait(notice + ` === ""`)

	v.write("", "p(\"a\")@1;\nq(X) :- p(X)\n")
	v.Wait(`document.querySelector("#findings .fix")`)
	for _, width := range []int64{1280, 400} {
		v.Do(chromedp.EmulateViewport(width, 720))
		v.click("#share")
		v.Wait(notice + `.startsWith("Link")`)
		v.Expect(`(([a, b]) => a.left >= b.right || a.bottom <= b.top)(
			["said", "findings"].map(id => document.getElementById(id).getBoundingClientRect()))`, "true")
		if width == 1280 {
			v.picture("notice")
		} else {
			v.picture("notice on a phone")
		}
		v.Wait(notice + ` === ""`)
	}
	v.quiet()
}

func TestUndoKeepsLaterEdits(t *testing.T) {
	files := map[string]string{"main.ded": "include \"rules.ded\";\n", "rules.ded": "p(\"a\")@1;\n"}
	v := open(t, browser(t), site(t, &Program{Main: "main.ded", Files: files}))
	v.selectFile("rules.ded")
	v.click("#remove")
	v.Wait(area + `?.getAttribute("aria-label") === "main.ded"`)
	v.write("include", "// later\ninclude")
	v.click("#said button")
	v.Wait(area + `?.value === ` + quoted(files["rules.ded"]))
	v.selectFile("main.ded")
	v.Expect(`[`+mainFile+`, `+area+`.value.startsWith("// later")]`, "main.ded,true")
	v.picture("undone")

	// An Undo that would discard an edit is no longer offered.
	v.click("#add")
	v.upload("added-file", "broadcast.ded")
	v.Expect(notice+`.includes("Undo")`, "true")
	v.write("", "// edited\n")
	v.Expect(notice, "")
	v.quiet()
}

func TestUnstatedDelay(t *testing.T) {
	const turns = `// molly: nodes=s,a,b
ghost wrote;
turn("s", "a")@1;
turn("s", "b")@3;
grant(C)@async :- turn(_S, C);
wrote(C) :- grant(C);
never("two writers") :- wrote(C), grant(C), grant(D), C != D;
`
	const delay = `document.getElementById("delay").value`
	v := open(t, browser(t), site(t, &Program{Main: "turns.ded", Files: map[string]string{"turns.ded": turns}}))
	v.Wait(findingCount + ` === "no errors, no warnings"`)
	v.click("#setting summary")
	v.Expect(delay, "")
	v.click("#verify")
	v.verified("inconclusive")
	v.Expect(`[`+findingCount+`, document.querySelector("#findings code").textContent]`, "1 warning, late-message")
	v.picture("unstated delay")

	v.fill("delay", "0")
	v.click("#verify")
	v.verified("proved")
	v.Expect(`[`+delay+`, `+findingCount+`]`, "0,no errors, no warnings")
	v.click("#own")
	v.Wait(delay + ` === ""`)
	v.write("nodes=s,a,b", "nodes=s,a,b delay=0")
	v.Wait(delay + ` === "0"`)
	v.quiet()
}

// The continuation of a long line of the cause begins to the right of the times and the nodes.
func TestWrappedCause(t *testing.T) {
	v := open(t, browser(t), site(t, &Program{Main: "replication/kafka-0.8.ded"}))
	v.click("#verify")
	v.verified("counterexample")
	const rows = `[...document.getElementById("cause").children].filter(e => /^ *(time|at) /.test(e.textContent))`
	v.Wait(rows + `.some(e => e.textContent.includes("at end"))`)
	v.Run(`document.getElementById("cause").scrollIntoView({block: "end"})`)
	v.picture("wrapped cause")
	v.Expect(rows+`.filter(e => parseInt(e.style.getPropertyValue("--indent")) <= "time 1  ".length).map(e => e.textContent)`, "")
	v.quiet()
}
