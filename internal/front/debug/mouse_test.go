package debug

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"molly"
	"molly/failure"
	"molly/internal/code/dedalus"
	"molly/internal/code/process"
	"molly/node"
	"molly/node/sample/raft"
	"molly/node/session"
	"molly/node/trace"
)

// laptop opens the page on a screen of 1280×720 pixels.
func laptop(t *testing.T, url func() string) *tab {
	t.Helper()
	ctx := browser(t)
	p := visit(t, ctx, url())
	p.Do(chromedp.EmulateViewport(1280, 720))
	return p
}

// click clicks at the screen position of an element, and waits for the page to show the result.
func (p *tab) click(selector string) {
	p.Helper()
	p.ClickOn("document.querySelector(`" + selector + "`)")
	p.Wait(`working === 0 && renewing === null`)
}

func needPython(t *testing.T) {
	t.Helper()
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
}

// greeters opens two Python nodes whose timers fail. edit replaces text in their source file.
func greeters(t *testing.T) (_ *tab, edit func(oldAndNew ...string)) {
	t.Helper()
	needPython(t)
	source, err := os.ReadFile("testdata/greeter.py")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "greeter.py")
	edit = func(oldAndNew ...string) {
		if err := os.WriteFile(file, []byte(strings.NewReplacer(oldAndNew...).Replace(string(source))), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	edit()
	return twoProcesses(t, "python3", file), edit
}

// twoProcesses opens the nodes a and b, which run a command.
func twoProcesses(t *testing.T, command ...string) *tab {
	t.Helper()
	return laptop(t, func() string {
		programs := []process.Program{{Name: "a", Command: command}, {Name: "b", Command: command}}
		s, stop, err := process.System("greeter", programs, node.Any, process.Limits{Answer: time.Minute})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(stop)
		x, err := session.New(s)
		if err != nil {
			t.Fatal(err)
		}
		return serve(t, x, Options{Title: "greeter"})
	})
}

// After a fix, the page shows the new result of a step everywhere, and can restart the other nodes.
func TestFixedHandler(t *testing.T) {
	p, edit := greeters(t)
	p.Wait(`$("node-1").innerText.includes("b runs version 1")`)
	p.Expect(`$("nodes").innerText.includes("Edit")`, "false")
	p.click(`#node-0 [data-action="Fire"]`)
	p.Expect(`$("message").innerText.endsWith("KeyError: 'helo'") && $("message").scrollHeight <= $("message").clientHeight`, "true")
	p.Picture("failed-handler")

	edit(`["helo"]`, `["hello"]`, "VERSION = 1", "VERSION = 2")
	p.click("#back")
	p.Expect(`$("differs").hidden`, "true")
	p.click(`#node-0 [data-action="Fire"]`)
	p.Expect(`/^Step 2 has another result.*before.*KeyError.*now\s*none/s.test($("differs").innerText)`, "true")
	p.click("#inspect")
	p.Wait(`$("detail-body").innerText.includes("greeted")`)
	p.Expect(`document.querySelectorAll("[aria-current] .broken, #diagram .bad, #detail .broken, #nodes .broken, #message.bad").length`, "0")
	p.Expect(`document.querySelector("#node-1 .item .body:not(:empty)").innerText`, `"<b>Привет"`)
	p.Picture("fixed-handler")

	p.click("#differs button")
	p.Wait(`$("node-1").innerText.includes("b runs version 2")`)
	p.Expect(`[view.path.length, $("differs").hidden]`, "3,true")
	p.click("#settle")
	p.Expect(`[$("message").innerText, view.nodes[1].state.version]`, "1 message delivered,2")
	p.click("#filter")
	p.Do(chromedp.SendKeys("#filter", "<b>привет"))
	p.Wait(`document.querySelectorAll("#tree .step:not(.other)").length === 1`)
	p.Picture("restarted")

	// A syntax error ends the replay early, but does not lose the path.
	edit("VERSION = 1", "VERSION = (")
	p.click("#reload")
	p.Expect(`[view.path.length, $("differs").innerText.includes("SyntaxError")]`, "2,true")
	edit(`["helo"]`, `["hello"]`, "VERSION = 1", "VERSION = 3")
	p.click("#reload")
	p.Expect(`[view.path.length, view.nodes[1].state.version]`, "4,3")
}

// A node with unseeded randomness gives each repetition its own branch.
func TestRandomHandler(t *testing.T) {
	p, edit := greeters(t)
	edit(`["helo"]`, `["hello"]`, `{"greeted": True}`, `{"luck": __import__("os").urandom(8).hex()}`)
	p.click("#reload")
	p.click(`#node-0 [data-action="Fire"]`)
	first := p.Text(`view.nodes[0].state.luck`)
	p.click("#back")
	p.click("#forward")
	p.Expect(`view.differs.before`, `{"luck":"`+first+`"}`)
	p.click("#inspect")
	p.Wait(`$("detail-body").lastChild.innerText.includes(view.nodes[0].state.luck)`)
}

// The next message moves under the pointer, but the second click of a double click does not drop it.
func TestDoubleClickDropsOneMessage(t *testing.T) {
	p := laptop(t, func() string { return page5(t, raft.Options{Nodes: 3}) })
	for range 3 {
		p.click(`#node-0 [data-action="Fire"]`)
	}
	const messages = `view.nodes[1].items.filter(i => !i.timer).length`
	p.Expect(messages, "3")
	x, y := p.Center(`document.querySelector('#node-1 [data-action="Drop"]')`)
	start := time.Now()
	clickAfter := func(delay time.Duration) { // the events have their own times, so a slow machine does not matter
		for _, kind := range []input.DispatchMouseEventType{"mousePressed", "mouseReleased"} {
			at := input.TimeSinceEpoch(float64(start.Add(delay).UnixMilli()) / 1000)
			event := input.DispatchMouseEventParams{Type: kind, X: x, Y: y, Button: "left", ClickCount: 1, Timestamp: at}
			if _, err := chromedp.Call(p.Ctx, input.DispatchMouseEvent, event); err != nil {
				t.Fatal(err)
			}
		}
		p.Wait(`working === 0 && renewing === null`)
	}
	clickAfter(0)
	clickAfter(200 * time.Millisecond)
	p.Expect(messages, "2")
	p.Picture("double-click")
	clickAfter(time.Second)
	p.Expect(messages, "1")
}

func TestEnterOnALinkTakesNoStep(t *testing.T) {
	p := laptop(t, func() string { return page5(t, raft.Options{Nodes: 3}) })
	p.Run(`$("save").focus(); $("save").onclick = (event) => { event.preventDefault(); window.followed = true; }`)
	p.keys(kb.Enter)
	p.Wait(`window.followed && working === 0`)
	p.Expect(`view.path.length`, "3")
}

func TestForwardSurvivesAReload(t *testing.T) {
	p := laptop(t, func() string { return page5(t, raft.Options{Nodes: 3}) })
	p.click(`#node-0 [data-action="Fire"]`)
	older := p.Text(`view.current`)
	p.click("#back")
	p.click(`#node-1 [data-action="Fire"]`)
	p.click(`[data-state="` + older + `"]`)
	p.click("#back")
	p.Do(chromedp.Reload(), chromedp.WaitVisible(".node"))
	p.click("#forward")
	p.Expect(`view.current`, older)
}

func saveTrace(file string, t *trace.Trace) error {
	var text bytes.Buffer
	if err := t.Write(&text); err != nil {
		return err
	}
	return os.WriteFile(file, text.Bytes(), 0o666)
}

// runOfSpec opens the trace of a bundled protocol under some faults.
func runOfSpec(t *testing.T, name string, faults ...failure.Fault) *tab {
	t.Helper()
	return laptop(t, func() string {
		program, err := molly.Load(t.Context(), name)
		if err != nil {
			t.Fatal(err)
		}
		q, err := program.Question(molly.Options{})
		if err != nil {
			t.Fatal(err)
		}
		system, err := q.System(node.Any)
		if err != nil {
			t.Fatal(err)
		}
		w, err := node.Begin(system)
		if err != nil {
			t.Fatal(err)
		}
		defer w.Close()
		if err := dedalus.Lockstep(w, q.Datalog(), q.Spec, failure.NewScenario(faults...)); err != nil {
			t.Fatal(err)
		}
		s := New(session.NewEmpty(system), Options{Title: name, Explain: dedalus.Explain, Rules: dedalus.LastRules, Save: saveTrace})
		if err := s.Open(trace.Of(w, trace.Header{})); err != nil {
			t.Fatal(err)
		}
		return listen(t, s)
	})
}

// In a spec's run, a crashed node is marked, and Why explains the tuple that the banner names.
func TestRunOfASpec(t *testing.T) {
	p := runOfSpec(t, "delivery/retry", failure.Omit("a", "b", 1), failure.CrashAt("a", 2))
	p.Expect(`document.querySelector("#node-0.down h3").innerText.split(/\s+/)`, "a,crashed,Isolate,Rules")
	p.click("#why")
	p.Expect(`$("message").innerText.includes($("ask-text").value) && $("ask-text").value.startsWith("post(")`, "true")
	p.click("#ask-ok")
	p.Wait(`$("detail-body").innerText.includes("from a to b, sent at 1, was dropped in step")`)
	p.Picture("spec-run")
	p.Run(`explain('post("c", "hello")')`)
	p.Wait(`$("detail-body").innerText.includes("from a to c, sent at 1, arrived")`)
}
