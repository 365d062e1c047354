package playground

import (
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"molly/internal/dev/chromium"
)

const (
	idle     = `!document.body.classList.contains("running")`
	progress = `document.getElementById("progress").textContent`
	whyTitle = `document.getElementById("why-title").textContent`
	headline = `document.getElementById("headline").textContent`
	// showsLoss is true if any part of the result has the counterexample of broadcast.ded.
	showsLoss = `document.querySelector("#results .message.lost, #violated li") !== null ||
		/is lost|are lost|Why not/.test(document.getElementById("results").textContent)`
)

// readme returns a spec of the README.
func readme(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, found := strings.Cut(string(text), "```dedalus\n// "+name+"\n")
	if !found {
		t.Fatalf("the README has no spec %s", name)
	}
	spec, _, _ := strings.Cut(rest, "```")
	return spec
}

// The test fixes a refuted spec, verifies it again, and interrupts each stage of that in each way. The page must
// show the old result as out of date, or the new one alone.
func TestInterruptions(t *testing.T) {
	const fix = "bcast(N, P) :- log(N, P);\n"
	spec := readme(t, "broadcast.ded")
	v := open(t, browser(t), site(t, &Program{Main: "broadcast.ded", Files: map[string]string{"broadcast.ded": spec}}))
	begin := func(stage string) {
		t.Helper()
		v.write("", spec)
		v.click("#verify")
		v.verified("counterexample")
		v.write("", spec+fix)
		v.hold(stage)
		v.click("#verify")
		v.Wait(`held.length === 1`)
	}
	isOld := func() {
		t.Helper()
		v.Expect(headline+`.startsWith("counterexample")`, "true")
		v.Expect(`[document.getElementById("stale").hidden, document.getElementById("save").disabled]`, "false,true")
	}
	isNew := func(hasRun string) {
		t.Helper()
		v.Expect(headline+`.startsWith("proved")`, "true")
		v.Expect(showsLoss, "false")
		v.Expect(`document.getElementById("save").checkVisibility()`, hasRun)
		v.Expect(`document.querySelector("#view-diagram svg") !== null`, hasRun)
	}

	// During the search, a click explains the old run, and the search goes on.
	begin("verify")
	v.click("#view-diagram .message.lost path")
	v.Wait(whyTitle + ` === 'Why not log("b", "hello")@2'`)
	v.Expect(progress, "verifying")
	isOld()
	v.picture("explaining during a search")
	v.release()
	v.verified("proved")
	isNew("true")

	begin("verify")
	v.click("#cancel")
	v.release()
	v.Expect(progress, "cancelled")
	isOld()

	// An explanation of the old run that ends after the new verdict is dropped.
	begin("verify why")
	v.click("#view-diagram .message.lost path")
	v.Wait(`held.length === 2`)
	v.Run(`held.shift()()`)
	v.verified("proved")
	v.release()
	isNew("true")

	// While the new run is drawn, there is none to click.
	begin("run")
	isNew("false")
	v.click("#cancel")
	v.release()
	v.Wait(idle + ` && document.getElementById("execution").value === ""`)
	isNew("false")
	v.picture("cancelled run")
	v.click("#run")
	v.Wait(idle + ` && document.getElementById("kept").textContent === "The invariant holds."`)
	isNew("true")

	// An edit during the search makes its verdict out of date.
	begin("verify")
	v.write("", spec)
	v.release()
	v.verified("proved")
	v.Expect(`document.getElementById("stale").hidden`, "false")

	// Another program has no result, whatever the stage.
	for _, stage := range []string{"verify", "run"} {
		v.hold(stage)
		v.click("#verify")
		v.Wait(`held.length === 1`)
		v.pick("delivery/retry")
		v.release()
		v.Wait(`document.getElementById("counted").textContent === "no errors, no warnings"`)
		v.Expect(`[`+idle+`, document.getElementById("results").hidden, `+progress+`]`, "true,true,")
	}
	v.quiet()
}

// The main file follows the selection, unless the selected file is included.
func TestFiles(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.hold("check main") // the page does not know the includes yet
	v.upload("file", "broadcast.ded", "relay.ded")
	v.selectFile("relay.ded")
	v.click("#verify")
	v.release()
	v.verified("proved: relay.ded recovers within 1 round")
	v.click("#tab-lineage")
	v.Expect(`/\(b\) If [^]*Proved: [^]*The drawn steps suffice/.test(document.getElementById("view-lineage").textContent)`, "true")
	v.picture("two files")
	v.write("bcast(N, P) :-", "garbage")
	v.Wait(`document.querySelector("#findings .error")`)
	v.Run(`window.tab = document.querySelector("#files button"); document.execCommand("undo")`)
	v.Wait(`document.getElementById("counted").textContent === "no errors, no warnings"`)
	v.Expect(`tab.isConnected`, "true") // otherwise a check could swallow a click

	v.selectFile("broadcast.ded")
	v.Expect(`document.getElementById("verify").textContent`, "Verify relay.ded")
	v.click("#make-main")
	v.click("#verify")
	v.verified("counterexample: broadcast.ded")

	v.click("#add")
	v.fill("added-name", "mine")
	v.picture("adding a file")
	v.click("#adding button")
	v.Wait(`document.querySelector("#files .main-file")?.textContent === "mine.ded"`)
	v.Wait(`document.getElementById("problem").textContent === "nothing to run: the program is empty"`)
	v.write("", "// molly: nodes=a,b crashes=1\ninclude \"relay.ded\";\n")
	v.click("#verify")
	v.verified("proved: mine.ded")
	v.click("#remove")
	v.Wait(`document.getElementById("files").textContent === "broadcast.dedrelay.ded"`)
	v.click("#said button")
	v.Wait(`document.querySelector("#files .main-file")?.textContent === "mine.ded"`)

	// A missing include can be added later.
	v.upload("file", "relay.ded")
	v.Wait(`document.querySelector("#findings .error")`)
	v.click("#add")
	v.upload("added-file", "broadcast.ded")
	v.Wait(`document.getElementById("counted").textContent === "no errors, no warnings"`)
	v.Expect(`document.querySelector("#files .main-file").textContent`, "relay.ded")
	v.quiet()
}

// A verdict is about the settings that the fields show, also while one has the focus.
func TestTypedSettings(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.click("#verify")
	v.verified("counterexample")
	v.click("#setting summary")
	v.fill("lossy", "b->c")
	v.Expect(`document.getElementById("stale").hidden`, "false")
	v.pressVerify()
	v.verified("certified")
	v.Expect(`document.getElementById("verdict").textContent.includes("b->c")`, "true")

	v.fill("pauses", "some")
	v.pressVerify()
	v.Wait(progress + ` === "pauses: some is not a number ≥ 0"`)
	v.Expect(`[document.getElementById("stale").hidden, document.getElementById("pauses").value]`, "false,some")

	// An emptied field shows the program's value again.
	v.Wait(`document.getElementById("problem").textContent.startsWith("pauses")`) // that answer moves the button
	v.click("#own")
	v.fill("nodes", "")
	v.pressVerify()
	v.verified("counterexample")
	v.Wait(`document.getElementById("nodes").value === "a,b,c"`)

	// EFF is free while Molly chooses EOT.
	v.upload("file", "broadcast.ded")
	v.Wait(`document.getElementById("eot-value").textContent === "auto"`)
	v.click("#eff")
	v.Wait(`Number(document.getElementById("eff-value").textContent) >= 9 && Number(document.getElementById("eot").value) >= 9`)
	v.Expect(`[document.getElementById("eot-value").textContent, document.getElementById("problem").textContent]`, "auto,")
	v.quiet()
}

// The error of a search goes away with its cause.
func TestErrorIsNotKept(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	fail := func() {
		t.Helper()
		v.write("log(N, P) :- bcast(N, P);", "log(N, P) :- bcast(N, P)")
		v.click("#verify")
		v.Wait(progress + ` === "1 error in the program"`)
	}
	fail()
	v.click("#findings .fix")
	v.Wait(`document.getElementById("counted").textContent === "no errors, no warnings"`)
	v.Expect(progress, "")
	fail()
	v.pick("delivery/retry")
	v.Expect(progress, "")
	v.quiet()
}

func TestTabsKeepTheirPrograms(t *testing.T) {
	address := site(t, nil)
	first := open(t, browser(t), address)
	first.write("", "// first\n")
	first.hasDrafts("first")

	ctx, cancel := chromedp.NewContext(first.Ctx) // it shares the storage
	t.Cleanup(cancel)
	second := &visit{&chromium.Page{T: t, Ctx: ctx}}
	second.Do(chromedp.Navigate(address))
	second.Wait(`document.body.dataset.ready === "yes"`)
	second.Expect(area+`.value`, "// first\n")
	second.write("", "// second\n")
	second.Wait(`localStorage.getItem("molly playground").includes("second")`)

	first.reload()
	first.Expect(area+`.value`, "// first\n")
	first.hasDrafts("first,second")
	second.reload()
	second.Expect(area+`.value`, "// second\n")
}

func TestHelpOpensAtItsTop(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.click("#help")
	v.Expect(`(e => [e.open, e.scrollTop])(document.getElementById("helped"))`, "true,0")
	v.picture("help at its top")
}
