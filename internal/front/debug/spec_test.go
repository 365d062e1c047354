package debug_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"molly"
	"molly/failure"
	"molly/internal/dev/chromium"
	"molly/internal/front/command"
	"molly/internal/front/target"
	"molly/node/trace"
)

// page is the debugger of a target, as molly debug serves it.
type page struct{ *chromium.Page }

func debugTarget(t *testing.T, subject *command.Target, path *trace.Trace) page {
	t.Helper()
	t.Cleanup(subject.Close)
	browser := chromium.Shared(t, "the page of molly debug", 3*time.Minute)
	ctx, cancel := context.WithCancel(t.Context())
	address, done := make(chan string, 1), make(chan error, 1)
	go func() {
		done <- subject.Debug(ctx, command.Debug{Path: path, Tell: func(url string) { address <- url }})
	}()
	select {
	case err := <-done:
		cancel()
		t.Fatal(err)
		return page{}
	case url := <-address:
		t.Cleanup(func() {
			cancel()
			<-done
		})
		p := page{chromium.Open(t, browser, url, 1280, 720)}
		p.Said = `$("message").innerText + $("detail-body").innerText`
		p.Do(chromedp.WaitVisible(".node"))
		return p
	}
}

func debugFile(t *testing.T, file string) page {
	t.Helper()
	subject, err := target.Open(t.Context(), []string{file}, target.Options{EOT: new(4)})
	if err != nil {
		t.Fatal(err)
	}
	return debugTarget(t, subject, nil)
}

func (p page) click(selector string) {
	p.Helper()
	p.ClickOn("document.querySelector(`" + selector + "`)")
	p.Wait(`working === 0 && renewing === null`)
}

// why asks about a tuple, or about the suggested one if it is "".
func (p page) why(tuple string) {
	p.Helper()
	p.click("#why")
	if tuple != "" {
		p.Do(chromedp.SetValue("#ask-text", tuple))
	}
	p.click("#ask-ok")
	p.Wait(`!$("ask").open && $("detail-title").textContent.includes($("ask-text").value)`)
}

func (p page) answers(text, want string) {
	p.Helper()
	p.Expect("$('detail-body').innerText.includes(`"+text+"`)", want)
}

func TestWhyGivesTheReasonsOfExplain(t *testing.T) {
	program, err := molly.Load(t.Context(), "replication/kafka-0.8")
	if err != nil {
		t.Fatal(err)
	}
	q, err := program.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	path, subject, err := target.Record(t.Context(), q, failure.NewScenario(
		failure.Omit("b", "z", 1), failure.Omit("c", "z", 1), failure.Omit("u", "a", 1),
		failure.Omit("a", "b", 3), failure.Omit("a", "c", 3), failure.CrashAt("a", 4)))
	if err != nil {
		t.Fatal(err)
	}
	p := debugTarget(t, subject, path)
	p.why(`heartbeat("z","b")@1`)
	p.Expect(`$("detail-body").innerText.trim()`, `heartbeat("z", "b")@1 does not hold: no rule can derive this at 1, and no fact matches`)
	p.why(`copy("b",_,_)@3`)
	p.answers("O(u,a,1)", "true")
	p.answers("O(a,b,3)", "false")
	p.why(`acked("u","x")`)
	p.answers("O(b,z,1)", "true")
	p.answers("O(a,b,3)", "false")
	violation := func() {
		p.why("")
		for _, reason := range []string{"a crashes at 4", `stored("b", "x")@3…6 does not hold`, `stored("c", "x")@4…6 does not hold`} {
			p.answers(reason, "true")
		}
	}
	violation()
	p.Picture("why-violation")

	// A download of the run explains it in the same way.
	p.Run(`fetch("trace").then((r) => r.text()).then((text) => post("open", text)).then(() => { window.reopened = true; })`)
	p.Wait(`window.reopened && working === 0`)
	violation()
}

func TestWhyNamesACrashBeforeTheFirstStep(t *testing.T) {
	p := debugFile(t, "delivery/simple")
	p.click(`#node-0 [title^="crash"]`)
	p.click(`#node-1 [data-action="Fire"]`)
	p.click(`#node-1 [data-action="Fire"]`)
	p.Expect(`view.nodes[1].state.time`, "2")
	p.why(`log("b","hello")`)
	p.answers("a crashed in step 3, before it could send a message", "true")
	p.answers("c had not ticked yet", "true")
	p.Picture("why-early-crash")
}

func TestEditedSpec(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	const rules = `got("b", X)@async :- has("a", X);`
	write("main.ded", "// molly: nodes=a,b\ninclude \"rules.ded\";\nhas(\"a\", 1)@1;\n")
	write("rules.ded", rules)
	p := debugFile(t, filepath.Join(dir, "main.ded"))
	p.Expect(`$("outdated").hidden`, "true")
	write("rules.ded", rules+`got("a", X) :- has("a", X);`)
	p.Wait(`$("outdated").innerText.includes("rules.ded has changed") && !$("outdated").hidden`)
	p.Expect(`$("outdated").lastChild.checkVisibility()`, "false")
	p.Picture("edited-spec")
	write("rules.ded", rules)
	p.Wait(`$("outdated").hidden`)
}
